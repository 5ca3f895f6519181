import type { Address } from './primitives.ts'

const SLOTS = 1024

/**
 * Remembers the addresses of recent values of one length. Transactions of one account or contract then share one
 * string, which saves its computation, its memory, and its hashing in maps.
 */
export class AddressMemo {
  readonly #length: number
  readonly #compute: (value: Uint8Array) => Address
  readonly #values: Uint8Array
  readonly #words: DataView
  readonly #addresses = Array.from<Address | undefined>({ length: SLOTS })

  constructor(length: number, compute: (value: Uint8Array) => Address) {
    this.#length = length
    this.#compute = compute
    this.#values = new Uint8Array(SLOTS * length)
    this.#words = new DataView(this.#values.buffer)
  }

  /** {@link at} for a batch of values whose length is a multiple of four. It compares whole words. */
  inBatch(bytes: Uint8Array): (index: number) => Address {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
    const length = this.#length
    const words = this.#words
    return (index) => {
      const start = length * index
      const slot = view.getUint16(start + length - 2) % SLOTS
      let difference = 0
      for (let i = 0; i < length; i += 4)
        difference |= words.getInt32(slot * length + i, true) ^ view.getInt32(start + i, true)
      return (difference === 0 ? this.#addresses[slot] : undefined) ?? this.at(bytes, start)
    }
  }

  /** The address of the value that begins at `start`. */
  at(bytes: Uint8Array, start: number): Address {
    const length = this.#length
    const values = this.#values
    const end = start + length
    const slot = (((bytes[end - 2] ?? 0) << 8) | (bytes[end - 1] ?? 0)) % SLOTS
    const kept = slot * length
    let equal = 0
    while (equal < length && values[kept + equal] === bytes[start + equal]) equal += 1
    const known = this.#addresses[slot]
    if (equal === length && known !== undefined) return known
    const value = bytes.subarray(start, end)
    const address = this.#compute(value)
    values.set(value, kept)
    this.#addresses[slot] = address
    return address
  }
}
