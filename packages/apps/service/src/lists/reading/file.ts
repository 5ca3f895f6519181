/**
 * Finds the payments, the title lines and the totals in the file of a payment list.
 * @module
 */
import type { ListLayout } from '../../api/list-types.ts'
import type { DecimalMark } from '../../chain/typed-amount.ts'
import { refuse } from '../../errors.ts'
import { explain, type Explanation } from '../../refusals/reasons.ts'
import { type LegacyCells, legacyCellsOf } from '../legacy/reading.ts'
import {
  type Column,
  COLUMNS,
  indexesOf,
  isHeader,
  type Layout,
  layoutOf,
  type NamedColumns,
  namedColumns,
  TITLES_MAX,
} from './columns.ts'
import { encodingNamed, listText } from './decoding.ts'
import { type Line, type Sheet, textSheet } from './lines.ts'
import { isCheck, isTotalLabel, type Remark, remarkOf, titleCells } from './totals.ts'
import { isAmount, isDate, plain, TOTAL, unitsIn } from './words.ts'

const ROWS_MAX = 20_000
const REMARKS_MAX = 1000
const PAGE =
  /^(?:(?:page|seite|pagina):? ?\d+(?: ?(?:of|von|sur|d[ei]|van|\/) ?\d+)?|(?:[第共] ?\d+(?:\/\d+)? ?页[ ,/]*)+)$/
const TOTAL_WORD = new RegExp(`^${TOTAL}:?$`)
const SIGNATURE =
  /^(?:制[表单]|[审复]核|审批|批准|经办|出纳|会计|签[字名章]|(?:prepared|approved|checked|authori[sz]ed) by|signature|unterschrift)/

/** A total or a note pays nothing, so it counts as it is shown, whatever its format does. */
const FORMAT_FAULTS = new Set(['otherAmountShown', 'unclearFormat', 'dateCell'])

export interface ReadingOptions {
  readonly columns?: string | undefined
  readonly skipLines?: string | undefined
  readonly sheet?: string | undefined
  readonly encoding?: string | undefined
  readonly decimalMark?: DecimalMark | undefined
  /** Whether a text names a known receiver. A line with such a text is never taken for a total or a remark. */
  readonly isReceiver?: (text: string) => boolean
  /** Called with the cells of the header, or of the fullest top line if none is found. It is called even if the file is then refused. */
  readonly onHeader?: (cells: readonly string[]) => void
}

/** The cells of one payment row. `damage`, if set, says why they cannot be trusted. */
export interface FileRow extends Readonly<Record<Exclude<Column, 'receiver'> | 'to', string>> {
  readonly line: number
  readonly damage: Explanation | undefined
  readonly invoice: string
  /** The cells of this row under the legacy headers. */
  readonly legacy: LegacyCells
  /** The row's cells that are not part of the payment itself. Any of them can distinguish two otherwise equal rows. */
  readonly unreadCells: readonly string[]
  /**
   * The row's cells that are not part of the payment, without dates, because a new export can give the same debt other
   * dates. Bare digits are kept even if they look like a date, since they may be an id.
   */
  readonly details: readonly string[]
  /** Whether the amount is a number of a workbook, whose decimal mark is known. */
  readonly isNumber: boolean
  /** The row with the values that a workbook stores, if it shows other texts. */
  readonly unformatted?: FileRow | undefined
  /**
   * The row's cells in columns that are not understood or only informative, each with its header. The row is refused if
   * one names another receiver or currency.
   */
  readonly others: readonly (readonly [column: string, cell: string])[]
}

export interface ListFile {
  readonly rows: readonly FileRow[]
  /** The currencies and scales, such as "in thousands", that the header or the name of the sheet states for the amounts. */
  readonly units: readonly string[]
  readonly remarks: readonly Remark[]
  /** The words above the header, which often name the month. */
  readonly title: string
  readonly layout: ListLayout
}

interface Table extends Layout {
  readonly header: readonly string[] | undefined
  readonly delimiter: string | undefined
  readonly at: ReadonlyMap<Column, number>
  readonly hasDecimalPoint: boolean
}

/** Parses a payment list from an `.xlsx` workbook or a text file. Refuses a file that is not understood. */
export async function openList(bytes: Uint8Array, options: ReadingOptions): Promise<ListFile> {
  if (![0x50, 0x4b, 3, 4].every((byte, at) => bytes[at] === byte)) return readList(bytes, options)
  // A workbook states its own encoding, but a mistyped option is refused for every file.
  encodingNamed(options.encoding)
  const { workbookSheet } = await import('./workbook.ts')
  return listOf(await workbookSheet(bytes, options.sheet), options)
}

