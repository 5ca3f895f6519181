/**
 * Textual encoding of keys and certificates (RFC 7468).
 * @module
 */
import { bytesToText, textToBytes } from '@bcos-ts/common'
import { bytesArgument, textArgument } from '@bcos-ts/common/internal'
import { InvalidPemError } from '../errors.ts'

declare function atob(text: string): string
declare function btoa(text: string): string

/** Maximum number of characters of a PEM text. A chain file contains three certificates. */
const TEXT_LENGTH_MAX = 1_048_576
const LINE_LENGTH = 64

/** What stands between one `BEGIN` line and its `END` line, with the Base64 decoded. */
export interface PemBlock {
  /** The label of the block, such as `CERTIFICATE` or `PRIVATE KEY`. */
  readonly label: string
  readonly der: Uint8Array
  /** Header lines, such as `DEK-Info: AES-128-CBC,…` in keys that OpenSSL encrypted in its old format (RFC 1421). */
  readonly headers: ReadonlyMap<string, string>
}

/** A field of RFC 1421: a name, a colon, and a value. */
const HEADER = /^[ \t]*([A-Za-z][\w-]*):[ \t]*([^\r\n]*)(?:\r\n?|\n)/

/** Encodes one PEM block, with lines of 64 characters and a newline at the end. */
export function encodePem(label: string, der: Uint8Array): string {
  const text = toBase64(bytesArgument(der, 'der'))
  const lines: string[] = []
  for (let at = 0; at < text.length; at += LINE_LENGTH) lines.push(text.slice(at, at + LINE_LENGTH))
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`
}

/** All blocks of a PEM text in order. Ignores other text. Throws `CRYPTO_INVALID_PEM` when there is no block. */
export function decodePem(text: string): readonly [PemBlock, ...PemBlock[]] {
  if (textArgument(text, 'the PEM text').length > TEXT_LENGTH_MAX)
    throw new InvalidPemError(`more than ${TEXT_LENGTH_MAX} characters`)
  const blocks: PemBlock[] = []
  let at = text.indexOf('-----BEGIN ')
  while (at >= 0) {
    const labelAt = at + '-----BEGIN '.length
    const labelEnd = text.indexOf('-----', labelAt)
    const label = text.slice(labelAt, labelEnd)
    const end = labelEnd < 0 ? -1 : text.indexOf(`-----END ${label}-----`, labelEnd)
    if (end < 0) throw new InvalidPemError('a block has no end')
    blocks.push({ label, ...readBody(text.slice(labelEnd + 5, end)) })
    at = text.indexOf('-----BEGIN ', end)
  }
  const [first, ...rest] = blocks
  if (first === undefined) throw new InvalidPemError('no block found')
  return [first, ...rest]
}

/** Reads the text between the two lines of a block. Throws `CRYPTO_INVALID_PEM`. */
export function readBody(body: string): Omit<PemBlock, 'label'> {
  const headers = new Map<string, string>()
  // Keys copied from JSON or environment variables contain \\n in place of line breaks.
  let rest = body.replaceAll(/\\[rn]/g, '\n').trimStart()
  for (let header = HEADER.exec(rest); header !== null; header = HEADER.exec(rest)) {
    const [line, name = '', value = ''] = header
    headers.set(name, value.trim())
    rest = rest.slice(line.length)
  }
  return { der: fromBase64(rest), headers }
}

export function toBase64(bytes: Uint8Array): string {
  return btoa(bytesToText(bytes))
}

/** Decodes base64, and ignores white space. Throws `CRYPTO_INVALID_PEM`. */
export function fromBase64(text: string): Uint8Array {
  try {
    return textToBytes(atob(text))
  } catch {
    throw new InvalidPemError('the text between the lines is not base64')
  }
}
