/**
 * CSV of RFC 4180 for spreadsheets, which must not execute any of its text.
 * @module
 */

/** Excel reads a file as UTF-8 only with this mark. */
const BYTE_ORDER_MARK = '\uFEFF'
/**
 * Where a cell can begin, if a formula follows. Spreadsheets that expect semicolons or tabs also split inside quotes, and
 * Chinese ones read full-width signs.
 */
const FORMULA = /(?<=^|[;\t\r\n])(?=[ "\u00A0\u3000]*[=+\-@＝＋－＠])|^(?=[\t\r])/gu
const NUMBER = /^[+-]?\d+(?:\.\d+)?$/
/** A spreadsheet would drop the zeros of `007`, round a long number, or read `17-3` as a date. */
const ALTERED = /^(?=\D*\d)(?![1-9]\d{0,10}$)[\d\s.,:/eE%+-]+$/

/** The cell for a text that can look like a number, such as a reference. An apostrophe keeps it a text. */
export function csvText(text: string | undefined): string {
  return text?.replace(ALTERED, "'$&") ?? ''
}

/** A spreadsheet keeps the value of such a number. */
const SHORT_NUMBER = /^-?(?:0|[1-9]\d{0,10})(?:\.\d{1,4})?$/

/** The cell for a value that can be a number or a text. Only one that a spreadsheet would alter gets the apostrophe. */
export const csvValue = (text: string): string => (SHORT_NUMBER.test(text) ? text : csvText(text))

/** The first line of a file. */
export function csvHead(columns: readonly string[]): string {
  return `${BYTE_ORDER_MARK}${csvLine(columns)}`
}

/** One line. An apostrophe before a formula makes it text; numbers stay numbers. */
export function csvLine(values: readonly string[]): string {
  return `${values.map(csvCell).join(',')}\r\n`
}

function csvCell(value: string): string {
  const text = NUMBER.test(value) ? value : value.replaceAll(FORMULA, "'")
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
