/**
 * Splits the text of a payment list, such as a CSV file, into lines and cells.
 * @module
 */
import { messageOf } from '@bcos-ts/common/internal'
import { parse } from 'csv-parse/sync'
import { type Column, isHeader, type NamedColumns, type Refuse, TITLES_MAX } from './columns.ts'

const DELIMITERS = ['\t', ';', ',', '，', '|']

const OPEN_AND_SAVE = 'open the file in a spreadsheet, recalculate it, and save it'
/** Why a cell of a workbook cannot be part of a payment. */
export const CELL_FAULTS = {
  errorCell: 'shows an error; correct its formula',
  formulaWithoutResult: `has a formula without a stored result; ${OPEN_AND_SAVE}` as string,
  outdatedFormula:
    `has a formula whose result the file marks as outdated; ${OPEN_AND_SAVE}` as string,
  hiddenColumn: 'is in a hidden column; show or remove that column',
  mergedCell: 'is merged with the one above; give each row its own value',
  struckCell: 'is struck through; remove the row, or that format',
  partlyStruckCell: 'is partly struck through; remove the struck text',
  ruledCell:
    'has a conditional format that can strike it through or change its text; remove the rows that are not owed, and then that rule',
  invisibleValue:
    'has a value that its format hides; empty the cell, or give it the format General',
  dateCell:
    'is a date; give it the format General for an amount or Text for an invoice number, and type it again',
  unclearFormat:
    'has a format that computers show differently; give it one such as yyyy-mm-dd or General',
  roundedCell: 'has lost its digits after the 15th; give it the format Text, and type it again',
  otherAmountShown:
    'shows another number than it stores; round it with ROUND, or give it a plain number format with all its decimals',
} as const
export type CellFault = keyof typeof CELL_FAULTS

/** What a workbook knows about a cell. */
export interface CellFacts {
  /** Its place, such as `B7`. */
  readonly address: string
  readonly shown: string
  /** Its value without its format. */
  readonly stored: string
  readonly isNumber: boolean
  readonly faultAs: (role: Column | 'invoice') => CellFault | undefined
}

export interface Line {
  readonly line: number
  readonly cells: readonly string[]
  /** Set if the line must not be paid as it was read, with the reason, such as an unclosed quote or a hidden row. */
  readonly damage?: string | undefined
  /** The line of a text file, with its quotes. */
  readonly source?: string | undefined
  /** The cells of a workbook, with holes for the empty ones. */
  readonly facts?: readonly CellFacts[] | undefined
}

/** The non-empty lines of a file. `delimiter` is set only for a text file. */
export interface Sheet {
  readonly lines: readonly Line[]
  readonly delimiter?: string
  readonly name?: string
}

export function textSheet(content: string, named: NamedColumns, refuse: Refuse): Sheet {
  const all = content.replaceAll(/\r\n?/g, '\n').replace(/\n\cZ\s*$/, '')
  if (/^PK\cC\cD|\0/.test(all))
    refuse(
      'this is not text; save it as "CSV UTF-8", or as .xlsx without a password; UTF-16 without a byte-order mark needs --encoding utf-16le',
    )
  const [declaration = '', declared] =
    /^"?sep=(.)"?[\t,;]*$/im.exec(all.split('\n', 1)[0] ?? '') ?? []
  const text = all.slice(declaration.length)
  const top = text
    .split('\n')
    .filter((line) => /[\p{L}\p{N}]/u.test(line))
    .slice(0, TITLES_MAX)
  const ofHeader = DELIMITERS.find((one) =>
    top.some((line) => line.includes(one) && isHeader(line.replaceAll('"', '').split(one), named)),
  )
  // If the file neither declares a delimiter nor has a recognisable header, take the first delimiter character in the text.
  // The first cell is a receiver's name, which contains none, so that character must be the one that ends the cell.
  const delimiter = declared ?? ofHeader ?? /[\t;,，|]/.exec(top.join(''))?.[0] ?? ','
  return { lines: linesOf(text, delimiter, refuse), delimiter }
}

function linesOf(text: string, delimiter: string, refuse: Refuse): readonly Line[] {
  const sources = text.split('\n')
  const lines: Line[] = []
  let line = 1
  const hidesRow = (cell: string): boolean =>
    cell
      .split('\n')
      .slice(1)
      .some((part) => part.includes(delimiter) && /\p{Nd}/u.test(part))
  const keep = (record: string[]): null => {
    const cells = record.map((cell) => unwrapped(cell))
    const damage = record.some(hidesRow)
      ? 'a quote that is not closed may hide the following lines; remove it, or the line break in its cell'
      : undefined
    if (cells.some((cell) => cell !== ''))
      lines.push({ line, cells, damage, source: sources[line - 1] })
    line += record.join('').split('\n').length
    return null
  }
  try {
    const leniency = { relax_column_count: true, relax_quotes: true, ltrim: true }
    parse(text, { delimiter, record_delimiter: '\n', on_record: keep, ...leniency })
  } catch (error) {
    refuse(`line ${line} has damaged quotes: ${messageOf(error)}`)
  }
  return lines
}

/** Removes from a cell the leading apostrophe or the `="…"` with which people keep a spreadsheet from changing a text. */
export function unwrapped(cell: string): string {
  return cell
    .replaceAll(/[\u200B\uFEFF]/g, '')
    .trim()
    .replace(/^'|^="(.*)"$/, '$1')
    .trim()
}
