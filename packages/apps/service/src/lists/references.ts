/**
 * Compares the reference texts of payments when they look like a date or a number. A spreadsheet can save such a text
 * in another form, such as `Mar-27` for `2027-03`.
 * @module
 */
import { comparable } from '../store/list-rows.ts'

const MONTH_PATTERNS = 'jan feb mar|mrz apr ma[iy] jun jul aug sep o[ck]t nov de[cz]'.split(' ')
const MONTHS = MONTH_PATTERNS.map((one) => new RegExp(`^(?:${one})`))
const MONTH = new RegExp(`(?:${MONTH_PATTERNS.join('|')})[a-z]{0,6}`, 'g')

/** Returns the format of a reference that is a date or a number: its order, separators and length. `undefined` for any other text. */
function formOf(reference: string | undefined): string | undefined {
  const form = comparable(reference).replaceAll(MONTH, 'M').replaceAll(/\d/g, '9')
  if (!form.includes('9') || !/^[9M年月日.,/:%+-]+$/.test(form)) return undefined
  return `${form.replaceAll('99', '9')} ${form.length}`
}

/** Returns a text that is equal for the usual spellings of a reference. For a date, it has the date's numbers in sorted order. */
export function meaningOf(reference: string | undefined): string {
  const text = comparable(reference)
  if (formOf(reference) === undefined) return text
  const isDecimal = /^\d+[.,](?!20\d\d$)\d+$/.test(text)
  if (isDecimal) return text.replace(',', '.').replace(/\.?0+$/, '')
  const numbers = text
    .replaceAll(MONTH, (name) => ` ${MONTHS.findIndex((month) => month.test(name)) + 1} `)
    .match(/[1-9]\d*/g)
  if (numbers === null || numbers.length < 2) return text
  const sorted = numbers.map((one) => one.replace(/^20(?=\d\d$)/, '')).toSorted()
  // Drop the day from a date on the 1st, because a spreadsheet turns a month such as `2027-03` into its first day, and both
  // must compare equal.
  return sorted.slice(sorted.length === 3 && sorted[0] === '1' ? 1 : 0).join()
}

/** Returns the month of a date that begins with its year. In any other date, it is unclear which number is the month. */
const monthOf = (reference: string | undefined): string | undefined =>
  /^20\d\d[-/.年]0?(\d\d?)[-/.月]\d\d?日?$/.exec(comparable(reference))?.[1]

/**
 * Whether two reference texts that have the same {@link meaningOf} really are the same. That function ignores the order
 * of a date's numbers, so 03/04 and 04/03 would match. Dates in the same format therefore count as the same only if
 * their texts are equal.
 */
export function isSameReference(one: string | undefined, other: string | undefined): boolean {
  if (comparable(one) === comparable(other)) return true
  const months = [monthOf(one), monthOf(other)]
  return formOf(one) !== formOf(other) && (months.includes(undefined) || months[0] === months[1])
}
