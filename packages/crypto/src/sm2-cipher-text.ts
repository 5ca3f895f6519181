/**
 * The layouts of an SM2 cipher text. The standard calls the ephemeral point C1, the encrypted message C2, and the
 * digest C3.
 * @module
 */
import { bigIntToBytes, bytesToBigInt, concatBytes } from '@bcos-ts/common'
import { DerReader } from './der/read.ts'
import { TAG } from './der/tag.ts'
import * as der from './der/write.ts'
import { CipherError } from './errors.ts'
import { sm2PointOf } from './sm2.ts'

/**
 * The formats of an SM2 cipher text. `asn1` is the default of OpenSSL (GB/T 35276-2017), `c1c3c2` of Hutool and sm-crypto, `c1c2c3` of
 * Bouncy Castle.
 */
export type Sm2CipherFormat = 'asn1' | 'c1c3c2' | 'c1c2c3'

export const CIPHER_FORMATS: readonly Sm2CipherFormat[] = ['asn1', 'c1c3c2', 'c1c2c3']
const DIGEST_BYTES = 32
/**
 * The lengths of the point C1: with 04, without it, and compressed. Half of all numbers are the X of a point, so the compressed form is
 * tried last.
 */
const POINT_LENGTHS = [65, 64, 33] as const

interface Body {
  readonly digest: Uint8Array
  readonly encrypted: Uint8Array
}

/** A parsed cipher text: X || Y of C1, and the ways to divide the rest. Only the digest shows which way is right. */
interface Reading {
  readonly point: Uint8Array
  readonly bodies: readonly Body[]
}

export function writeCipherText(
  point: Uint8Array,
  { digest, encrypted }: Body,
  format: Sm2CipherFormat,
  hasPrefix: boolean,
): Uint8Array {
  if (format === 'asn1') {
    return der.sequence(
      der.integer(bytesToBigInt(point.subarray(0, 32))),
      der.integer(bytesToBigInt(point.subarray(32))),
      der.octetString(digest),
      der.octetString(encrypted),
    )
  }
  const rest = format === 'c1c3c2' ? [digest, encrypted] : [encrypted, digest]
  return concatBytes(new Uint8Array(hasPrefix ? [4] : []), point, ...rest)
}

/** Reads the given format, or any. Throws `CRYPTO_CIPHER` or `CRYPTO_INVALID_DER`. */
export function readCipherText(bytes: Uint8Array, format: Sm2CipherFormat | undefined): Reading {
  if (format === 'asn1') return readAsn1(bytes, false)
  // The first byte does not tell the format, because X without a prefix can begin with any.
  for (const length of POINT_LENGTHS) {
    const rest = bytes.subarray(length)
    const point = sm2PointOf(bytes.subarray(0, length))?.toBytes(false).subarray(1)
    if (point === undefined || rest.length < DIGEST_BYTES) continue
    const bodies = {
      c1c3c2: { digest: rest.subarray(0, DIGEST_BYTES), encrypted: rest.subarray(DIGEST_BYTES) },
      c1c2c3: { digest: rest.subarray(-DIGEST_BYTES), encrypted: rest.subarray(0, -DIGEST_BYTES) },
    }
    return { point, bodies: format === undefined ? Object.values(bodies) : [bodies[format]] }
  }
  if (format === undefined && bytes[0] === TAG.sequence) return readAsn1(bytes, true)
  throw new CipherError('the cipher text is truncated, or does not begin with a point of the curve')
}

/** Reads a cipher text in ASN.1. Some libraries put the digest last in this format too. */
function readAsn1(bytes: Uint8Array, hasAnyOrder: boolean): Reading {
  const file = new DerReader(bytes, 'SM2 cipher text')
  const body = file.sequence()
  const [x, y] = [body.integer(), body.integer()]
  const [first, second] = [body.octets(), body.octets()]
  body.end()
  file.end()
  if ((x | y) >> 256n !== 0n) throw new CipherError('the ephemeral key is not a point of the curve')
  const bodies = [{ digest: first, encrypted: second }]
  if (hasAnyOrder) bodies.push({ digest: second, encrypted: first })
  return { point: concatBytes(bigIntToBytes(x, 32), bigIntToBytes(y, 32)), bodies }
}

/** Whether a digest equals the expected one. The comparison takes the same time for all digests. */
export function isDigest(digest: Uint8Array, expected: Uint8Array): boolean {
  let difference = digest.length ^ expected.length
  for (let i = 0; i < expected.length; i++) difference |= (digest[i] ?? 0) ^ expected[i]!
  return difference === 0
}
