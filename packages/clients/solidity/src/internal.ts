/**
 * `@bcos-ts/solidity`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export { errorsOf } from './abi-errors.ts'
export { COMPILERS } from './compilers.ts'
export { SourceNotFoundError } from './errors.ts'
export { compilerFile, runCompiler } from './run-compiler.ts'
export { readPublishedSource } from './published-source.ts'
export type { MatchingSource } from './verify.ts'
