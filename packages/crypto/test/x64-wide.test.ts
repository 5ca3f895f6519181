import { bigIntToBytes, bytesToBigInt, concatBytes, toHex } from '@bcos-ts/common'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { expect, it } from 'vitest'
import { type EcdsaVerifier, portableEcdsa, sha256 } from '../src/index.ts'
import { nativeEcdsa } from '../src/node/native-ecdsa.ts'
import { areLanesRight } from '../src/node/wide-self-test.ts'
import { wideX64Ecdsa, type X64Ecdsa } from '../src/node/x64-ecdsa.ts'
import { WITHOUT_IFMA } from './processor.ts'
import { describeWide } from './wide-builds.ts'

const { BASE, Fn, Fp } = secp256k1.Point
const N = Fn.ORDER
const LAMBDA = 0x5363ad4cc05c30e0a5261c028812645a122e22ea20816678df02967c1b23bd72n

interface Item {
  readonly digest: Uint8Array
  readonly signature: Uint8Array
}

const word = (value: bigint): Uint8Array => bigIntToBytes(value, 32)
const range = (length: number): number[] => Array.from({ length }, (_, i) => i)
const seeded = (seed: string): bigint => bytesToBigInt(sha256(new TextEncoder().encode(seed)))
const itemOf = (e: bigint, r: bigint, s: bigint, v: number): Item => ({
  digest: word(e),
  signature: concatBytes(word(r), word(s), Uint8Array.of(v)),
})

/** Makes the engine compute `ofNonce` R + `ofGenerator` G, with R = k G. */
function crafted(k: bigint, ofNonce: bigint, ofGenerator: bigint): Item {
  const { x, y } = BASE.multiplyUnsafe(Fn.create(k)).toAffine()
  return itemOf(Fn.mul(-ofGenerator, x), x, Fn.mul(ofNonce, x), Number(y & 1n))
}

function packed(items: readonly Item[]) {
  return {
    count: items.length,
    digests: concatBytes(...items.map(({ digest }) => digest)),
    signatures: concatBytes(...items.map(({ signature }) => signature)),
    publicKeys: new Uint8Array(64 * items.length).fill(7),
    valid: new Uint8Array(items.length).fill(7),
  }
}

it('has the wide engine exactly where the processor has IFMA', () => {
  expect(wideX64Ecdsa() !== undefined).toBe(WITHOUT_IFMA === '')
})

