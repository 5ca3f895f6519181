/**
 * @deprecated Import from `@bcos-ts/solidity`.
 * @module
 */
export {
  compileContract,
  type CompiledContract,
  type CompileRequest,
  compilerFile,
  COMPILERS,
  CompilerThread,
  compileText,
  includedSources,
} from '@bcos-ts/solidity'
