import { bytesToBigInt, concatBytes, EMPTY_BYTES, utf8 } from '@bcos-ts/common/internal'
import { fastKeccak256 } from './engine.ts'
import { ORDER } from './points.ts'

/** Hashes everything that a proof says, in order. A challenge then depends on all of it (protocol/privacy §5). */
export class Transcript {
  #state: Uint8Array

  constructor(start: string | Transcript) {
    this.#state = typeof start === 'string' ? fastKeccak256(utf8(start)) : start.#state
  }

  add(label: string, ...values: readonly Uint8Array[]): this {
    const name = utf8(label)
    for (const value of values) {
      const size = value.length
      const length = Uint8Array.of(size >>> 24, size >>> 16, size >>> 8, size)
      const parts = [this.#state, Uint8Array.of(name.length), name, length, value]
      this.#state = fastKeccak256(concatBytes(...parts))
    }
    return this
  }

  /** A scalar that nobody can choose. Proofs with the challenge 0 are invalid. */
  challenge(label: string): bigint {
    this.add(label, EMPTY_BYTES)
    const halves = [0, 1].map((half) =>
      fastKeccak256(concatBytes(this.#state, Uint8Array.of(half))),
    )
    return bytesToBigInt(concatBytes(...halves)) % ORDER
  }
}
