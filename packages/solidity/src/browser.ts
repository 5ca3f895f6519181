/**
 * Compiles without Node.js. The caller runs the compilers, such as the `soljson.js` of each in a web worker.
 * @module
 */
export type { CompiledContract } from '@bcos-ts/sdk'
export {
  type CompileRequest,
  type CompilerRun,
  compileSteps,
  compileWith,
} from './compile-steps.ts'
export { loadSm3Compiler } from './sm3-compiler.ts'
export { type PublishedSource, readPublishedSource, sourceOfBuildInfo } from './published-source.ts'
export {
  type MatchingSource,
  type UnprovenSource,
  type Verification,
  type VerifyRequest,
  verifyWith,
} from './verify.ts'
export { collectSources } from './sources.ts'
