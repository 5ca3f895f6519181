/**
 * Compares stored text as a person reads it: `eq` and `ne` as text, and the other operations as decimal numbers of any length.
 * @module
 */

/** One part of a condition. */
interface Comparison {
  readonly operation: 'eq' | 'ne' | 'gt' | 'ge' | 'lt' | 'le'
  readonly value: string
}

/** The number sign × 0.digits × 10^exponent. The first digit is not 0. */
interface Decimal {
  readonly sign: number
  readonly digits: string
  readonly exponent: number
}

const DECIMAL = /^([+-]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([+-]?\d+))?$/i
/** A number holds these exactly. */
const SHORT_INTEGER = /^-?\d{1,15}$/
/** Full-width digits, signs and points, as characters or as their UTF-8. */
const FULL_WIDTH = /[＋-９]|\xef\xbc[\x8b-\x99]/g

const toAscii = (wide: string): string =>
  String.fromCharCode(0x20 + (wide.charCodeAt(wide.length - 1) & 0x1f))

function decimalOf(text: string): Decimal | undefined {
  const found = DECIMAL.exec(text.replaceAll(FULL_WIDTH, toAscii).trim())
  if (found === null) return undefined
  const [, sign, whole = '', fraction = '', power = '0'] = found
  const digits = (whole + fraction).replace(/^0+/, '')
  if (digits === '') return { sign: 0, digits, exponent: 0 }
  const exponent = digits.length - fraction.length + Number(power)
  return { sign: sign === '-' ? -1 : 1, digits, exponent }
}

/** Negative, zero or positive. `NaN` if the texts differ and one of them is no number. */
function orderOf(first: string, second: string): number {
  if (first === second) return 0
  if (SHORT_INTEGER.test(first) && SHORT_INTEGER.test(second)) return Number(first) - Number(second)
  const [a, b] = [decimalOf(first), decimalOf(second)]
  if (a === undefined || b === undefined) return Number.NaN
  if (a.sign !== b.sign) return a.sign - b.sign
  if (a.exponent !== b.exponent) return a.sign * (a.exponent - b.exponent)
  const [x, y] = [a.digits.padEnd(b.digits.length, '0'), b.digits.padEnd(a.digits.length, '0')]
  return a.sign * (Number(x > y) - Number(x < y))
}

/** Whether a stored text meets a comparison. A missing one meets none, and a text that is no number is in no range. */
export function meetsComparison(
  stored: string | undefined,
  { operation, value }: Comparison,
): boolean {
  if (stored === undefined) return false
  if (operation === 'eq') return stored === value
  if (operation === 'ne') return stored !== value
  const order = orderOf(stored, value)
  if (order === 0) return operation === 'ge' || operation === 'le'
  return operation === 'gt' || operation === 'ge' ? order > 0 : order < 0
}
