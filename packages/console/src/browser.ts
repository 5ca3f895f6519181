/**
 * @deprecated Import from `@bcos-ts/solidity/browser`, and `nativeAbi` from `@bcos-ts/sdk`.
 * @module
 */
export { nativeAbi } from '@bcos-ts/sdk'
export {
  type CompiledContract,
  type CompileRequest,
  type CompilerRun,
  compileSteps,
} from '@bcos-ts/solidity/browser'
