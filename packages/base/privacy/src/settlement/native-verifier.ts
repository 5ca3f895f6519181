import { concatBytes, equalBytes } from '@bcos-ts/common'
import { POINT_BYTES, pointBytes, readPoint, ZERO } from '../curve/points.ts'
import { LIMB, readPoints } from '../hidden/amounts.ts'
import type { TransferClaim } from '../hidden/verify.ts'
import { KEYS, REENCRYPTION, verify } from './proofs.ts'
import { codeOf } from './vault.ts'

const PAIR_BYTES = 2 * POINT_BYTES

interface TalliedPayment {
  readonly auditor: Uint8Array
  /** The points of its record. The last two are the auditor's handles. */
  readonly amounts: Uint8Array
  readonly isSent: boolean
}

/** What 0x4002 computes for the extension `hidden_settlement`. */
export interface SettlementVerifier {
  vaultCode(suite: string): Uint8Array
  readonly verifyReencryption: (claim: TransferClaim) => boolean
  readonly verifyKeys: (claim: TransferClaim) => boolean
  addToTally(tally: Uint8Array, payment: TalliedPayment): Uint8Array
}

export const SETTLEMENT_VERIFIER: SettlementVerifier = {
  vaultCode: (suite) => codeOf('HiddenVault', suite),
  verifyReencryption: (claim) => verify(REENCRYPTION, claim),
  verifyKeys: (claim) => verify(KEYS, claim),
  addToTally(tally, { auditor, amounts, isSent }) {
    const [low = ZERO, high = ZERO] = readPoints(amounts.subarray(-PAIR_BYTES)) ?? []
    const handle = low.add(high.multiplyUnsafe(LIMB))
    const isSameKey = equalBytes(tally.subarray(-PAIR_BYTES, -POINT_BYTES), auditor)
    const before = (isSameKey && readPoint(tally.subarray(-POINT_BYTES))) || ZERO
    const sum = isSent ? before.subtract(handle) : before.add(handle)
    return concatBytes(isSameKey ? tally.subarray(0, -PAIR_BYTES) : tally, auditor, pointBytes(sum))
  },
}
