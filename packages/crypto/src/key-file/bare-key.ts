/**
 * Secret keys written as a number, alone in a text file or in the JSON that WeBASE and the Python SDK export. Such
 * files do not name a curve.
 * @module
 */
import { bigIntToBytes, bytesToText, fromHex, isHex, toHex } from '@bcos-ts/common/internal'
import { addressOf } from '../address.ts'
import type { Curve } from '../curve.ts'
import { fromBase64 } from '../der/pem.ts'
import { InvalidKeyError, UnsupportedError } from '../errors.ts'
import { keccak256 } from '../keccak256.ts'
import { sm3 } from '../sm3.ts'
import { type EcKeyPair, ecKeyPair } from './ec-key.ts'

const DIGITS = 64
const BASE64_TEXT = /^[A-Za-z0-9+/]{80,}={0,2}$/
/** Matches a secret key in base64: 32 bytes, or 33 that begin with zero. */
const BASE64_KEY = /^(?:[A-Za-z0-9+/]{43}=|A[I-P][A-Za-z0-9+/]{42})$/

/**
 * The bytes of a key in 64 hexadecimal digits, in decimal digits, or in base64 of its bytes or digits. Returns
 * `undefined` for other text. Throws `CRYPTO_INVALID_KEY` for a number with missing digits.
 */
export function secretKeyOfText(text: string): Uint8Array | undefined {
  const digits = text.trim().replace(/^(["'])(.*)\1$/, '$2')
  // OpenSSL prints bytes with colons, on several lines. Java puts a zero byte before a number with its top bit set.
  const hex = digits
    .replace(/^0x/i, '')
    .replaceAll(/[\s:]/g, '')
    .replace(/^00(?=[0-9a-f]{64}$)/i, '')
  if (isHex(hex, DIGITS / 2)) return fromHex(hex)
  // The decimal form has more than 64 digits unless the key starts with about fifty zero bits.
  if (/^\d{65,78}$/.test(digits) && BigInt(digits) < 2n ** 256n) {
    return bigIntToBytes(BigInt(digits), DIGITS / 2)
  }
  if (/^[0-9a-f]{48,}$/i.test(hex)) {
    const advice =
      hex.length < DIGITS
        ? 'some tools drop leading zeros: add them again'
        : 'it may be a public key'
    throw new InvalidKeyError(
      'secret',
      `it has ${hex.length} hexadecimal digits instead of ${DIGITS}; ${advice}`,
    )
  }
  if (BASE64_KEY.test(digits) && !/^[0-9a-f]+$/i.test(digits)) {
    return fromBase64(digits).slice(-DIGITS / 2)
  }
  if (!BASE64_TEXT.test(digits)) return undefined
  const inner = bytesToText(fromBase64(digits)).replace(/^0x/i, '')
  return isHex(inner, DIGITS / 2) ? fromHex(inner) : undefined
}

/** Information about a key from a file that does not name its curve. */
export interface BareKeyFacts {
  /** Address in the file, with or without `0x`. */
  readonly address?: string | undefined
  /** Curve of the chain that uses the key. */
  readonly curve?: Curve | undefined
}

/**
 * The key pair on the curve that matches the address in the file, otherwise on `curve`, otherwise on secp256k1. Throws
 * `CRYPTO_INVALID_KEY`.
 */
export function bareKeyPair(secretKey: Uint8Array, { address, curve }: BareKeyFacts): EcKeyPair {
  if (address === undefined) return ecKeyPair(curve ?? 'secp256k1', secretKey)
  const wanted = address.toLowerCase().replace(/^0x/, '')
  const found = (['secp256k1', 'sm2'] as const)
    .map((one) => ecKeyPair(one, secretKey))
    .find(
      (pair) => toHex(addressOf(pair.curve === 'sm2' ? sm3 : keccak256, pair.publicKey)) === wanted,
    )
  if (found !== undefined) return found
  throw new InvalidKeyError(
    'secret',
    `the address in the file, 0x${wanted}, is not that of its key`,
  )
}

/** The key of a JSON object with `privateKey` (WeBASE) or `private_key` (Python SDK), or `undefined` when it has none. */
export function jsonKeyPair(
  json: Readonly<Record<string, unknown>>,
  curve: Curve | undefined,
): EcKeyPair | undefined {
  const text = json['privateKey'] ?? json['private_key']
  if (typeof text !== 'string') return undefined
  if (json['encrypt'] === true) {
    throw new UnsupportedError(
      'the kind of key file',
      'an encrypted account of the Python SDK for guomi; save it there without a password',
    )
  }
  const secretKey = secretKeyOfText(text)
  if (secretKey === undefined) return undefined
  const { address } = json
  return bareKeyPair(secretKey, {
    address: typeof address === 'string' ? address : undefined,
    curve,
  })
}
