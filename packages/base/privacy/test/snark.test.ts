// @module-tag system
import { bigIntToBytes, concatBytes, fromHex, toHex } from '@bcos-ts/common'
import { bn254Add, bn254Multiply, bn254Pairing } from '@bcos-ts/crypto/bn254'
import { bn254 } from '@noble/curves/bn254.js'
import * as fc from 'fast-check'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { Residues } from '../src/arithmetic/residues.ts'
import { createBn254Contracts } from '../src/index.ts'
import { AtePairing, MODULUS, SEED } from '../src/snark/ate-pairing.ts'
import { ContractsOver } from '../src/snark/contracts.ts'
import { wasmField } from '../src/wasm/wasm-field.ts'
import vectors from '../vectors/plonk.json' with { type: 'json' }
import { PLATFORMS } from './platforms.ts'
import { found } from './vectors.ts'

const { Fp2, Fr } = bn254.fields
const { ORDER } = Fr
const COFACTOR = 2n * MODULUS - ORDER

const words = (...values: readonly bigint[]): Uint8Array =>
  concatBytes(...values.map((value) => bigIntToBytes(value, 32)))

function first(factor: bigint): readonly bigint[] {
  const { x, y } = bn254.G1.Point.BASE.multiplyUnsafe(Fr.create(factor)).toAffine()
  return [x, y]
}

function second(factor: bigint): readonly bigint[] {
  const { x, y } = bn254.G2.Point.BASE.multiplyUnsafe(Fr.create(factor)).toAffine()
  return [x.c1, x.c0, y.c1, y.c0]
}

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

it.each(PLATFORMS)('a PLONK verifier of snarkjs gets the right answers %s', (_name, enter) => {
  enter()
  const { add, multiply, pairing } = createBn254Contracts()
  for (const { calls, isValid } of vectors.proofs) {
    const answers = calls.map(([address, input]) => {
      const contract = found([add, multiply, pairing][Number(address) - 6])
      return toHex(found(contract(fromHex(String(input)))))
    })
    expect(answers).toEqual(calls.map(([, , output]) => output))
    expect(answers.at(-1)).toBe(toHex(words(isValid ? 1n : 0n)))
  }
})

describe('bn254 in WebAssembly', () => {
  const fast = new ContractsOver(found(wasmField(MODULUS)))
  const scalar = fc.oneof(
    fc.constantFrom(0n, 1n, 2n, ORDER - 1n, ORDER, 2n ** 256n - 1n),
    fc.bigInt({ min: 0n, max: 2n ** 256n - 1n }),
  )

  /** The input with each word changed in turn, and with other lengths. */
  const spoiled = (values: readonly bigint[]): readonly Uint8Array[] => [
    ...values.flatMap((value, i) =>
      [1n, MODULUS].map((more) => words(...values.with(i, value + more))),
    ),
    ...[0, 63, 64, 95, -1].map((end) => words(...values).slice(0, end)),
    words(...values, 1n),
  ]

  it('adds and multiplies like the portable code', async () => {
    const property = fc.property(scalar, scalar, (a, b) => {
      const [summands, factors] = [words(...first(a), ...first(b)), words(...first(a), b)]
      expect(fast.add(summands)).toEqual(bn254Add(summands))
      expect(fast.multiply(factors)).toEqual(bn254Multiply(factors))
    })
    await fc.assert(property, {
      numRuns: 100,
      examples: [
        [1n, 1n],
        [1n, ORDER - 1n],
      ],
    })
  })

  it.each([
    [0n, 0n],
    [0n, 3n],
    [2n, 0n],
    [2n, 3n],
  ])('reads spoiled multiples %d and %d like the portable code', (a, b) => {
    for (const input of spoiled([...first(a), ...first(b)])) {
      expect(fast.add(input)).toEqual(bn254Add(input))
      expect(fast.multiply(input)).toEqual(bn254Multiply(input))
    }
    for (const input of spoiled([...first(a), ...second(b)]))
      expect(fast.pairing(input)).toEqual(bn254Pairing(input))
  })

  it('is bilinear, also for more pairs than fit in its memory', async () => {
    const property = fc.property(
      fc.array(fc.tuple(scalar, scalar), { maxLength: 6 }),
      (factors) => {
        const pairs = factors.flatMap(([a, b]) => first(a).concat(second(b)))
        const sum = factors.reduce((total, [a, b]) => total + a * b, 0n)
        expect(fast.pairing(words(...pairs, ...first(-sum), ...second(1n)))).toEqual(words(1n))
        expect(fast.pairing(words(...pairs, ...first(1n - sum), ...second(1n)))).toEqual(words(0n))
      },
    )
    const many = Array.from({ length: 80 }, (_, i): [bigint, bigint] => [2n, BigInt(i)])
    await fc.assert(property, { numRuns: 10, examples: [[many]] })
  })

  it('refuses points of the second curve that are outside of the group', () => {
    const numbers = new Residues(MODULUS)
    const curve = new AtePairing(numbers).second
    const root = Fp2.sqrt(Fp2.add(Fp2.ONE, bn254.G2.Point.CURVE().b))
    const any = { x: curve.field.one, y: { re: root.c0, im: root.c1 } }
    // 10069 is the smallest factor of the cofactor.
    for (const factor of [1n, ORDER, COFACTOR / 10_069n, (ORDER * COFACTOR) / 10_069n, COFACTOR]) {
      const { x, y } = found(curve.sum([any, factor]))
      const input = words(0n, 0n, ...[x.im, x.re, y.im, y.re].map((one) => numbers.normal(one)))
      expect(fast.pairing(input)).toEqual(factor === COFACTOR ? words(1n) : undefined)
    }
  })

  it('tests the group with a map that takes no other point to infinity', () => {
    // With ψ² = trace·ψ - p, the map 6u + 2 + ψ - ψ² + ψ³ is a + b·ψ.
    const trace = MODULUS + 1n - ORDER
    const a = 6n * SEED + 2n + MODULUS - trace * MODULUS
    const b = 1n - trace + trace ** 2n - MODULUS
    const degree = a * a + a * b * trace + b * b * MODULUS
    expect(degree % ORDER).toBe(0n)
    expect((new Residues(COFACTOR).invert(degree) * degree) % COFACTOR).toBe(1n)
  })
})
