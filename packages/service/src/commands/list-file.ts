/**
 * Finds the rows and columns in a list of payments, as spreadsheets save it.
 * @module
 */
import { messageOf, textOfFile } from '@bcos-ts/common'
import { UsageError } from '@bcos-ts/shell'
import { parse } from 'csv-parse/sync'
import { counted, safe } from './desk.ts'

const ROWS_MAX = 20_000
/** A header is among this many rows at the top. */
const TITLES_MAX = 10
const DELIMITERS = ['\t', ';', ',', '，', '|']

/** In the order of a list without a header. */
const COLUMNS = ['to', 'amount', 'asset', 'reference'] as const
type Column = (typeof COLUMNS)[number]

/** Headers in lower case, without spaces and punctuation. */
const HEADERS: Readonly<Record<Column, RegExp>> = {
  to: /^(?:(?:receiver|recipient|payee|beneficiary|member)(?:name)?|(?:pay)?to|(?:收款|接收)(?:人|方|单位|机构|成员|行)(?:名称)?|成员)$/,
  amount: /^(?:(?:payment)?amount|sum|value|(?:付款|支付|转账|交易)?金额|数额)$/,
  asset: /^(?:asset|currency|ccy|token|资产(?:名称)?|币种|币别|货币)$/,
  reference:
    /^(?:(?:payment)?ref(?:erence)?|memo|notes?|remarks?|purpose|description|comment|备注|附言|用途|摘要|说明|参考号?)$/,
}

interface Line {
  readonly line: number
  readonly cells: readonly string[]
}

/** The texts of one payment. `damage` says why they cannot be trusted. */
export interface ListRow extends Readonly<Record<Column, string>> {
  readonly line: number
  readonly damage: string | undefined
}

export interface ListFile {
  readonly rows: readonly ListRow[]
  /** The unit in the header of the amounts. */
  readonly unit: string | undefined
  /** What was left out. */
  readonly notes: readonly string[]
}

/** Throws `CLI_USAGE`. */
export function readList(file: string, bytes: Uint8Array): ListFile {
  const refuse = (reason: string): never => {
    throw new UsageError(file, safe(reason))
  }
  const { text, delimiter } = textOf(bytes, refuse)
  const lines = linesOf(text, delimiter, refuse)
  const at = lines.slice(0, TITLES_MAX).findIndex(({ cells }) => isHeader(cells))
  const header = lines[at]?.cells
  const columns = header === undefined ? COLUMNS : columnsOf(header)
  const twice = COLUMNS.find((one) => columns.indexOf(one) !== columns.lastIndexOf(one))
  if (twice !== undefined)
    refuse(
      `the columns ${header?.filter((_, index) => columns[index] === twice).join(' and ')} mean the same; rename or remove one`,
    )
  const titles = lines.slice(0, Math.max(at, 0))
  const payment = titles.find(({ cells }) =>
    cells.slice(1).some((one) => /\d/.test(one) && !/\p{L}|\d[-/:]\d/u.test(one)),
  )
  if (payment !== undefined)
    refuse(`line ${payment.line} may be a payment, and is above the header; move or remove it`)
  const body = lines.slice(at + 1)
  if (body.length === 0) refuse('it has no payment')
  if (body.length > ROWS_MAX)
    refuse(`it has ${counted(body.length, 'row')}; a list can have ${counted(ROWS_MAX, 'row')}`)
  const unread = header?.filter((name, index) => name !== '' && columns[index] === undefined) ?? []
  const indexes = COLUMNS.map((one) => columns.indexOf(one))
  return {
    rows: body.map((line) => rowOf(line, { columns, indexes, header, delimiter })),
    unit: splitUnit(header?.[columns.indexOf('amount')] ?? '').unit,
    notes: [
      ...titles.map(({ line }) => `Line ${line} is above the header, and is not read.`),
      ...unread.map((name) => `The column "${name}" is not read.`),
    ],
  }
}

function textOf(
  bytes: Uint8Array,
  refuse: (reason: string) => never,
): { readonly text: string; readonly delimiter: string } {
  const begins = (...start: readonly number[]) => start.every((byte, at) => bytes[at] === byte)
  if (begins(0x50, 0x4b, 3, 4) || begins(0xd0, 0xcf, 0x11, 0xe0))
    refuse('this is a workbook, such as .xlsx or .xls; save it as "CSV UTF-8", and name that file')
  const all = textOfFile(bytes, { marksDoubt: true })
    .replaceAll(/\r\n?/g, '\n')
    .replace(/\n\cZ\s*$/, '')
  if (all.includes('\0')) refuse('this is not text; save the list as "CSV UTF-8"')
  const [declaration = '', declared] =
    /^"?sep=(.)"?[\t,;]*$/im.exec(all.split('\n', 1)[0] ?? '') ?? []
  const text = all.slice(declaration.length)
  const top = text
    .split('\n')
    .filter((line) => /[\p{L}\p{N}]/u.test(line))
    .slice(0, TITLES_MAX)
  const ofHeader = DELIMITERS.find((one) =>
    top.some((line) => isHeader(line.replaceAll('"', '').split(one))),
  )
  // No receiver has a delimiter in its name, so the first one ends the first cell.
  const first = /[\t;,，|]/.exec(top.join(''))?.[0]
  return { text, delimiter: declared ?? ofHeader ?? first ?? ',' }
}

