/**
 * Curves in keys: an object identifier, or explicit parameters (SEC 1 §C.2) as `openssl ec -param_enc explicit` and
 * some Java tools write them.
 * @module
 */
import { bytesToBigInt } from '@bcos-ts/common'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { type Curve, curveOfOid, CURVES } from '../curve.ts'
import type { DerReader } from '../der/read.ts'
import { TAG } from '../der/tag.ts'
import { InvalidKeyError, UnsupportedError } from '../errors.ts'
import { Sm2Point } from '../sm2.ts'

const PRIME_FIELD = '1.2.840.10045.1.1'

/** Names of unsupported curves, for the error message. */
const OTHER_CURVES: Readonly<Record<string, string>> = {
  '1.2.840.10045.3.1.7': 'prime256v1 (P-256)',
  '1.3.132.0.33': 'secp224r1',
  '1.3.132.0.34': 'secp384r1 (P-384)',
  '1.3.132.0.35': 'secp521r1 (P-521)',
}

/** Reads the curve in either form. Throws `CRYPTO_UNSUPPORTED` for curves that chains do not use. */
export function readCurve(reader: DerReader): Curve {
  const curve = reader.nextTag === TAG.oid ? readNamed(reader.oid()) : readDescribed(reader)
  if (typeof curve === 'string') return curve
  throw new UnsupportedError('the curve', `${curve.name}; accounts lie on secp256k1 or SM2`)
}

function readNamed(oid: string): Curve | { readonly name: string } {
  return curveOfOid(oid) ?? { name: OTHER_CURVES[oid] ?? oid }
}

function readDescribed(reader: DerReader): Curve | { readonly name: string } {
  const body = reader.sequence()
  body.count()
  const field = body.sequence()
  if (field.oid() !== PRIME_FIELD) return { name: 'one over a binary field' }
  const prime = field.integer()
  const equation = body.sequence()
  const [a, b] = [equation.octets(), equation.octets()].map((bytes) => bytesToBigInt(bytes))
  const base = body.octets()
  const order = body.integer()
  // All parameters must match: with another base point the same secret key has another address.
  const found = CURVES.find((curve) => {
    const known = pointsOf(curve).CURVE()
    const isSame = known.p === prime && known.n === order && known.a === a && known.b === b
    return isSame && isBasePoint(curve, base)
  })
  return found ?? { name: 'one with parameters of its own' }
}

export function pointsOf(curve: Curve): typeof Sm2Point {
  return curve === 'sm2' ? Sm2Point : secp256k1.Point
}

function isBasePoint(curve: Curve, encoded: Uint8Array): boolean {
  try {
    return pointsOf(curve).fromBytes(encoded).equals(pointsOf(curve).BASE)
  } catch {
    return false
  }
}

/** X || Y of a point, compressed or not. Throws `CRYPTO_INVALID_KEY`. */
export function readPoint(curve: Curve, encoded: Uint8Array): Uint8Array {
  try {
    return pointsOf(curve).fromBytes(encoded).toBytes(false).slice(1)
  } catch {
    throw new InvalidKeyError(curve, 'the public key is not a point of the curve')
  }
}
