/**
 * The error of a transaction of which the chain proves that no block will contain it.
 * @module
 */
import { type BcosError, type ErrorDetails, isBcosError } from '@bcos-ts/common'
import { TransactionStatus } from '@bcos-ts/protocol'
import { TransactionRefusedError } from '../errors.ts'
import type { NonceUse } from './nonce-search.ts'

/** `SDK_TRANSACTION_REFUSED` with the proof of the chain. See {@link isNeverCommitted}. */
export interface NeverCommitted extends BcosError {
  readonly details: ErrorDetails & {
    readonly hash: string
    /**
     * Why the transaction will never be committed. `expired`: its block limit has passed. `nonceUsed`: a transaction of another account has
     * used its nonce. `replaced`: another transaction of the same account has.
     */
    readonly never: 'expired' | 'nonceUsed' | 'replaced'
    /** Hash of the committed transaction with its nonce. */
    readonly usedBy?: string
  }
}

/** Whether the chain proves that the transaction of an error is in no block, and never will be. */
export function isNeverCommitted(error: unknown): error is NeverCommitted {
  return isBcosError(error, 'SDK_TRANSACTION_REFUSED') && error.details['never'] !== undefined
}

/**
 * Makes the error of a transaction that will never be committed. In a group with C++ sealers, a leader that refuses a transaction uses up
 * its nonce with another one; `refusal` is then reported as the cause.
 */
export function neverCommitted(
  hash: string,
  use: NonceUse,
  refusal?: TransactionRefusedError,
): Error {
  if (refusal !== undefined && use.type === 'nonceUsed') {
    refusal.message += ` - It will never be committed: transaction ${use.hash} has used its nonce`
    return Object.assign(refusal, {
      details: { ...refusal.details, never: use.type, usedBy: use.hash },
    })
  }
  const isExpired = use.type === 'expired'
  const status = TransactionStatus[isExpired ? 'blockLimitCheckFail' : 'nonceCheckFail']
  const error = new TransactionRefusedError(hash, status)
  const cause = isExpired
    ? 'its block limit has passed. You can sign a new one'
    : use.type === 'replaced'
      ? `transaction ${use.hash} of the same account has replaced it. Read the receipt of that one`
      : `transaction ${use.hash} of another account has used its nonce. You can sign a new one`
  error.message += ` - It will never be committed: ${cause}`
  const details = { ...error.details, never: use.type, ...(!isExpired && { usedBy: use.hash }) }
  return Object.assign(error, { details })
}
