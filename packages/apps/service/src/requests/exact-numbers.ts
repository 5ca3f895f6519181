/**
 * Refuses JSON numbers that `JSON.parse` would silently round, by comparing the text of a request with what was read.
 * @module
 */
import { fail } from '../errors.ts'

const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|\d[\d.eE+-]*/g
const LENGTH_MAX = 400

/** Returns a canonical spelling of a decimal number: its digits without the zeros around them, and their exponent. */
function valueOf(number: string): string {
  const [mantissa = '', exponent = '0'] = number.split(/e/i)
  const [whole = '', fraction = ''] = mantissa.split('.')
  const digits = (whole + fraction).replace(/^0+/, '')
  if (digits === '') return '0'
  return `${digits.replace(/0+$/, '')}e${Number(exponent) + digits.length - fraction.length}`
}

function isExact(token: string): boolean {
  const number = Number(token)
  if (token.length > LENGTH_MAX || !Number.isFinite(number)) return false
  const readings = Number.isInteger(number) ? [number, BigInt(number)] : [number]
  return readings.every((one) => valueOf(String(one)) === valueOf(token))
}

/** Throws `SERVICE_INVALID_REQUEST` if parsing this valid JSON would change the value of a number. */
export function assertExactNumbers(json: string): void {
  for (const [token] of json.matchAll(TOKENS))
    if (!token.startsWith('"') && !isExact(token))
      fail(
        'SERVICE_INVALID_REQUEST',
        `body: the number ${token.slice(0, LENGTH_MAX)} would lose digits; send it as text in quotes`,
      )
}
