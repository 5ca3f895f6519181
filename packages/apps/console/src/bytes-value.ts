/**
 * Parses byte strings in the forms that the console and the Java SDK of 2.x accept and print.
 * @module
 */
import { fromHex, isHex, utf8 } from '@bcos-ts/common/internal'
import { fromBase64 } from './base64.ts'

/**
 * Decodes `0x…`, `hex://…`, `base64://…`, or any other text as UTF-8. Returns `undefined` for invalid content after one
 * of these prefixes. Quoted text with `0x…` is text.
 */
export function bytesOfText(text: string, isQuoted: boolean): Uint8Array | undefined {
  const [, scheme = '', digits = ''] = /^(0x|hex:\/\/(?:0x)?|base64:\/\/)(.*)$/is.exec(text) ?? []
  if (scheme === '') return utf8(text)
  if (scheme.toLowerCase() === 'base64://') return fromBase64(digits)
  if (isHex(digits)) return fromHex(digits)
  return isQuoted && scheme.toLowerCase() === '0x' ? utf8(text) : undefined
}
