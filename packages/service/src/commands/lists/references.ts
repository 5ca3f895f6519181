/**
 * A spreadsheet can save a reference that looks like a date or a number in another form, such as `Mar-27` for `2027-03`.
 * @module
 */
import { comparable } from '../../operations/list-index.ts'

const MONTH_PATTERNS = 'jan feb mar|mrz apr ma[iy] jun jul aug sep o[ck]t nov de[cz]'.split(' ')
const MONTHS = MONTH_PATTERNS.map((one) => new RegExp(`^(?:${one})`))
const MONTH = new RegExp(`(?:${MONTH_PATTERNS.join('|')})[a-z]{0,6}`, 'g')

/** The form of a date or a number, such as `M-99` for `Mar-27`. Other texts have none. */
export function formOf(reference: string | undefined): string | undefined {
  const form = comparable(reference).replaceAll(MONTH, 'M').replaceAll(/\d/g, '9')
  return form.includes('9') && /^[9M年月日.,/:%+-]+$/.test(form) ? form : undefined
}

/** The numbers that a date or a number keeps in its usual forms, in a fixed order. */
export function numbersIn(reference: string | undefined): string {
  const numbers = Array.from(
    comparable(reference)
      .replace(/^(\d+[.,]\d*[1-9])0+$/, '$1')
      .replaceAll(MONTH, (name) => ` ${MONTHS.findIndex((month) => month.test(name)) + 1} `)
      .matchAll(/[1-9]\d*/g),
    String,
  )
  if (numbers.length < 2) return numbers.join()
  const sorted = numbers.map((one) => one.replace(/^20(?=\d\d$)/, '')).toSorted()
  // A spreadsheet gives a month its first day.
  return sorted.slice(sorted.length === 3 && sorted[0] === '1' ? 1 : 0).join()
}
