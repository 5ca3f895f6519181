/**
 * Converts the keys, signatures and user ids of other SM2 libraries to the one form that the engines compute with.
 * The suite of a chain accepts only that form, and checks so before it calls an engine.
 * @module
 */
import { bytesToBigInt, bytesToText, concatBytes, equalBytes, fromHex, utf8 } from '@bcos-ts/common'
import { bytesArgument, InvalidArgumentError } from '@bcos-ts/common/internal'
import { assertChoice, assertOptions } from './arguments.ts'
import { type Bytes, withBytes } from './bytes.ts'
import { signatureFromDer, signatureToDer } from './der/signature.ts'
import { InvalidKeyError } from './errors.ts'
import { CURVE, SM2_USER_ID, Sm2Point, Z_HEAD } from './sm2-curve.ts'

/** A scalar of 32 bytes, and its point as X || Y. */
export interface Sm2KeyPair {
  readonly secretKey: Uint8Array
  readonly publicKey: Uint8Array
}

/** What signer and verifier must agree on. */
export interface Sm2VerifyOptions {
  /** The identity of the signer, as bytes or as text in UTF-8. @default '1234567812345678' */
  readonly userId?: Uint8Array | string | undefined
}

/** The identity of the signer, and the form of the signature. */
export interface Sm2SignOptions extends Sm2VerifyOptions {
  /** The format of the signature. `plain` is r || s. Java and OpenSSL expect `der`. @default 'plain' */
  readonly format?: 'plain' | 'der' | undefined
}

/** What precedes X || Y in a SubjectPublicKeyInfo. */
export const SPKI_HEAD: Uint8Array = /* @__PURE__ */ fromHex(
  '3059301306072a8648ce3d020106082a811ccf5501822d03420004',
)
/** Minimum length of a secret key, because Java drops leading zeros. Only one key in 2^41 gets shorter than this, so fewer bytes are a mistake. */
const SECRET_BYTES_MIN = 28
/** Maximum length of a user id, whose length is hashed in bits, as two bytes. */
const USER_ID_BYTES_MAX = 8191

/** Validates the secret key. d = n-1 has no inverse of 1 + d (GB/T 32918.2-2016 §6.1). */
export function assertSm2SecretKey(secretKey: Uint8Array): void {
  secretKey = bytesArgument(secretKey, 'secretKey')
  if (secretKey.length !== 32) {
    const advice = secretKey.length > 33 ? '; sm2KeyPairOf reads PKCS#8' : ''
    throw new InvalidKeyError('SM2', `a secret key has 32 bytes, got ${secretKey.length}${advice}`)
  }
  const d = bytesToBigInt(secretKey)
  if (d < 1n || d > CURVE.n - 2n) {
    throw new InvalidKeyError('SM2', 'the secret key is zero or above the group order minus 2')
  }
}

/** Returns the 32 bytes of a secret key, also of one that `BigInteger.toByteArray` of Java has written. */
export function sm2SecretArgument(value: unknown): Uint8Array {
  const given = bytesArgument(value, 'secretKey')
  let key = given.length === 33 && given[0] === 0 ? given.subarray(1) : given
  if (given.length >= SECRET_BYTES_MIN && given.length < 32) {
    key = new Uint8Array(32)
    key.set(given, 32 - given.length)
  }
  assertSm2SecretKey(key)
  return key
}

/** Returns X || Y of a public key in any form, or `undefined`. It does not check that they are a point of the curve. */
export function plainSm2Key(value: unknown): Uint8Array | undefined {
  const key = bytesArgument(value, 'publicKey')
  if (key.length === 64) return key
  if (key.length === 65) return key[0] === 4 ? key.subarray(1) : undefined
  if (equalBytes(key.subarray(0, -64), SPKI_HEAD)) return key.subarray(-64)
  try {
    return Sm2Point.fromBytes(key).toBytes(false).slice(1)
  } catch {
    return undefined
  }
}

/** Returns X || Y of a public key in any form, or throws `CRYPTO_INVALID_KEY`. */
export function sm2PublicArgument(value: unknown): Uint8Array {
  const key = plainSm2Key(value)
  if (key !== undefined) return key
  throw new InvalidKeyError('SM2', 'the public key is not a point of the curve')
}

/** Returns what precedes the public key in the message whose hash is `Z`. Without a user id, that is `Z_HEAD` itself. */
export function identityHeadOf(options: Sm2VerifyOptions | undefined): Uint8Array {
  if (options === undefined) return Z_HEAD
  assertOptions(options)
  // Options of other libraries, such as `der` and `hash`, would be ignored and give another signature.
  for (const name of Object.keys(options))
    assertChoice(name, `the option ${name}`, ['userId', 'format'])
  const { userId } = options
  if (userId === undefined) return Z_HEAD
  const id = typeof userId === 'string' ? utf8(userId) : bytesArgument(userId, 'userId')
  if (id.length > USER_ID_BYTES_MAX) {
    throw new InvalidArgumentError('userId', `must have at most ${USER_ID_BYTES_MAX} bytes`)
  }
  const bits = 8 * id.length
  return concatBytes(Uint8Array.of(bits >> 8, bits), id, Z_HEAD.subarray(2 + SM2_USER_ID.length))
}

/** Whether a public key is a PEM file. `verify` must not return `false` for such a key, which would blame the signature. */
const isPem = (key: Uint8Array): boolean =>
  bytesToText(bytesArgument(key, 'publicKey').subarray(0, 1024)).includes('-----BEGIN ')

/** Makes the public `verify` of an engine from one that takes r || s, X || Y and the result of `identityHeadOf`. */
export function sm2VerifyOf(
  verify: (
    signature: Uint8Array,
    message: Uint8Array,
    key: Uint8Array,
    head: Uint8Array,
  ) => boolean,
): (
  signature: Uint8Array,
  message: Uint8Array,
  key: Uint8Array,
  options?: Sm2VerifyOptions,
) => boolean {
  return (signature, message, publicKey, options) => {
    signature = bytesArgument(signature, 'signature')
    message = bytesArgument(message, 'message')
    const head = identityHeadOf(options)
    const key = plainSm2Key(publicKey)
    if (key === undefined && isPem(publicKey))
      throw new InvalidKeyError('SM2', 'the public key is a PEM file; pass it to sm2PublicKeyOf')
    const numbers = signature.length === 64 ? signature : signatureFromDer(signature)
    return numbers !== undefined && key !== undefined && verify(numbers, message, key, head)
  }
}

/** Makes the public `sign` of an engine from one that takes a key pair and the result of `identityHeadOf`. */
export function sm2SignOf(
  sign: (message: Uint8Array, keys: Sm2KeyPair, head: Uint8Array) => Uint8Array,
): (message: Uint8Array, keys: Sm2KeyPair, options?: Sm2SignOptions) => Bytes {
  return (message, keys, options) => {
    const head = identityHeadOf(options)
    const format = options?.format ?? 'plain'
    assertChoice(format, 'format', ['plain', 'der'])
    if (Object(keys).curve === 'secp256k1')
      throw new InvalidKeyError('SM2', 'these are keys of secp256k1')
    const secretKey = sm2SecretArgument(keys.secretKey)
    const publicKey = sm2PublicArgument(keys.publicKey)
    const signature = sign(bytesArgument(message, 'message'), { secretKey, publicKey }, head)
    return format === 'der' ? signatureToDer(signature) : withBytes(signature)
  }
}
