import { createCipheriv } from 'node:crypto'
import { fromHex, toHex } from '@bcos-ts/common'
import * as fc from 'fast-check'
import { sm4 as smCryptoSm4 } from 'sm-crypto'
import { describe, expect, it } from 'vitest'
import { portableAes256Cbc, portableAesCbc } from '../src/aes.ts'
import type { CbcEngine } from '../src/cbc.ts'
import type { EcbEngine } from '../src/ecb.ts'
import { tripleDesCbc } from '../src/key-file/triple-des.ts'
import {
  opensslSm4Cbc,
  opensslSm4CbcNoPadding,
  opensslSm4Ecb,
  opensslSm4EcbNoPadding,
} from '../src/node/index.ts'
import { opensslAes256Cbc } from '../src/node/openssl-ciphers.ts'
import {
  portableSm4Cbc,
  portableSm4CbcNoPadding,
  portableSm4Ecb,
  portableSm4EcbNoPadding,
} from '../src/sm4.ts'

const bytes = (length: number) => fc.uint8Array({ minLength: length, maxLength: length })
const anyMessage = fc.uint8Array({ maxLength: 100 })

const ENGINES: readonly (readonly [string, CbcEngine])[] = [
  ['aes-128-cbc', portableAesCbc(16)],
  ['aes-192-cbc', portableAesCbc(24)],
  ['aes-256-cbc', portableAes256Cbc],
  ['aes-256-cbc', opensslAes256Cbc() ?? portableAes256Cbc],
  ['sm4-cbc', portableSm4Cbc],
  ['sm4-cbc', opensslSm4Cbc() ?? portableSm4Cbc],
  ['des-ede3-cbc', tripleDesCbc],
]

describe.each(ENGINES)('%s', (name, cbc) => {
  const key = bytes(cbc.keyBytes)
  const iv = bytes(cbc.blockBytes)

  it('is what OpenSSL computes, and comes back', async () => {
    const property = fc.property(key, iv, anyMessage, (k, v, message) => {
      const openssl = createCipheriv(name, k, v)
      const expected = openssl.update(message, undefined, 'hex') + openssl.final('hex')
      const encrypted = cbc.encrypt(k, v, message)
      expect(toHex(encrypted)).toBe(expected)
      expect(cbc.decrypt(k, v, encrypted)).toEqual(message)
    })
    await fc.assert(property, { numRuns: 40 })
  })

  it('gives back bytes or CRYPTO_CIPHER for anything it is asked to decrypt', () => {
    const code: unknown = expect.objectContaining({ code: 'CRYPTO_CIPHER' })
    const wrong = [new Uint8Array(0), new Uint8Array(cbc.blockBytes + 1)]
    const zeroKey = new Uint8Array(cbc.keyBytes).map((_, i) => i)
    const zeroIv = new Uint8Array(cbc.blockBytes)
    for (const text of wrong) expect(() => cbc.decrypt(zeroKey, zeroIv, text)).toThrow(code)
    // The last byte of this block decrypts to 0xab, which is no padding.
    const block = cbc.encrypt(zeroKey, zeroIv, new Uint8Array(cbc.blockBytes).fill(0xab))
    const cut = block.subarray(0, cbc.blockBytes)
    expect(() => cbc.decrypt(zeroKey, zeroIv, cut)).toThrow(code)
    expect(() => cbc.decrypt(zeroKey.subarray(1), zeroIv, block)).toThrow(code)
    expect(() => cbc.encrypt(zeroKey, zeroIv.subarray(1), block)).toThrow(code)
  })
})

describe('sm4-cbc', () => {
  it('is what sm-crypto computes', async () => {
    const property = fc.property(bytes(16), bytes(16), anyMessage, (key, iv, message) => {
      const options = { mode: 'cbc', iv: toHex(iv), output: 'array' } as const
      const theirs = smCryptoSm4.encrypt([...message], toHex(key), options)
      expect(Uint8Array.from(theirs)).toEqual(portableSm4Cbc.encrypt(key, iv, message))
    })
    await fc.assert(property, { numRuns: 40 })
  })
})

it('pads a message of whole blocks with a block more', () => {
  const key = fromHex('0123456789abcdeffedcba9876543210')
  expect(portableSm4Cbc.encrypt(key, key, new Uint8Array(0))).toHaveLength(16)
  expect(portableSm4Cbc.encrypt(key, key, new Uint8Array(16))).toHaveLength(32)
})

const IV = fromHex('000102030405060708090a0b0c0d0e0f')
const withIv = (cbc: CbcEngine): EcbEngine => ({
  encrypt: (key, plain) => cbc.encrypt(key, IV, plain),
  decrypt: (key, cipherText) => cbc.decrypt(key, IV, cipherText),
})

describe.each([
  ['portable', 'ecb', portableSm4EcbNoPadding, portableSm4Ecb],
  ['OpenSSL', 'ecb', opensslSm4EcbNoPadding()!, opensslSm4Ecb()!],
  ['portable', 'cbc', withIv(portableSm4CbcNoPadding), withIv(portableSm4Cbc)],
  ['OpenSSL', 'cbc', withIv(opensslSm4CbcNoPadding()!), withIv(opensslSm4Cbc()!)],
] as const)('%s sm4-%s without padding', (_, mode, engine, padded) => {
  const zeros = new Uint8Array(16)

  it('agrees with OpenSSL and sm-crypto, both ways', async () => {
    const blocks = fc.nat(5).chain((count) => bytes(16 * count))
    const options = {
      padding: 'none',
      output: 'array',
      ...(mode === 'cbc' && { mode, iv: toHex(IV) }),
    } as const
    await fc.assert(
      fc.property(bytes(16), blocks, (key, plain) => {
        const ours = engine.encrypt(key, plain)
        const openssl = createCipheriv(`sm4-${mode}`, key, mode === 'cbc' ? IV : null)
        expect(toHex(ours)).toBe(toHex(openssl.setAutoPadding(false).update(plain)))
        expect([...ours]).toEqual(smCryptoSm4.encrypt([...plain], toHex(key), options))
        expect(engine.decrypt(key, ours)).toEqual(plain)
      }),
    )
  })

  it.each(['encrypt', 'decrypt'] as const)('refuses to %s a part of a block', (step) => {
    expect(() => engine[step](zeros, new Uint8Array(17))).toThrow('17 bytes are not whole blocks')
  })

  it('is named by the engine that expects padding', () => {
    expect(() => padded.decrypt(zeros, engine.encrypt(zeros, zeros))).toThrow('NoPadding')
  })
})
