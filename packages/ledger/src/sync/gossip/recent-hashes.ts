import type { HashText } from '@bcos-ts/protocol'

const BUCKETS = 16_384
/** Hashes per bucket. */
const WAYS = 4
/** Stored words of a hash. They have 84 bits, and the bucket stands for 14 more. */
const WORDS = 3
const WORD_DIGITS = 7
const BUCKET_WORDS = WAYS * WORDS

/**
 * Remembers about 50,000 hashes in one array, which the garbage collector does not visit. A new hash replaces the
 * oldest one of its bucket, so use it only to save work.
 */
export class RecentHashes {
  readonly #words = new Int32Array(BUCKETS * BUCKET_WORDS).fill(-1)

  has(hash: HashText): boolean {
    const words = this.#words
    const bucket = bucketOf(hash)
    const first = wordOf(hash, 0)
    for (let at = bucket; at < bucket + BUCKET_WORDS; at += WORDS) {
      if (words[at] !== first) continue
      if (words[at + 1] === wordOf(hash, 1) && words[at + 2] === wordOf(hash, 2)) return true
    }
    return false
  }

  add(hash: HashText): void {
    const words = this.#words
    const bucket = bucketOf(hash)
    for (let i = BUCKET_WORDS - 1; i >= WORDS; i--)
      words[bucket + i] = words[bucket + i - WORDS] ?? 0
    for (let i = 0; i < WORDS; i++) words[bucket + i] = wordOf(hash, i)
  }
}

function bucketOf(hash: HashText): number {
  return (wordOf(hash, WORDS) % BUCKETS) * BUCKET_WORDS
}

function wordOf(hash: HashText, index: number): number {
  let word = 0
  for (let i = index * WORD_DIGITS; i < (index + 1) * WORD_DIGITS; i++) {
    const code = hash.charCodeAt(i)
    // The codes of `a` to `f` end with 1 to 6, and only they have bit 6.
    word = (word << 4) | ((code & 15) + 9 * (code >> 6))
  }
  return word
}
