import { equalBytes } from '@bcos-ts/common'
import { INFINITY, readPoint } from '../curve/points.ts'
import { verifyLinkable } from '../linkable/linkable.ts'
import { SETTLEMENT_VERIFIER, type SettlementVerifier } from '../settlement/native-verifier.ts'
import { creditOf, publicCredit } from './amounts.ts'
import { NO_AUDITOR } from './generators.ts'
import { restOfBalance, sumOfEncrypted, sumWithCredit } from './public-sums.ts'
import { RememberedProofs } from './remembered-proofs.ts'
import type { TransferClaim } from './verify.ts'

/** The arguments of `verifyRingSignature`. */
export interface RingSignatureClaim {
  readonly scope: Uint8Array
  readonly ring: readonly Uint8Array[]
  readonly message: Uint8Array
  readonly tag: Uint8Array
  readonly signature: Uint8Array
}

/** What the native contracts 0x4001 and 0x4002 compute. No function throws because of the content of its bytes. */
export interface HiddenTransferVerifier {
  readonly settlement?: SettlementVerifier
  readonly noAuditor: Uint8Array
  isKey(bytes: Uint8Array): boolean
  verifyTransfer(claim: TransferClaim): boolean
  /**
   * Verifies transfers together, and remembers each verdict for `verifyTransfer`, whose results do not change. Returns
   * `false` if it has found a new invalid one.
   */
  verifyAhead?(claims: readonly TransferClaim[]): boolean
  /** The memory of the verdicts, for verifiers on other threads. Any code that can write it decides which proofs are valid. */
  shareVerdicts?(): SharedArrayBuffer
  balanceAfter(statement: Uint8Array): Uint8Array
  creditOf(statement: Uint8Array): Uint8Array
  addEncrypted(first: Uint8Array, second: Uint8Array): Uint8Array | undefined
  addCredit(balance: Uint8Array, credit: Uint8Array): Uint8Array | undefined
  publicCredit(amount: bigint): Uint8Array
  verifyRingSignature(claim: RingSignatureClaim): boolean
}

/** For one thread of a node. `verdicts` comes from `shareVerdicts` of the verifier of another thread. */
export function createHiddenTransferVerifier(
  verdicts?: SharedArrayBuffer,
): HiddenTransferVerifier &
  Required<Pick<HiddenTransferVerifier, 'verifyAhead' | 'shareVerdicts'>> {
  const proofs = new RememberedProofs(verdicts)
  return {
    settlement: SETTLEMENT_VERIFIER,
    noAuditor: NO_AUDITOR,
    isKey: (bytes) => readPoint(bytes) !== undefined && !equalBytes(bytes, INFINITY),
    verifyTransfer: (claim) => proofs.verify(claim),
    verifyAhead: (claims) => proofs.verifyAhead(claims),
    shareVerdicts: () => proofs.share(),
    balanceAfter: restOfBalance,
    creditOf,
    addEncrypted: sumOfEncrypted,
    addCredit: sumWithCredit,
    publicCredit,
    verifyRingSignature: ({ tag, signature, ...statement }) =>
      verifyLinkable(statement, { tag, signature }),
  }
}
