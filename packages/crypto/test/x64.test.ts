// @module-tag system
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bigIntToBytes, bytesToBigInt, concatBytes } from '@bcos-ts/common'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import * as fc from 'fast-check'
import { describe, expect, it, onTestFinished } from 'vitest'
import { sha256 } from '../src/index.ts'
import { nativeEcdsa } from '../src/node/native-ecdsa.ts'
import { loadAddon, x64Ecdsa } from '../src/node/x64-ecdsa.ts'
import { roomForSigners } from '../src/signature-batch.ts'
import { Sm2Point } from '../src/sm2.ts'
import { WITHOUT_ADX, WITHOUT_GCC, WITHOUT_SAME_GCC } from './processor.ts'

const { Fp, Fn } = secp256k1.Point

const FOLD = 2n ** 256n - Fp.ORDER
const limb = fc.oneof(
  fc.constantFrom(0n, -1n),
  fc.constantFrom(0n, -1n, 1n, -2n, 1n << 63n, FOLD, -FOLD, FOLD - 1n),
  fc.bigInt(0n, 2n ** 64n - 1n),
)
/** Numbers whose sums and products carry through many words. */
const extreme = fc.oneof(
  fc
    .tuple(limb, limb, limb, limb)
    .map((limbs) => limbs.reduce((all, one) => (all << 64n) | BigInt.asUintN(64, one), 0n)),
  fc
    .tuple(fc.constantFrom(0n, Fp.ORDER, Fn.ORDER, FOLD), fc.oneof(fc.bigInt(-3n, 3n), limb))
    .map(([base, distance]) => BigInt.asUintN(256, base - distance)),
)
const word = (value: bigint): Uint8Array => bigIntToBytes(value, 32)

const PACKAGE = join(import.meta.dirname, '..')

function check(folder: string, flag: string) {
  const script = join(folder, 'scripts', 'build-native.mjs')
  return spawnSync(process.execPath, [script, flag], { encoding: 'utf8' })
}

/** Compiles a program of this folder, and returns its output for the pairs. */
function computed(file: string, pairs: readonly (readonly [bigint, bigint])[]): Uint8Array {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-x64-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const program = join(folder, 'arithmetic')
  execFileSync('gcc', ['-O3', '-o', program, join(import.meta.dirname, file)])
  const input = concatBytes(...pairs.flat().map(word))
  return execFileSync(program, { input, maxBuffer: 4 * input.length })
}

it('has a binary of the present sources', () => {
  expect(check(PACKAGE, '--check-digest')).toMatchObject({ stderr: '', status: 0 })
})

describe.skipIf(WITHOUT_SAME_GCC)(`a new build${WITHOUT_SAME_GCC}`, { tags: 'essential' }, () => {
  it('equals the committed binary byte for byte', () => {
    expect(check(PACKAGE, '--check')).toMatchObject({ stderr: '', status: 0 })
  })

  it('finds a changed byte of code', () => {
    const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-x64-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    for (const name of ['native', 'prebuilds', 'scripts']) {
      cpSync(join(PACKAGE, name), join(folder, name), { recursive: true })
    }
    const file = join(folder, 'prebuilds', 'linux-x64.node')
    const binary = readFileSync(file)
    binary[binary.length >> 1]! ^= 1
    writeFileSync(file, binary)
    const stderr = expect.stringContaining('differs from what gcc')
    expect(check(folder, '--check')).toMatchObject({ stderr, status: 1 })
  })
})

