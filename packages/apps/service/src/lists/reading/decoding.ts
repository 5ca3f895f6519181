/**
 * Decodes the text file of a payment list. Its texts go into the keys of the payments, so no encoding is guessed.
 * @module
 */
import { isUtf8 } from 'node:buffer'
import { getBOMEncoding, normalizeEncoding, TextDecoder } from '@exodus/bytes/encoding.js'
import { refuse } from '../../errors.ts'

/** The standard name of an encoding, by default of UTF-8. Refuses an unknown label. */
export function encodingNamed(label: string | undefined): string {
  const encoding = normalizeEncoding(label ?? 'utf-8') ?? 'replacement'
  if (encoding !== 'replacement') return encoding
  return refuse('unknownEncoding', { label })
}

/** A byte-order mark decides, and otherwise `named`. */
export function listText(bytes: Uint8Array, named: string): string {
  const encoding = getBOMEncoding(bytes) ?? named
  const name = encoding.toUpperCase()
  if (!encoding.startsWith('utf-') && showsUtf8(bytes, encoding))
    refuse('needlessEncoding', { encoding: name })
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    return refuse('undecodableFile', { encoding: name })
  }
}

/**
 * Whether a file is UTF-8 beyond chance. An encoding that is left over from another file would give its rows other keys,
 * and pay them again. Only characters of two bytes can be chance: 茅台 in GBK has the bytes of two of them.
 */
function showsUtf8(bytes: Uint8Array, encoding: string): boolean {
  const firstTelling = /^(?:gb|big5|euc|shift)/.test(encoding) ? 0xe0 : 0x80
  return isUtf8(bytes) && bytes.some((byte) => byte >= firstTelling)
}
