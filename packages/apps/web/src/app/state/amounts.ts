/**
 * Amounts as people read and type them.
 * @module
 */
import { halfWidth } from '@bcos-ts/common/internal'

/** The most decimals to which an amount is padded with zeros. An asset with more decimals gets no padding. */
const PADDED_MAX = 4
const AMOUNT = /^(\d+|[1-9]\d{0,2}([, '’])\d{3}(?:\2\d{3})*)(?:\.(\d+))?$/

/** Decimal text with separators of thousands. With `decimals`, it has as many digits after the point as money usually has. */
export function groupedAmount(text: string, decimals = 0): string {
  const [whole = '', given = ''] = text.split('.')
  const fraction = given.padEnd(decimals > PADDED_MAX ? 0 : decimals, '0')
  return whole.replaceAll(/\B(?=(?:\d{3})+$)/g, ',') + (fraction && `.${fraction}`)
}

/** The amount as decimal text without separators, or why it is refused. */
export type TypedAmount =
  | { readonly amount: string }
  | { readonly problem: 'amountUnreadable' | 'amountSeparators' | 'amountPoint' | 'amountDecimals' }

/** Parses an amount that a user has typed. It never rounds, and never guesses what a comma or a point means. */
export function readAmount(typed: string, decimals: number): TypedAmount {
  const text = halfWidth(typed).replaceAll('。', '.').replaceAll(/\s/g, ' ').trim()
  const [, whole, , given = ''] = AMOUNT.exec(text) ?? []
  if (whole === undefined)
    return { problem: /^\d[\d,. '’]*\d$/.test(text) ? 'amountSeparators' : 'amountUnreadable' }
  if (decimals >= 3 && /^\d+,\d{3}$/.test(text)) return { problem: 'amountSeparators' }
  if (decimals < 3 && /^[1-9]\d{0,2}\.\d{3}$/.test(text)) return { problem: 'amountPoint' }
  if (given.replace(/0+$/, '').length > decimals) return { problem: 'amountDecimals' }
  const digits = String(BigInt(whole.replaceAll(/\D/g, '')))
  const fraction = given.replace(/0+$/, '').padEnd(decimals > PADDED_MAX ? 0 : decimals, '0')
  return { amount: digits + (fraction && `.${fraction}`) }
}

export const isPositive = (amount: string | undefined): boolean => /^[0.]*[1-9]/.test(amount ?? '')

/** The exact sum of decimal texts, with as many decimals as the longest has. */
export function sumOf(amounts: readonly string[]): string {
  const parts = amounts.map((one) => one.split('.'))
  const decimals = parts.reduce((most, [, fraction = '']) => Math.max(most, fraction.length), 0)
  const units = parts.reduce(
    (sum, [whole = '', fraction = '']) => sum + BigInt(whole + fraction.padEnd(decimals, '0')),
    0n,
  )
  const digits = String(units < 0n ? -units : units).padStart(decimals + 1, '0')
  const text = decimals === 0 ? digits : `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`
  return units < 0n ? `-${text}` : text
}

/** The exact difference of two decimal texts. `less` must have no sign. */
export const differenceOf = (amount: string, less: string): string => sumOf([amount, `-${less}`])

/** The sum of the items of each key, with the first of them. */
export function sumsBy<T extends { readonly amount: string }>(
  items: readonly T[],
  keyOf: (item: T) => string,
): readonly { readonly first: T; readonly count: number; readonly amount: string }[] {
  return Array.from(Map.groupBy(items, keyOf).values(), (group) => ({
    first: group[0]!,
    count: group.length,
    amount: sumOf(group.map(({ amount }) => amount)),
  }))
}
