// @module-tag system
import { spawnSync } from 'node:child_process'
import { fromHex, utf8 } from '@bcos-ts/common'
import {
  createSoftToken,
  HAS_OPENSC,
  SOFTHSM,
  SOFTHSM_HINT,
  type SoftToken,
} from '@bcos-ts/fixtures/crypto/soft-token'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { describeSigner } from '../src/compliance.ts'
import { ecKeyPair } from '../src/key-file/ec-key.ts'
import { privateKeyToPem } from '../src/key-file/index.ts'
import { openPkcs11Signer, type Pkcs11Signer } from '../src/pkcs11/index.ts'
import { readPkcs11Uri } from '../src/pkcs11/uri.ts'
import { standardSuite } from '../src/standard.ts'

const ALICE = ecKeyPair('secp256k1', fromHex('11'.repeat(32)))
const BOB = ecKeyPair('secp256k1', fromHex('22'.repeat(32)))
/** A key on P-256. */
const OTHER_CURVE = `-----BEGIN PRIVATE KEY-----
MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg0kIr2kKB3kRbnZiL
Lj+h8D51S+ypBqW6OLZqO9Crl1ShRANCAARSHqzLzfL9zlpf7hDqGgHitwFj0d0p
ngiAgiIVIeDnd+8aJFNGy6ZYhtUhN8B3lQLxxPopa6U9s9RYGEXLF25c
-----END PRIVATE KEY-----
`

const HAS_CC = spawnSync('gcc', ['--version']).error === undefined
const unless = (isThere: boolean, what: string) => (isThere ? '' : ` (skipped: install ${what})`)

/** Signs in both ways, twice, and closes the signer. */
async function expectSignatures(signer: Pkcs11Signer): Promise<void> {
  const digest = standardSuite.hash(utf8('a payment'))
  for (let i = 0; i < 2; i++) {
    for (const signature of [await signer.sign(digest), signer.signNow(digest)]) {
      expect(standardSuite.recover(signature, digest)).toEqual(signer.publicKey)
    }
  }
  await signer.close()
}

describe.skipIf(SOFTHSM === undefined)(`a PKCS#11 token${SOFTHSM_HINT}`, () => {
  let token: SoftToken
  let alice: Pkcs11Signer

  beforeAll(async () => {
    token = createSoftToken()
    token.addKey('alice', privateKeyToPem(ALICE))
    token.addKey('twice', privateKeyToPem(ALICE))
    token.addKey('twice', privateKeyToPem(BOB))
    alice = await openPkcs11Signer({ ...token, key: 'alice' })
  })
  afterAll(async () => {
    await alice.close()
    token.dispose()
  })

  describeSigner('SoftHSM', standardSuite, () => alice)
  describeSigner('SoftHSM, while the thread waits', standardSuite, () => ({
    publicKey: alice.publicKey,
    sign: (digest) => alice.signNow(digest),
  }))

  it('has the public key of the stored pair', () => {
    expect(alice.publicKey).toEqual(ALICE.publicKey)
  })

  it('keeps a key open while another one is closed', async () => {
    const again = await openPkcs11Signer({ ...token, key: 'alice' })
    await again.close()
    await expect(again.sign(new Uint8Array(32))).rejects.toMatchObject({
      code: 'CRYPTO_KEY_MODULE',
      message: expect.stringContaining('the session has ended') as string,
    })
    const digest = standardSuite.hash(utf8('still open'))
    expect(standardSuite.recover(await alice.sign(digest), digest)).toEqual(ALICE.publicKey)
  })

  it('names the tokens of the module when the label is wrong', async () => {
    await expect(openPkcs11Signer({ ...token, token: 'bank', key: 'alice' })).rejects.toMatchObject(
      {
        code: 'CRYPTO_KEY_NOT_FOUND',
        message: expect.stringContaining('the bank') as string,
      },
    )
  })

  it.each([
    ['carol', 'no key has this label'],
    ['twice', 'several keys have this label'],
  ])('does not guess which key %s is', async (key, reason) => {
    await expect(openPkcs11Signer({ ...token, key })).rejects.toMatchObject({
      code: 'CRYPTO_KEY_NOT_FOUND',
      message: expect.stringContaining(reason) as string,
    })
  })

  const openAt = (path: string) =>
    openPkcs11Signer({
      ...readPkcs11Uri(`pkcs11:${path}?module-path=${token.module}`),
      pin: token.pin,
    })

  it.each([
    'model=SoftHSM%20v2;manufacturer=SoftHSM%20project;token=the%20bank;id=%03;object=twice',
    'library-manufacturer=SoftHSM;library-description=Implementation%20of%20PKCS11;id=%03',
    'slot-manufacturer=SoftHSM%20project;id=%03',
    'id=%03',
  ])('finds the key %s', async (path) => {
    const signer = await openAt(path)
    expect(signer.publicKey).toEqual(BOB.publicKey)
    await expectSignatures(signer)
  })

  it.each([
    ['token=the%20bank;serial=1;object=alice', /it has the bank \(serial=[\da-f]{16}\)/],
    ['library-version=9;object=alice', /library-version=2\.\d/],
    ['slot-id=4294967296;object=alice', /it has the bank \(slot-id=\d+\)/],
    ['object=alice;id=%03', /no key has this label and id/],
  ])('finds no key %s', async (path, reason) => {
    await expect(openAt(path)).rejects.toThrow(reason)
  })

  it.runIf(HAS_OPENSC)(
    `gives the PIN for each signature of a card key${unless(HAS_OPENSC, 'the Debian package opensc')}`,
    async () => {
      token.addCardKey('card')
      await expectSignatures(await openPkcs11Signer({ ...token, key: 'card' }))
      // The login of the other session hides the wrong PIN until the first signature.
      const wrong = await openPkcs11Signer({ ...token, key: 'card', pin: '9999' })
      const refusal: unknown = await wrong.sign(new Uint8Array(32)).catch((error: unknown) => error)
      expect(refusal).toMatchObject({ code: 'CRYPTO_WRONG_PIN' })
      await expect(wrong.sign(new Uint8Array(32))).rejects.toBe(refusal)
      await wrong.close()
    },
  )

  it.runIf(HAS_CC)(
    `works with many slots and handles of 64 bits${unless(HAS_CC, 'a C compiler')}`,
    async () => {
      await expectSignatures(
        await openPkcs11Signer({ ...token, module: token.wideModule(), key: 'alice' }),
      )
    },
  )

  it('refuses keys on other curves', async () => {
    token.addKey('other', OTHER_CURVE)
    await expect(openPkcs11Signer({ ...token, key: 'other' })).rejects.toMatchObject({
      code: 'CRYPTO_UNSUPPORTED',
    })
  })

  it('says that the PIN is wrong, once no session is logged in', async () => {
    await alice.close()
    const wrong = openPkcs11Signer({ ...token, key: 'alice', pin: '9999' })
    await expect(wrong).rejects.toMatchObject({ code: 'CRYPTO_WRONG_PIN' })
    await expect(wrong).rejects.not.toThrow('9999')
    alice = await openPkcs11Signer({ ...token, key: 'alice' })
  })
})

describe('a path that is no PKCS#11 module', () => {
  it.each(['/does/not/exist.so', process.execPath])('is refused: %s', async (module) => {
    const opened = openPkcs11Signer({ module, token: 'bank', key: 'alice', pin: '1234' })
    await expect(opened).rejects.toMatchObject({ code: 'CRYPTO_KEY_MODULE' })
  })
})