/** The rows that are not empty, with the number of their first line. */
function linesOf(
  text: string,
  delimiter: string,
  refuse: (reason: string) => never,
): readonly Line[] {
  const lines: Line[] = []
  let line = 1
  const keep = (record: string[]): null => {
    const cells = record.map((cell) => unwrapped(cell))
    if (cells.some((cell) => cell !== '')) lines.push({ line, cells })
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

/** An apostrophe or a formula keeps a spreadsheet from changing a text. */
function unwrapped(cell: string): string {
  return cell
    .replaceAll(/[\u200B\uFEFF]/g, '')
    .trim()
    .replace(/^'|^="(.*)"$/, '$1')
    .trim()
}

function columnOf(header: string): Column | undefined {
  const name = splitUnit(header)
    .name.toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]/gu, '')
  return COLUMNS.find((one) => HEADERS[one].test(name))
}

const isNamed = (name: string): boolean => columnOf(name) === 'reference' && /ref|参考/i.test(name)

/** Beside a column that is named as the reference, one with remarks is not read. */
function columnsOf(header: readonly string[]): readonly (Column | undefined)[] {
  const hasNamed = header.some(isNamed)
  return header.map((name) =>
    columnOf(name) === 'reference' && !isNamed(name) && hasNamed ? undefined : columnOf(name),
  )
}

/** Splits a header such as `Amount (CNY)`, `金额（万元）` or `金额/元`. A single pattern would take quadratic time for a long cell. */
function splitUnit(header: string): { readonly name: string; readonly unit?: string | undefined } {
  const text = header.normalize('NFKC').trim()
  const beforeClosing = /[)\]]$/.test(text) ? text.split(/[)\]]/).at(-2) : undefined
  const inBrackets = /[([](.*)/s.exec(beforeClosing ?? '')?.[1]
  const bracket = inBrackets === undefined ? text.length : text.length - inBrackets.length - 2
  const slash = text.slice(0, bracket).indexOf('/', text.lastIndexOf('\n'))
  const name = text.slice(0, slash < 0 ? bracket : slash).trimEnd()
  if (name.includes('\n')) return { name: text }
  return { name, unit: slash < 0 ? inBrackets : text.slice(slash + 1) }
}

function isHeader(cells: readonly string[]): boolean {
  const columns = new Set(cells.map(columnOf))
  return columns.has('to') && columns.has('amount')
}

interface Layout {
  readonly columns: readonly (Column | undefined)[]
  /** Where each of {@link COLUMNS} is in a row. */
  readonly indexes: readonly number[]
  readonly header: readonly string[] | undefined
  readonly delimiter: string
}

function rowOf({ line, cells }: Line, layout: Layout): ListRow {
  const [to = '', amount = '', asset = '', reference = ''] = layout.indexes.map(
    (index) => cells[index],
  )
  return { line, to, amount, asset, reference, damage: damageOf(cells, layout) }
}

function damageOf(
  cells: readonly string[],
  { columns, indexes, header, delimiter }: Layout,
): string | undefined {
  const at = indexes[COLUMNS.indexOf('amount')] ?? -1
  const pair = cells.slice(at, at + 2).join(delimiter)
  const isShifted = cells.length !== header?.length || header[at + 1] === ''
  const split = isShifted ? /\d[,，]\d{1,3}(?:\.\d+)?$/ : /^\D*\d{1,3}[,，]\d{3}\.\d\d?$/
  if (
    /[,，]/.test(delimiter) &&
    !/[.,]/.test(cells[at] ?? '.') &&
    cells.length > at + 1 &&
    split.test(pair)
  )
    return `"${pair}" may be one amount whose comma has split it; put it in quotes, or write it without a comma`
  if (cells.slice(columns.length).some((cell) => cell !== ''))
    return `it has more than ${columns.length} cells; put a text with "${delimiter}" in quotes`
  if (
    cells.some((cell) =>
      cell
        .split('\n')
        .slice(1)
        .some((part) => part.includes(delimiter) && /\d/.test(part)),
    )
  )
    return 'a quote that is not closed may hide the following lines; remove it, or the line break in its cell'
  return undefined
}
