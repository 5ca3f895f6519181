import type { SuiteName } from '@bcos-ts/crypto'
import type { CompiledContract } from '@bcos-ts/sdk'
import { type CompileRequest, compileSteps } from './compile-steps.ts'
import { runCompiler } from './run-compiler.ts'

/**
 * Compiles a contract with the newest compiler that its pragmas allow and that accepts it. Throws
 * `CLI_SOLIDITY_FAILED`, `CLI_SOLIDITY_VERSION`, `CLI_SOLIDITY_NOT_INSTALLED` or `CLI_SOLIDITY_NOT_FOUND`.
 */
export function compileContract(request: CompileRequest): CompiledContract {
  const steps = compileSteps(request)
  let step = steps.next()
  while (step.done !== true) step = steps.next(runCompiler(step.value))
  return step.value
}

/** Compiles one contract of a source without imports. */
export function compileText(source: string, contract: string, suite?: SuiteName): CompiledContract {
  const main = `${contract}.sol`
  return compileContract({ sources: new Map([[main, source]]), main, contract, suite })
}
