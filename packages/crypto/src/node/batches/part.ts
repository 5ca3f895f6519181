/**
 * The share of a batch that one thread computes.
 * @module
 */
import type { SignatureBatch, SignedBatch, Signers } from '../../signature-batch.ts'
import type { BatchSuite, SuiteName } from '../../suite.ts'
import type { Operation } from './sharing.ts'

/** The part of a batch that one thread computes. With keys, its signatures are verified. Without, their signers are recovered. */
export type Part = SignatureBatch | SignedBatch

/** The result for a part of a batch. That of a verification has only `valid`. */
export interface PartResult extends Partial<Signers> {
  readonly valid: Uint8Array
  readonly spentMs: number
}

/** The functions of a thread that computes signatures. */
export interface BatchWorker {
  compute(part: Part): PartResult
}

/** Minimum sizes of a part. Each part costs the calling thread two messages. */
const SMALLEST_PARTS: Readonly<Record<SuiteName, Readonly<Record<Operation, number>>>> = {
  // These sizes keep a client's batch of 50 in one part. Parts for `verify` are larger, because joint verification is cheaper per signature
  // in larger groups.
  standard: { recover: 64, verify: 256 },
  guomi: { recover: 64, verify: 64 },
}

/** Number of signatures that the widest engine computes at once. Fewer take the same time. */
const LANES = 8

/** Rounds a number of signatures up to the lanes that they occupy. */
export function inWholeVectors(count: number): number {
  return LANES * Math.ceil(count / LANES)
}

export function operationOf(batch: Part): Operation {
  return 'publicKeys' in batch ? 'verify' : 'recover'
}

/** Divides a batch evenly. The parts are copies, because the caller may reuse its buffers. */
export function partsOf(batch: Part, threads: number, suite: BatchSuite): readonly Part[] {
  const least = SMALLEST_PARTS[suite.name][operationOf(batch)]
  const size = Math.max(least, inWholeVectors(batch.count / threads))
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
  // oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
  const startMs = performance.now()
  const result = 'publicKeys' in part ? { valid: suite.verifyMany(part) } : suite.recoverMany(part)
  // oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
  return { ...result, spentMs: performance.now() - startMs }
}
