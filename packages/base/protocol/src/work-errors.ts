import type { BcosError } from '@bcos-ts/common'
import type { UnsafeTransaction, WorkExcess } from './ports/executor.ts'

/** Whether an execution with limited work has ended at a transaction, whose position the error has. */
export function namesTransaction(
  error: BcosError,
): error is BcosError<string, WorkExcess | UnsafeTransaction> {
  return error.code === 'EXECUTOR_WORK_LIMIT' || error.code === 'EXECUTOR_UNSAFE_TRANSACTION'
}
