/**
 * Splits the text of a payment list, such as a CSV file, into lines and cells.
 * @module
 */
import { messageOf } from '@bcos-ts/common/internal'
import { parse } from 'csv-parse/sync'
import { refuse } from '../../errors.ts'
import { explain, type Explanation, type ReasonWith } from '../../refusals/reasons.ts'
import { type Column, isHeader, type NamedColumns, TITLES_MAX } from './columns.ts'

const DELIMITERS = ['\t', ';', ',', '，', '|']

/** Why a cell of a workbook cannot be part of a payment. */
export type CellFault = ReasonWith<'cell' | 'role'>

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
  readonly damage?: Explanation | undefined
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

export function textSheet(content: string, named: NamedColumns): Sheet {
  const all = content.replaceAll(/\r\n?/g, '\n').replace(/\n\cZ\s*$/, '')
  if (/^PK\cC\cD|\0/.test(all)) refuse('binaryFile')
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
  return { lines: linesOf(text, delimiter), delimiter }
}

function linesOf(text: string, delimiter: string): readonly Line[] {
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
    const damage = record.some(hidesRow) ? explain('unclosedQuote') : undefined
    if (cells.some((cell) => cell !== ''))
      lines.push({ line, cells, damage, source: sources[line - 1] })
    line += record.join('').split('\n').length
    return null
  }
  try {
    const leniency = { relax_column_count: true, relax_quotes: true, ltrim: true }
    parse(text, { delimiter, record_delimiter: '\n', on_record: keep, ...leniency })
  } catch (error) {
    refuse('damagedQuotes', { line, detail: messageOf(error) })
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