/** Parses a payment list from a text file such as CSV. Refuses a file that is not understood. */
export function readList(bytes: Uint8Array, options: ReadingOptions = {}): ListFile {
  if (options.sheet !== undefined) refuse('needlessSheet')
  const text = listText(bytes, encodingNamed(options.encoding))
  return listOf(textSheet(text, namedColumns(options.columns)), options)
}

function withoutSkipped(lines: readonly Line[], option: string | undefined): readonly Line[] {
  const ranges = (option?.split(',') ?? []).map((part) => {
    const [, first, last = first] = /^ *(\d+)(?:-(\d+))? *$/.exec(part) ?? []
    if (first === undefined || Number(last) < Number(first)) refuse('malformedSkippedLines')
    return [Number(first), Number(last)] as const
  })
  return lines.filter(({ line }) => !ranges.some(([first, last]) => line >= first && line <= last))
}

const fullestOf = (lines: readonly (readonly string[])[]): readonly string[] =>
  lines.toSorted((a, b) => b.filter(Boolean).length - a.filter(Boolean).length)[0] ?? []

/** Returns the index of the header among the lines, or -1 for a list without one. */
function findHeader(
  lines: readonly Line[],
  named: NamedColumns,
  { isReceiver, onHeader }: ReadingOptions,
): number {
  const top = lines.slice(0, TITLES_MAX).map(({ cells }) => cells)
  const known = top.findIndex((cells) => isHeader(cells, named))
  onHeader?.(top[known] ?? fullestOf(top))
  if (known >= 0 || top.length === 0) return known
  const hasReceiver = (cells: readonly string[]): boolean => cells.some((one) => isReceiver?.(one))
  if (named.length > 0) {
    const [amount = -1] = indexesOf(named.find(([role]) => role === 'amount')?.[1] ?? '', [])
    const first = top.findIndex(
      (cells) => hasReceiver(cells) || (isAmount(cells[amount] ?? '') && !cells.some(isTotalLabel)),
    )
    if (first >= 0) return first - 1
  }
  const [[to = '', amount = ''] = []] = top
  if (/\p{Nd}/u.test(amount) || hasReceiver([to])) return -1
  return refuse('noHeader', { max: TITLES_MAX })
}

function listOf(sheet: Sheet, options: ReadingOptions): ListFile {
  const [lines, named] = [
    withoutSkipped(sheet.lines, options.skipLines).filter((line) => !isPageNumber(line, options)),
    namedColumns(options.columns),
  ]
  const start = findHeader(lines, named, options)
  const [titles, header, body] = [
    lines.slice(0, Math.max(start, 0)),
    lines[start]?.cells,
    lines.slice(start + 1),
  ]
  const below = body
    .filter(
      ({ cells }) => cells.length !== header?.length || cells.some((one, at) => one !== header[at]),
    )
    .map((line, index, all) => withPlainSubtotal(line, all[index - 1], options))
  const layout = layoutOf(
    header,
    below.map(({ cells }) => cells),
    named,
  )
  const at = new Map(COLUMNS.map((one) => [one, layout.roles.indexOf(one)]))
  const hasDecimalPoint =
    options.decimalMark === '.' ||
    below.some(({ cells }) => /\.\d\d?$/.test(cells[at.get('amount') ?? -1] ?? ''))
  const table = { ...layout, header, delimiter: sheet.delimiter, at, hasDecimalPoint }
  const remarks = titleRemarks(titles, table, options)
  const title = remarks.map(({ words }) => words).join('')
  const rows: FileRow[] = []
  for (const line of below) {
    const row = rowOf(line, table)
    const cells = namesReceiver(row.to, options) ? undefined : remarkCells(line, row, table)
    if (cells === undefined) rows.push(withUnformatted(row, line, table))
    else if (cells.length > 0) remarks.push(remarkOf(line.line, cells))
    if (rows.length > ROWS_MAX || remarks.length > REMARKS_MAX)
      refuse('longList', {
        rows: ROWS_MAX.toLocaleString('en'),
        lines: REMARKS_MAX.toLocaleString('en'),
      })
  }
  if (rows.length === 0) refuse('emptyList')
  const units = [...layout.units, ...unitsIn(sheet.name ?? '')]
  return {
    rows,
    remarks,
    title,
    units,
    layout: shownLayout(table, remarks),
  }
}

/**
 * Whether a cell names a known receiver. That includes a cell such as "acme: 600", which looks like a note but is a
 * mistyped payment.
 */
