import { isBcosError } from '@bcos-ts/common'
import { UnfinishedOperationError } from '../errors.ts'

/**
 * Waits for a transaction that only prepares an operation. If its outcome is unknown, the operation has still not happened.
 * The error must say so, or its caller would send that one transaction again and take its receipt for that of the whole.
 */
export async function preparing<TResult>(
  operation: string,
  sent: Promise<TResult>,
): Promise<TResult> {
  try {
    return await sent
  } catch (error) {
    const isUnknown = isBcosError(error) && error.details['isOutcomeUnknown'] === true
    throw isUnknown ? new UnfinishedOperationError(operation, error) : error
  }
}
