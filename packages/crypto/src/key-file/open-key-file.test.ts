// @module-tag system
import { bytesToBigInt, fromHex, isBcosError, toHex, utf8 } from '@bcos-ts/common'
import { outsideFile } from '@bcos-ts/fixtures/crypto/outside-files'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import vectors from '../../vectors/key-files-of-tools.json' with { type: 'json' }
import type { Curve } from '../curve.ts'
import { encodePem, fromBase64, toBase64 } from '../der/pem.ts'
import * as der from '../der/write.ts'
import { guomiSuite } from '../guomi.ts'
import { standardSuite } from '../standard.ts'
import { ecKeyPair, encodeSec1 } from './ec-key.ts'
import {
  decodePkcs12,
  encodePkcs12,
  encodePkcs8,
  type KeyFileOptions,
  openKeyFile,
  privateKeyToPem,
  publicKeyToPem,
} from './index.ts'

const { password } = vectors
const failure = (code: string, reason = ''): unknown =>
  expect.objectContaining({ code, message: expect.stringContaining(reason) as unknown })

interface Sample {
  readonly how: string
  readonly isEncrypted: boolean
  readonly text?: string
  readonly base64?: string
}

const bytesOf = ({ text, base64 = '' }: Sample): Uint8Array =>
  text === undefined ? fromBase64(base64) : utf8(text)

function utf16(text: string): Uint8Array {
  const view = new DataView(new ArrayBuffer(2 * text.length))
  for (let i = 0; i < text.length; i++) view.setUint16(2 * i, text.charCodeAt(i), true)
  return new Uint8Array(view.buffer)
}

describe.each(['secp256k1', 'sm2'] as const)('key files of other tools on %s', (curve: Curve) => {
  const { secretKey, files } = vectors.keys[curve]
  const samples: readonly Sample[] = files

  it.each(samples)('$how', (sample) => {
    const file = openKeyFile(bytesOf(sample))
    expect(file.isEncrypted).toBe(sample.isEncrypted)
    const key = file.open(sample.isEncrypted ? password : undefined)
    expect([key.curve, toHex(key.secretKey)]).toEqual([curve, secretKey])
    if (!sample.isEncrypted) return
    expect(() => file.open()).toThrow(failure('CRYPTO_WRONG_PASSWORD', 'none was given'))
    expect(() => file.open('other')).toThrow(failure('CRYPTO_WRONG_PASSWORD'))
  })

  it('in the encodings and with the ends of lines that editors leave', () => {
    for (const { text, isEncrypted } of samples) {
      if (text === undefined) continue
      const lines = text.replaceAll('\n', '\r\n')
      for (const bytes of [utf8(`\uFEFF${lines}`), utf16(`\uFEFF${lines}`), utf16(text)]) {
        expect(openKeyFile(bytes).isEncrypted).toBe(isEncrypted)
      }
    }
    const pem = privateKeyToPem(ecKeyPair(curve, fromHex(secretKey)))
    const [, body = ''] = pem.split(/-----(?:BEGIN|END) PRIVATE KEY-----/)
    for (const text of [pem.replaceAll('\n', '\r'), pem.replaceAll('\n', String.raw`\n`), body]) {
      expect(toHex(openKeyFile(utf8(text)).open().secretKey)).toBe(secretKey)
    }
  })
})

