import { hkdfSync } from 'node:crypto'
import { fromHex, toHex, utf8 } from '@bcos-ts/common'
import * as fc from 'fast-check'
import * as smCryptoV2 from 'sm-crypto-v2'
import { describe, expect, it } from 'vitest'
import { nodeSm3Kdf, opensslSm4Ctr } from '../src/node/index.ts'
import { portableSm3Kdf } from '../src/sm3-kdf.ts'
import { portableSm4Ctr } from '../src/sm4.ts'
import vectors from '../vectors/sm-messages.json' with { type: 'json' }

const block = fc.uint8Array({ minLength: 16, maxLength: 16 })
const bytes = fc.uint8Array({ maxLength: 100, size: 'max' })

describe.each([portableSm4Ctr, opensslSm4Ctr()!])('SM4-CTR in $engine', (ctr) => {
  const key = fromHex('0123456789abcdeffedcba9876543210')

  it('gives example A.2.5.1 of draft-ribose-cfrg-sm4-10', () => {
    const plain = fromHex('aabbccddeeffaabb'.replaceAll(/../g, (byte) => byte.repeat(8)))
    expect(toHex(ctr.encrypt(key, fromHex('000102030405060708090a0b0c0d0e0f'), plain))).toBe(
      'ac3236cb970cc20791364c395a1342d1a3cbc1878c6f30cd074cce385cdd70c7' +
        'f234bc0e24c11980fd1286310ce37b926e02fcd0faa0baf38b2933851d824514',
    )
  })

  it('gives the example of GB/T 17964-2021', () => {
    const plain = fromHex(
      '6bc1bee22e409f96e93d7e117393172aae2d8a571e03ac9c9eb76fac45af8e51' +
        '30c81c46a35ce411e5fbc1191a0a52eff69f2445df4f9b17ad2b417be66c3710',
    )
    const iv = fromHex('f0f1f2f3f4f5f6f7f8f9fafbfcfdfeff')
    expect(toHex(ctr.encrypt(fromHex('2b7e151628aed2a6abf7158809cf4f3c'), iv, plain))).toBe(
      '14ae4a72b97a93ce1216ccd998e371c160f7ef8b6344bd6da1992505e5fc219b' +
        '0bf057f86c5d75103c0f46519c7fb2e7292805035adb9a90ecef145359d7cf0e',
    )
  })

  it('agrees with Bouncy Castle where all 128 bits of the counter wrap', () => {
    const given = [new Uint8Array(16).fill(6), new Uint8Array(16).fill(255).with(15, 254)] as const
    expect(toHex(ctr.encrypt(...given, utf8(vectors.content)))).toBe(vectors.ctr)
    expect(ctr.decrypt(...given, fromHex(vectors.ctr))).toEqual(utf8(vectors.content))
  })

  it('writes what the other engine reads', async () => {
    const other = ctr === portableSm4Ctr ? opensslSm4Ctr()! : portableSm4Ctr
    const property = fc.property(block, block, bytes, (k, iv, plain) => {
      expect(other.decrypt(k, iv, ctr.encrypt(k, iv, plain))).toEqual(plain)
    })
    await fc.assert(property, { seed: 1, numRuns: 40 })
  })

  it('refuses a nonce in the place of the IV', () => {
    expect(() => ctr.encrypt(key, key.subarray(4), key)).toThrow('12 bytes instead of 16')
  })
})

describe.each([portableSm3Kdf, nodeSm3Kdf()])(
  'key derivation in $engine',
  ({ hmac, hkdf, kdf }) => {
    it('agrees with OpenSSL and sm-crypto-v2', async () => {
      const property = fc.property(
        block,
        bytes,
        bytes,
        fc.integer({ min: 1, max: 200 }),
        (secret, salt, info, length) => {
          expect(hkdf(secret, salt, info, length)).toEqual(
            new Uint8Array(hkdfSync('sm3', secret, salt, info, length)),
          )
          expect(kdf(salt, length)).toEqual(smCryptoV2.kdf(salt, length))
          expect(toHex(hmac(secret, info))).toBe(smCryptoV2.sm3(info, { key: secret }))
        },
      )
      await fc.assert(property, { seed: 1, numRuns: 30 })
    })

    it('refuses more than HKDF can give', () => {
      const one = Uint8Array.of(1)
      expect(hkdf(one, one, one, 8160)).toHaveLength(8160)
      expect(() => hkdf(one, one, one, 8161)).toThrow('at most 8160')
    })
  },
)
