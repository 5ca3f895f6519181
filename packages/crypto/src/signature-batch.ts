import { bytesArgument } from '@bcos-ts/common/internal'
/**
 * Buffers for batches of signatures.
 * @module
 */
import type { SignatureBatch, SignedBatch, Signers } from '@bcos-ts/common/internal/crypto'
import { assertCount, sizeError } from './arguments.ts'

export type {
  ManyAtOnce,
  SignatureBatch,
  SignedBatch,
  Signers,
} from '@bcos-ts/common/internal/crypto'

/** Memory for {@link Signers}. Callers may use their own. */
export function roomForSigners(count: number): Signers {
  assertCount(count, 'count')
  return {
    publicKeys: new Uint8Array(64 * count),
    addresses: new Uint8Array(20 * count),
    valid: new Uint8Array(count),
  }
}

function packedArgument(value: unknown, argument: string, count: number, each: number): Uint8Array {
  const bytes = bytesArgument(value, argument)
  if (bytes.length === count * each) return bytes
  throw sizeError(argument, `must have ${count} times ${each} bytes, but has ${bytes.length}`)
}

/** Returns the digests and signatures of a batch. Throws `COMMON_INVALID_ARGUMENT` unless they match its count. */
export function batchArgument(batch: SignatureBatch, signatureBytes: number): SignatureBatch {
  const { count } = batch
  assertCount(count, 'count')
  return {
    count,
    digests: packedArgument(batch.digests, 'digests', count, 32),
    signatures: packedArgument(batch.signatures, 'signatures', count, signatureBytes),
  }
}

/** Checks and returns a batch as `batchArgument` does, together with its public keys. */
export function signedBatchArgument(batch: SignedBatch, signatureBytes: number): SignedBatch {
  const { count, digests, signatures } = batchArgument(batch, signatureBytes)
  return {
    count,
    digests,
    signatures,
    publicKeys: packedArgument(batch.publicKeys, 'publicKeys', count, 64),
  }
}