describe('a key that is a number', () => {
  const { secretKey } = vectors.keys.secp256k1
  const key = fromHex(secretKey)
  const addressOn = { secp256k1: standardSuite, sm2: guomiSuite }
  const addressOf = (curve: Curve) =>
    `0x${toHex(addressOn[curve].address(ecKeyPair(curve, key).publicKey))}`
  const open = (text: string, options?: KeyFileOptions) => openKeyFile(utf8(text), options).open()

  it.each([
    ['hexadecimal', secretKey],
    ['hexadecimal behind 0x', `0x${secretKey}\r\n`],
    ['capital letters in quotes', `"0X${secretKey.toUpperCase()}"`],
    ['decimal, as WeBASE exports it for WeIdentity', bytesToBigInt(key).toString()],
    ['JSON of WeBASE', JSON.stringify({ privateKey: secretKey, userName: 'a' })],
    ['JSON of the API of WeBASE', `{"privateKey":"${toBase64(utf8(secretKey))}"}`],
  ])('is read: %s', (_, text) => {
    expect(open(text)).toEqual(ecKeyPair('secp256k1', key))
    expect(open(text, { curve: 'sm2' })).toEqual(ecKeyPair('sm2', key))
  })

  it('lies on the curve that the address beside it says', () => {
    for (const curve of ['secp256k1', 'sm2'] as const) {
      const text = JSON.stringify({ address: addressOf(curve), private_key: secretKey, type: 'gm' })
      expect(open(text).curve).toBe(curve)
      expect(open(text, { curve: 'secp256k1' }).curve).toBe(curve)
    }
    const other = JSON.stringify({ address: `0x${'1'.repeat(40)}`, privateKey: secretKey })
    expect(() => open(other)).toThrow(failure('CRYPTO_INVALID_KEY', 'is not that of its key'))
  })

  it('is refused when digits are missing: another key would sign', () => {
    expect(() => open(secretKey.slice(1))).toThrow(failure('CRYPTO_INVALID_KEY', '63 hexadecimal'))
    expect(() => open(`04${secretKey}${secretKey}`)).toThrow(failure('CRYPTO_INVALID_KEY', '130'))
  })
})

describe('PKCS#12 without a password', () => {
  it('is opened by the empty one, whether its tool hashed a zero or nothing', () => {
    const { base64, secretKey } = vectors.emptyPassword
    expect(toHex(decodePkcs12(fromBase64(base64), '').key.secretKey)).toBe(secretKey)
    expect(() => decodePkcs12(fromBase64(base64), 'x')).toThrow(failure('CRYPTO_WRONG_PASSWORD'))
    const key = ecKeyPair('sm2', fromHex(secretKey))
    expect(openKeyFile(encodePkcs12(key, '')).open('')).toEqual(key)
  })
})

