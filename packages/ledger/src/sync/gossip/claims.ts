import { type Clock, type Logger, LruMap } from '@bcos-ts/common'
import {
  adoptClaims,
  batchOfClaims,
  type CryptoSuite,
  type NodeId,
  type SignatureBatches,
  type SignerClaim,
  type Transaction,
} from '@bcos-ts/protocol'

const PUBLIC_KEY_BYTES = 64
/** Minimum number of signatures for joint verification. Fewer keys are recovered one by one. */
const CLAIMS_MIN = 8
/** Time for which a node with a false claim is ignored. */
const DISTRUST_MS = 600_000
const DISTRUSTED_MAX = 1024

/** Claim of a peer about a signer. */
export interface Claim extends SignerClaim {
  readonly from: NodeId
  readonly claimant: string
}

export interface ClaimsHost {
  readonly suite: CryptoSuite
  readonly signatures?: SignatureBatches | undefined
  readonly clock: Clock
  readonly logger: Logger
}

/**
 * The source of a claim: the peer that sent the packet, and separately each position in the tree where such packets
 * start. An honest peer that forwarded a false claim loses trust only for packets from that position.
 */
export function claimantOf(from: NodeId, startIndex: number | undefined): string {
  return `${from}/${startIndex ?? ''}`
}

/**
 * Uses claims of peers of this implementation about signers. To verify a signature with a known key costs a fraction of
 * a recovery. A false claim costs that fraction, and its source is then ignored. Claims are always verified.
 */
export class SignerClaims {
  readonly #host: ClaimsHost
  /** End of the exclusion of each source. */
  readonly #distrusted = new LruMap<string, number>(DISTRUSTED_MAX)

  constructor(host: ClaimsHost) {
    this.#host = host
  }

  /** Whether claims of this source are used. Not needed where signatures include their keys. */
  believes(claimant: string): boolean {
    const { suite, signatures, clock } = this.#host
    if (signatures === undefined || suite.name !== 'standard') return false
    const untilMs = this.#distrusted.get(claimant)
    return untilMs === undefined || clock.nowMs() >= untilMs
  }

  /** Sets the senders of transactions with true claims, on other threads if available. */
  async check(claims: readonly Claim[]): Promise<void> {
    const { signatures } = this.#host
    const believed = this.#believed(claims)
    if (signatures === undefined || believed.length === 0) return
    const batch = batchOfClaims(believed)
    this.#conclude(believed, { ...batch, valid: await signatures.verify(batch) })
  }

  /** The same synchronously. */
  checkNow(claims: readonly Claim[]): void {
    const { signatures } = this.#host
    const believed = this.#believed(claims)
    if (signatures === undefined || believed.length === 0) return
    const batch = batchOfClaims(believed)
    this.#conclude(believed, { ...batch, valid: signatures.verifyInline(batch) })
  }

  #believed(claims: readonly Claim[]): readonly Claim[] {
    const believed = claims.filter(({ claimant }) => this.believes(claimant))
    return believed.length < CLAIMS_MIN ? [] : believed
  }

  #conclude(
    claims: readonly Claim[],
    verdict: { readonly publicKeys: Uint8Array; readonly valid: Uint8Array },
  ): void {
    for (const { from, claimant } of adoptClaims(claims, verdict, this.#host.suite)) {
      if (!this.believes(claimant)) continue
      this.#distrusted.set(claimant, this.#host.clock.nowMs() + DISTRUST_MS)
      this.#host.logger.warn('peer sent false signers, ignored temporarily', {
        from,
        minutes: DISTRUST_MS / 60_000,
      })
    }
  }
}

/** The known signers of transactions; `undefined` when none is known. */
export function takeSigners(transactions: readonly Transaction[]): Uint8Array | undefined {
  let signers: Uint8Array | undefined
  for (const [i, transaction] of transactions.entries()) {
    const signer = transaction.takeSigner()
    if (signer === undefined) continue
    signers ??= new Uint8Array(PUBLIC_KEY_BYTES * transactions.length)
    signers.set(signer, PUBLIC_KEY_BYTES * i)
  }
  return signers
}

/** The key of one transaction, not copied; `undefined` when it is unknown, which is encoded as zeros. */
export function signerAt(signers: Uint8Array, index: number): Uint8Array | undefined {
  const signer = signers.subarray(PUBLIC_KEY_BYTES * index, PUBLIC_KEY_BYTES * (index + 1))
  return signer[0] !== 0 || signer.some((byte) => byte !== 0) ? signer : undefined
}
