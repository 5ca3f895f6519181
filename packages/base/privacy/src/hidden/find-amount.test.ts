import { secp256k1 } from '@noble/curves/secp256k1.js'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { PrimeField } from '../arithmetic/field.ts'
import { Residues } from '../arithmetic/residues.ts'
import { BASE, times } from '../curve/points.ts'
import { wasmField } from '../wasm/wasm-field.ts'
import { AmountSearch, findAmount } from './find-amount.ts'
import { VALUE } from './generators.ts'

const { ORDER } = secp256k1.Point.Fp
const pointOf = (amount: number) => times(VALUE, BigInt(amount))

it.each<[string, PrimeField<unknown>]>([
  ['WebAssembly', wasmField(ORDER)!],
  ['BigInt', new Residues(ORDER)],
])(
  'a search with %s finds every number of three rounds, and none from the limit on',
  (_, field) => {
    const search = new AmountSearch(field, { multiples: 2, reach: 2 })
    const amounts = Array.from({ length: 70 }, (__, i) => i - 3)
    expect(amounts.map((amount) => search.find(pointOf(amount), 60))).toEqual(
      amounts.map((amount) => (amount >= 0 && amount < 60 ? amount : undefined)),
    )
  },
)

it('misses no number between rounds of growing length', () => {
  const search = new AmountSearch(wasmField(ORDER)!, { multiples: 2, reach: 200 })
  const amounts = [65, 65 + 257, 65 + 257 + 401].flatMap((steps) =>
    Array.from({ length: 16 }, (_, i) => 5 * steps - 10 + i),
  )
  expect(amounts.map((amount) => search.find(pointOf(amount), amount + 1))).toEqual(amounts)
})

it('finds the sum of the largest halves of many payments', { tags: 'long' }, async () => {
  const limit = 30 * 2 ** 32
  const edges = [2 ** 10, 2 ** 20, 2 ** 21 + 1, 2 ** 22, 2 ** 28, 2 ** 32, 2 ** 35].flatMap(
    (edge) => [edge - 1, edge, edge + 1],
  )
  const random = await fc.sample(fc.integer({ min: 0, max: limit }), { seed: 1, numRuns: 6 })
  const amounts = [0, ...edges, ...random, limit - 1]
  expect(amounts.map((amount) => findAmount(pointOf(amount), limit))).toEqual(amounts)
  expect(findAmount(BASE, limit)).toBeUndefined()
})
