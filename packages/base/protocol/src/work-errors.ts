import { type BcosError, isBcosError } from '@bcos-ts/common'
import { type FailedExecution, isDefect } from './ports/defects.ts'
import type { UnsafeTransaction, WorkExcess } from './ports/executor.ts'

/** Whether an execution with limited work has ended at a transaction, whose position the error has. */
export function namesTransaction(
  error: BcosError,
): error is BcosError<string, WorkExcess | UnsafeTransaction> {
  return error.code === 'EXECUTOR_WORK_LIMIT' || error.code === 'EXECUTOR_UNSAFE_TRANSACTION'
}

/** The defect for which an execution has ended, if that is what the error says. */
export function defectIn(
  error: unknown,
): Pick<FailedExecution, 'index' | 'defect' | 'reason'> | undefined {
  if (!isBcosError(error) || !namesTransaction(error) || !('hazard' in error.details))
    return undefined
  const { index, hazard } = error.details
  return isDefect(hazard) ? { index, defect: hazard, reason: error.message } : undefined
}
