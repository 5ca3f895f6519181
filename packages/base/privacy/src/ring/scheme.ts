/**
 * The linkable ring signature of Liu, Wei and Wong (ACISP 2004), with the base of its tag as 2.x computes it
 * (protocol/privacy §4). That base is a known power of `g`, so that anyone can find the signer.
 * @module
 */
import { type ByteText, bytesToBigInt, textToBytes } from '@bcos-ts/common'
import { keccak256 } from '@bcos-ts/crypto/keccak256'
import { powerProduct } from '../arithmetic/power.ts'
import { Residues } from '../arithmetic/residues.ts'
import { writeNumber } from './numbers.ts'

/** A subgroup of order `q` of the integers modulo `p`, and its generator `g`. */
export interface RingNumbers {
  readonly p: bigint
  readonly q: bigint
  readonly g: bigint
}

/** Computes the challenges of one ring and one message. */
export class Ring {
  readonly numbers: Residues
  /** H(keys) mod q, the power of `g` that is the base of the tag. */
  readonly tagPower: bigint
  readonly #g: bigint
  readonly #keysText: ByteText

  constructor({ p, q, g }: RingNumbers, keys: readonly bigint[]) {
    this.numbers = new Residues(p)
    this.#g = this.numbers.normal(g)
    this.#keysText = keys.map(writeNumber).join('')
    this.tagPower = bytesToBigInt(keccak256(textToBytes(this.#keysText))) % q
  }

  power(base: bigint, exponent: bigint): bigint {
    return powerProduct(this.numbers, [[this.numbers.normal(base), exponent]])
  }

  /**
   * The next challenge from the last one, for a response and a key. The common start of all hashed texts is hashed once,
   * because it grows with the ring.
   */
  steps(tag: bigint, message: ByteText): (last: bigint, response: bigint, key: bigint) => bigint {
    const { numbers } = this
    const start = keccak256
      .create()
      .update(textToBytes(this.#keysText + writeNumber(tag) + message))
    const base = this.power(this.#g, this.tagPower)
    const powerOfTag = numbers.normal(tag)
    return (last, response, key) => {
      const left = powerProduct(numbers, [
        [this.#g, response],
        [numbers.normal(key), last],
      ])
      const right = powerProduct(numbers, [
        [base, response],
        [powerOfTag, last],
      ])
      const end = textToBytes(writeNumber(left) + writeNumber(right))
      return bytesToBigInt(start.clone().update(end).digest())
    }
  }
}
