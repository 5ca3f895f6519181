import type { HashText, Transaction } from '@bcos-ts/protocol'
import type { TransactionBatch } from '@bcos-ts/protocol/internal/codecs'
import { hashWordOf } from '../../slots/slot-index.ts'

const BUCKETS = 16_384
/** Hashes per bucket. */
const WAYS = 4
/** Number of 32-bit words stored per hash. They hold 95 bits of the hash, and the bucket index covers 14 more. */
const WORDS = 3
/** A bit that is set in the last stored word of each hash, so that no hash equals an empty entry. */
const TAKEN = 1
const BUCKET_WORDS = WAYS * WORDS

/**
 * Remembers about 50,000 hashes in one array, which the garbage collector does not visit. A new
 * hash replaces the oldest one of its bucket, so callers must tolerate that a hash is forgotten.
 */
export class RecentHashes {
  readonly #words = new Int32Array(BUCKETS * BUCKET_WORDS)

  has(hash: HashText): boolean {
    return this.#has(
      hashWordOf(hash, 0),
      hashWordOf(hash, 1),
      hashWordOf(hash, 2),
      hashWordOf(hash, 3),
    )
  }

  hasAt(batch: TransactionBatch, i: number): boolean {
    return this.#has(
      batch.hashWord(i, 0),
      batch.hashWord(i, 1),
      batch.hashWord(i, 2),
      batch.hashWord(i, 3),
    )
  }

  add(hash: HashText): void {
    this.#add(hashWordOf(hash, 0), hashWordOf(hash, 1), hashWordOf(hash, 2), hashWordOf(hash, 3))
  }

  addHashOf(one: Transaction): void {
    this.#add(one.hashWord(0), one.hashWord(1), one.hashWord(2), one.hashWord(3))
  }

  #has(first: number, second: number, third: number, fourth: number): boolean {
    const words = this.#words
    const bucket = bucketOf(fourth)
    for (let at = bucket; at < bucket + BUCKET_WORDS; at += WORDS) {
      if (words[at] === first && words[at + 1] === second && words[at + 2] === (third | TAKEN))
        return true
    }
    return false
  }

  #add(first: number, second: number, third: number, fourth: number): void {
    const words = this.#words
    const bucket = bucketOf(fourth)
    for (let i = BUCKET_WORDS - 1; i >= WORDS; i--) words[bucket + i] = words[bucket + i - WORDS]!
    words[bucket] = first
    words[bucket + 1] = second
    words[bucket + 2] = third | TAKEN
  }
}

const bucketOf = (word: number): number => (word & (BUCKETS - 1)) * BUCKET_WORDS
