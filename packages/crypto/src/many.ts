import { bytesArgument, typeNameOf } from '@bcos-ts/common/internal'
import { ADDRESS_BYTES } from './address.ts'
import { assertCount, outputArgument, sizeError } from './arguments.ts'
import type { HashEngine } from './hash.ts'
import {
  batchArgument,
  roomForSigners,
  type SignatureBatch,
  type SignedBatch,
  signedBatchArgument,
  type Signers,
} from './signature-batch.ts'

/** A function that writes the public key and the validity of each signature of a batch, but no addresses. */
export type KeysOf = (batch: SignatureBatch, signers: Signers) => void

type Single<T> = (signature: Uint8Array, digest: Uint8Array, i: number) => T

export function hashOneByOne(
  engine: HashEngine,
  messages: Uint8Array,
  lengths: Uint32Array,
): Uint8Array {
  const digests = new Uint8Array(32 * lengths.length)
  let from = 0
  for (const [i, length] of lengths.entries()) {
    digests.set(engine.hash(messages.subarray(from, from + length)), 32 * i)
    from += length
  }
  return digests
}

/** Returns the lengths of packed messages, which may also be an array. They must add up to `messages`. */
export function lengthsArgument(
  value: Uint32Array | readonly number[],
  messages: Uint8Array,
): Uint32Array {
  if (!(value instanceof Uint32Array)) {
    if (!typeNameOf(value).endsWith('Array')) throw sizeError('lengths', 'must be a Uint32Array')
    for (const length of value) assertCount(length, 'each of lengths')
    value = Uint32Array.from(value)
  }
  let total = 0
  for (let i = 0; i < value.length; i++) total += value[i]!
  if (total === messages.length) return value
  throw sizeError('lengths', `add up to ${total} bytes, but messages has ${messages.length}`)
}

/** Hashes packed messages with any engine. */
export function hashMany(
  engine: HashEngine,
  messages: Uint8Array,
  lengths: Uint32Array,
): Uint8Array {
  messages = bytesArgument(messages, 'messages')
  lengths = lengthsArgument(lengths, messages)
  return engine.hashMany?.(messages, lengths) ?? hashOneByOne(engine, messages, lengths)
}

function* eachOf<T>(batch: SignatureBatch, bytes: number, single: Single<T>): Generator<T> {
  for (let i = 0; i < batch.count; i++) {
    const signature = batch.signatures.subarray(bytes * i, bytes * (i + 1))
    yield single(signature, batch.digests.subarray(32 * i, 32 * i + 32), i)
  }
}

/** {@link KeysOf} for an engine without batch recovery. */
export function recoverOneByOne(
  signatureBytes: number,
  recover: Single<Uint8Array | undefined>,
): KeysOf {
  return (batch, { publicKeys, valid }) => {
    let i = 0
    for (const key of eachOf(batch, signatureBytes, recover)) {
      valid[i] = key === undefined ? 0 : 1
      if (key === undefined) publicKeys.fill(0, 64 * i, 64 * i + 64)
      else publicKeys.set(key, 64 * i)
      i += 1
    }
  }
}

/** Verifies each signature of a batch separately, with `verify`. */
export function verifyOneByOne(
  batch: SignedBatch,
  signatureBytes: number,
  verify: (signature: Uint8Array, digest: Uint8Array, publicKey: Uint8Array) => boolean,
): Uint8Array {
  batch = signedBatchArgument(batch, signatureBytes)
  const keyOf = (i: number): Uint8Array => batch.publicKeys.subarray(64 * i, 64 * i + 64)
  const single: Single<number> = (signature, digest, i) =>
    verify(signature, digest, keyOf(i)) ? 1 : 0
  return Uint8Array.from(eachOf(batch, signatureBytes, single))
}

/** Finds the signers of a batch. */
export interface SignerSearch {
  readonly signatureBytes: number
  readonly hash: HashEngine
  readonly keysOf: KeysOf
}

/** Finds the signers of a batch: their keys with `keysOf`, and then all addresses in one call. */
export function signersOf(
  batch: SignatureBatch,
  { signatureBytes, hash, keysOf }: SignerSearch,
  into: Signers | undefined,
): Signers {
  batch = batchArgument(batch, signatureBytes)
  const { count } = batch
  into ??= roomForSigners(count)
  const addresses = outputArgument(into.addresses, 'addresses', ADDRESS_BYTES * count)
  const publicKeys = outputArgument(into.publicKeys, 'publicKeys', 64 * count)
  const valid = outputArgument(into.valid, 'valid', count)
  keysOf(batch, { publicKeys, addresses, valid })
  const keys = publicKeys.subarray(0, 64 * count)
  const digests = hashMany(hash, keys, new Uint32Array(count).fill(64))
  for (let i = 0; i < count; i++) {
    const at = ADDRESS_BYTES * i
    const end = 32 * (i + 1)
    if (valid[i] === 1) addresses.set(digests.subarray(end - ADDRESS_BYTES, end), at)
    else addresses.fill(0, at, at + ADDRESS_BYTES)
  }
  return into
}
