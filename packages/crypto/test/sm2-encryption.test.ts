import { bigIntToBytes, fromHex, systemRandom, toHex, utf8 } from '@bcos-ts/common'
import * as fc from 'fast-check'
import { sm2 as smCrypto } from 'sm-crypto'
import { describe, expect, it } from 'vitest'
import { opensslSm2Multiplier } from '../src/node/index.ts'
import {
  decryptSm2,
  encryptSm2,
  portableSm2Multiplier,
  precomputedSm2Multiplier,
  sm2Kdf,
} from '../src/sm2-encryption.ts'
import { portableSm2, SM2_ORDER, Sm2Point } from '../src/sm2.ts'

const secretKey = fromHex('3945208f7b2144b13f36e38ac6d39f95889393692860b51a42fb81ef4df7c5b8')
const publicKey = portableSm2.publicKey(secretKey)
const options = { random: systemRandom }

describe('encryption with SM2', () => {
  /** GB/T 32918.5-2017, annex C: this key, and this random number. */
  it('matches the example of the standard', () => {
    const random = {
      bytes: () => fromHex('59276e27d506861a16680f3ad9c02dccef3cc1fa3cdbe4ce6d54b80deac1bc21'),
    }
    const cipherText = toHex(encryptSm2(utf8('encryption standard'), publicKey, { random }))
    expect(cipherText).toContain('04ebfc718e8d1798620432268e77feb6415e2ede0e073c0f4f640ecd2e149a73')
    expect(cipherText).toContain('59983c18f809e262923c53aec295d30383b54e39d609d160afcb1908d0bd8766')
    expect(cipherText).toContain('21886ca989ca9c7d58087307ca93092d651efa')
  })

  it('comes back for messages of every length, and only with the same key', () => {
    for (const length of [0, 1, 31, 32, 33, 48, 200]) {
      const message = new Uint8Array(length).map((_, i) => i)
      const cipherText = encryptSm2(message, publicKey, options)
      expect(decryptSm2(cipherText, secretKey)).toEqual(message)
      const other = new Uint8Array(32).fill(1)
      expect(() => decryptSm2(cipherText, other)).toThrow(/CRYPTO_CIPHER|digest/)
    }
  })

  it('is understood by sm-crypto', () => {
    const der = toHex(encryptSm2(utf8('hello'), publicKey, options))
    // Without the ASN.1 form: x, y, digest, message.
    const [x, y, digest, message] = partsOf(der)
    const text: unknown = smCrypto.doDecrypt(`${x}${y}${digest}${message}`, toHex(secretKey), 1)
    expect(text).toBe('hello')
  })

  it('refuses changed cipher texts with a typed error', () => {
    const cipherText = encryptSm2(utf8('hello'), publicKey, options)
    for (let at = 0; at < cipherText.length; at++) {
      const changed = cipherText.slice()
      changed[at]! ^= 0x41
      expect(() => decryptSm2(changed, secretKey)).toThrow(
        expect.objectContaining({ code: expect.stringMatching(/^CRYPTO_/) as unknown }),
      )
    }
  })
})

describe('a precomputed multiplier', () => {
  const overwritten = Uint8Array.of(4, ...publicKey)
  const multiplier = precomputedSm2Multiplier(overwritten)
  overwritten.fill(0)

  it('gives the products of the portable one', async () => {
    const property = fc.property(fc.bigInt(1n, SM2_ORDER - 2n), (number) => {
      const secret = bigIntToBytes(number, 32)
      expect(multiplier.multiply(publicKey, secret)).toEqual(
        portableSm2Multiplier.multiply(publicKey, secret),
      )
    })
    await fc.assert(property, { seed: 1, numRuns: 30, examples: [[1n], [SM2_ORDER - 2n]] })
  })

  it('encrypts for its recipient, and for others too', () => {
    for (const secret of [secretKey, new Uint8Array(32).fill(1)]) {
      const cipherText = encryptSm2(utf8('hello'), portableSm2.publicKey(secret), { multiplier })
      expect(decryptSm2(cipherText, secret)).toEqual(utf8('hello'))
    }
  })

  it('refuses text, what is no point, and the number 0', () => {
    // @ts-expect-error -- the types refuse it too
    expect(() => precomputedSm2Multiplier(toHex(publicKey))).toThrow(
      expect.objectContaining({ code: 'COMMON_INVALID_ARGUMENT' }),
    )
    const invalid: unknown = expect.objectContaining({ code: 'CRYPTO_INVALID_KEY' })
    expect(() => precomputedSm2Multiplier(new Uint8Array(64))).toThrow(invalid)
    expect(() => multiplier.multiply(publicKey, new Uint8Array(32))).toThrow(invalid)
  })
})

function partsOf(der: string): readonly string[] {
  const parts: string[] = []
  for (let at = 4; at < der.length;) {
    const end = at + 4 + 2 * Number.parseInt(der.slice(at + 2, at + 4), 16)
    parts.push(der.slice(at + 4, end))
    at = end
  }
  return parts.map((part, i) => (i < 2 ? part.slice(-64).padStart(64, '0') : part))
}

it('derives keys of every length', () => {
  const input = utf8('secret')
  expect(toHex(sm2Kdf(input, 70)).startsWith(toHex(sm2Kdf(input, 33)))).toBe(true)
})

describe('multiplication by OpenSSL', () => {
  const openssl = opensslSm2Multiplier() ?? portableSm2Multiplier

  it('equals portable code, also for the generator and its opposite', async () => {
    const point = fc.uint8Array({ minLength: 32, maxLength: 32 }).filter((key) => key[0]! < 255)
    const secrets = point.filter((key) => key.some((byte) => byte !== 0))
    await fc.assert(
      fc.property(secrets, secrets, (a, b) => {
        const key = portableSm2.publicKey(a)
        expect(openssl.publicKey(a)).toEqual(key)
        expect(openssl.multiply(key, b)).toEqual(portableSm2Multiplier.multiply(key, b))
      }),
      { numRuns: 20 },
    )
    for (const base of [Sm2Point.BASE, Sm2Point.BASE.negate()]) {
      const key = base.toBytes(false).slice(1)
      const expected = portableSm2Multiplier.multiply(key, secretKey)
      expect(openssl.multiply(key, secretKey)).toEqual(expected)
    }
  })

  it('refuses points outside of the curve, and impossible secrets', () => {
    const outside = publicKey.slice()
    outside[63]! ^= 1
    expect(openssl.multiply(outside, secretKey)).toBe(undefined)
    expect(openssl.multiply(publicKey.subarray(1), secretKey)).toBe(undefined)
    expect(() => openssl.multiply(publicKey, new Uint8Array(32))).toThrow(/zero/)
  })
})
