/**
 * Compiles without Node.js. The caller runs the compilers, such as the `soljson.js` of each in a web worker.
 * @module
 */
export type { CompiledContract } from '@bcos-ts/sdk'
export { type CompileRequest, type CompilerRun, compileWith } from './compile-steps.ts'
export { loadSm3Compiler } from './sm3-compiler.ts'
export { type PublishedSource, sourceOfBuildInfo } from './published-source.ts'
export { type Verification, type VerifyRequest, verifyWith } from './verify.ts'
export { collectSources } from './sources.ts'
