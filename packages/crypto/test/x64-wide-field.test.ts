// @module-tag system
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import * as fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { WITHOUT_GCC, WITHOUT_IFMA } from './processor.ts'
import { compileEmulated, WITHOUT_EMULATION } from './wide-builds.ts'

const P = secp256k1.Point.Fp.ORDER
const note = WITHOUT_IFMA || WITHOUT_GCC

type Limbs = readonly bigint[]
const PLACES = [0, 1, 2, 3, 4]
/** The bounds of `native/wide-field.h`. */
const ELEMENT_MAX = [52n, 52n, 52n, 52n, 49n].map((bits) => 2n ** bits - 1n)
const PRODUCT_MAX = PLACES.map(() => 2n ** 56n - 1n)
const SUM_MAX = 15n * 2n ** 56n

const valueOf = (limbs: Limbs): bigint => limbs.reduceRight((all, one) => (all << 52n) + one, 0n)
const limbsOf = (value: bigint): Limbs =>
  PLACES.map((i) => BigInt.asUintN(52, value >> BigInt(52 * i)))

const limbUpTo = (max: bigint) =>
  fc.oneof(
    fc.constantFrom(0n, max),
    fc.constantFrom(1n, max - 1n, max >> 1n, 2n ** 48n - 1n, 2n ** 48n, 2n ** 256n - P),
    fc.bigInt(0n, max),
  )
const element = fc.oneof(
  { weight: 4, arbitrary: fc.tuple(...ELEMENT_MAX.map(limbUpTo)) },
  fc
    .tuple(fc.constantFrom(3n, P, 2n * P, 2n ** 256n), fc.bigInt(-3n, 3n))
    .map(([base, distance]) => limbsOf(base + distance)),
)
const signedLimb = fc
  .tuple(fc.oneof(limbUpTo(SUM_MAX), limbUpTo(2n ** 52n)), fc.constantFrom(1n, -1n))
  .map(([size, sign]) => size * sign)
const sum = fc.tuple(...PLACES.map(() => signedLimb))

/** Where a limb of an operand is in memory, when each case has this many operands. Eight cases share vectors. */
const indexOf = (operands: number, at: number, operand: number, place: number): number =>
  40 * (operands * (at >> 3) + operand) + 8 * place + (at % 8)

/** Builds the program in a folder, and returns its path. */
type Compile = (folder: string) => string

const forProcessor: Compile = (folder) => {
  const program = join(folder, 'arithmetic')
  execFileSync('gcc', ['-O3', '-o', program, join(import.meta.dirname, 'x64-wide-arithmetic.c')])
  return program
}

/** The five results of `x64-wide-arithmetic.c` for each case. */
function compute(cases: readonly (readonly Limbs[])[], compile: Compile): Limbs[][] {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-x64-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const program = compile(folder)
  const input = new BigInt64Array(15 * cases.length)
  for (const [at, operands] of cases.entries()) {
    for (const [k, limbs] of operands.entries()) {
      for (const place of PLACES) input[indexOf(3, at, k, place)] = limbs[place]!
    }
  }
  const output = execFileSync(program, { input, maxBuffer: 2 * input.byteLength })
  return cases.map((_, at) =>
    PLACES.map((k) => PLACES.map((place) => output.readBigUInt64LE(8 * indexOf(5, at, k, place)))),
  )
}

const isRight = (limbs: Limbs, value: bigint, max: Limbs): boolean =>
  (valueOf(limbs) - value) % P === 0n && limbs.every((limb, i) => limb <= max[i]!)

async function expectRightLimbs(compile: Compile): Promise<void> {
  const examples = [SUM_MAX, -SUM_MAX].map((limb): [Limbs, Limbs, Limbs] => [
    ELEMENT_MAX,
    ELEMENT_MAX,
    PLACES.map(() => limb),
  ])
  const triple = fc.tuple<[Limbs, Limbs, Limbs]>(element, element, sum)
  const cases = await fc.sample(triple, { numRuns: 16_000, seed: 1, examples })
  const results = compute(cases, compile)
  const wrong = cases.filter((operands, at) => {
    const [a = 0n, b = 0n, total = 0n] = operands.map(valueOf)
    return [a * b, a * a, a * b, total, a].some(
      (value, k) => !isRight(results[at]![k]!, value, k < 2 ? PRODUCT_MAX : ELEMENT_MAX),
    )
  })
  expect(wrong.slice(0, 3)).toEqual([])
}

it.skipIf(note)(
  `the wide field computes like bigints and keeps its limbs within bounds${note}`,
  { tags: WITHOUT_IFMA ? 'processor' : [] },
  () => expectRightLimbs(forProcessor),
)

it.skipIf(WITHOUT_EMULATION)(
  `the wide field does the same with emulated instructions${WITHOUT_EMULATION}`,
  { tags: 'long' },
  () => expectRightLimbs((folder) => compileEmulated(folder, 'test/x64-wide-arithmetic.c')),
)
