import { concatBytes, equalBytes } from '@bcos-ts/common'
import { roomForSigners } from '../signature-batch.ts'
import { KNOWN } from './known-answers.ts'
import type { X64Ecdsa } from './x64-ecdsa.ts'

/** Number of signatures in the self-test: a full vector and a part of one. */
const COUNT = 11

/**
 * Whether the wide engine gives the same keys for batches as single recovery, which uses no vectors and has its own test. Each lane gets
 * another digest, another s and so another key, so that mixed-up lanes show.
 */
export function areLanesRight(engine: X64Ecdsa): boolean {
  const digests = Array.from({ length: COUNT }, (_, i) => KNOWN.digest.with(0, i))
  const signatures = digests.map((_, i) => KNOWN.ecdsa.signature.with(32, i).with(64, i % 2))
  const keys = digests.flatMap((digest, i) => engine.recover(signatures[i]!, digest) ?? [])
  const batch = {
    count: COUNT,
    digests: concatBytes(...digests),
    signatures: concatBytes(...signatures),
    ...roomForSigners(COUNT),
  }
  engine.recoverMany(batch, batch)
  if (batch.valid.includes(0) || !equalBytes(batch.publicKeys, concatBytes(...keys))) return false
  // Changes the first digest, so that only the first signature is invalid.
  batch.digests.fill(0xff, 0, 1)
  return (
    engine.verifyTogether(batch, batch.valid) &&
    batch.valid.every((answer, i) => answer === (i === 0 ? 0 : 1))
  )
}
