/**
 * The equations that a group signature must fulfil (protocol/privacy §3). Points can be outside of their group, and the values of
 * pairings in a key can be wrong. The original computes with them as they are, so that nothing here may rely on bilinearity or
 * on the order of a point.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { withScratch } from '../arithmetic/field.ts'
import { powerProduct } from '../arithmetic/power.ts'
import { Residues } from '../arithmetic/residues.ts'
import type { Pairing } from '../pairing/pairing.ts'
import { type PreparedPoint, preparePoint, sumOfPrepared } from '../pairing/prepared.ts'
import type { Texts } from '../texts.ts'
import { challengeOf } from './challenge.ts'
import { readCoordinates, readElement, readPoint, writePoint } from './elements.ts'

interface PreparedKey<T, TSecond> {
  readonly u: PreparedPoint<T> | undefined
  readonly v: PreparedPoint<T> | undefined
  readonly g2: PreparedPoint<TSecond> | undefined
  readonly w: PreparedPoint<TSecond> | undefined
}

/** Bits of a digit of factors. Points of signatures are used twice, and those of a key often. */
const SIGNATURE_WIDTH = 5
const KEY_WIDTH = 6

/** It frees elements of the field of its pairing, which it must not share if that is in WebAssembly. */
export class SignatureCheck<T, TSecond, TTarget> {
  readonly #pairing: Pairing<T, TSecond, TTarget>
  /** Integers modulo the order of the groups. */
  readonly #scalars: Residues
  readonly #beforeKey: number
  #kept: { readonly text: string; readonly key: PreparedKey<T, TSecond> } | undefined

  constructor(pairing: Pairing<T, TSecond, TTarget>) {
    this.#pairing = pairing
    this.#scalars = new Residues(pairing.order)
    this.#beforeKey = pairing.numbers.mark()
  }

  verify(signature: Texts, message: ByteText, groupKey: Texts): boolean {
    const pairing = this.#pairing
    const { numbers, first, second, target, order } = pairing
    const { u, v, g2, w } = this.#preparedKey(groupKey)
    const point = (name: string) => readPoint(first, signature.get(name))
    const scalar = (name: string) => readElement(this.#scalars, signature.get(name), 0n)
    const power = (name: string, exponent: bigint) =>
      [readElement(target, groupKey.get(name), target.one), this.#scalars.normal(exponent)] as const
    const [c, rx] = [scalar('c'), scalar('rx')]
    const [ralpha, rbeta] = [scalar('ralpha'), scalar('rbeta')]
    const [rdelta1, rdelta2] = [scalar('rdelta1'), scalar('rdelta2')]
    const commitments = (name: string, base: typeof u, r: bigint, rdelta: bigint) =>
      withScratch(numbers, () => {
        const t = preparePoint(first, point(name), { order, width: SIGNATURE_WIDTH })
        return [
          writePoint(first, sumOfPrepared(first, [base, r], [t, this.#scalars.normal(-c)])),
          writePoint(first, sumOfPrepared(first, [t, rx], [base, this.#scalars.normal(-rdelta)])),
        ] as const
      })
    const [r1, r4] = commitments('T1', u, ralpha, rdelta1)
    const [r2, r5] = commitments('T2', v, rbeta, rdelta2)
    const r3 = withScratch(numbers, () => {
      const product = powerProduct(target, [
        [pairing.pair(point('T3'), sumOfPrepared(second, [g2, rx], [w, c])), 1n],
        power('pr_g1_g2_inv', c),
        power('pr_h_w', -ralpha - rbeta),
        power('pr_h_g2', -rdelta1 - rdelta2),
      ])
      return target.toHex(product)
    })
    return withScratch(numbers, () => {
      // A point that is not on the curve counts as infinity above, but is hashed with its coordinates.
      const points = ['T1', 'T2', 'T3'].map((name) =>
        writePoint(first, readCoordinates(numbers, signature.get(name))),
      )
      return challengeOf(pairing, [...points, r1, r2, r3, r4, r5], message) === c
    })
  }

  /** The points of a group's key that verification multiplies. The latest key is kept. */
  #preparedKey(groupKey: Texts): PreparedKey<T, TSecond> {
    const { numbers, first, second, order } = this.#pairing
    const texts = ['u', 'v', 'g2', 'w'].map((name) => groupKey.get(name) ?? '')
    // The texts can contain any separator.
    const text = JSON.stringify(texts)
    if (this.#kept?.text === text) return this.#kept.key
    this.#kept = undefined
    numbers.release(this.#beforeKey)
    const size = { order, width: KEY_WIDTH }
    const [u, v, g2, w] = texts
    const key = {
      u: preparePoint(first, readPoint(first, u), size),
      v: preparePoint(first, readPoint(first, v), size),
      g2: preparePoint(second, readPoint(second, g2), size),
      w: preparePoint(second, readPoint(second, w), size),
    }
    this.#kept = { text, key }
    return key
  }
}
