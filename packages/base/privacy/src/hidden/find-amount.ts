/**
 * Finds an amount from its multiple of the value point, by baby and giant steps. The time depends on the amount.
 * @module
 */
import { assert } from '@bcos-ts/common'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import type { PrimeField } from '../arithmetic/field.ts'
import { Residues } from '../arithmetic/residues.ts'
import { type CurvePoint, times, ZERO } from '../curve/points.ts'
import { wasmField } from '../wasm/wasm-field.ts'
import { VALUE } from './generators.ts'
import { AT_INFINITY, Progression } from './progression.ts'

/** Baby steps that are computed together, on each side of a centre. */
const BABY_REACH = 1024
/** Most amounts are small, so a search begins with a short round, and each further one is longer. */
const [FIRST_REACH, GROWTH] = [32, 4]

export interface SearchSize {
  /** Multiples of the value point in the table, a power of two. Each takes 16 bytes. */
  readonly multiples: number
  /** The most giant steps that are computed together, on each side of a centre. */
  readonly reach: number
}

/** Each table serves the numbers below its `end`. A full round of the last one covers 2^35 numbers: the halves of eight payments. */
const SIZES: readonly (SearchSize & { readonly end: number })[] = [
  { multiples: 2 ** 10, reach: 2 ** 10, end: 2 ** 22 },
  { multiples: 2 ** 15, reach: 2 ** 10, end: 2 ** 28 },
  { multiples: 2 ** 20, reach: 2 ** 13, end: Infinity },
]

let field: PrimeField<unknown> | undefined
/** The largest table so far, which serves all smaller numbers too. */
let table: { readonly search: AmountSearch<unknown>; readonly end: number } | undefined

/** The number below `limit` whose multiple of the value point this is. The first one from 2^28 on computes a table of 16 MB. */
export function findAmount(point: CurvePoint, limit: number): number | undefined {
  if (point.is0() && limit > 0) return 0
  const { ORDER } = secp256k1.Point.Fp
  field ??= wasmField(ORDER) ?? new Residues(ORDER)
  for (const size of SIZES) {
    if (size.end < (table?.end ?? 0)) continue
    if (table?.end !== size.end) table = { search: new AmountSearch(field, size), end: size.end }
    const found = table.search.find(point, Math.min(limit, size.end))
    if (found !== undefined || limit <= size.end) return found
  }
  return undefined
}

export class AmountSearch<T> {
  readonly #multiples: number
  /** Opposite points have the same x, so a giant step covers the table on both sides. */
  readonly #step: number
  readonly #giantSteps: Progression<T>
  /** A hash table that is half full. A slot has the upper bits of a fingerprint, and its multiple or 0. */
  readonly #slots: Uint32Array
  readonly #strides = new Map<number, CurvePoint>()

  constructor(numbers: PrimeField<T>, { multiples, reach }: SearchSize) {
    this.#multiples = multiples
    this.#step = 2 * multiples + 1
    this.#giantSteps = new Progression(numbers, times(VALUE, BigInt(this.#step)), reach)
    this.#slots = new Uint32Array(4 * multiples)
    const babySteps = new Progression(numbers, VALUE, Math.min(multiples, BABY_REACH))
    const length = 2 * babySteps.reach + 1
    const stride = times(VALUE, BigInt(length))
    let centre = ZERO
    for (let first = -babySteps.reach; first <= multiples; first += length) {
      babySteps.around(centre).forEach((fingerprint, i) => this.#insert(fingerprint, first + i))
      centre = centre.add(stride)
    }
  }

  find(point: CurvePoint, limit: number): number | undefined {
    const isAmount = (amount: number): boolean =>
      amount >= 0 && amount < limit && times(VALUE, BigInt(amount)).equals(point)
    let reach = Math.min(FIRST_REACH, this.#giantSteps.reach)
    let centre = point.subtract(this.#strideOf(reach))
    for (let first = 0; first < limit + this.#multiples;) {
      const fingerprints = this.#giantSteps.around(centre, reach)
      for (let i = 0; i < fingerprints.length; i++) {
        const distance = this.#multipleOf(fingerprints[i] ?? AT_INFINITY)
        if (distance === undefined) continue
        const near = first + (2 * reach - i) * this.#step
        const found = [near + distance, near - distance].find(isAmount)
        if (found !== undefined) return found
      }
      const next = Math.min(GROWTH * reach, this.#giantSteps.reach)
      centre = centre.subtract(this.#strideOf(reach + 1 + next))
      first += fingerprints.length * this.#step
      reach = next
    }
    return undefined
  }

  /** The giant step multiplied by `steps`. */
  #strideOf(steps: number): CurvePoint {
    const stride = this.#strides.get(steps) ?? times(VALUE, BigInt(steps * this.#step))
    this.#strides.set(steps, stride)
    return stride
  }

  #insert(fingerprint: number, multiple: number): void {
    if (multiple < 1 || multiple > this.#multiples) return
    const at = this.#slotOf(fingerprint)
    assert(this.#slots[at + 1] === 0, 'the fingerprints of the multiples differ')
    this.#slots[at] = upperBits(fingerprint)
    this.#slots[at + 1] = multiple
  }

  #multipleOf(fingerprint: number): number | undefined {
    if (fingerprint === AT_INFINITY) return 0
    return this.#slots[this.#slotOf(fingerprint) + 1] || undefined
  }

  /** The slot with this fingerprint, or the free one for it. */
  #slotOf(fingerprint: number): number {
    const slots = this.#slots
    const mask = slots.length - 1
    const upper = upperBits(fingerprint)
    let at = (2 * fingerprint) & mask
    while (slots[at + 1] !== 0 && slots[at] !== upper) at = (at + 2) & mask
    return at
  }
}

function upperBits(fingerprint: number): number {
  return Math.floor(fingerprint / 2 ** 20)
}
