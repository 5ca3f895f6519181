/**
 * How messages name the rows of a list.
 * @module
 */
import type { Operation } from '../../api/types.ts'
import { moneyText } from '../../business/amounts.ts'
import { timeText } from '../desk.ts'

export const SHOWN_MAX = 20

/** Such as `2-40, 43`. */
export function rangesOf(rows: readonly { readonly line: number }[]): string {
  const ranges: [first: number, last: number][] = []
  for (const { line } of rows) {
    const range = ranges.at(-1)
    if (range?.[1] === line - 1) range[1] = line
    else ranges.push([line, line])
  }
  const shown = ranges.slice(0, SHOWN_MAX).map(([a, b]) => (a === b ? a : `${a}-${b}`))
  return shown.join(', ') + (ranges.length > SHOWN_MAX ? ' and more' : '')
}

export const linesText = (rows: readonly { readonly line: number }[]): string =>
  rows.length === 0 ? 'no line' : `line${rows.length === 1 ? '' : 's'} ${rangesOf(rows)}`

export const paymentText = ({ terms: { amount, asset, to, reference }, text }: Operation): string =>
  to === undefined
    ? text
    : `${moneyText(amount, asset)} to ${to}${reference === undefined ? '' : ` for "${reference}"`}`

export function originOf({ terms: { list }, time }: Operation): string {
  const name = list === undefined ? 'a list' : `the list "${list.batch || list.file}"`
  return `${name} of ${timeText(time)}`
}
