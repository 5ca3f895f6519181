import { createECDH } from 'node:crypto'
import {
  createSoftToken,
  HAS_OPENSC,
  SOFTHSM,
  type SoftToken,
} from '@bcos-ts/fixtures/crypto/soft-token'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { issueChainCa, issueLeaf, verifyChain } from '../src/certificate/index.ts'
import { guomiSuite, standardSuite } from '../src/index.ts'
import { type EcKeyPair, generateNodeKey, privateKeyToPem } from '../src/key-file/index.ts'
import { opensslSm2Multiplier } from '../src/node/index.ts'
import { openPrivateKey, sharedSecretOf } from '../src/pkcs11/index.ts'

const DIGEST = new Uint8Array(32).fill(7)

function expectSignatures(keys: EcKeyPair): void {
  const suite = keys.curve === 'sm2' ? guomiSuite : standardSuite
  expect(suite.recover(suite.sign(DIGEST, keys), DIGEST)).toEqual(keys.publicKey)
  const authority = issueChainCa('bank', keys, { fromMs: 0 })
  const leaf = issueLeaf({ name: 'node0', role: 'node' }, keys, authority, { fromMs: 0 })
  expect(verifyChain(leaf, { trust: [authority.certificate] })).toHaveLength(2)
}

function expectAgreement(keys: EcKeyPair): void {
  const openssl = createECDH(keys.curve === 'sm2' ? 'SM2' : 'secp256k1')
  const secret = sharedSecretOf(keys, openssl.generateKeys().subarray(1))
  // `computeSecret` of Node.js 26 refuses SM2.
  const expected =
    keys.curve === 'sm2'
      ? opensslSm2Multiplier()?.multiply(keys.publicKey, openssl.getPrivateKey())?.subarray(0, 32)
      : openssl.computeSecret(Uint8Array.of(4, ...keys.publicKey))
  expect([...secret]).toEqual([...expected!])
  expect(() => sharedSecretOf(keys, new Uint8Array(64).fill(1))).toThrow('not a point')
}

describe('a key file', () => {
  it.each(['secp256k1', 'sm2'] as const)(
    'in PEM on %s agrees with OpenSSL on a secret',
    (curve) => {
      expectAgreement(openPrivateKey(privateKeyToPem(generateNodeKey(curve))))
    },
  )

  it.each([
    ['module-path=module.so', 'absolute paths'],
    ['module-path=/module.so&pin-source=pin.txt', 'absolute paths'],
    ['module-path=/module.so&pin-source=/does/not/exist', 'pin-source cannot be read'],
    ['module-path=/module.so&x-sm2-mechanism=SM2', 'hexadecimal'],
    ['module-path=/module.so&x-deadline=500', 'seconds from 1 to 25'],
  ])('with %s is refused', (query, reason) => {
    expect(() => openPrivateKey(`pkcs11:object=a?${query}`)).toThrow(reason)
  })
})

const isMissing = SOFTHSM === undefined || !HAS_OPENSC
const hint = isMissing ? ' (skipped: install the Debian packages softhsm2 and opensc)' : ''

describe.skipIf(isMissing)(
  `a key file with the address of a key in a token${hint}`,
  { tags: 'system' },
  () => {
    let token: SoftToken
    let keys: EcKeyPair

    beforeAll(() => {
      token = createSoftToken()
      keys = openPrivateKey(`${token.generateKey('root')}\r\n`)
    })
    afterAll(() => token.dispose())

    it('signs, certifies and agrees on a secret, without its secret key', () => {
      expectSignatures(keys)
      expectAgreement(keys)
      expect(() => keys.secretKey).toThrow('does not leave')
    })

    it('signs again when its token is back', async () => {
      token.setPresent(false)
      expect(() => standardSuite.sign(DIGEST, keys)).toThrow('PKCS#11 module')
      token.setPresent(true)
      await expect.poll(() => standardSuite.sign(DIGEST, keys)).toHaveLength(65)
    })
  },
)
