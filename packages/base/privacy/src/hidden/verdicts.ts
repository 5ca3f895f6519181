/**
 * Remembers which transfers are valid and which are not, in memory of a fixed size that threads share without a lock.
 *
 * Invariants:
 * - An entry is the hash of a secret salt and of everything that a verification reads. So no sender can choose the place
 *   of an entry, and one that is half overwritten equals the hash of no transfer.
 * - Valid and invalid transfers have separate tables. Invalid proofs cost nothing to make, and displace only each other.
 * @module
 */
import { concatBytes, systemRandom } from '@bcos-ts/common'
import { bytesArgument, InvalidArgumentError } from '@bcos-ts/common/internal'
import { fastKeccak256 } from '../curve/engine.ts'
import type { TransferClaim } from './verify.ts'

const HASH_BYTES = 32
const WORDS = HASH_BYTES / Int32Array.BYTES_PER_ELEMENT
/** A hash has its place in one bucket, where it replaces the oldest entry. */
const BUCKET_ENTRIES = 8
/** A bucket begins with the number of its writes. */
const BUCKET_WORDS = 1 + BUCKET_ENTRIES * WORDS
const BUCKETS = { valid: 2048, invalid: 256 } as const
const MEMORY_BYTES =
  HASH_BYTES + (BUCKETS.valid + BUCKETS.invalid) * BUCKET_WORDS * Int32Array.BYTES_PER_ELEMENT

export class Verdicts {
  readonly memory: SharedArrayBuffer
  readonly #salt: Uint8Array
  readonly #words: Int32Array

  /** `shared` is the memory of another instance. */
  constructor(shared?: SharedArrayBuffer) {
    if (shared !== undefined && shared.byteLength !== MEMORY_BYTES)
      throw new InvalidArgumentError('verdicts', 'must come from shareVerdicts() of a verifier')
    this.memory = shared ?? new SharedArrayBuffer(MEMORY_BYTES)
    this.#salt = new Uint8Array(this.memory, 0, HASH_BYTES)
    this.#words = new Int32Array(this.memory, HASH_BYTES)
    if (shared === undefined) this.#salt.set(systemRandom.bytes(HASH_BYTES))
  }

  keyOf({ context, statement, proof }: TransferClaim): Int32Array {
    const parts = [
      bytesArgument(context, 'context'),
      bytesArgument(statement, 'statement'),
      bytesArgument(proof, 'proof'),
    ]
    const lengths = new Uint8Array(Float64Array.from(parts, ({ length }) => length).buffer)
    const hash = fastKeccak256(concatBytes(this.#salt, lengths, ...parts))
    return new Int32Array(Uint8Array.from(hash).buffer)
  }

  /** Whether the transfer is valid, or `undefined` if that is not known. */
  get(key: Int32Array): boolean | undefined {
    if (this.#has(key, bucketOf(key, true))) return true
    return this.#has(key, bucketOf(key, false)) ? false : undefined
  }

  set(key: Int32Array, isValid: boolean): void {
    const bucket = bucketOf(key, isValid)
    const entry = Atomics.add(this.#words, bucket, 1) & (BUCKET_ENTRIES - 1)
    key.forEach((word, i) => Atomics.store(this.#words, bucket + 1 + entry * WORDS + i, word))
  }

  #has(key: Int32Array, bucket: number): boolean {
    for (let at = bucket + 1; at < bucket + BUCKET_WORDS; at += WORDS) {
      if (key.every((word, i) => Atomics.load(this.#words, at + i) === word)) return true
    }
    return false
  }
}

function bucketOf([word = 0]: Int32Array, isValid: boolean): number {
  const index = word >>> 0
  return (
    BUCKET_WORDS * (isValid ? index % BUCKETS.valid : BUCKETS.valid + (index % BUCKETS.invalid))
  )
}
