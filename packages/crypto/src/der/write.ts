/**
 * Encodes DER (X.690 §10). Each function returns one complete element.
 * @module
 */
import {
  bigIntToMinimalBytes,
  bytesArgument,
  compareBytes,
  concatBytes,
  EMPTY_BYTES,
  utf8,
} from '@bcos-ts/common/internal'
import { type Bytes, withBytes } from '../bytes.ts'
import { contextTag, TAG } from './tag.ts'

function lengthOf(length: number): Uint8Array {
  if (length < 0x80) return Uint8Array.of(length)
  const bytes = bigIntToMinimalBytes(BigInt(length))
  return concatBytes(Uint8Array.of(0x80 | bytes.length), bytes)
}

/** An element with any tag and the given content. */
export function element(tag: number, ...content: readonly Uint8Array[]): Bytes {
  const body = concatBytes(
    ...content.map((part) => bytesArgument(part, 'the content of an element')),
  )
  return withBytes(concatBytes(Uint8Array.of(tag), lengthOf(body.length), body))
}

/** Wraps elements that are already encoded, in the given order. */
export function sequence(...content: readonly Uint8Array[]): Bytes {
  return element(TAG.sequence, ...content)
}

/** Encodes a SET OF, sorted as DER requires (X.690 §11.6). */
export function setOf(...content: readonly Uint8Array[]): Bytes {
  return element(TAG.set, ...content.toSorted(compareBytes))
}

export function explicit(n: number, content: Uint8Array): Bytes {
  return element(contextTag(n), content)
}

/** Encodes a non-negative INTEGER. */
export function integer(value: bigint | number): Bytes {
  const bytes = bigIntToMinimalBytes(BigInt(value))
  const needsZero = bytes.length === 0 || (bytes[0] ?? 0) >= 0x80
  return element(TAG.integer, needsZero ? Uint8Array.of(0) : EMPTY_BYTES, bytes)
}

export function boolean(value: boolean): Bytes {
  return element(TAG.boolean, Uint8Array.of(value ? 0xff : 0))
}

/** The NULL of ASN.1. */
export function nothing(): Bytes {
  return element(TAG.null)
}

/** Wraps bytes that DER does not interpret. */
export function octetString(bytes: Uint8Array): Bytes {
  return element(TAG.octetString, bytes)
}

/** A bit string. `unusedBits` is the number of unused bits in the last byte. */
export function bitString(bytes: Uint8Array, unusedBits: number = 0): Bytes {
  return element(TAG.bitString, Uint8Array.of(unusedBits), bytes)
}

export function utf8String(text: string): Bytes {
  return element(TAG.utf8String, utf8(text))
}

/** Text in UTF-16, big-endian. */
export function bmpText(text: string): Uint8Array {
  const bytes = new Uint8Array(2 * text.length)
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i)
    bytes[2 * i] = unit >> 8
    bytes[2 * i + 1] = unit
  }
  return bytes
}

/** BMPString, as PKCS#12 writes names. */
export function bmpString(text: string): Bytes {
  return element(TAG.bmpString, bmpText(text))
}

/** Encodes an object identifier from its dotted form, such as `1.2.840.…`. */
export function oid(text: string): Bytes {
  const [first = 0, second = 0, ...rest] = text.split('.').map(Number)
  const bytes: number[] = []
  for (const arc of [40 * first + second, ...rest]) {
    const digits = [arc & 0x7f]
    for (let high = Math.floor(arc / 128); high > 0; high = Math.floor(high / 128)) {
      digits.unshift((high & 0x7f) | 0x80)
    }
    bytes.push(...digits)
  }
  return element(TAG.oid, Uint8Array.from(bytes))
}

/** Encodes an AlgorithmIdentifier: an object identifier with its parameters. */
export function algorithm(name: string, parameters: Uint8Array = EMPTY_BYTES): Bytes {
  return sequence(oid(name), parameters)
}

/** Time in a certificate, with seconds: two-digit years up to 2049, four digits after (RFC 5280 §4.1.2.5). */
export function time(ms: number): Bytes {
  const [date = '', clock = ''] = new Date(ms).toISOString().split('T')
  const digits = `${date.replaceAll('-', '')}${clock.slice(0, 8).replaceAll(':', '')}Z`
  const year = Number(digits.slice(0, 4))
  const isShort = year >= 1950 && year < 2050
  return isShort
    ? element(TAG.utcTime, utf8(digits.slice(2)))
    : element(TAG.generalizedTime, utf8(digits))
}
