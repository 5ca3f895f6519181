/**
 * Formats values of rows and receipts for operators.
 * @module
 */
import { type ByteText, textToBytes, textToUtf8, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/protocol'
import type { DifferingField } from '@bcos-ts/protocol/internal/ports'

const SHOWN_MAX = 512
/** Number of hexadecimal digits of the hash that is shown after a truncated value. */
const DIGEST_DIGITS = 16
/** Number of equal characters shown before the first difference of long values. */
const BEFORE_MAX = 32

/**
 * Formats a stored value for an operator: as text if it is printable, otherwise as `0x` and hex
 * digits. Long values are truncated and followed by their length and hash.
 */
export function shownValue(value: ByteText, suite: Pick<CryptoSuite, 'hash'>): string {
  const text = readable(value)
  if (text.length <= SHOWN_MAX) return text
  return `${text.slice(0, SHOWN_MAX)}${restOf(value, suite)}`
}

/** Formats the expected value of a field and this node's value. Long values are shown from shortly before their first difference. */
export function differingField(
  field: string,
  sides: { readonly expected: ByteText | undefined; readonly own: ByteText | undefined },
  suite: Pick<CryptoSuite, 'hash'>,
): DifferingField {
  const { expected, own } = sides
  if (expected === undefined || own === undefined) {
    const shown = (value: ByteText | undefined): string | null =>
      value === undefined ? null : shownValue(value, suite)
    return { field, expected: shown(expected), own: shown(own) }
  }
  const a = readable(expected)
  const b = readable(own)
  let at = 0
  while (at < a.length && a[at] === b[at]) at++
  const isLong = a.length > SHOWN_MAX || b.length > SHOWN_MAX
  const from = isLong ? Math.max(0, at - BEFORE_MAX) : 0
  const part = (text: string, value: ByteText): string => {
    const cut = `${from > 0 ? '…' : ''}${text.slice(from, from + SHOWN_MAX)}`
    return isLong ? `${cut}${restOf(value, suite)}` : cut
  }
  return { field, expected: part(a, expected), own: part(b, own) }
}

function restOf(value: ByteText, suite: Pick<CryptoSuite, 'hash'>): string {
  const digest = toHex(suite.hash(textToBytes(value))).slice(0, DIGEST_DIGITS)
  return `… (${value.length} bytes, hash ${digest}…)`
}

function readable(value: ByteText): string {
  const text = textToUtf8(value)
  const isPrintable = !/[\p{Cc}\uFFFD]/u.test(text)
  return isPrintable ? text : `0x${toHex(textToBytes(value))}`
}
