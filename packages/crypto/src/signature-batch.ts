/**
 * Buffers for batches of signatures.
 * @module
 */
import type { SignatureBatch, SignedBatch, Signers } from '@bcos-ts/common/crypto'

export type { ManyAtOnce, SignatureBatch, SignedBatch, Signers } from '@bcos-ts/common/crypto'

/** Memory for {@link Signers}. Callers may use their own. */
export function roomForSigners(count: number): Signers {
  return {
    publicKeys: new Uint8Array(64 * count),
    addresses: new Uint8Array(20 * count),
    valid: new Uint8Array(count),
  }
}

/** Throws a RangeError when the buffers of a batch do not match its count. */
export function assertBatch(batch: SignatureBatch | SignedBatch, signatureBytes: number): void {
  const { count, digests, signatures } = batch
  const keys = 'publicKeys' in batch ? batch.publicKeys.length : 64 * count
  const isWhole =
    digests.length === 32 * count &&
    signatures.length === signatureBytes * count &&
    keys === 64 * count
  if (!isWhole) throw new RangeError(`the buffers do not hold ${count} signatures each`)
}
