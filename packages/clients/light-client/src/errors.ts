import { BcosError, type ErrorDetails } from '@bcos-ts/common'
import type { LightErrorCode } from './error-guide.ts'

export type { LightErrorCode }

/** Base of all errors of this package. */
export class LightClientError<
  TCode extends LightErrorCode = LightErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'LightClientError'
}

/** A header is not above the newest verified block. */
export class OldHeaderError extends LightClientError<
  'LIGHT_OLD_HEADER',
  { readonly number: number; readonly verified: number }
> {
  constructor(number: number, verified: number) {
    super('LIGHT_OLD_HEADER', `header ${number} is not newer than the verified block ${verified}`, {
      details: { number, verified },
    })
  }
}

/** A header does not continue the verified chain: it may belong to another group. */
export class NotLinkedError extends LightClientError<
  'LIGHT_NOT_LINKED',
  { readonly number: number }
> {
  constructor(number: number) {
    super(
      'LIGHT_NOT_LINKED',
      `header ${number} does not continue the verified chain; check the group and the trusted block`,
      { details: { number } },
    )
  }
}

/** How many sealers have signed, and how many must. */
export interface SignatureCount {
  readonly number: number
  readonly found: number
  readonly needed: number
}

/** The valid signatures of a header are fewer than a quorum of its sealers. */
export class TooFewSignaturesError extends LightClientError<
  'LIGHT_TOO_FEW_SIGNATURES',
  SignatureCount & ErrorDetails
> {
  constructor(count: SignatureCount) {
    super(
      'LIGHT_TOO_FEW_SIGNATURES',
      `block ${count.number} has ${count.found} valid signatures, ${count.needed} are needed`,
      { details: { ...count } },
    )
  }
}

/** Too few of the known sealers have signed a header. Verify an earlier block first. */
export class SealersReplacedError extends LightClientError<
  'LIGHT_SEALERS_REPLACED',
  SignatureCount & ErrorDetails
> {
  constructor(count: SignatureCount) {
    super(
      'LIGHT_SEALERS_REPLACED',
      `${count.found} of the known sealers have signed block ${count.number}, ${count.needed} are needed; verify a block before it first`,
      { details: { ...count } },
    )
  }
}

/** The block given as the start of trust cannot serve as one. */
export class InvalidTrustError extends LightClientError<
  'LIGHT_INVALID_TRUST',
  { readonly number: number }
> {
  constructor(number: number, reason: string) {
    super('LIGHT_INVALID_TRUST', `block ${number} cannot be trusted: ${reason}`, {
      details: { number },
    })
  }
}

/** Nothing proves yet that the group has committed the newest block. Ask again after the next block. */
export class NotFinalError extends LightClientError<
  'LIGHT_NOT_FINAL',
  { readonly number: number }
> {
  constructor(number: number, { lacksProof = false }: { readonly lacksProof?: boolean } = {}) {
    const help = lacksProof
      ? ', because the node gives no valid proof of its commit; ask another node, or send any transaction'
      : ''
    super('LIGHT_NOT_FINAL', `block ${number} is not final before the next block exists${help}`, {
      details: { number },
    })
  }
}