function namesReceiver(cell: string, { isReceiver }: ReadingOptions): boolean {
  const [name = '', rest = ''] = cell.split(/[:：]/)
  return isReceiver?.(isAmount(rest) && !isTotalLabel(name) ? name.trim() : cell) === true
}

const isPageNumber = ({ cells }: Line, { isReceiver }: ReadingOptions): boolean =>
  cells.some((cell) => PAGE.test(plain(cell))) &&
  cells.every((cell) => cell === '' || (PAGE.test(plain(cell)) && !isReceiver?.(cell)))

/**
 * Replaces a label such as "acme Total" by "Subtotal", so that the line is recognised as a total. A spreadsheet's
 * subtotal function builds such a label from the cell above it.
 */
function withPlainSubtotal(
  line: Line,
  above: Line | undefined,
  { isReceiver }: ReadingOptions,
): Line {
  const at = line.cells.findIndex((cell) => cell !== '')
  const [cell = '', group] = [line.cells[at], above?.cells[at]]
  if (!group || !cell.includes(group) || line.cells.some((one) => isReceiver?.(one))) return line
  const label = cell.replace(group, '').replace(/ for /i, '').trim()
  return TOTAL_WORD.test(plain(label)) ? { ...line, cells: line.cells.with(at, 'Subtotal') } : line
}

function titleRemarks(titles: readonly Line[], table: Table, options: ReadingOptions): Remark[] {
  for (const { line, to, amount } of titles.map((one) => rowOf(one, table)))
    if (options.isReceiver?.(to) && isAmount(amount)) refuse('paymentAboveHeader', { line })
  return titles.map(({ line }, index) => remarkOf(line, titleCells(titles, index)))
}

const columnsOf = ({ at, invoice }: Pick<Table, 'at' | 'invoice'>) => [
  ...at,
  ['invoice', invoice] as const,
]

function shownLayout(table: Table, remarks: readonly Remark[]): ListLayout {
  const [{ header = [], roles }, at] = [table, columnsOf(table)]
  return {
    read: at.flatMap(([role, index]) =>
      header[index] && plain(header[index]) !== role ? { header: header[index], role } : [],
    ),
    unreadColumns: header.filter(
      (name, index) => name !== '' && !at.some(([, one]) => one === index),
    ),
    unreadLines: remarks.filter((one) => !isCheck(one)).map(({ line }) => line),
    checkedLines: remarks.filter(isCheck).map(({ line }) => line),
    hasDates: roles.includes('date'),
  }
}

/**
 * Classifies a line below the header. For a total, a signature or a note, returns the cells to examine. Returns an
 * empty array for an unused row of a template, and `undefined` for a payment.
 */
function remarkCells(line: Line, row: FileRow, table: Table): readonly string[] | undefined {
  const { fault } = faultyCell(line, table) ?? {}
  if (line.damage !== undefined || (fault && !FORMAT_FAULTS.has(fault))) return undefined
  const { cells } = line
  if (isTotalLabel(row.to) || (/^[\d\s/—-]*$/.test(row.to) && cells.some(isTotalLabel)))
    return totalCells(line, row, table)
  const first = cells.find((cell) => cell !== '') ?? ''
  if (isUnused(first, row)) return []
  return isNote(plain(first), row) ? cells : undefined
}

/**
 * Returns those cells of a total line that are compared with the payments. Only the total in the amount column counts,
 * and a number in the receiver column is taken as the number of rows.
 */
function totalCells(
  line: Line,
  { to, amount, asset }: FileRow,
  table: Table,
): readonly string[] | undefined {
  const [{ cells }, { at }] = [line, table]
  if (!isAmount(amount)) return cells
  if (splitAmountOf(line, table) ?? strayCellOf(line, table)) return undefined
  return [
    ...cells.filter(isTotalLabel),
    cells[at.get('amount') ?? -1] ?? '',
    /^\d+$/.test(to) ? `count: ${to}` : '',
    asset === '' || isTotalLabel(asset) ? '' : `asset: ${asset}`,
  ]
}

const isUnused = (first: string, { to, amount, asset, reference, serial }: FileRow): boolean =>
  to + reference === '' &&
  /^[0.,\s\p{Sc}-]*$/u.test(amount) &&
  /^[\w.-]*$/.test(serial) &&
  [serial, asset, amount].includes(first)

