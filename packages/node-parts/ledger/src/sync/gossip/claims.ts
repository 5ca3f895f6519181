import { type Clock, type Logger, LruMap } from '@bcos-ts/common/internal'
import type { SignedBatch } from '@bcos-ts/common/internal/crypto'
import type { CryptoSuite, NodeId, SignatureBatches, Transaction } from '@bcos-ts/protocol'
import { adoptSigners, hasSignerAt, signatureBatchOf } from '@bcos-ts/protocol/internal/codecs'
import type { ReceivedPacket, Piece } from './inbox.ts'

const PUBLIC_KEY_BYTES = 64
/**
 * Minimum number of transactions for verifying their signatures in one batch against the keys that
 * peers have sent. For fewer, each key is recovered from its signature.
 */
const CLAIMS_MIN = 8
/**
 * After a peer has sent a wrong public key for a transaction's signer, the keys from that source
 * are ignored for this long.
 */
const DISTRUST_MS = 600_000
const DISTRUSTED_MAX = 1024

/** Part of a received packet, with the decoded transaction for each of its positions. */
export interface DecodedPiece extends Piece {
  readonly transactions: readonly Transaction[]
}

/**
 * Transactions for which a peer has sent the signer's public key, and for each the packet in which
 * it arrived.
 */
interface Claims {
  readonly transactions: readonly Transaction[]
  readonly packets: readonly ReceivedPacket[]
  readonly batch: SignedBatch
}

export interface ClaimsHost {
  readonly suite: CryptoSuite
  readonly signatures?: SignatureBatches | undefined
  readonly clock: Clock
  readonly logger: Logger
}

/**
 * Names the source of the signers' public keys in a packet: the peer that sent the packet, and the
 * position in the distribution tree where the packet started. So an honest peer that has forwarded
 * a wrong key loses trust only for packets from that position.
 */
export function claimantOf(from: NodeId, startIndex: number | undefined): string {
  return `${from}/${startIndex ?? ''}`
}

/**
 * Verifies the public keys that bcos-ts peers claim for the signers of their transactions. Verifying a signature with a
 * known key costs a fraction of recovering the key. A false claim wastes only that fraction, and its source is then
 * ignored.
 */
export class SignerClaims {
  readonly #host: ClaimsHost
  /**
   * For each source that has sent a wrong public key of a signer, the time until which its keys are
   * ignored.
   */
  readonly #distrusted = new LruMap<string, number>(DISTRUSTED_MAX)

  constructor(host: ClaimsHost) {
    this.#host = host
  }

  /**
   * Whether the signers' public keys that this source sends are used. Never with SM2, whose
   * signatures already include the key.
   */
  believes(claimant: string): boolean {
    const { suite, signatures, clock } = this.#host
    if (signatures === undefined || suite.name !== 'standard') return false
    const untilMs = this.#distrusted.get(claimant)
    return untilMs === undefined || clock.nowMs() >= untilMs
  }

  /**
   * Verifies the transactions' signatures against the public keys that peers have sent, on other
   * threads if available. Sets the sender of each transaction whose key is right.
   */
  async check(pieces: readonly DecodedPiece[]): Promise<void> {
    const { signatures } = this.#host
    const claims = this.#believed(pieces)
    if (signatures && claims) this.#conclude(claims, await signatures.verify(claims.batch))
  }

  /** Like {@link check}, but synchronous. */
  checkNow(pieces: readonly DecodedPiece[]): void {
    const { signatures } = this.#host
    const claims = this.#believed(pieces)
    if (signatures && claims) this.#conclude(claims, signatures.verifyInline(claims.batch))
  }

  #believed(pieces: readonly DecodedPiece[]): Claims | undefined {
    const transactions: Transaction[] = []
    const packets: ReceivedPacket[] = []
    const keys: Uint8Array[] = []
    for (const piece of pieces) {
      const { received, positions } = piece
      const { signers, claimant } = received
      if (signers === undefined || !this.believes(claimant)) continue
      // The keys of adjacent transactions are copied as one range.
      let start = 0
      let end = 0
      for (let i = 0; i < positions.length; i++) {
        if (!hasSignerAt(signers, positions[i]!)) continue
        transactions.push(piece.transactions[i]!)
        packets.push(received)
        const at = PUBLIC_KEY_BYTES * positions[i]!
        if (at !== end) {
          keys.push(signers.subarray(start, end))
          start = at
        }
        end = at + PUBLIC_KEY_BYTES
      }
      keys.push(signers.subarray(start, end))
    }
    if (transactions.length < CLAIMS_MIN) return undefined
    const publicKeys = new Uint8Array(PUBLIC_KEY_BYTES * transactions.length)
    let filled = 0
    for (const some of keys) {
      publicKeys.set(some, filled)
      filled += some.length
    }
    return { transactions, packets, batch: { ...signatureBatchOf(transactions), publicKeys } }
  }

  #conclude({ transactions, packets, batch }: Claims, valid: Uint8Array): void {
    adoptSigners(transactions, { publicKeys: batch.publicKeys, valid }, this.#host.suite)
    for (const { from, claimant } of packets.filter((_, i) => valid[i] !== 1)) {
      if (!this.believes(claimant)) continue
      this.#distrusted.set(claimant, this.#host.clock.nowMs() + DISTRUST_MS)
      this.#host.logger.warn('peer sent false signers, ignored temporarily', {
        from,
        minutes: DISTRUST_MS / 60_000,
      })
    }
  }
}
