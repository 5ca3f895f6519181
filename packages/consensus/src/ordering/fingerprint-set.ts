/** The length of the fingerprint of an idempotency key. Two of a billion keys have the same one with a probability below 10^-11. */
export const FINGERPRINT_BYTES = 12
const WORDS = FINGERPRINT_BYTES / 4
const FIRST_CAPACITY = 4

/** A set of fingerprints that only grows, in two flat arrays. It needs 20 to 40 bytes of memory for a fingerprint. */
export class FingerprintSet {
  size = 0
  /** The salt of the hash table. Each process has its own, so that nobody can choose keys that meet in one slot. */
  readonly #salt: number
  /** The fingerprints in the order of their arrival. */
  #entries = new DataView(new ArrayBuffer(0))
  /** A hash table with linear probing. A slot has 0, or the index of an entry plus 1. */
  #slots = new Uint32Array(0)

  /** Starts empty, or with the fingerprints in `bytes`, which is a result of {@link encode}. */
  constructor(salt: number, bytes: Uint8Array = new Uint8Array()) {
    this.#salt = salt
    this.size = Math.floor(bytes.length / FINGERPRINT_BYTES)
    this.#rebuild(bytes)
  }

  has(fingerprint: DataView): boolean {
    return this.#slots[this.#slotOf(fingerprint, 0)] !== 0
  }

  add(fingerprint: DataView): void {
    const slot = this.#slotOf(fingerprint, 0)
    if (this.#slots[slot] !== 0) return
    const start = this.size * FINGERPRINT_BYTES
    for (let word = 0; word < WORDS; word++)
      this.#entries.setInt32(start + 4 * word, fingerprint.getInt32(4 * word))
    this.#slots[slot] = ++this.size
    if (2 * this.size === this.#slots.length) this.#rebuild(this.encode())
  }

  /** The fingerprints as bytes, which are the same at every member. They are a view of this set, not a copy. */
  encode(): Uint8Array {
    return new Uint8Array(this.#entries.buffer, 0, this.size * FINGERPRINT_BYTES)
  }

  #rebuild(bytes: Uint8Array): void {
    let capacity = FIRST_CAPACITY
    while (capacity <= this.size) capacity *= 2
    const entries = new Uint8Array(capacity * FINGERPRINT_BYTES)
    entries.set(bytes)
    this.#entries = new DataView(entries.buffer)
    this.#slots = new Uint32Array(2 * capacity)
    for (let index = 0; index < this.size; index++)
      this.#slots[this.#slotOf(this.#entries, index * FINGERPRINT_BYTES)] = index + 1
  }

  /** The slot that has the fingerprint at `start` of the view, or the free slot for it. */
  #slotOf(view: DataView, start: number): number {
    const mask = this.#slots.length - 1
    let mixed = this.#salt
    for (let word = 0; word < WORDS; word++) {
      mixed = Math.imul(mixed ^ view.getInt32(start + 4 * word), 0x9e3779b1)
      mixed ^= mixed >>> 15
    }
    let slot = mixed & mask
    while (this.#slots[slot] !== 0 && !this.#isEntry(this.#slots[slot]! - 1, view, start))
      slot = (slot + 1) & mask
    return slot
  }

  #isEntry(index: number, view: DataView, start: number): boolean {
    for (let at = 0; at < FINGERPRINT_BYTES; at += 4) {
      if (this.#entries.getInt32(index * FINGERPRINT_BYTES + at) !== view.getInt32(start + at))
        return false
    }
    return true
  }
}
