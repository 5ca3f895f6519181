/** Elements that can be multiplied. */
export interface Multiplicative<T> {
  readonly one: T
  multiply(a: T, b: T): T
  square(a: T): T
}

/** Bits of an exponent that one multiplication processes. */
const WINDOW = 5
const RADIX = 2 ** WINDOW

/** The product of powers with non-negative exponents. The squarings are shared by all of them. */
export function powerProduct<T>(
  group: Multiplicative<T>,
  powers: readonly (readonly [base: T, exponent: bigint])[],
): T {
  const parts = powers.map(([base, exponent]) => ({
    digits: exponent.toString(RADIX),
    // Powers of the base from 0 on, computed when a digit needs them.
    table: [group.one, base],
  }))
  let result: T | undefined
  for (let left = Math.max(0, ...parts.map(({ digits }) => digits.length)); left > 0; left--) {
    for (let i = 0; result !== undefined && i < WINDOW; i++) result = group.square(result)
    for (const { digits, table } of parts) {
      const digit = Number.parseInt(digits[digits.length - left] ?? '0', RADIX)
      if (digit === 0) continue
      const factor = entryOf(group, table, digit)
      result = result === undefined ? factor : group.multiply(result, factor)
    }
  }
  return result ?? group.one
}

function entryOf<T>(group: Multiplicative<T>, table: T[], digit: number): T {
  const base = table[1] ?? group.one
  while (table.length <= digit) table.push(group.multiply(table.at(-1) ?? group.one, base))
  return table[digit] ?? group.one
}