const isNote = (first: string, { to, amount }: FileRow): boolean =>
  (to + amount === '' || SIGNATURE.test(first) || /\p{L} ?:|^[#*(]/u.test(first)) &&
  !isAmount(amount)

function rowOf(line: Line, table: Table): FileRow {
  const [{ cells, facts }, { at, roles, header }] = [line, table]
  const [to = '', amount = '', asset = '', reference = '', serial = ''] = Array.from(
    at.values(),
    (index) => cells[index],
  )
  return {
    line: line.line,
    to,
    amount,
    asset,
    reference,
    serial,
    invoice: cells[table.invoice] ?? '',
    legacy: legacyCellsOf(table.legacy, cells),
    unreadCells: table.unread.flatMap((index) => cells[index] || []),
    details: table.unread
      .map((index) => (roles[index] === 'date' ? '' : (cells[index] ?? '')))
      .filter((cell) => !isDate(cell) || /^\d+$/.test(cell)),
    isNumber: facts?.[at.get('amount') ?? -1]?.isNumber === true,
    others: cells.flatMap((cell, index) =>
      cell !== '' && (roles[index] === 'unknown' || roles[index] === 'detail')
        ? [[header?.[index] || String(index + 1), cell] as const]
        : [],
    ),
    damage:
      line.damage ?? faultOf(line, table) ?? splitAmountOf(line, table) ?? strayCellOf(line, table),
  }
}

function withUnformatted(row: FileRow, { line, cells, facts = [] }: Line, table: Table): FileRow {
  const amount = table.at.get('amount')
  if (facts.every(({ shown, stored }, at) => shown === stored || at === amount)) return row
  const unformatted = rowOf({ line, cells: cells.map((_, at) => facts[at]?.stored ?? '') }, table)
  return { ...row, legacy: unformatted.legacy, unformatted }
}

function faultyCell({ facts }: Line, table: Table) {
  return columnsOf(table).flatMap(([role, at]) => {
    const cell = facts?.[at]
    const fault = cell?.faultAs(role)
    return cell === undefined || fault === undefined ? [] : { role, fault, address: cell.address }
  })[0]
}

function faultOf(line: Line, table: Table): Explanation | undefined {
  const cell = faultyCell(line, table)
  return cell && explain(cell.fault, { cell: cell.address, role: cell.role })
}

/**
 * Returns the pattern for detecting that an unquoted comma, as in 1,250.00, has split an amount into two neighbouring
 * cells of a CSV line.
 */
function splitForm(cells: readonly string[], next: number, table: Table): RegExp {
  const { header, roles, isNamed, hasDecimalPoint } = table
  const isShifted = isNamed
    ? cells.length !== roles.length
    : cells.length !== header?.length || header[next] === ''
  if (isShifted) return /\d[,，]\d{1,3}(?:\.\d+)?$/
  if (isNamed) return /^\D*\d{1,3}[,，]\d{3}\.\d\d?$/
  return hasDecimalPoint || roles[next] === 'serial'
    ? /^\D*\d{1,3}[,，]\d{3}(?:\.\d+)?$/
    : /^\D*\d{1,3}[,，]\d{3}(?:\.\d+)?$|\d[,，]\d\d?$/
}

function splitAmountOf({ cells, source = '' }: Line, table: Table): Explanation | undefined {
  const [at = -1, delimiter = ''] = [table.at.get('amount'), table.delimiter]
  const [amount = '.', next] = cells.slice(at)
  if (!/[,，]/.test(delimiter) || /[.,]/.test(amount) || next === undefined) return undefined
  const pair = amount + delimiter + next
  const bare = pair.normalize('NFKC').replace(/ ?(?:元|\p{Sc}|[A-Z]{3})$/u, '')
  if (source.includes(`${amount}"${delimiter}`) || !splitForm(cells, at + 1, table).test(bare))
    return undefined
  return explain('splitAmount', { cell: pair })
}

function strayCellOf(
  { cells }: Line,
  { roles, header, delimiter, isNamed, at }: Table,
): Explanation | undefined {
  if (cells.slice(roles.length).some((cell) => cell !== ''))
    return explain('manyCells', {
      max: roles.length,
      advice: delimiter === undefined ? '' : `, or put a text with "${delimiter}" in quotes`,
    })
  // Look for an amount in a column without a header. The first column is exempt, because programs export row numbers there
  // without a header.
  const stray = cells.find(
    (cell, index) =>
      index > 0 &&
      header?.[index] === '' &&
      index !== at.get('amount') &&
      roles[index] === 'unknown' &&
      isAmount(cell),
  )
  return stray === undefined || isNamed ? undefined : explain('strayAmount', { cell: stray })
}
