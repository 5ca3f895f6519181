import { createHmac } from 'node:crypto'
import {
  bigIntToBytes,
  concatBytes,
  EMPTY_BYTES,
  fromHex,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { sm2 as smCryptoV2 } from 'sm-crypto-v2'
import { describe, expect, it } from 'vitest'
import { guomiSuite } from '../src/index.ts'
import {
  encodePkcs8,
  privateKeyToPem,
  publicKeyToPem,
  sm2KeyPairOf,
  sm2PublicKeyOf,
} from '../src/key-file/index.ts'
import { createNodeSuites, nodeSm2, nodeSm4Gcm, opensslSm4Ecb } from '../src/node/index.ts'
import { opensslSm2 } from '../src/node/openssl-sm2.ts'
import { decryptSm2, encryptSm2 } from '../src/sm2-encryption.ts'
import { portableSm2, Sm2Point } from '../src/sm2.ts'
import { hmacSm3 } from '../src/sm3.ts'
import { portableSm4Cbc, portableSm4Ecb } from '../src/sm4.ts'
import { createWasmSuites, wasmSm2 } from '../src/wasm/index.ts'
import java from '../vectors/sm-of-java.json' with { type: 'json' }

const { userId } = java
const message = utf8(java.message)
const keys = sm2KeyPairOf(java.ofJava[0]!.secretKeys.getD)
const random = { bytes: (length: number) => new Uint8Array(length).fill(7) }
const fast = nodeSm2()
const verifiers = [portableSm2, opensslSm2(), wasmSm2(), fast].filter((one) => one !== undefined)
const bytesOf = (forms: Record<string, string>) => Object.values(forms).map((one) => fromHex(one))

describe.each(java.ofJava)('what Java writes for $name', (vector) => {
  const secretKey = fromHex(vector.secretKeys.toByteArray)
  const publicKey = fromHex(vector.publicKeys.uncompressed)

  it('gives the same key in every form', () => {
    const pair = sm2KeyPairOf(secretKey)
    for (const form of [
      ...bytesOf(vector.secretKeys),
      ...vector.secretTexts,
      privateKeyToPem(pair),
    ])
      expect(sm2KeyPairOf(form).publicKey).toEqual(publicKey.subarray(1))
    for (const form of [...bytesOf(vector.publicKeys), ...vector.publicTexts, publicKeyToPem(pair)])
      for (const format of ['uncompressed', 'compressed', 'spki'] as const)
        expect(toHex(sm2PublicKeyOf(form, format))).toBe(vector.publicKeys[format])
  })

  it.each(verifiers)('is verified by $engine', (sm2) => {
    const signatures = bytesOf(vector.signatures)
    for (const [i, key] of bytesOf(vector.publicKeys).entries())
      expect(sm2.verify(signatures[i]!, message, key)).toBe(true)
    expect(sm2.verify(fromHex(vector.withUserId), message, publicKey, { userId })).toBe(true)
    expect(sm2.verify(fromHex(vector.withUserId), message, publicKey)).toBe(false)
    expect(sm2.verify(signatures[0]!, message, publicKey.with(0, 5))).toBe(false)
  })

  it.each([portableSm2, fast])('signs in $engine, with a long user id', (signer) => {
    const [digest, options] = [new Uint8Array(32), { userId: new Uint8Array(300) }]
    const signature = signer.sign(digest, { secretKey, publicKey }, options)
    for (const sm2 of verifiers)
      expect(sm2.verify(signature, digest, publicKey, options)).toBe(true)
  })

  it('is decrypted with and without 04, but not after a change or as another format', () => {
    for (const text of bytesOf(vector.cipherTexts)) {
      for (const key of bytesOf(vector.secretKeys)) expect(fast.decrypt(text, key)).toEqual(message)
      expect(decryptSm2(text.subarray(1), secretKey)).toEqual(message)
      for (const at of [0, 1, 64, 65, -1])
        expect(() => fast.decrypt(text.with(at, text.at(at)! ^ 8), secretKey)).toThrow(
          /decryption failed/,
        )
      expect(() => fast.decrypt(text, secretKey, { format: 'asn1' })).toThrow(/not a valid/)
    }
    expect(() =>
      fast.decrypt(fromHex(vector.cipherTexts.c1c2c3), secretKey, { format: 'c1c3c2' }),
    ).toThrow(/digest/)
  })
})

it('writes what Java has read', () => {
  expect(java.readByJava).toMatchObject({
    secretKeys: [toHex(encodePkcs8(keys)), toHex(keys.secretKey)],
    plain: toHex(portableSm2.sign(message, keys)),
    der: toHex(portableSm2.sign(message, keys, { format: 'der' })),
    withUserId: toHex(portableSm2.sign(message, keys, { format: 'der', userId })),
    c1c3c2: toHex(encryptSm2(message, keys.publicKey, { format: 'c1c3c2', random })),
    c1c2c3: toHex(fast.encrypt(message, keys.publicKey, { format: 'c1c2c3', random })),
  })
})

it.each([
  [1, 'c1c3c2'],
  [0, 'c1c2c3'],
] as const)('exchanges mode %i with sm-crypto-v2', (mode, format) => {
  const ours = fast.encrypt(message, keys.publicKey, { format, hasPrefix: false })
  expect(smCryptoV2.doDecrypt(toHex(ours), toHex(keys.secretKey), mode)).toBe(java.message)
  for (const asn1 of [false, true]) {
    const theirs = smCryptoV2.doEncrypt(message, `04${toHex(keys.publicKey)}`, mode, { asn1 })
    expect(fast.decrypt(fromHex(theirs), keys.secretKey)).toEqual(message)
  }
})

it.each([0x02, 0x04, 0x30])(
  'decrypts a cipher text without a prefix that begins with %i',
  (first) => {
    let k = 1n
    for (let point = Sm2Point.BASE; point.x >> 248n !== BigInt(first); k++)
      point = point.add(Sm2Point.BASE)
    const text = fast.encrypt(message, keys.publicKey, {
      format: 'c1c3c2',
      hasPrefix: false,
      random: { bytes: () => bigIntToBytes(k, 32) },
    })
    expect([text[0], fast.decrypt(text, keys.secretKey)]).toEqual([first, message])
  },
)

it('has the SM4 and the HMAC-SM3 of Java', () => {
  const [key, iv] = [fromHex(java.symmetric.key), fromHex(java.symmetric.iv)]
  expect(java.symmetric).toMatchObject({
    cbc: toHex(portableSm4Cbc.encrypt(key, iv, message)),
    gcm: toHex(nodeSm4Gcm().withKey(key).seal(iv.subarray(0, 12), message, EMPTY_BYTES)),
    hmac: toHex(hmacSm3(key, message)),
  })
  for (const ecb of [portableSm4Ecb, opensslSm4Ecb()!]) {
    expect(toHex(ecb.encrypt(key, message))).toBe(java.symmetric.ecb)
    expect(ecb.decrypt(key, fromHex(java.symmetric.ecb))).toEqual(message)
  }
  const long = random.bytes(65)
  expect(toHex(hmacSm3(long, message))).toBe(createHmac('sm3', long).update(message).digest('hex'))
})

it('accepts none of these forms in the suite of a chain', async () => {
  const digest = guomiSuite.hash(message)
  const signature = guomiSuite.sign(digest, keys)
  for (const suite of [
    guomiSuite,
    (await createNodeSuites()).guomi,
    (await createWasmSuites()).guomi,
  ]) {
    for (const key of bytesOf(java.ofJava[0]!.publicKeys)) {
      expect(suite.verify(signature, digest, key)).toBe(false)
      expect(suite.recover(concatBytes(signature.subarray(0, 64), key), digest)).toBeUndefined()
    }
  }
})

it.each([portableSm4Ecb, opensslSm4Ecb()!])(
  'refuses an IV for ECB instead of encrypting it',
  (ecb) => {
    const block = new Uint8Array(16)
    expect(() => Reflect.apply(ecb.encrypt.bind(ecb), ecb, [block, block, block])).toThrow(
      'ECB has no IV',
    )
  },
)

it('refuses a text as hasPrefix', () => {
  const options = { format: 'c1c3c2', hasPrefix: 'false' } as never
  expect(() => encryptSm2(new Uint8Array(1), new Uint8Array(64), options)).toThrow('hasPrefix')
})
