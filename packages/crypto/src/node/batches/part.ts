/**
 * The share of a batch that one thread computes.
 * @module
 */
import type { SignatureBatch, SignedBatch, Signers } from '../../signature-batch.ts'
import type { BatchSuite } from '../../suite.ts'

/** With keys, its signatures are verified. Without, their signers are recovered. */
export type Part = SignatureBatch | SignedBatch

/** A verification has only `valid`. */
export interface PartResult extends Partial<Signers> {
  readonly valid: Uint8Array
  readonly spentMs: number
}

/** Minimum size of a part: as many signatures as engines recover together. */
const RECOVERED_MIN = 32
/** The same for joint verification, where larger groups are cheaper per signature. */
const VERIFIED_MIN = 256

/** Divides a batch evenly. The parts are copies, because the caller may reuse its buffers. */
export function partsOf(batch: Part, threads: number, suite: BatchSuite): readonly Part[] {
  const least = 'publicKeys' in batch && suite.name === 'standard' ? VERIFIED_MIN : RECOVERED_MIN
  const size = Math.max(least, Math.ceil(batch.count / threads))
  const parts: Part[] = []
  for (let from = 0; from < batch.count; from += size) {
    const count = Math.min(size, batch.count - from)
    const copy = (all: Uint8Array, bytes: number): Uint8Array =>
      new Uint8Array(all.subarray(bytes * from, bytes * (from + count)))
    parts.push({
      count,
      digests: copy(batch.digests, 32),
      signatures: copy(batch.signatures, suite.signatureBytes),
      ...('publicKeys' in batch && { publicKeys: copy(batch.publicKeys, 64) }),
    })
  }
  return parts
}

export function computePart(part: Part, suite: BatchSuite): PartResult {
  const startMs = performance.now()
  const result = 'publicKeys' in part ? { valid: suite.verifyMany(part) } : suite.recoverMany(part)
  return { ...result, spentMs: performance.now() - startMs }
}
