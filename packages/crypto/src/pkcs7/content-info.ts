/**
 * The outer layer of a message, which names its type (RFC 5652 §3), and the text forms around it.
 * @module
 */
import { fromHex, textOfFile } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { assertChoice } from '../arguments.ts'
import type { Bytes } from '../bytes.ts'
import { OID } from '../der/oid.ts'
import { encodePem, readBody } from '../der/pem.ts'
import { DerReader } from '../der/read.ts'
import { TAG } from '../der/tag.ts'
import * as der from '../der/write.ts'
import { InvalidPemError, UnsupportedError } from '../errors.ts'
import { berToDer } from '../key-file/ber.ts'

/** The object identifiers: those of GB/T 35275, which gmsm verifies, or those of PKCS#7 and CMS, which Bouncy Castle verifies. */
export type MessageOids = 'national' | 'cms'

/** The prefixes of the two families of object identifiers. Both families give a content type the same last number. */
const FAMILIES = { national: '1.2.156.10197.6.1.4.2', cms: '1.2.840.113549.1.7' } as const
const TYPES = { data: 1, signed: 2, enveloped: 3, signedAndEnveloped: 4 } as const
type ContentType = keyof typeof TYPES

export const ATTRIBUTE = {
  contentType: '1.2.840.113549.1.9.3',
  messageDigest: '1.2.840.113549.1.9.4',
  signingTime: '1.2.840.113549.1.9.5',
} as const

const PEM_START = /-----BEGIN (?:PKCS ?#?7[ A-Z]*|CMS)-----/

export const SM2_SIGNATURE = '1.2.156.10197.1.301.1'

export function typeOid(type: ContentType, oids: MessageOids): Uint8Array {
  assertChoice(oids, 'oids', ['national', 'cms'])
  return der.oid(`${FAMILIES[oids]}.${TYPES[type]}`)
}

function isType(oid: string, type: ContentType): boolean {
  return Object.values(FAMILIES).some((family) => oid === `${family}.${TYPES[type]}`)
}

/** Reads the type of the inner content. Other types, such as time stamps, must not pass for plain bytes. */
export function readDataType(reader: DerReader): string {
  const oid = reader.oid()
  if (isType(oid, 'data')) return oid
  throw new UnsupportedError('the type of the content', oid)
}

/** Reads an AlgorithmIdentifier, which must be one of the given ones, and returns its parameters too. */
export function readAlgorithm(
  reader: DerReader,
  what: string,
  known: readonly string[],
): { readonly oid: string; readonly parameters: DerReader } {
  const parameters = reader.sequence()
  const oid = parameters.oid()
  if (known.includes(oid)) return { oid, parameters }
  throw new UnsupportedError(what, `${oid}; messages must use SM2, SM3, and SM4 in CBC or ECB mode`)
}

export function writeContentInfo(type: ContentType, oids: MessageOids, body: Uint8Array): Bytes {
  return der.sequence(typeOid(type, oids), der.explicit(0, body)).slice()
}

/** Returns a reader for the body of a message in DER, BER, PEM, base64 or hexadecimal digits. It reads a copy. */
export function readContentInfo(
  message: Uint8Array | string,
  type: 'signed' | 'enveloped',
): DerReader {
  const info = new DerReader(berToDer(binaryOf(message)), `${type} message`).sequence()
  if (info.nextTag !== TAG.oid) info.fail('it is no PKCS#7, but perhaps a bare signature or a key')
  const oid = info.oid()
  if (!isType(oid, type)) {
    if (isType(oid, 'signed')) info.fail('it is signed: use verifyMessage')
    if (isType(oid, 'enveloped')) info.fail('it is enveloped: use openEnvelope')
    const name = isType(oid, 'signedAndEnveloped') ? 'signedAndEnvelopedData' : oid
    throw new UnsupportedError('the type of the message', name)
  }
  const wrapper = info.optional(0) ?? info.fail('the content is missing')
  const body = wrapper.sequence()
  wrapper.end()
  info.end()
  return body
}

/** The bytes of a message in binary or in any text form. It does not use `decodePem`, which is made for keys and limits the length of its text. */
function binaryOf(message: Uint8Array | string): Uint8Array {
  if (typeof message !== 'string') {
    const bytes = bytesArgument(message, 'message')
    return bytes[0] === TAG.sequence ? bytes : binaryOf(textOfFile(bytes))
  }
  const [before = '', rest, surplus] = message.split(PEM_START, 3)
  if (surplus !== undefined) throw new InvalidPemError('it has several messages: pass one of them')
  if (rest === undefined && before.includes('-----BEGIN '))
    throw new InvalidPemError('it has no block with the label PKCS7 or CMS')
  if (rest === undefined) return bytesOfBareText(before)
  const end = rest.indexOf('-----END ')
  if (end < 0) throw new InvalidPemError('a block has no end')
  return readBody(rest.slice(0, end)).der
}

function bytesOfBareText(text: string): Uint8Array {
  if (/^Content-Type: *multipart\//im.test(text))
    throw new UnsupportedError(
      'S/MIME with several parts',
      'let openssl cms write with -outform DER, and pass a detached content as the option content',
    )
  // A PDF holds a signature as hexadecimal digits in angle brackets. In base64, a message begins with M instead of 30.
  const digits = /^<?(30[\da-f]*)>?$/i.exec(text.replaceAll(/\s/g, ''))?.[1]
  if (digits === undefined) return readBody(text).der
  // PDF reads a missing last digit as 0.
  return fromHex(digits.length % 2 === 0 ? digits : `${digits}0`)
}

/** The PEM text of a signed or enveloped message, with the label `PKCS7`. */
export function messageToPem(message: Uint8Array): string {
  return encodePem('PKCS7', message)
}

export const SM3_ALGORITHM: Uint8Array = /* @__PURE__ */ der.algorithm(OID.sm3)
