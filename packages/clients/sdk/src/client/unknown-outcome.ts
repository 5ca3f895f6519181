/**
 * Errors after which a transaction may or may not be committed. They keep the code and class of their failure, which
 * programs test, and get the facts of the transaction in addition.
 * @module
 */
import { BcosError, type ErrorDetails, isBcosError, messageOf } from '@bcos-ts/common/internal'
import { NoConnectionError } from '../errors.ts'

/** An error of any code, after which a transaction may be committed. See {@link isOutcomeUnknown}. */
export interface UnknownOutcome extends BcosError {
  readonly details: ErrorDetails & {
    readonly isOutcomeUnknown: true
    readonly hash: string
    /** The last block that can contain the transaction. Absent after `waitForReceipt`. */
    readonly blockLimit?: number
  }
  /** The signed bytes, for `Client.resend` and `Client.replace`. Absent after `waitForReceipt`. */
  readonly raw?: Uint8Array
}

/**
 * Whether the transaction of an error may be committed, now or later. That includes every refusal of a node that the chain
 * does not confirm. Do not sign it again: use `Client.resend` or `Client.replace` with `error.raw`, or
 * `Client.waitForReceipt` with `error.details.hash`.
 */
export function isOutcomeUnknown(error: unknown): error is UnknownOutcome {
  return isBcosError(error) && error.details['isOutcomeUnknown'] === true
}

/** What the client knows of a transaction. */
export interface KnownTransaction {
  readonly hash: string
  readonly blockLimit?: number
  readonly raw?: Uint8Array
}

/** Marks an error as one with an unknown outcome. It returns a copy, because a lost connection rejects all its requests with the same error. */
export function withUnknownOutcome(error: unknown, { raw, ...facts }: KnownTransaction): Error {
  const failure = isBcosError(error)
    ? error
    : new NoConnectionError('the transport', messageOf(error), { wasSent: true, cause: error })
  // A refusal is only the word of one node, so a new attempt must keep the nonce.
  const advice =
    failure.code === 'SDK_TRANSACTION_REFUSED'
      ? 'Only this node says so. To try again, replace it with the same nonce, so that it cannot be executed twice'
      : `It is not known whether transaction ${facts.hash} is committed. ` +
        'Ask for its receipt, send the same signed bytes again, or replace it; one with a new nonce can be executed in addition'
  const message = `${failure.message} - ${advice}`
  // `wasSent` becomes true: the last request may not have been sent, but the transaction was.
  const sent = 'wasSent' in failure.details && { wasSent: true }
  const details = { ...failure.details, ...sent, ...facts, isOutcomeUnknown: true }
  const copy = new BcosError(failure.code, message, { details, cause: failure.cause })
  Object.setPrototypeOf(copy, Object.getPrototypeOf(failure))
  // `raw` is not enumerable, so that loggers do not print megabytes.
  return Object.defineProperties(copy, { name: { value: failure.name }, raw: { value: raw } })
}
