/**
 * Says what a cell of a workbook means: the text that a spreadsheet shows, and writes into its CSV file. A payment
 * takes that text, or is refused.
 * @module
 */
import type { Cell, CellStyle } from 'hucre/xlsx'
import { format, isDateFormat, isValidFormat } from 'numfmt'
import type { Column } from './columns.ts'
import { type CellFacts, type CellFault, unwrapped } from './lines.ts'

/** A spreadsheet keeps 15 digits, so 100.1 + 200.2 is stored as 300.29999999999995 and means 300.3. */
const DIGITS = new Intl.NumberFormat('en', { maximumSignificantDigits: 15, useGrouping: false })
/** Marks a format whose text depends on the language of the computer, or that writes numerals of another script. */
const LOCAL_FORMAT = /\[\$-(?:F[48]00|x-sys\w+)\]|\[DBNum\d\]/i
const UNIX_EPOCH = { '1900': 25_569, '1904': 24_107 }

/** A cell, and what the sheet around it does to it. */
export interface PlacedCell extends Pick<Cell, 'value' | 'richText' | 'style'> {
  readonly address: string
  readonly dateSystem: '1900' | '1904'
  readonly fault: CellFault | undefined
}

const show = (code: string, value: unknown) => unwrapped(format(code, value, { throws: false }))
const isRounded = (value: unknown): boolean => typeof value === 'number' && Math.abs(value) >= 1e15
const numberText = (value: number): string =>
  isRounded(value)
    ? Number(DIGITS.format(value)).toExponential().toUpperCase()
    : DIGITS.format(value)
const digitsOf = (text: string): string => text.replaceAll(/[^\d.]/g, '')
const isStruck = ({ font }: CellStyle = {}): boolean => font?.strikethrough === true

/** Returns the value of a cell without its format, and the text that it shows. */
function textsOf({ value, dateSystem }: PlacedCell, code: string): [stored: string, shown: string] {
  if (typeof value === 'number' && isDateFormat(code)) {
    const days = value - UNIX_EPOCH[dateSystem]
    const date = new Date(Math.floor(days * 86_400_000))
      .toJSON()
      ?.replace(/(?:T00:00:00)?\.\d+Z$/, '')
    return [date ?? '####', show(code.replace(LOCAL_FORMAT, ''), days + UNIX_EPOCH[1900])]
  }
  const stored = typeof value === 'number' ? numberText(value) : unwrapped(String(value ?? ''))
  // Without a format, the width of its column decides how many digits a number shows. It means all of them.
  if (typeof value !== 'boolean' && /^(?:General|@)$/i.test(code)) return [stored, stored]
  // The country of a currency sign does not change the separators of a number.
  return [stored, show(code.replaceAll(/(\[\$[^\]-]*)-[^\]]*/g, '$1'), value ?? '')]
}

/** Compares an amount with the digits that it shows. ROUND helps only if they differ by less than their last place. */
function amountFault(stored: string, digits: string, isNumber: boolean): CellFault | undefined {
  if (Number(stored) < 0 && /[1-9]/.test(digits)) return 'negativeCell'
  const gap = Math.abs(Number(digits) - Number(stored))
  if (isNumber ? gap === 0 : digits === digitsOf(stored)) return undefined
  return gap < 10 ** -(digits.split('.')[1]?.length ?? 0) ? 'otherAmountShown' : 'scaledCell'
}

export function readCell(cell: PlacedCell): CellFacts {
  const { value, address, fault, style, richText = [] } = cell
  const [code, isNumber] = [style?.numFmt ?? 'General', typeof value === 'number']
  const [stored, shown] = textsOf(cell, code)
  const isUnclear = (): boolean => !isValidFormat(code) || (isNumber && LOCAL_FORMAT.test(code))
  /** Decides whether the shown text can be this part of a payment. Returns why not, or `undefined` if it can. */
  function faultAs(role: Column | 'invoice'): CellFault | undefined {
    if (fault !== undefined || stored === '') return fault
    if (isStruck(style)) return 'struckCell'
    if (richText.some(isStruck)) return 'partlyStruckCell'
    if (shown === '' && value !== 0) return 'invisibleValue'
    if (isNumber && isDateFormat(code) && ['amount', 'invoice'].includes(role)) return 'dateCell'
    if (isRounded(value)) return 'roundedCell'
    if (isUnclear()) return 'unclearFormat'
    return role === 'amount' ? amountFault(stored, digitsOf(shown), isNumber) : undefined
  }
  return { address, shown, stored, isNumber, faultAs }
}
