import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { withScratch } from '../src/arithmetic/field.ts'
import { Residues } from '../src/arithmetic/residues.ts'
import { layoutFor } from '../src/wasm/limbs.ts'
import { wasmField } from '../src/wasm/wasm-field.ts'
import { found } from './vectors.ts'

/** On both sides of changes in the number and the length of limbs. */
const SIZES = [3n, 28n, 29n, 57n, 58n, 160n, 254n, 521n, 522n, 608n, 609n, 1024n, 2200n]

const commonFactor = (a: bigint, b: bigint): bigint => (b === 0n ? a : commonFactor(b, a % b))

it.each(SIZES)('computes like BigInt with %d bits', async (size) => {
  for (const modulus of [2n ** size - 1n, 2n ** (size - 1n) + 1n, ((5n * 2n ** size) / 7n) | 1n]) {
    const field = found(wasmField(modulus))
    const { bits, count } = layoutFor(modulus)
    const inverseOfR = new Residues(modulus).invert(2n ** BigInt(bits * count))
    // Divided by R, the edges are the limbs in memory.
    const edges = [0n, 1n, modulus - 1n, modulus / 2n].flatMap((edge) => [
      edge,
      (edge * inverseOfR) % modulus,
    ])
    const number = fc.oneof(fc.constantFrom(...edges), fc.bigInt({ min: 0n, max: modulus - 1n }))
    const property = fc.property(number, number, number, number, (a, b, c, d) => {
      const [x, y] = [field.of(a), field.of(b)]
      const results = [
        field.add(x, y),
        field.subtract(x, y),
        field.multiply(x, y),
        field.sumOfProducts(x, y, field.of(c), field.of(d)),
        field.multiply(x, field.invert(x)),
      ]
      const unit = commonFactor(modulus, a) === 1n ? 1n : 0n
      const expected = [a + b, a - b + modulus, a * b, a * b + c * d, unit].map(
        (one) => one % modulus,
      )
      expect(results.map((one) => field.normal(one))).toEqual(expected)
      expect(results.map((one) => field.isZero(one))).toEqual(expected.map((one) => one === 0n))
    })
    const largest = modulus - inverseOfR
    await fc.assert(property, { numRuns: 100, examples: [[largest, largest, largest, largest]] })
  }
})

it('has a limit for its memory, and works again after it', () => {
  const field = found(wasmField(2n ** 2200n - 1n))
  const seven = field.of(7n)
  const fill = (): void => {
    for (let i = 0; i < 200_000; i++) field.add(seven, seven)
  }
  expect(() => withScratch(field, fill)).toThrow(RangeError)
  expect(field.normal(field.square(seven))).toBe(49n)
})