describe.skipIf(WITHOUT_ADX)(
  `the x64 engine${WITHOUT_ADX}`,
  { tags: WITHOUT_ADX ? 'processor' : [] },
  () => {
    const engine = x64Ecdsa()!

    it.skipIf(WITHOUT_GCC)(
      `computes like bigints where carries are extreme${WITHOUT_GCC}`,
      async () => {
        // In every third pair the product is extreme, which makes the last step of the reduction overflow.
        const pairs = (
          await fc.sample(fc.tuple(extreme, extreme), { numRuns: 15_000, seed: 1 })
        ).map(([a, b], i) => [a, i % 3 === 0 && Fp.create(a) > 0n ? Fp.div(b, a) : b] as const)
        const output = computed('x64-arithmetic.c', pairs)
        for (const [i, [a, b]] of pairs.entries()) {
          const result = (k: number) =>
            bytesToBigInt(output, 256 * i + 32 * k, 256 * i + 32 * k + 32)
          const expected = [a + b, a - b, a * b, a * a].map((value) => Fp.create(value))
          expect([0, 1, 2, 3, 5, 6].map(result)).toEqual([...expected, Fn.add(a, b), Fn.mul(a, b)])
          expect(Fp.mul(result(4), a)).toBe(Fp.create(a) === 0n ? 0n : 1n)
          expect(Fn.mul(result(7), a)).toBe(Fn.create(a) === 0n ? 0n : 1n)
        }
      },
    )

    it.skipIf(WITHOUT_GCC)(`does so in the field of SM2${WITHOUT_GCC}`, async () => {
      const field = Sm2Point.Fp
      const inverseOfR = field.inv(field.create(2n ** 256n))
      const half = fc.constantFrom<bigint>(0n, 0n, 1n, 0xffff_fffen, 0xffff_ffffn, 0xffff_ffffn)
      const number = fc.oneof(
        extreme,
        fc.bigInt(-3n, 3n).map((distance) => field.ORDER + distance),
        fc
          .array(half, { minLength: 8, maxLength: 8 })
          .map((halves) => halves.reduce((all, one) => (all << 32n) | one)),
      )
      const pairs = await fc.sample(fc.tuple(number, number), { numRuns: 8000, seed: 2 })
      const output = computed('x64-sm2-arithmetic.c', pairs)
      const wrong = pairs.filter(([a, b], i) =>
        [a + b, a - b, a * b * inverseOfR, a * a * inverseOfR].some((value, k) => {
          const at = 128 * i + 32 * k
          return bytesToBigInt(output, at, at + 32) !== field.create(value)
        }),
      )
      expect(wrong).toEqual([])
    })

    it('refuses buffers of other lengths for SM2', () => {
      const addon = loadAddon()!
      const tables = new BigUint64Array(addon.sm2TablesBytes / 8)
      const [valid, e, signature] = [new Uint8Array(1), new Uint8Array(32), new Uint8Array(128)]
      expect(() => addon.verifySm2(new Uint8Array(2), e, signature, tables)).toThrow(RangeError)
      expect(() => addon.verifySm2(valid, valid, signature, tables)).toThrow(RangeError)
      expect(() => addon.verifySm2(valid, e, e, tables)).toThrow(RangeError)
      expect(() => addon.verifySm2(valid, e, signature, tables.subarray(1))).toThrow(RangeError)
    })

    it('refuses buffers of other lengths for sums of points', () => {
      const addon = loadAddon()!
      const slots = (count: number) => new BigUint64Array((count * addon.slotBytes) / 8)
      const [point, factor] = [new Uint8Array(33), new Uint8Array(32)]
      expect(() => addon.readPoints(slots(1).subarray(1), point)).toThrow(RangeError)
      expect(() => addon.readPoints(slots(321), new Uint8Array(321 * 33))).toThrow(RangeError)
      expect(() => addon.sumPoints(slots(2), factor, point)).toThrow(RangeError)
      expect(() => addon.sumPoints(slots(1), factor, factor)).toThrow(RangeError)
    })

    it('recovers like libsecp256k1, in any mixture of valid and invalid signatures', async () => {
      const reference = nativeEcdsa()!
      const number = fc.oneof(
        extreme.map(word),
        fc.bigInt().map((n) => sha256(word(n))),
      )
      const item = fc.tuple(number, number, number, fc.constantFrom(0, 0, 1, 1, 2, 3, 4))
      const property = fc.property(fc.array(item, { maxLength: 100, size: 'max' }), (items) => {
        const signatures = items.map(([, r, s, v]) => concatBytes(r, s, Uint8Array.of(v)))
        const keys = items.map(([digest], i) => reference.recover(signatures[i]!, digest))
        const batch = {
          count: items.length,
          digests: concatBytes(...items.map(([digest]) => digest)),
          signatures: concatBytes(...signatures),
        }
        const { publicKeys, valid } = roomForSigners(items.length)
        engine.recoverMany(batch, { publicKeys: publicKeys.fill(7), valid: valid.fill(7) })
        expect([...valid]).toEqual(keys.map((key) => (key === undefined ? 0 : 1)))
        expect(publicKeys).toEqual(concatBytes(...keys.map((key) => key ?? new Uint8Array(64))))
        const again = new Uint8Array(items.length)
        expect(engine.verifyTogether({ ...batch, publicKeys }, again)).toBe(true)
        expect(again).toEqual(valid)
      })
      await fc.assert(property, { numRuns: 150, seed: 1 })
    })

    it('refuses buffers that are too short', () => {
      const batch = { count: 2, digests: new Uint8Array(64), signatures: new Uint8Array(130) }
      for (const name of ['digests', 'signatures', 'publicKeys', 'valid']) {
        const short = { ...batch, ...roomForSigners(2), [name]: new Uint8Array(1) }
        expect(() => engine.recoverMany(short, short)).toThrow(RangeError)
        expect(() => engine.verifyTogether(short, short.valid)).toThrow(RangeError)
      }
    })
  },
)
