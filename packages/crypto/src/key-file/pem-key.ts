import { type RandomSource, systemRandom } from '@bcos-ts/common'
import { textArgument } from '@bcos-ts/common/internal'
import { decodePem, encodePem, type PemBlock } from '../der/pem.ts'
import { octetString, sequence } from '../der/write.ts'
import { InvalidPemError, isCryptoError, UnsupportedError, WrongPasswordError } from '../errors.ts'
import {
  decodePkcs8,
  decodePrivateKey,
  decodeSpki,
  type EcKeyPair,
  type EcPublicKey,
  encodePkcs8,
  encodeSec1,
  encodeSpki,
} from './ec-key.ts'
import { decryptLegacyPem, isLegacyEncrypted } from './legacy-pem.ts'
import { adviceForLabel } from './other-kinds.ts'
import { encryptPbes2 } from './pbe.ts'
import { decryptPrivateKeyInfo } from './pkcs12.ts'

/** A node or account key in the format of 2.x: PEM `PRIVATE KEY`, PKCS#8 without a password. */
export function privateKeyToPem(key: EcKeyPair): string {
  return encodePem('PRIVATE KEY', encodePkcs8(key))
}

const ITERATIONS = 600_000

/** PEM `ENCRYPTED PRIVATE KEY`: PKCS#8 with AES-256 and 600,000 rounds of PBKDF2, which take about a second. */
export function privateKeyToEncryptedPem(
  key: EcKeyPair,
  password: string,
  random: RandomSource = systemRandom,
): string {
  password = textArgument(password, 'password')
  const derivation = { salt: random.bytes(16), iv: random.bytes(16), iterations: ITERATIONS }
  const { algorithm, cipherText } = encryptPbes2(encodePkcs8(key), password, derivation)
  return encodePem(ENCRYPTED, sequence(algorithm, octetString(cipherText)))
}

/** PEM `EC PRIVATE KEY`, as `openssl ecparam -genkey` writes it. */
export function privateKeyToSec1Pem(key: EcKeyPair): string {
  return encodePem('EC PRIVATE KEY', encodeSec1(key))
}

/** PEM `PUBLIC KEY`, the file next to an account. */
export function publicKeyToPem(key: EcPublicKey): string {
  return encodePem('PUBLIC KEY', encodeSpki(key))
}

/**
 * The first private key of a PEM text: `PRIVATE KEY`, `EC PRIVATE KEY`, or either of them encrypted, with a password.
 * Throws `CRYPTO_INVALID_PEM`, `CRYPTO_INVALID_DER`, `CRYPTO_INVALID_KEY`, `CRYPTO_UNSUPPORTED` or
 * `CRYPTO_WRONG_PASSWORD`.
 */
export function privateKeyFromPem(text: string, password?: string): EcKeyPair {
  const blocks = decodePem(text)
  const found = blocks.find(({ label }) => PRIVATE_LABELS.has(label))
  if (found !== undefined) return readPrivate(found, password)
  const [{ label }] = blocks
  const advice = OTHER_LABELS[label]
  throw new InvalidPemError(
    advice === undefined ? 'no private key found' : `it holds ${advice}, and no private key`,
  )
}

/** Whether the private key of a PEM text is encrypted. */
export function isEncryptedPem(text: string): boolean {
  const found = decodePem(text).find(({ label }) => PRIVATE_LABELS.has(label))
  return found !== undefined && (found.label === ENCRYPTED || isLegacyEncrypted(found))
}

const ENCRYPTED = 'ENCRYPTED PRIVATE KEY'
const PRIVATE_LABELS: ReadonlySet<string> = new Set([
  'PRIVATE KEY',
  'EC PRIVATE KEY',
  // OpenSSL 3 uses this label for a key with the parameters of its curve written out.
  'SM2 PRIVATE KEY',
  'ECDSA PRIVATE KEY',
  'RSA PRIVATE KEY',
  ENCRYPTED,
])
const OTHER_LABELS: Readonly<Record<string, string>> = {
  CERTIFICATE: 'a certificate',
  'PUBLIC KEY': 'a public key',
  'OPENSSH PRIVATE KEY': 'an SSH key, which chains do not use',
}

function readPrivate(block: PemBlock, password?: string): EcKeyPair {
  const { label, der } = block
  if (label === 'RSA PRIVATE KEY') {
    throw new UnsupportedError('the key algorithm', 'RSA; accounts have keys of elliptic curves')
  }
  if (label === ENCRYPTED) {
    if (password === undefined) throw new WrongPasswordError('encrypted private key', true)
    return decodePkcs8(decryptPrivateKeyInfo(der, textArgument(password, 'password')))
  }
  if (isLegacyEncrypted(block)) return readLegacy(block, password)
  return decodePrivateKey(der)
}

function readLegacy(block: PemBlock, password: string | undefined): EcKeyPair {
  const what = 'encrypted PEM key'
  if (password === undefined) throw new WrongPasswordError(what, true)
  const der = decryptLegacyPem(block, textArgument(password, 'password'))
  try {
    return decodePrivateKey(der)
  } catch (error) {
    // Invalid DER means a wrong password: one wrong password in 256 gives valid padding, and so passes the decryption.
    if (isCryptoError(error, 'CRYPTO_INVALID_DER')) throw new WrongPasswordError(what)
    throw error
  }
}

/** The first public key of a PEM text. Throws as {@link privateKeyFromPem} does. */
export function publicKeyFromPem(text: string): EcPublicKey {
  const blocks = decodePem(text)
  const block = blocks.find(({ label }) => label === 'PUBLIC KEY')
  if (block !== undefined) return decodeSpki(block.der)
  const advice = adviceForLabel(blocks[0].label, 'public')
  throw new InvalidPemError(`no public key found${advice === undefined ? '' : `: ${advice}`}`)
}
