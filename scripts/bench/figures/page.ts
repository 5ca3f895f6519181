/** The tables of the page about performance, and the marks around them. */
import { join } from 'node:path'
import type { Measurement } from './measurements.ts'

export const ROOT = join(import.meta.dirname, '..', '..', '..')
export const PAGE = join(ROOT, 'docs', 'explanation', 'performance.md')

const MARKED = /<!-- figures: (\S+) -->\n(.*?)<!-- end -->/gs

/** What a benchmark has reported for one cell in one round. */
export interface Figure {
  readonly row: string
  readonly column: string
  readonly value: string
}

export const markedNames = (page: string): string[] =>
  [...page.matchAll(MARKED)].map(([, name]) => name!)

/** Replaces the text between the marks of a name. */
export function withText(page: string, name: string, text: string): string {
  if (!markedNames(page).includes(name))
    throw new Error(`the page needs the marks <!-- figures: ${name} --> and <!-- end -->`)
  return page.replaceAll(MARKED, (whole, found) =>
    found === name ? `<!-- figures: ${name} -->\n\n${text}\n\n<!-- end -->` : whole,
  )
}

const textOf = (value: number): string =>
  value.toLocaleString('en', { maximumSignificantDigits: value < 10 ? 2 : 3 })

function cellOf(figures: readonly Figure[], row: string, column: string): string {
  const values = figures
    .filter((one) => one.row === row && one.column === column)
    .map(({ value }) => Number(value))
  if (values.length === 0 || values.some(Number.isNaN))
    throw new Error(`the benchmark reported no "${column}" for "${row}"`)
  return withRange(values)
}

/** The median, and the range behind it. */
export function withRange(values: readonly number[]): string {
  const median = values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN
  const [least, most] = [Math.min(...values), Math.max(...values)].map(textOf)
  return least === most ? textOf(median) : `${textOf(median)} (${least}–${most})`
}

/** Each cell has the median of its rounds, and their range. Throws when a cell has no figure. */
export function tableOf(
  { title, columns }: Pick<Measurement, 'title' | 'columns'>,
  figures: readonly Figure[],
): string {
  const keys = Object.keys(columns)
  const rows = [...new Set(figures.map(({ row }) => row))]
  return [
    [title, ...Object.values(columns)],
    ['---', ...keys.map(() => '--:')],
    ...rows.map((row) => [row].concat(keys.map((key) => cellOf(figures, row, key)))),
  ]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n')
}
