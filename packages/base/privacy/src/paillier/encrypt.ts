import { type RandomSource, systemRandom } from '@bcos-ts/common'
import { invertBlinded } from '../arithmetic/blinding.ts'
import { absolute, bitLength, randomInteger } from '../arithmetic/integer.ts'
import { powerProduct } from '../arithmetic/power.ts'
import { Residues } from '../arithmetic/residues.ts'
import { InvalidPrivacyInputError } from '../errors.ts'
import { addCiphertexts, type Ciphertext, readCiphertext, writeCiphertext } from './ciphertext.ts'
import { readPrivateKey, readPublicKey } from './keys.ts'

/** Larger results of a decryption are negative numbers. */
const largest = (modulus: bigint): bigint => 2n ** BigInt(Math.floor(bitLength(modulus) / 2))

/** Each decryption multiplies its exponent by a random number of this size. */
const BLINDING = 2n ** 128n

/** Encrypts an integer with at most half of the bits of the key. It may be negative. */
export function encryptPaillier(
  value: bigint,
  publicKey: string,
  random: RandomSource = systemRandom,
): string {
  if (typeof value !== 'bigint')
    throw new InvalidPrivacyInputError('number', 'it is no bigint, such as 5n')
  const modulus = readPublicKey(publicKey)
  if (absolute(value) > largest(modulus)) {
    throw new InvalidPrivacyInputError('number', 'it has more than half of the bits of the key')
  }
  const residues = new Residues(modulus ** 2n)
  let factor = 0n
  // Practically never repeated: a number with a common factor would reveal the private key.
  while (invertBlinded(new Residues(modulus), factor) === 0n)
    factor = randomInteger(random, modulus)
  const hidden = powerProduct(residues, [[factor, modulus]])
  const encrypted = residues.normal((1n + value * modulus) * hidden)
  return writeCiphertext({ length: bitLength(modulus) / 8, modulus, value: encrypted })
}

/** Throws `PRIVACY_INVALID_INPUT` for a text that is no ciphertext of this key. */
export function decryptPaillier(ciphertext: string, privateKey: string): bigint {
  const { modulus, p, q } = readPrivateKey(privateKey)
  const read = readCiphertext(ciphertext)
  if (read === undefined) throw new InvalidPrivacyInputError('ciphertext', 'it has another format')
  if (read.modulus !== modulus) {
    throw new InvalidPrivacyInputError('ciphertext', 'it belongs to another key')
  }
  assertEncrypted(read)
  // Any multiple of the exponent decrypts, so the time of one decryption says little about that of the next.
  const secret = (p - 1n) * (q - 1n) * (BLINDING + randomInteger(systemRandom, BLINDING))
  const power = powerProduct(new Residues(modulus ** 2n), [[read.value, secret]])
  const residues = new Residues(modulus)
  const value = residues.normal(((power - 1n) / modulus) * invertBlinded(residues, secret))
  return value > largest(modulus) ? value - modulus : value
}

/**
 * The encrypted sum of two encrypted numbers, without a key. The contract computes the same text, but also adds numbers
 * that are no ciphertexts, for which this throws `PRIVACY_INVALID_INPUT`.
 */
export function addPaillier(first: string, second: string): string {
  const sum = addCiphertexts(first, second)
  const read = sum === undefined ? undefined : readCiphertext(sum)
  if (sum === undefined || read === undefined) {
    throw new InvalidPrivacyInputError('pair of ciphertexts', 'both must be of the same key')
  }
  assertEncrypted(read)
  return sum
}

/** No encryption gives a number that shares a factor with the modulus, such as 0. A sum with one shares it too. */
function assertEncrypted({ modulus, value }: Ciphertext): void {
  if (modulus !== 0n && new Residues(modulus).invert(value) !== 0n) return
  throw new InvalidPrivacyInputError('ciphertext', 'it, or a term of its sum, encrypts no number')
}
