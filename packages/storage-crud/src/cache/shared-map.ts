/**
 * A cache of short records that several threads read and fill at once, without locks. A record is written completely
 * before an atomic write to the index shows it. Only the owner changes or drops records, and only while no other thread
 * uses the memory.
 * @module
 */

/** Records start at multiples of this many words. */
const UNIT = 4
/** An entry of the index: the unit of a record, and above it eight bits of its hash. */
const UNIT_MASK = 0xff_ffff
const BYTES_MAX = 4 * UNIT * UNIT_MASK
const BYTES_MIN = 4096
/** Words of memory per index entry. */
const WORDS_OF_ENTRY = 8
/** Of one record, so that the memory is full before the index. */
const UNITS_MIN = 3
/** A key that collides more often is not cached. */
const PROBES_MAX = 32
/** Of one record. */
export const WORDS_MAX = 255

/** A record outside of the map. No key is the start of another one. */
export class Draft {
  readonly words: Int32Array = new Int32Array(WORDS_MAX)
  readonly bytes: Uint8Array = new Uint8Array(this.words.buffer)
  /** Words of the key, and of key and value. */
  keyLength = 0
  length = 0
  /** Of the key, with a secret seed. */
  hash = 0
}

/** The possible size of a map that is closest to this one. */
export function mapBytes(bytes: number): number {
  return Math.max(BYTES_MIN, Math.min(bytes, BYTES_MAX)) & -(4 * UNIT * WORDS_OF_ENTRY)
}

/** Browsers may have no shared memory, and have no lanes. */
export function mapMemory(bytes: number): ArrayBufferLike {
  const length = mapBytes(bytes)
  return typeof SharedArrayBuffer === 'function'
    ? new SharedArrayBuffer(length)
    : new ArrayBuffer(length)
}

/** In words: the number of used units, the index, and the records, each after its capacity. */
export class SharedMap {
  readonly words: Int32Array
  readonly bytes: Uint8Array
  readonly #indexEnd: number
  /** The entry of the index at which the last search has ended, or 0, and its content. */
  #slot = 0
  #entry = 0

  constructor(memory: ArrayBufferLike) {
    this.words = new Int32Array(memory)
    this.bytes = new Uint8Array(memory)
    this.#indexEnd = this.words.length / WORDS_OF_ENTRY
  }

  get usedBytes(): number {
    return 4 * (this.#indexEnd + UNIT * this.words[0]!)
  }

  get isFull(): boolean {
    return this.usedBytes + 4 * (WORDS_MAX + 1) > this.bytes.length
  }

  /** The first word of the value of this key, or 0. */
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

  /** Copies a found value behind its key. */
  copyTo(draft: Draft, valueAt: number): void {
    const at = valueAt - draft.keyLength
    draft.length = this.words[at - 1]!
    for (let i = draft.keyLength; i < draft.length; i++) draft.words[i] = this.words[at + i]!
  }

  /** For the owner: replaces a found value, if the new one fits. */
  overwrite(valueAt: number, draft: Draft): boolean {
    const at = valueAt - draft.keyLength
    if (draft.length > this.words[at - 1]!) return false
    for (let i = draft.keyLength; i < draft.length; i++) this.words[at + i] = draft.words[i]!
    return true
  }

  /** Copies the words of one record after the other into the draft. */
  forEach(draft: Draft, visit: () => void): void {
    for (let slot = 1; slot < this.#indexEnd; slot++) {
      if (this.words[slot] === 0) continue
      draft.keyLength = 0
      this.copyTo(draft, UNIT * (this.words[slot]! & UNIT_MASK) + 1)
      visit()
    }
  }

  /** For the owner. */
  clear(): void {
    this.words.fill(0, 0, this.#indexEnd)
  }

  #hasKey(at: number, { words, keyLength }: Draft): boolean {
    for (let i = 0; i < keyLength; i++) if (this.words[at + i] !== words[i]) return false
    return true
  }
}
