import { UsageError } from './errors.ts'

export interface Bounds {
  /** @default 1 */
  readonly min?: number
  /** @default the largest exact number */
  readonly max?: number
}

/** Parses a numeric option. Throws `CLI_USAGE` with the limits. */
export function wholeNumber(option: string, text: string, { min = 1, max }: Bounds = {}): number {
  const value = Number(text)
  const isWithin = value >= min && value <= (max ?? Number.MAX_SAFE_INTEGER)
  if (/^\d+$/.test(text) && isWithin) return value
  const range = max === undefined ? `${min} on` : `${min} to ${max}`
  throw new UsageError(option, `${text} is not a whole number from ${range}`)
}

/** A decimal number within limits. Throws `CLI_USAGE`. */
export function parseCount(
  text: string,
  place: string,
  { min, max }: { readonly min: number; readonly max: number },
): number {
  const value = Number(text)
  if (!/^\d+$/.test(text) || value < min || value > max) {
    throw new UsageError(place, `"${text}" is not an integer from ${min} to ${max}`)
  }
  return value
}
