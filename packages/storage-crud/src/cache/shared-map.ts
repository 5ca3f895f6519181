/**
 * A hash map of short records in shared memory, which several threads read and fill at once without locks. It serves as a
 * cache, so it may refuse or lose a record. The *owner* is the thread of the group, which lends the memory to the lanes.
 *
 * The memory is an array of 32-bit *words*:
 * - Word 0 counts the *units* that records have taken. A unit is four words.
 * - The rest of the first eighth is the index, with open addressing. An entry of 0 is free.
 * - The records follow. Each has one word with its capacity, then its key, then its value.
 *
 * Invariants:
 * - A record is written completely before an atomic write to the index makes it visible.
 * - Each record gets its memory from an atomic addition, so no two threads write the same words.
 * - Only the owner overwrites or clears records, and only while no other thread uses the memory.
 * @module
 */
import { assert } from '@bcos-ts/common'

/** The alignment of records, in words. */
const UNIT = 4
/** The low 24 bits of an index entry are the position of a record in units. The high 8 bits are from the hash of its key. */
const UNIT_MASK = 0xff_ffff
const BYTES_MAX = 4 * UNIT * UNIT_MASK
const BYTES_MIN = 4096
/** The index has one entry for this many words of the memory. */
const WORDS_PER_ENTRY = 8
/** Minimum size of a record in units, so that the room for records runs out before the index is full. */
const UNITS_MIN = 3
/** Maximum number of index entries that a search looks at. A key that would need more is not cached. */
const PROBES_MAX = 32
/** The largest size of a record, with key and value. */
export const WORDS_MAX = 255

/** A record in private memory, to search for or to add. No key may be a prefix of another key, because the map stores no key lengths. */
export class Draft {
  readonly words: Int32Array = new Int32Array(WORDS_MAX)
  readonly bytes: Uint8Array = new Uint8Array(this.words.buffer)
  /** The number of words of the key. */
  keyLength = 0
  /** The number of words of key and value together. */
  length = 0
  /** The hash of the key. Its seed is secret, so that a sender cannot choose keys that collide. */
  hash = 0
}

/** Rounds a wanted size in bytes down to one that a map can have, but not below the smallest. */
export function mapBytes(bytes: number): number {
  return Math.max(BYTES_MIN, Math.min(bytes, BYTES_MAX)) & -(4 * UNIT * WORDS_PER_ENTRY)
}

/** Allocates the memory of a map. A browser may lack shared memory; it has no lanes, so ordinary memory serves there. */
export function mapMemory(bytes: number): ArrayBufferLike {
  const length = mapBytes(bytes)
  return typeof SharedArrayBuffer === 'function'
    ? new SharedArrayBuffer(length)
    : new ArrayBuffer(length)
}

/** The view of one thread on the memory of a map. Each thread needs its own. */
export class SharedMap {
  readonly words: Int32Array
  readonly bytes: Uint8Array
  readonly #indexEnd: number
  /** The position in the index at which the last search has ended, or 0 if it gave up. */
  #slot = 0
  /** The index entry that the last search has read at `#slot`. `put` replaces it only if no other thread has changed it since. */
  #entry = 0

  constructor(memory: ArrayBufferLike) {
    assert(
      memory.byteLength === mapBytes(memory.byteLength),
      'the memory of a map is from mapMemory',
    )
    this.words = new Int32Array(memory)
    this.bytes = new Uint8Array(memory)
    this.#indexEnd = this.words.length / WORDS_PER_ENTRY
  }

  get usedBytes(): number {
    return 4 * (this.#indexEnd + UNIT * this.words[0]!)
  }

  get isFull(): boolean {
    return this.usedBytes + 4 * (WORDS_MAX + 1) > this.bytes.length
  }

  /** Returns the position of the first word of the value for the key of the draft, or 0 if the map lacks that key. */
  find(draft: Draft): number {
    const { hash } = draft
    let slot = 1 + ((hash & 0x3fff_ffff) % (this.#indexEnd - 1))
    for (let probe = 0; probe < PROBES_MAX; probe++) {
      const entry = Atomics.load(this.words, slot)
      this.#slot = slot
      this.#entry = entry
      if (entry === 0) return 0
      const at = UNIT * (entry & UNIT_MASK) + 1
      if (((entry ^ hash) & ~UNIT_MASK) === 0 && this.#hasKey(at, draft))
        return at + draft.keyLength
      slot = slot + 1 === this.#indexEnd ? 1 : slot + 1
    }
    return (this.#slot = 0)
  }

  /** Adds or replaces a record, unless there is no room or another thread is faster. */
  put(draft: Draft): void {
    assert(draft.length <= WORDS_MAX, 'a record fits into its draft')
    this.find(draft)
    if (this.#slot === 0 || this.isFull) return
    const units = Math.max(UNITS_MIN, Math.ceil((1 + draft.length) / UNIT))
    const at = this.#indexEnd + UNIT * Atomics.add(this.words, 0, units)
    if (at + UNIT * units > this.words.length) return
    this.words[at] = UNIT * units - 1
    for (let i = 0; i < draft.length; i++) this.words[at + 1 + i] = draft.words[i]!
    const entry = (draft.hash & ~UNIT_MASK) | (at / UNIT)
    Atomics.compareExchange(this.words, this.#slot, this.#entry, entry)
  }

  /** Copies the value at a position from `find` into the draft, behind the key that the draft has already. */
  copyTo(draft: Draft, valueAt: number): void {
    const at = valueAt - draft.keyLength
    draft.length = this.words[at - 1]!
    for (let i = draft.keyLength; i < draft.length; i++) draft.words[i] = this.words[at + i]!
  }

  /** Replaces the value at a position from `find`, and returns `false` if the new one does not fit. Only the owner may call it. */
  overwrite(valueAt: number, draft: Draft): boolean {
    const at = valueAt - draft.keyLength
    if (draft.length > this.words[at - 1]!) return false
    for (let i = draft.keyLength; i < draft.length; i++) this.words[at + i] = draft.words[i]!
    return true
  }

  /** Copies each record into the draft, and calls `visit`, which must find the end of the key itself. */
  forEach(draft: Draft, visit: () => void): void {
    for (let slot = 1; slot < this.#indexEnd; slot++) {
      if (this.words[slot] === 0) continue
      draft.keyLength = 0
      this.copyTo(draft, UNIT * (this.words[slot]! & UNIT_MASK) + 1)
      visit()
    }
  }

  /** Removes all records. Only the owner may call it. */
  clear(): void {
    this.words.fill(0, 0, this.#indexEnd)
  }

  #hasKey(at: number, { words, keyLength }: Draft): boolean {
    for (let i = 0; i < keyLength; i++) if (this.words[at + i] !== words[i]) return false
    return true
  }
}
