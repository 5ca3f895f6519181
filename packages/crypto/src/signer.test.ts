import { bigIntToBytes, bytesToBigInt, fromHex } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import { describeSigner } from './compliance.ts'
import { signatureToDer } from './der/signature.ts'
import { CryptoError } from './errors.ts'
import { guomiSuite } from './guomi.ts'
import { SECP256K1_ORDER } from './secp256k1.ts'
import { ecdsaSignatureOf, nodeKeysOf, signerOf, signWith } from './signer.ts'
import { standardSuite } from './standard.ts'

const SECRET = fromHex('33'.repeat(32))

describe.each([standardSuite, guomiSuite])('a signer for a $name chain', (suite) => {
  const keys = suite.keyPair(SECRET)
  describeSigner('with a key in memory', suite, () => signerOf(keys, suite))

  it('is checked: a signature of another key or over other data is refused', async () => {
    const digest = suite.hash(SECRET)
    const { publicKey } = keys
    const other = suite.keyPair(fromHex('44'.repeat(32)))
    for (const signature of [
      suite.sign(digest, other),
      suite.sign(suite.hash(digest), keys),
      suite.sign(digest, keys).subarray(0, 64),
      new Uint8Array(suite.signatureBytes),
    ]) {
      await expect(
        signWith({ publicKey, sign: () => signature }, digest, suite),
      ).rejects.toMatchObject({ code: 'CRYPTO_FOREIGN_SIGNATURE' })
    }
    const signature = await signWith(signerOf(keys, suite), digest, suite)
    expect(suite.recover(signature, digest)).toEqual(publicKey)
  })

  it('costs a node only its vote, whatever it throws or returns', () => {
    const digest = suite.hash(SECRET)
    const vote = (signNow: () => unknown) => {
      const node = nodeKeysOf(Object({ publicKey: keys.publicKey, signNow }), suite)
      return node.suite.sign(digest, node.keys)
    }
    for (const signNow of [
      () => undefined,
      () => 'abcd',
      () => fromHex('no digits'),
      () => new Uint8Array(suite.signatureBytes),
      () => suite.sign(digest, suite.keyPair(fromHex('44'.repeat(32)))),
    ]) {
      expect(() => vote(signNow)).toThrow(expect.objectContaining({ code: 'CRYPTO_KEY_MODULE' }))
    }
    const wrongPin = new CryptoError('CRYPTO_WRONG_PIN', 'the PIN is wrong', { details: {} })
    expect(() =>
      vote(() => {
        throw wrongPin
      }),
    ).toThrow(wrongPin)
    const signature = vote(() => suite.sign(digest, keys))
    expect(suite.recover(signature, digest)).toEqual(keys.publicKey)
  })
})

describe('a signature of another program', () => {
  const keys = standardSuite.keyPair(SECRET)
  const digests = Array.from({ length: 16 }, (_, i) => standardSuite.hash(Uint8Array.of(i)))

  it('becomes the one of the chain, with the lower s and the recovery id', () => {
    for (const digest of digests) {
      const expected = standardSuite.sign(digest, keys)
      const low = expected.subarray(0, 64)
      const high = low.slice()
      high.set(bigIntToBytes(SECP256K1_ORDER - bytesToBigInt(low.subarray(32)), 32), 32)
      expect(ecdsaSignatureOf(low, digest, keys.publicKey)).toEqual(expected)
      expect(ecdsaSignatureOf(high, digest, keys.publicKey)).toEqual(expected)
      expect(ecdsaSignatureOf(signatureToDer(high), digest, keys.publicKey)).toEqual(expected)
    }
  })

  it('is refused for another key, other data and other lengths', () => {
    const [digest = SECRET, other = SECRET] = digests
    const made = standardSuite.sign(digest, keys).subarray(0, 64)
    const stranger = standardSuite.keyPair(fromHex('44'.repeat(32))).publicKey
    expect(ecdsaSignatureOf(made, digest, stranger)).toBeUndefined()
    expect(ecdsaSignatureOf(made, other, keys.publicKey)).toBeUndefined()
    expect(ecdsaSignatureOf(made.subarray(1), digest, keys.publicKey)).toBeUndefined()
    expect(ecdsaSignatureOf(new Uint8Array(64), digest, keys.publicKey)).toBeUndefined()
    expect(ecdsaSignatureOf(new Uint8Array(64).fill(255), digest, keys.publicKey)).toBeUndefined()
  })
})
