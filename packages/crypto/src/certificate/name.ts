/**
 * Distinguished names (RFC 5280 §4.1.2.4).
 * @module
 */
import { bytesToText, fromUtf8, textToUtf8, utf8, utf8ToText } from '@bcos-ts/common/internal'
import type { DistinguishedName, NameAttribute } from '@bcos-ts/common/internal/crypto'
import { OID } from '../der/oid.ts'
import { DerReader } from '../der/read.ts'
import { TAG } from '../der/tag.ts'
import * as der from '../der/write.ts'

export type { DistinguishedName }

/** Subject of a new certificate. Attributes are written in this order, as the tools of 2.x do. */
export interface NameInit {
  readonly commonName: string
  readonly organization: string
  readonly organizationalUnit: string
}

/** Short attribute names for the one-line form. Other attributes appear as their number. */
const SHORT_NAMES: Readonly<Record<string, string>> = {
  [OID.commonName]: 'CN',
  [OID.serialNumber]: 'serialNumber',
  [OID.country]: 'C',
  [OID.locality]: 'L',
  [OID.stateOrProvince]: 'ST',
  [OID.organization]: 'O',
  [OID.organizationalUnit]: 'OU',
  [OID.emailAddress]: 'emailAddress',
}

function attribute(oid: string, text: string): Uint8Array {
  return der.setOf(der.sequence(der.oid(oid), der.utf8String(text)))
}

/** DER of a subject or issuer: CN, O and OU in this order, as UTF8String. */
export function encodeName(name: NameInit): Uint8Array {
  return der.sequence(
    attribute(OID.commonName, name.commonName),
    attribute(OID.organization, name.organization),
    attribute(OID.organizationalUnit, name.organizationalUnit),
  )
}

function textOf(tag: number, content: Uint8Array): string {
  if (tag === TAG.utf8String) return fromUtf8(content)
  if (tag !== TAG.bmpString) return bytesToText(content)
  let text = ''
  for (let i = 0; i + 1 < content.length; i += 2) {
    text += String.fromCharCode(((content[i] ?? 0) << 8) | (content[i + 1] ?? 0))
  }
  return text
}

/** Escapes bytes outside of printable ASCII as `\xE5`. */
function escapeBytes(content: Uint8Array): string {
  let text = ''
  for (const byte of content) {
    const isPlain = byte >= 0x20 && byte <= 0x7e
    text += isPlain
      ? String.fromCharCode(byte)
      : `\\x${byte.toString(16).toUpperCase().padStart(2, '0')}`
  }
  return text
}

/** Reads the next element as a name. Throws `CRYPTO_INVALID_DER`. */
export function readName(reader: DerReader): DistinguishedName {
  const { whole, content } = reader.element(TAG.sequence)
  const sets = new DerReader(content, 'distinguished name')
  const attributes: NameAttribute[] = []
  let oneLine = ''
  while (!sets.isAtEnd) {
    const set = sets.set()
    while (!set.isAtEnd) {
      const pair = set.sequence()
      const oid = pair.oid()
      const value = pair.element()
      pair.end()
      attributes.push({ oid, text: textOf(value.tag, value.content) })
      oneLine += `/${SHORT_NAMES[oid] ?? oid}=${escapeBytes(value.content)}`
    }
  }
  const first = (oid: string): string | undefined => attributes.find((one) => one.oid === oid)?.text
  return {
    attributes,
    commonName: first(OID.commonName),
    organization: first(OID.organization),
    organizationalUnit: first(OID.organizationalUnit),
    oneLine,
    der: whole,
  }
}

/** The one-line form for people: `/O=茶厂/CN=node`, where `oneLine` has escaped bytes. Control characters stay escaped. */
export function nameText({ attributes }: DistinguishedName): string {
  return attributes
    .map(({ oid, text }) => `/${SHORT_NAMES[oid] ?? oid}=${shownText(text)}`)
    .join('')
    .replaceAll(/[\p{C}\p{Zl}\p{Zp}]/gu, (one) => escapeBytes(utf8(one)))
}

/** The text of an attribute for people. OpenSSL without `-utf8` puts the bytes of UTF-8 into a string of Latin-1, so those are decoded. */
function shownText(text: string): string {
  const decoded = textToUtf8(text)
  return utf8ToText(decoded) === text ? decoded : text
}
