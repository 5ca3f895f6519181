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
  readonly #addresses = Array.from<Address | undefined>({ length: SLOTS })

  constructor(length: number, compute: (value: Uint8Array) => Address) {
    this.#length = length
    this.#compute = compute
    this.#values = new Uint8Array(SLOTS * length)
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