describe('files that cannot be used say what they are', () => {
  const key = ecKeyPair('secp256k1', fromHex('22'.repeat(32)))
  const block = (label: string, body = 'AAAA') =>
    `-----BEGIN ${label}-----\n${body}\n-----END ${label}-----\n`

  it.each([
    ['a certificate', block('CERTIFICATE'), 'CRYPTO_INVALID_PEM', 'it holds a certificate'],
    ['a public key', publicKeyToPem(key), 'CRYPTO_INVALID_PEM', 'it holds a public key'],
    ['a key of SSH', block('OPENSSH PRIVATE KEY'), 'CRYPTO_INVALID_PEM', 'an SSH key'],
    ['an RSA key', block('RSA PRIVATE KEY'), 'CRYPTO_UNSUPPORTED', 'RSA'],
    ['text', 'hello', 'CRYPTO_INVALID_PEM', 'nor is it PKCS#12'],
    ['other JSON', '{"a":1}', 'CRYPTO_INVALID_PEM', 'nor is it PKCS#12'],
    ['nothing', ' \n', 'CRYPTO_INVALID_PEM', 'the file is empty'],
    ['broken JSON', '{"privateKey":"ab",}', 'CRYPTO_INVALID_KEY', 'is not valid JSON'],
    [
      'an old cipher',
      block('EC PRIVATE KEY', 'Proc-Type: 4,ENCRYPTED\nDEK-Info: CAMELLIA-128-CBC,00\n\nAAAA'),
      'CRYPTO_UNSUPPORTED',
      'openssl pkcs8 -topk8',
    ],
    [
      'an incomplete key store',
      '{"version":3,"crypto":{"cipher":"aes-128-ctr","kdf":"scrypt"}}',
      'CRYPTO_INVALID_KEY',
      'kdfparams is missing',
    ],
    [
      'an encrypted account of the Python SDK',
      '{"encrypt":true,"private_key":"AAAA"}',
      'CRYPTO_UNSUPPORTED',
      'Python SDK',
    ],
  ])('%s', (_, text, code, reason) => {
    expect(() => openKeyFile(utf8(text)).open('password')).toThrow(failure(code, reason))
  })

  it('a Java key store', () => {
    const bytes = fromHex('feedfeed00000002')
    expect(() => openKeyFile(bytes)).toThrow(failure('CRYPTO_UNSUPPORTED', 'keytool'))
  })

  it('a key on another curve, named or described', () => {
    const pkcs8 = encodePkcs8(key)
    const p256 = toHex(pkcs8).replace('06052b8104000a', '06052b81040022')
    expect(() => openKeyFile(fromHex(p256)).open()).toThrow(
      failure('CRYPTO_UNSUPPORTED', 'secp384r1 (P-384); accounts lie on secp256k1 or SM2'),
    )
    // Another base point with the parameters of secp256k1: the same number would own another address.
    const explicit = vectors.keys.secp256k1.files.find(({ how }) => how.endsWith('explicit'))
    const [, body = ''] = (explicit?.text ?? '').split(/-----(?:BEGIN|END) EC PRIVATE KEY-----/)
    const changed = toHex(fromBase64(body)).replace('0479be667e', '0479be667f')
    expect(() => openKeyFile(fromHex(changed)).open()).toThrow(
      failure('CRYPTO_UNSUPPORTED', 'parameters of its own'),
    )
  })

  it('and end in a key or an error of ours when they are damaged', async () => {
    const samples = [...vectors.keys.secp256k1.files, ...vectors.keys.sm2.files]
    const quick = samples.filter(({ how }) => !/pkcs8|key store/.test(how)).map(bytesOf)
    const json = `{"address":"0x00","privateKey":"${vectors.keys.sm2.secretKey}"}`
    const originals = fc.constantFrom(...quick, utf8(json), utf8(vectors.keys.sm2.secretKey))
    const change = fc.record({ at: fc.nat(), bytes: fc.uint8Array({ minLength: 1, maxLength: 3 }) })
    const property = fc.property(originals, change, (original, { at, bytes }) => {
      const copy = original.slice()
      copy.set(bytes, at % (copy.length - 3))
      try {
        expect(openKeyFile(copy).open(password).secretKey).toHaveLength(32)
      } catch (error) {
        if (!isBcosError(error)) throw error
      }
    })
    await fc.assert(property, { seed: 7, numRuns: 500 })
  })
})

describe('further forms of one key', () => {
  const key = openKeyFile(outsideFile('sm2.key')).open()
  const hex = toHex(key.secretKey)
  const sm2 = der.oid('1.2.156.10197.1.301')
  const sec1 = (scalar: Uint8Array): Uint8Array =>
    der.sequence(der.integer(1), scalar, der.explicit(0, sm2))

  it.each([
    ['digits after the zero byte of Java', utf8(`00${hex}`)],
    [
      'digits as OpenSSL prints them',
      utf8(`00:${hex.replaceAll(/(..)(?=.)/g, '$1:').replace(/.{42}/, '$&\n    ')}`),
    ],
    ['its bytes in base64', utf8(toBase64(key.secretKey))],
    ['SEC1 under the label of PKCS#8', utf8(encodePem('PRIVATE KEY', encodeSec1(key)))],
    ['PKCS#8 under the label of SEC1', utf8(encodePem('EC PRIVATE KEY', encodePkcs8(key)))],
    ['SEC1 in base64', utf8(toBase64(encodeSec1(key)))],
    ['PKCS#8 in digits', utf8(toHex(encodePkcs8(key)))],
    ['SEC1 with 33 bytes', sec1(der.octetString(fromHex(`00${hex}`)))],
    ['SEC1 with an INTEGER', sec1(der.integer(bytesToBigInt(key.secretKey)))],
    [
      'PKCS#8 with SM2 as its algorithm',
      der.sequence(der.integer(0), der.sequence(sm2), der.octetString(encodeSec1(key))),
    ],
    ['PKCS#12 with SM4 and SM3', outsideFile('sm2.p12')],
  ])('%s', (_, bytes) => {
    expect(openKeyFile(bytes, { curve: 'sm2' }).open('word')).toEqual(key)
  })
})