describeWide('the wide x64 engine', (addon) => {
  /** Checks recovery and verification. Returns how many signatures needed the complete formulas. */
  function check(items: readonly Item[], reference: EcdsaVerifier = nativeEcdsa()!): number {
    const expected = items.map(({ signature, digest }) => reference.recover(signature, digest))
    const verdicts = expected.map((key) => (key === undefined ? 0 : 1))
    const keys = concatBytes(...expected.map((key) => key ?? new Uint8Array(64)))
    const { valid, digests, signatures, publicKeys } = packed(items)
    const withoutLane = addon().recoverWide!(valid, digests, signatures, publicKeys)
    expect([...valid]).toEqual(verdicts)
    expect(toHex(publicKeys)).toBe(toHex(keys))
    addon().verifyWide!(valid.fill(7), digests, signatures, keys)
    expect([...valid]).toEqual(verdicts)
    return withoutLane
  }

  const honest = (count: number): Item[] =>
    range(count).map((i) => {
      const digest = word(seeded(`digest ${count} ${i}`))
      return { digest, signature: nativeEcdsa()!.sign(digest, word(seeded(`key ${i}`))) }
    })

  it('recovers batches of every length in its lanes, except for one signature left over', () => {
    for (const count of [...range(67), 127, 128, 129, 130, 255, 256, 257, 1000]) {
      expect(check(honest(count))).toBe(count % 8 === 1 ? 1 : 0)
    }
  })

  it('recovers from random numbers like libsecp256k1 and @noble/curves', () => {
    const items = range(3000).map((i) =>
      itemOf(seeded(`e ${i}`), seeded(`r ${i}`), seeded(`s ${i}`), i % 2),
    )
    check(items)
    check(items.slice(0, 64), portableEcdsa)
  })

  it('recovers from extreme numbers with every recovery id', () => {
    const small = range(8).map(BigInt)
    const edges = [0n, 1n, N >> 1n, N - 1n, N, 2n ** 256n - 1n]
    const rs = small.flatMap((i) => [i, N - i, Fp.ORDER - N - i, 2n ** 208n - i])
    const withR = (r: bigint): Item[] =>
      edges.flatMap((e) => edges.flatMap((s) => range(4).map((v) => itemOf(e, r, s, v))))
    expect(check(rs.flatMap(withR))).toBeLessThan(rs.length * 8)
  })

  it('takes an invalid signature in every position', () => {
    const items = honest(18)
    const { x } = BASE.toAffine()
    const invalid = [
      itemOf(1n, 0n, 1n, 0),
      itemOf(1n, N, 1n, 0),
      itemOf(1n, x, 0n, 0),
      itemOf(1n, x, N, 0),
      itemOf(1n, x, 1n, 2),
      itemOf(1n, x, 1n, 4),
      // No point has this x.
      itemOf(1n, 5n, 1n, 0),
    ]
    for (const item of invalid) {
      for (const at of items.keys()) check(items.with(at, item))
    }
    expect(check(invalid)).toBe(0)
  })

  it.each([
    ['equal points in the last addition', () => crafted(1n, 3n, 3n)],
    ['equal points in an early addition', () => crafted(1n, 1n << 120n, (1n << 120n) + 5n)],
    ['equal points in the second half', () => crafted(LAMBDA, 1n, LAMBDA)],
    ['infinity on the way', () => crafted(1n, 1n << 120n, 5n - (1n << 120n))],
    ['a signer at infinity', () => crafted(77n, seeded('u'), -77n * seeded('u'))],
  ])('repeats only the lane that meets %s', (_, make) => {
    const items = honest(16)
    const item = make()
    for (const at of items.keys()) expect(check(items.with(at, item))).toBe(1)
    expect(
      check(
        range(8).map(() => item),
        portableEcdsa,
      ),
    ).toBe(8)
  })

  it('agrees where small multiples of related points meet', () => {
    const factors = [1n, 2n, 8n, 9n, 16n, 2048n, 4096n].flatMap((u) => [u, -u, u * LAMBDA])
    const withNonce = (k: bigint): Item[] =>
      factors.flatMap((u) => factors.map((w) => crafted(k, u, w)))
    expect(check([1n, 2n, LAMBDA].flatMap(withNonce))).toBeGreaterThan(50)
  })

  it('keeps lanes that start at different places, or have no multiple of G', () => {
    const k = seeded('k')
    const items = range(256).map((i) => {
      const power = 1n << BigInt((37 * i) % 256)
      return [crafted(k, power, 0n), crafted(k, 1n, power), crafted(k, power, power - 1n)][i % 3]!
    })
    expect(check(items)).toBe(0)
  })

  it('uses every multiple of G in its table', () => {
    const { x, y } = BASE.multiply(seeded('k')).toAffine()
    const items = range(4096).map((i) => itemOf(Fn.mul(BigInt(i), x), x, x, Number(y & 1n)))
    expect(check(items)).toBe(0)
  })

  it('refuses a claim whose key differs in any byte, and leaves the keys as they are', () => {
    const engine = wideX64Ecdsa(addon())!
    const batch = packed(honest(200))
    engine.recoverMany(batch, batch)
    for (const byte of range(64)) batch.publicKeys[64 * 3 * byte + byte]! ^= 1
    const claimed = batch.publicKeys.slice()
    expect(engine.verifyTogether(batch, batch.valid)).toBe(true)
    expect([...batch.valid]).toEqual(range(200).map((i) => (i % 3 === 0 && i < 192 ? 0 : 1)))
    expect(batch.publicKeys).toEqual(claimed)
  })

  it('refuses buffers that are too short, and too many claims', () => {
    const engine = wideX64Ecdsa(addon())!
    for (const name of ['digests', 'signatures', 'publicKeys', 'valid']) {
      const short = { ...packed(honest(2)), [name]: new Uint8Array(1) }
      expect(() => engine.recoverMany(short, short)).toThrow(RangeError)
      expect(() => engine.verifyTogether(short, short.valid)).toThrow(RangeError)
    }
    const long = packed(honest(engine.together + 1))
    expect(() => engine.verifyTogether(long, long.valid)).toThrow(RangeError)
  })

  it('passes its self-test, which finds a wrong lane and a careless verification', () => {
    const engine = wideX64Ecdsa(addon())!
    expect(areLanesRight(engine)).toBe(true)
    for (const lane of range(8)) {
      const recoverMany: X64Ecdsa['recoverMany'] = (batch, signers) => {
        engine.recoverMany(batch, signers)
        signers.publicKeys[64 * lane]! ^= 1
      }
      expect(areLanesRight({ ...engine, recoverMany })).toBe(false)
    }
    expect(areLanesRight({ ...engine, verifyTogether: () => true })).toBe(false)
  })
})
