/**
 * Keys on secp256k1 and SM2 in DER: PKCS#8 (RFC 5958), SEC1 (RFC 5915) and SubjectPublicKeyInfo (RFC 5480).
 * @module
 */
import { concatBytes, equalBytes } from '@bcos-ts/common'
import { bytesArgument, copyOfArgument } from '@bcos-ts/common/internal'
import type { Bytes } from '../bytes.ts'
import { type Curve, curveOid, publicKeyOf } from '../curve.ts'
import { OID } from '../der/oid.ts'
import { DerReader } from '../der/read.ts'
import { TAG } from '../der/tag.ts'
import * as der from '../der/write.ts'
import { InvalidKeyError, UnsupportedError } from '../errors.ts'
import { publicKeyArgument } from '../key-arguments.ts'
import type { KeyPair } from '../suite.ts'
import { readCurve, readPoint } from './ec-parameters.ts'

/** A key pair and its curve: `secretKey` 32 bytes, `publicKey` X || Y. */
export interface EcKeyPair extends KeyPair {
  readonly curve: Curve
  readonly secretKey: Uint8Array
  readonly publicKey: Uint8Array
}

/** A point with its curve, as read from a key file or certificate. */
export interface EcPublicKey {
  readonly curve: Curve
  /** The coordinates X || Y, 64 bytes. */
  readonly publicKey: Uint8Array
}

const UNCOMPRESSED: Uint8Array = /* @__PURE__ */ Uint8Array.of(4)

/** The key pair of a secret key. Throws `CRYPTO_INVALID_KEY`. */
export function ecKeyPair(curve: Curve, secretKey: Uint8Array): EcKeyPair {
  secretKey = copyOfArgument(secretKey, 'secretKey')
  return { curve, secretKey, publicKey: publicKeyOf(curve, secretKey) }
}

function algorithmOf(curve: Curve): Uint8Array {
  return der.algorithm(OID.ecPublicKey, der.oid(curveOid(curve)))
}

function pointBits(publicKey: Uint8Array): Uint8Array {
  return der.bitString(concatBytes(UNCOMPRESSED, publicKeyArgument(publicKey)))
}

const OTHER_KEYS: Readonly<Record<string, string>> = {
  [OID.rsaEncryption]: 'RSA',
  '1.3.101.112': 'Ed25519',
  '1.3.101.110': 'X25519',
}

/** Reads AlgorithmIdentifier of a key. */
function readAlgorithm(reader: DerReader): Curve {
  const algorithm = reader.sequence()
  const name = algorithm.oid()
  // Some national libraries name the curve as the algorithm.
  if (name === OID.sm2) return 'sm2'
  if (name !== OID.ecPublicKey) {
    const shown = OTHER_KEYS[name] ?? name
    throw new UnsupportedError(
      'the key algorithm',
      `${shown}; accounts have keys of elliptic curves`,
    )
  }
  const curve = readCurve(algorithm)
  algorithm.end()
  return curve
}

/** Encodes a public key as SubjectPublicKeyInfo. */
export function encodeSpki(key: EcPublicKey): Bytes {
  return der.sequence(algorithmOf(key.curve), pointBits(key.publicKey))
}

/** Reads SubjectPublicKeyInfo. Throws `CRYPTO_INVALID_DER`, `CRYPTO_INVALID_KEY` or `CRYPTO_UNSUPPORTED`. */
export function decodeSpki(bytes: Uint8Array): EcPublicKey {
  const file = new DerReader(bytes, 'public key')
  const spki = file.sequence()
  file.end()
  const curve = readAlgorithm(spki)
  const publicKey = readPoint(curve, spki.bytesOfBits())
  spki.end()
  return { curve, publicKey }
}

/** ECPrivateKey of SEC 1. Includes the curve unless the enclosing structure names it. */
export function encodeSec1(key: EcKeyPair, withCurve: boolean = true): Bytes {
  const curve = withCurve ? [der.explicit(0, der.oid(curveOid(key.curve)))] : []
  const point = der.explicit(1, pointBits(key.publicKey))
  return der.sequence(
    der.integer(1),
    der.octetString(bytesArgument(key.secretKey, 'secretKey', 32)),
    ...curve,
    point,
  )
}

/** Reads ECPrivateKey of SEC 1. `outer` is the curve from the enclosing PKCS#8 structure. */
export function decodeSec1(bytes: Uint8Array, outer?: Curve): EcKeyPair {
  const file = new DerReader(bytes, 'EC private key')
  const body: DerReader = file.sequence()
  file.end()
  if (body.count() !== 1) body.fail('unknown version')
  // Java writes a zero before a number with its top bit set, and some of its libraries write an INTEGER.
  const { content } = body.element(body.nextTag === TAG.integer ? TAG.integer : TAG.octetString)
  const scalar = content.length === 33 && content[0] === 0 ? content.subarray(1) : content
  const parameters = body.optional(0)
  const inner = parameters === undefined ? undefined : readCurve(parameters)
  const curve = inner ?? outer
  if (curve === undefined) body.fail('the curve is not named')
  if (outer !== undefined && curve !== outer) body.fail('two different curves are named')
  if (scalar.length > 32) throw new InvalidKeyError(curve, 'the secret key has more than 32 bytes')
  const secretKey = new Uint8Array(32)
  secretKey.set(scalar, 32 - scalar.length)
  const keys = ecKeyPair(curve, secretKey)
  const point = body.optional(1)
  body.end()
  if (point !== undefined && !equalBytes(readPoint(curve, point.bytesOfBits()), keys.publicKey)) {
    throw new InvalidKeyError(curve, 'the public key does not belong to the secret key')
  }
  return keys
}

/** PrivateKeyInfo of PKCS#8, not encrypted. */
export function encodePkcs8(key: EcKeyPair): Bytes {
  const inner = der.octetString(encodeSec1(key, false))
  return der.sequence(der.integer(0), algorithmOf(key.curve), inner)
}

/** Reads PrivateKeyInfo of PKCS#8. Throws `CRYPTO_INVALID_DER`, `CRYPTO_INVALID_KEY` or `CRYPTO_UNSUPPORTED`. */
export function decodePkcs8(bytes: Uint8Array): EcKeyPair {
  const file = new DerReader(bytes, 'PKCS#8 private key')
  const body: DerReader = file.sequence()
  file.end()
  if (body.count() > 1) body.fail('unknown version')
  const curve = readAlgorithm(body)
  // Ignores attributes and a second public key at the end.
  return decodeSec1(body.octets(), curve)
}

/** Reads PKCS#8 or SEC 1, and tells them apart by their content, because programs write each under the PEM label of the other. */
export function decodePrivateKey(bytes: Uint8Array): EcKeyPair {
  const body = new DerReader(bytes, 'private key').sequence()
  body.count()
  return body.nextTag === TAG.sequence ? decodePkcs8(bytes) : decodeSec1(bytes)
}
