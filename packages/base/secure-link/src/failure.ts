import { BcosError } from '@bcos-ts/common'
import type { Certificate } from '@bcos-ts/crypto/certificate'

/**
 * Why a link failed. `own-…`: because of the key or certificates of this side, usually according to the peer. `peer-…`:
 * because of the peer's certificates. `closed`: the peer disconnected without a reason.
 */
export type LinkFailureKind =
  | 'unreachable'
  | 'slow'
  | 'not-tls'
  | 'no-common-cipher'
  | 'own-invalid'
  | 'own-expired'
  | 'own-unknown'
  | 'own-refused'
  | 'peer-expired'
  | 'peer-early'
  | 'peer-untrusted'
  | 'broken'
  | 'closed'

export interface LinkFailure {
  readonly kind: LinkFailureKind
  /** Number of the TLS alert, if there was one. */
  readonly alert?: number | null
  /** Certificates that the peer had sent. */
  readonly certificates?: readonly Certificate[]
  readonly cause?: unknown
}

/** A link could not be established, or it broke. */
export class LinkFailedError extends BcosError<
  'LINK_FAILED',
  { readonly reason: string; readonly kind: LinkFailureKind; readonly alert: number | null }
> {
  override readonly name = 'LinkFailedError'
  readonly certificates: readonly Certificate[]

  constructor(reason: string, { kind, alert = null, certificates = [], cause }: LinkFailure) {
    super('LINK_FAILED', `no secure link: ${reason}`, { details: { reason, kind, alert }, cause })
    this.certificates = certificates
  }
}
