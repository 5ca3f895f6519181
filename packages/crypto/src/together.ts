import { verifyOneByOne } from './many.ts'
import { ECDSA_SIGNATURE_BYTES, type EcdsaBatchVerifier } from './secp256k1.ts'
import { type SignedBatch, signedBatchArgument } from './signature-batch.ts'
import type { CryptoSuite } from './suite.ts'

/** Number of signatures from which joint verification is cheaper, also for a few known signers. */
const PAYS_FROM = 12

/** The signatures of a batch in the range [`from`, `to`). */
function partOf(batch: SignedBatch, from: number, to: number): SignedBatch {
  return {
    count: to - from,
    digests: batch.digests.subarray(32 * from, 32 * to),
    signatures: batch.signatures.subarray(ECDSA_SIGNATURE_BYTES * from, ECDSA_SIGNATURE_BYTES * to),
    publicKeys: batch.publicKeys.subarray(64 * from, 64 * to),
  }
}

/**
 * Verifies all signatures, as many together as the engine supports. When a group contains an invalid one, `verify`
 * finds it. Signatures that are recognisably invalid do not affect their group.
 */
export function verifyTogether(
  batch: SignedBatch,
  engine: EcdsaBatchVerifier,
  verify: CryptoSuite['verify'],
): Uint8Array {
  const { count } = batch
  if (count < (engine.paysFrom ?? PAYS_FROM))
    return verifyOneByOne(batch, ECDSA_SIGNATURE_BYTES, verify)
  batch = signedBatchArgument(batch, ECDSA_SIGNATURE_BYTES)
  const valid = new Uint8Array(count)
  // The batch is split into equal parts, because a small last part would cost more per signature.
  const size = Math.ceil(count / Math.ceil(count / engine.together))
  for (let from = 0; from < count; from += size) {
    const part = partOf(batch, from, Math.min(from + size, count))
    const answers = valid.subarray(from, from + part.count)
    if (engine.verifyTogether(part, answers)) continue
    for (const [i, isPossible] of answers.entries()) {
      if (isPossible === 0) continue
      const { digests, signatures, publicKeys } = partOf(part, i, i + 1)
      answers[i] = verify(signatures, digests, publicKeys) ? 1 : 0
    }
  }
  return valid
}
