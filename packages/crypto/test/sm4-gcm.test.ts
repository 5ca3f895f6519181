import { createCipheriv } from 'node:crypto'
import { equalBytes, fromHex, toHex } from '@bcos-ts/common'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { nodeSm4Gcm } from '../src/node/node-sm4-gcm.ts'
import { type GcmEngine, portableSm4Gcm } from '../src/sm4-gcm.ts'
import { wasmSm4CbcDecryption, wasmSm4Gcm } from '../src/wasm/sm4-gcm.ts'

/** RFC 8998, appendix A.1. */
const VECTOR = {
  key: '0123456789abcdeffedcba9876543210',
  nonce: '00001234567800000000abcd',
  associated: 'feedfacedeadbeeffeedfacedeadbeefabaddad2',
  plain:
    'aaaaaaaaaaaaaaaabbbbbbbbbbbbbbbbccccccccccccccccddddddddddddddddeeeeeeeeeeeeeeeeffffffffffffffffeeeeeeeeeeeeeeeeaaaaaaaaaaaaaaaa',
  sealed:
    '17f399f08c67d5ee19d0dc9969c4bb7d5fd46fd3756489069157b282bb200735d82710ca5c22f0ccfa7cbf93d496ac15a56834cbcf98c397b4024a2691233b8d' +
    '83de3541e4c2b58177e065a9bf7b62ec',
}

const engines: readonly (readonly [string, GcmEngine])[] = [
  ['portable code', portableSm4Gcm],
  ['WebAssembly', wasmSm4Gcm()!],
  ['the choice for Node.js', nodeSm4Gcm()],
]
const bytes = (length: number) => fc.uint8Array({ minLength: length, maxLength: length })

describe.each(engines)('SM4-GCM of %s', (_, engine) => {
  it('matches the vector of RFC 8998', () => {
    const cipher = engine.withKey(fromHex(VECTOR.key))
    const [nonce, associated] = [fromHex(VECTOR.nonce), fromHex(VECTOR.associated)]
    expect(toHex(cipher.seal(nonce, fromHex(VECTOR.plain), associated))).toBe(VECTOR.sealed)
    expect(toHex(cipher.open(nonce, fromHex(VECTOR.sealed), associated))).toBe(VECTOR.plain)
  })

  it('equals portable code for messages of every length', async () => {
    const text = fc.uint8Array({ maxLength: 100 })
    await fc.assert(
      fc.property(bytes(16), bytes(12), text, text, (key, nonce, plain, associated) => {
        const expected = portableSm4Gcm.withKey(key).seal(nonce, plain, associated)
        expect(toHex(engine.withKey(key).seal(nonce, plain, associated))).toBe(toHex(expected))
        expect(engine.withKey(key).open(nonce, expected, associated)).toEqual(plain)
      }),
      { numRuns: 60 },
    )
    // Around the sizes at which engines change their way.
    for (const length of [495, 496, 497, 511, 512, 513, 65_503, 65_504, 65_505, 65_536]) {
      const plain = new Uint8Array(length).map((_value, i) => i * 3)
      const [key, nonce] = [plain.subarray(0, 16), plain.subarray(0, 12)]
      const sealed = portableSm4Gcm.withKey(key).seal(nonce, plain, nonce)
      const cipher = engine.withKey(key)
      expect(equalBytes(cipher.seal(nonce, plain, nonce), sealed)).toBe(true)
      expect(equalBytes(cipher.open(nonce, sealed, nonce), plain)).toBe(true)
    }
    const long = new Uint8Array(150_001).map((_value, i) => i * 7)
    const [key, nonce] = [long.subarray(0, 16), long.subarray(0, 12)]
    const expected = portableSm4Gcm.withKey(key).seal(nonce, long, long)
    expect(toHex(engine.withKey(key).seal(nonce, long, long)) === toHex(expected)).toBe(true)
  })

  it('refuses changed messages, and keys and nonces of another length', () => {
    const code: unknown = expect.objectContaining({ code: 'CRYPTO_CIPHER' })
    const cipher = engine.withKey(new Uint8Array(16))
    const nonce = new Uint8Array(12)
    const sealed = cipher.seal(nonce, new Uint8Array(20), nonce)
    for (let at = 0; at < sealed.length; at += 5) {
      const changed = sealed.slice()
      changed[at]! ^= 1
      expect(() => cipher.open(nonce, changed, nonce)).toThrow(code)
    }
    expect(() => cipher.open(nonce, sealed, new Uint8Array(13))).toThrow(code)
    expect(() => cipher.open(nonce, sealed.subarray(0, 15), nonce)).toThrow(code)
    expect(() => cipher.seal(new Uint8Array(16), sealed, nonce)).toThrow(code)
    expect(() => engine.withKey(new Uint8Array(32))).toThrow(code)
  })
})

describe('SM4-CBC in WebAssembly', () => {
  it('decrypts what OpenSSL encrypts, for every number of blocks and alternating keys', () => {
    const decryption = wasmSm4CbcDecryption()!
    const first = new Uint8Array(16).fill(7)
    const second = new Uint8Array(16).fill(9)
    const decrypt = new Map([first, second].map((key) => [key, decryption(key)]))
    for (let blocks = 1; blocks < 40; blocks++) {
      const plain = new Uint8Array(16 * blocks).map((_, i) => i * blocks)
      for (const [key, run] of decrypt) {
        const iv = plain.slice(0, 16).toReversed()
        const cipher = createCipheriv('sm4-cbc', key, iv).setAutoPadding(false)
        expect(toHex(run(iv, new Uint8Array(cipher.update(plain))))).toBe(toHex(plain))
      }
    }
  })
})
