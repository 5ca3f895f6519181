import { SdkError } from '../errors.ts'

/** Evidence was changed or damaged, or is no evidence. */
export class InvalidEvidenceError extends SdkError<
  'SDK_INVALID_EVIDENCE',
  { readonly reason: string }
> {
  constructor(reason: string, cause?: unknown) {
    super('SDK_INVALID_EVIDENCE', `the evidence is refused: ${reason}`, {
      details: { reason },
      cause,
    })
  }
}

/** Nothing leads from what the verifier trusts to the block of the evidence. */
export class UntrustedEvidenceError extends SdkError<
  'SDK_UNTRUSTED_EVIDENCE',
  { readonly reason: string }
> {
  constructor(reason: string, cause?: unknown) {
    super('SDK_UNTRUSTED_EVIDENCE', `the evidence is not proven: ${reason}`, {
      details: { reason },
      cause,
    })
  }
}

/** Why evidence of the trusted group is no proof: its transaction has failed, no later block confirms it, or its events may belong to undone writes. */
export type EvidenceDoubt = 'notFinal' | 'undone' | 'failed'

/** The trusted sealers have signed the block of the evidence, but that does not show that the transaction took effect. */
export class InconclusiveEvidenceError extends SdkError<
  'SDK_INCONCLUSIVE_EVIDENCE',
  { readonly doubt: EvidenceDoubt; readonly reason: string }
> {
  constructor(doubt: EvidenceDoubt, reason: string) {
    super('SDK_INCONCLUSIVE_EVIDENCE', `the evidence is no proof: ${reason}`, {
      details: { doubt, reason },
    })
  }
}

/** The node cannot prove a transaction. */
export class NoEvidenceError extends SdkError<'SDK_NO_EVIDENCE', { readonly hash: string }> {
  constructor(hash: string, reason: string) {
    super('SDK_NO_EVIDENCE', `there is no evidence for the transaction ${hash}: ${reason}`, {
      details: { hash },
    })
  }
}
