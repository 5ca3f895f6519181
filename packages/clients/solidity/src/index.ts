/**
 * Compiles Solidity contracts for chains of both suites.
 *
 * @example
 * ```ts
 * import { compileText } from '@bcos-ts/solidity'
 *
 * const { abi, code } = compileText('pragma solidity ^0.8.0; contract Empty {}', 'Empty', 'guomi')
 * ```
 * @module
 */
export type { CompiledContract } from '@bcos-ts/sdk'
export type { Upgrade } from './check-upgrade.ts'
export type { CompileRequest } from './compile-steps.ts'
export { compileContract, compileText } from './compile.ts'
export { CompilerThread } from './compiler-thread.ts'
export { linkCode } from './libraries.ts'
export { INCLUDED_FOLDER, includedSources, sourceReader, sourcesOfFile } from './source-reader.ts'
export { collectSources } from './sources.ts'
export { type ArtifactsInit, writeArtifacts, type WrittenArtifact } from './write-artifacts.ts'
export { openZeppelinSource } from './openzeppelin.ts'
export { type PublishedSource, sourceOfBuildInfo } from './published-source.ts'
export { type Verification, type VerifyRequest, verifyWith } from './verify.ts'
export { type PublishedContract, readPublishedContract } from './verify-request.ts'
