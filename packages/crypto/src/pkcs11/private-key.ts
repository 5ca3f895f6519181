/**
 * Key files of nodes and authorities, which contain a key in PEM or the address of a key in a token.
 * @module
 */
import { bytesToBigInt } from '@bcos-ts/common'
import { bytesArgument, textArgument } from '@bcos-ts/common/internal'
import { InvalidKeyError } from '../errors.ts'
import { publicKeyArgument } from '../key-arguments.ts'
import type { EcKeyPair } from '../key-file/ec-key.ts'
import { pointsOf, readPoint } from '../key-file/ec-parameters.ts'
import { privateKeyFromPem } from '../key-file/pem-key.ts'
import { TokenKey } from './token-key.ts'
import { isPkcs11Uri } from './uri.ts'

/** The token keys that this thread has opened. It asks the token for each key once, however often it reads the key file. */
const TOKEN_KEYS = new Map<string, TokenKey>()

/**
 * The key pair of a key file of either kind, for suites and certificates. An address names a library that is then loaded, so
 * never pass the text of a stranger. Throws the errors of `privateKeyFromPem` and `openPkcs11Signer`.
 */
export function openPrivateKey(text: string): EcKeyPair {
  const address = textArgument(text, 'text').trim()
  if (!isPkcs11Uri(address)) return privateKeyFromPem(text)
  const token = TOKEN_KEYS.get(address) ?? new TokenKey(address)
  TOKEN_KEYS.set(address, token)
  return {
    curve: token.curve,
    publicKey: token.readPublicKey(),
    token,
    get secretKey(): never {
      throw new InvalidKeyError(token.curve, 'the secret key does not leave its PKCS#11 token')
    },
  }
}

/** The key pair of a key file that contains the address of a key in a token; `undefined` for any other text. */
export function tokenKeyOf(text: string): EcKeyPair | undefined {
  return isPkcs11Uri(textArgument(text, 'text').trim()) ? openPrivateKey(text) : undefined
}

/** The 32 bytes of ECDH with a public key X || Y. Hash them before use. Throws `CRYPTO_INVALID_KEY` and `CRYPTO_KEY_MODULE`. */
export function sharedSecretOf(keys: EcKeyPair, publicKey: Uint8Array): Uint8Array {
  const encoded = Uint8Array.of(4, ...publicKeyArgument(publicKey))
  // The point is checked here, because a token may not do so. A point of another curve would reveal a part of the secret key.
  const checked = readPoint(keys.curve, encoded)
  if (keys.token !== undefined) return keys.token.derive(checked)
  const point = pointsOf(keys.curve).fromBytes(encoded)
  return point
    .multiply(bytesToBigInt(bytesArgument(keys.secretKey, 'secretKey', 32)))
    .toBytes(true)
    .slice(1)
}
