import type { ByteText } from '@bcos-ts/common'

const BASES: Readonly<Record<string, readonly [base: RegExp, prefix: string]>> = {
  h: [/[^0-9a-f]/g, '0x'],
  o: [/[^0-7]/g, '0o'],
  b: [/[^01]/g, '0b'],
}
const DECIMAL = [/[^0-9]/g, ''] as const

/**
 * A number as the Crypto++ library reads it: decimal, or with `h`, `o` or `b` at the end or `0x` at the start. Other
 * characters are ignored (protocol/privacy §4).
 */
export function readNumber(text: ByteText): bigint {
  const lower = text.toLowerCase()
  const unsigned = lower.replace(/^-/, '')
  const hasPrefix = unsigned.length > 2 && unsigned.startsWith('0x')
  const [others, prefix] = BASES[hasPrefix ? 'h' : lower.slice(-1)] ?? DECIMAL
  const digits = unsigned.replaceAll(others, '')
  const value = digits === '' ? 0n : BigInt(prefix + digits)
  return lower.startsWith('-') ? -value : value
}

/** Decimal with a dot at the end. */
export function writeNumber(value: bigint): string {
  return `${value}.`
}

/** A count as C's `atoi` reads it: digits after blanks; the rest is ignored. */
export function readCount(text: ByteText): number {
  return Number(/^[ \t-\r]*([+-]?[0-9]+)/.exec(text)?.[1] ?? 0)
}
