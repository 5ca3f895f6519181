// @module-tag system
import { describe, expect, it } from 'vitest'
import {
  addPaillier,
  createPaillierKeys,
  createPrivacyVerifier,
  decryptPaillier,
  encryptPaillier,
} from '../src/index.ts'
import { paillierPublicKey, readPrivateKey } from '../src/paillier/keys.ts'
import { fixedRandom, found, paillier } from './vectors.ts'

const pem = (label: string, der: string) =>
  `-----BEGIN ${label}-----\n${der}\n-----END ${label}-----\n`
const keys = paillier.keys.map(({ publicKeySpkiDer, privateKeyPkcs8Der }) => ({
  publicKey: pem('PUBLIC KEY', publicKeySpkiDer),
  privateKey: pem('PRIVATE KEY', privateKeyPkcs8Der),
}))
const [key, otherKey] = [found(keys[0]), found(keys[1])]
const invalid = expect.objectContaining({ code: 'PRIVACY_INVALID_INPUT' })

describe('Paillier', () => {
  it('encrypts like the library of 2.x, given its random number', () => {
    for (const { plain, r, ciphertext } of paillier.encrypt) {
      const random = fixedRandom(BigInt(`0x${r}`))
      expect(encryptPaillier(BigInt(plain), key.publicKey, random)).toBe(ciphertext)
    }
  })

  it('decrypts the sums of the contract', () => {
    const sums = paillier.add.filter(({ decrypted }) => decrypted !== undefined)
    expect(sums.length).toBeGreaterThan(4)
    for (const { cipher1, cipher2, key: position = 0, decrypted } of sums) {
      const sum = addPaillier(cipher1, cipher2)
      expect(decryptPaillier(sum, found(keys[position]).privateKey)).toBe(BigInt(decrypted ?? ''))
    }
  })

  it('adds numbers with new keys, also negative ones', async () => {
    const { publicKey, privateKey } = await createPaillierKeys()
    const numbers = [0n, 5n, -7n, 2n ** 1000n, -(2n ** 1000n), 3n]
    const ciphertexts = numbers.map((one) => encryptPaillier(one, publicKey))
    expect(ciphertexts.map((one) => decryptPaillier(one, privateKey))).toEqual(numbers)
    expect(decryptPaillier(ciphertexts.reduce(addPaillier), privateKey)).toBe(1n)
    expect(encryptPaillier(5n, publicKey)).not.toBe(ciphertexts[1])
    expect(paillierPublicKey(privateKey)).toBe(publicKey)
  })

  it('refuses numbers that share a factor with the modulus, alone and in sums of the contract', () => {
    const good = encryptPaillier(1200n, key.publicKey)
    const { modulus, p } = readPrivateKey(key.privateKey)
    for (const value of [0n, p, modulus, modulus ** 2n]) {
      const bad = good.slice(0, 516) + value.toString(16).padStart(1024, '0')
      expect(() => decryptPaillier(bad, key.privateKey)).toThrow(invalid)
      expect(() => addPaillier(good, bad)).toThrow(invalid)
      const sum = found(createPrivacyVerifier().addPaillier(good, bad))
      expect(() => decryptPaillier(sum, key.privateKey)).toThrow(invalid)
    }
  })

  it('refuses what belongs to another key, and numbers that are too large', () => {
    const one = encryptPaillier(1n, key.publicKey)
    expect(() => addPaillier(one, encryptPaillier(1n, otherKey.publicKey))).toThrow(invalid)
    expect(() => decryptPaillier(one, otherKey.privateKey)).toThrow(invalid)
    expect(() => decryptPaillier('01', key.privateKey)).toThrow(invalid)
    expect(() => encryptPaillier(2n ** 1025n, key.publicKey)).toThrow(invalid)
    expect(() => encryptPaillier(1n, key.privateKey)).toThrow(invalid)
  })
})

describe('the contract answers at once', () => {
  const verifier = createPrivacyVerifier()
  const text = (modulus: string, value: string) =>
    `0100${modulus.padStart(512, '0')}${value.padStart(1024, '0')}`
  const twice = (one: string) => verifier.addPaillier(one, one)

  it.each([
    ['a modulus of 0', text('0', '5'), text('0', '0')],
    ['a small modulus', text('f', '10'), text('F', '1F')],
    ['an even modulus', text('10', '5'), undefined],
    ['no digits in the modulus', text('g', '5'), undefined],
    ['no digits in the number', text('f', 'g'), undefined],
    ['a length that ends early', text('f', '2').replace('0100', '01zz'), text('F', '4')],
  ])('for %s', (_name, ciphertext, sum) => {
    expect(twice(ciphertext)).toBe(sum)
  })
})
