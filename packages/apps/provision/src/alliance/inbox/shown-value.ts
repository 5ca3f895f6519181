import { NO_BYTES } from '@bcos-ts/alliance/internal'
import {
  equalBytes,
  fromUtf8,
  isBcosError,
  textToBytes,
  to0x,
  utf8,
} from '@bcos-ts/common/internal'
import type { VotedFunction } from '@bcos-ts/node/internal'

type Argument = ReturnType<VotedFunction['argumentsOf']>[number]

/** The characters to escape: quotes, backslashes, and everything except printable ASCII and Chinese characters. */
const ESCAPED = /[^ -~\p{Unified_Ideograph}]|["\\]/gu

/**
 * Formats an argument of a proposed call for the people who vote on it. Different values always look different, and a
 * string cannot move the cursor or break out of its quotes.
 */
export function shownValue({ type, value }: Argument): string {
  if (value instanceof Uint8Array) return value.length === 0 ? NO_BYTES : to0x(value)
  if (typeof value !== 'string') return String(value)
  if (type === 'address') return `0x${value}`
  const bytes = textToBytes(value)
  const text = unicodeOf(bytes)
  // Show bytes unless the text encodes back to them. The decoder replaces invalid bytes.
  if (text === undefined || !equalBytes(utf8(text), bytes)) return `the bytes ${to0x(bytes)}`
  return `"${text.replaceAll(ESCAPED, (char) => `\\u{${char.codePointAt(0)?.toString(16)}}`)}"`
}

function unicodeOf(bytes: Uint8Array): string | undefined {
  try {
    return fromUtf8(bytes)
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}
