import { BcosError, type ErrorDetails } from '@bcos-ts/common'
import type { PrivacyErrorCode } from './error-guide.ts'

/** Base of every error of this package. */
export class PrivacyError<
  TCode extends PrivacyErrorCode = PrivacyErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name: string = 'PrivacyError'
}

/** A key, ciphertext, signature or parameter text that cannot be used. Never contains key material. */
export class InvalidPrivacyInputError extends PrivacyError<
  'PRIVACY_INVALID_INPUT',
  { readonly what: string; readonly reason: string }
> {
  override readonly name = 'InvalidPrivacyInputError'
  constructor(what: string, reason: string) {
    super('PRIVACY_INVALID_INPUT', `not a usable ${what}: ${reason}`, { details: { what, reason } })
  }
}

/** An asset or a node without version 2 of the rules of hidden assets. */
export class OldHiddenRulesError extends PrivacyError<
  'PRIVACY_OLD_RULES',
  { readonly reason: string }
> {
  override readonly name = 'OldHiddenRulesError'
  constructor(reason: string) {
    super('PRIVACY_OLD_RULES', `this needs version 2 of hidden assets: ${reason}`, {
      details: { reason },
    })
  }
}

/** A hidden balance that neither its note, nor a search, nor the records reveal. */
export class UnknownBalanceError extends PrivacyError<
  'PRIVACY_UNKNOWN_BALANCE',
  { readonly asset: string }
> {
  override readonly name = 'UnknownBalanceError'
  constructor(asset: string) {
    super('PRIVACY_UNKNOWN_BALANCE', `the balance in ${asset} cannot be read`, {
      details: { asset },
    })
  }
}

/** A message that the contract would read in another way than it was signed. */
export class UnsignableMessageError extends PrivacyError<
  'PRIVACY_UNSIGNABLE_MESSAGE',
  { readonly reason: string }
> {
  override readonly name = 'UnsignableMessageError'
  constructor(reason: string) {
    super('PRIVACY_UNSIGNABLE_MESSAGE', `a group cannot sign this message: ${reason}`, {
      details: { reason },
    })
  }
}

/** A step of hidden settlement that the state of the chain does not allow. Its transaction was not sent. */
export class HiddenRefusalError extends PrivacyError<
  'PRIVACY_REFUSED',
  { readonly reason: string }
> {
  override readonly name = 'HiddenRefusalError'
  constructor(reason: string) {
    super('PRIVACY_REFUSED', `refused: ${reason}`, { details: { reason } })
  }
}

/** A node has reported that a payment failed, and then a balance that contains it. */
export class FalseReceiptError extends PrivacyError<'PRIVACY_FALSE_RECEIPT'> {
  override readonly name = 'FalseReceiptError'
  constructor(hash: ErrorDetails[string] = '') {
    const message = 'the balance contains a payment that the node calls failed; ask another node'
    super('PRIVACY_FALSE_RECEIPT', message, { details: { hash, isOutcomeUnknown: true } })
  }
}

/** An operation of several transactions has stopped before its last one. It can be repeated. */
export class UnfinishedOperationError extends PrivacyError<
  'PRIVACY_UNFINISHED',
  { readonly operation: string }
> {
  override readonly name = 'UnfinishedOperationError'
  constructor(operation: string, cause: unknown) {
    const message = `the ${operation} has not happened, because a transaction that prepares it got no answer; repeat it`
    super('PRIVACY_UNFINISHED', message, { details: { operation }, cause })
  }
}
