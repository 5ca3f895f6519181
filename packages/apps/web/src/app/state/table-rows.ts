/**
 * Reads tables page by page.
 * @module
 */
import { halfWidth } from '@bcos-ts/common/internal'
import * as declared from '@bcos-ts/protocol/internal/methods'
import { type Client, type SigningAccount, type TableRow, Tables } from '@bcos-ts/sdk'
import { ask } from '@bcos-ts/sdk/internal'
import { isUnknownMethod } from '../net/node-errors.ts'

export const OPERATIONS = ['eq', 'ne', 'gt', 'ge', 'lt', 'le', 'has'] as const

export interface RowFilter {
  readonly column: string
  readonly operation: (typeof OPERATIONS)[number]
  readonly value: string
}

export interface RowOrder {
  readonly column: string
  readonly isDescending: boolean
}

/** Which rows of a table a page shows and exports. */
export interface RowChoice {
  readonly filter: RowFilter | undefined
  readonly order: RowOrder | undefined
}

export interface RowPage {
  readonly rows: readonly TableRow[]
  /** Where the next page starts; `null` at the end. */
  readonly next: string | null
}

export interface TableSource {
  readonly client: Client
  readonly reader: SigningAccount
  readonly name: string
  readonly keyField: string
}

const BATCH = 500
const ALL_BATCH = 1000
/** Rows that one search reads before it asks whether to go on. */
const SEARCHED_MAX = 20_000

/** The rows from a position on that match. `undefined` when the node cannot list rows. */
export async function readRows(
  source: TableSource,
  position: string,
  { filter, count }: { readonly filter: RowFilter | undefined; readonly count: number },
): Promise<RowPage | undefined> {
  if (filter === undefined) return readPage(source, position, count)
  const { client, reader, name, keyField } = source
  // A filter on the key needs no scan, because the contract finds the rows of a key at once.
  if (isOfKey(filter, keyField)) {
    const rows = await new Tables(client, reader).select(name, filter.value)
    return { rows, next: null }
  }
  const found: TableRow[] = []
  let next: string | null = position
  for (let searched = 0; next !== null && searched < SEARCHED_MAX && found.length < count;) {
    const page: RowPage | undefined = await readPage(source, next, BATCH)
    if (page === undefined) return undefined
    found.push(...page.rows.filter((row) => matches(row, filter)))
    searched += BATCH
    next = page.next
  }
  return { rows: found, next }
}

export const isOfKey = ({ column, operation, value }: RowFilter, keyField: string): boolean =>
  column === keyField && operation === 'eq' && value !== ''

/** All rows of a choice, in its order. `undefined` when the node cannot list rows. */
export async function readAllRows(
  source: TableSource,
  { filter, order }: RowChoice,
  {
    countMax,
    onProgress,
  }: { readonly countMax: number; readonly onProgress?: (count: number) => void },
): Promise<readonly TableRow[] | 'tooMany' | undefined> {
  const rows: TableRow[] = []
  for (let position: string | null = ''; position !== null;) {
    const page: RowPage | undefined = await readRows(source, position, { filter, count: ALL_BATCH })
    if (page === undefined) return undefined
    for (const row of page.rows) rows.push(row)
    if (rows.length > countMax) return 'tooMany'
    onProgress?.(rows.length)
    position = page.next
  }
  return order === undefined ? rows : sorted(rows, order)
}

/** Sorts rows by a column. Numbers come before texts, and empty values stay last in both directions. */
function sorted(rows: readonly TableRow[], { column, isDescending }: RowOrder): TableRow[] {
  const ranked = rows.map((row) => {
    const text = row[column] ?? ''
    return { row, text, rank: text.trim() === '' ? 2 : Number(!isNumber(text)) }
  })
  const sign = isDescending ? -1 : 1
  return ranked
    .toSorted((a, b) => a.rank - b.rank || sign * compareValues(a.text, b.text))
    .map(({ row }) => row)
}

/** The answer of a method that lists rows, or `undefined`: nodes of other implementations lack these methods, and some databases answer `null`. */
async function unlessUnknown<T>(answer: Promise<T | null>): Promise<T | undefined> {
  try {
    return (await answer) ?? undefined
  } catch (error) {
    if (isUnknownMethod(error)) return undefined
    throw error
  }
}

async function readPage(
  { client, name }: TableSource,
  position: string,
  count: number,
): Promise<RowPage | undefined> {
  const page = await unlessUnknown(ask(client, declared.getTableRows, name, position, count))
  return page ? { rows: page.rows, next: page.next ?? null } : undefined
}

export type TableList = NonNullable<declared.ResultOf<typeof declared.getTables>>

export async function listTables(client: Client, after: string): Promise<TableList | undefined> {
  return unlessUnknown(ask(client, declared.getTables, after, 100))
}

function matches(row: TableRow, { column, operation, value }: RowFilter): boolean {
  const own = row[column] ?? ''
  if (operation === 'has') return own.toLowerCase().includes(value.toLowerCase())
  if (operation === 'eq' || operation === 'ne') return isEqual(own, value) === (operation === 'eq')
  if (own.trim() === '' || (isNumber(value) && !isNumber(own))) return false
  const order = compareValues(own, value)
  if (operation === 'gt') return order > 0
  if (operation === 'ge') return order >= 0
  return operation === 'lt' ? order < 0 : order <= 0
}

/** Whether two values are equal. `25.5` equals `25.50`. A text with a leading zero, such as `007`, is a code, and equals only itself. */
function isEqual(a: string, b: string): boolean {
  const areAmounts = [a, b]
    .map(plain)
    .every((one) => DECIMAL.test(one) && !/^\s*[+-]?0\d/.test(one))
  return a === b || (areAmounts && compareValues(a, b) === 0)
}

const DECIMAL = /^\s*[+-]?\d+(?:\.\d+)?\s*$/

/** Normalises a typed number: `１，２５０.５` and `1,250.5` become `1250.5`, as in the form of a payment. */
function plain(text: string): string {
  const narrow = halfWidth(text)
  return /^\s*[+-]?[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?\s*$/.test(narrow)
    ? narrow.replaceAll(',', '')
    : narrow
}

/** Whether a text is a decimal number. An address is no number here, although JavaScript reads it as one. */
export function isNumber(typed: string): boolean {
  const text = plain(typed)
  return DECIMAL.test(text) || /^\s*[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d{1,2})?\s*$/i.test(text)
}

/** A decimal text as a whole number with `decimals` digits behind its point. */
function scaled(text: string, decimals: number): bigint {
  const [whole = '', fraction = ''] = text.trim().split('.')
  return BigInt(whole + fraction.padEnd(decimals, '0'))
}

const COLLATOR = new Intl.Collator('en', { numeric: true })

/** Compares two values: numbers by value, whatever their length, and other text by its letters and groups of digits, which orders dates. */
function compareValues(first: string, second: string): number {
  const [a, b] = [plain(first), plain(second)]
  if (DECIMAL.test(a) && DECIMAL.test(b)) {
    const decimals = Math.max(...[a, b].map((one) => one.trim().split('.')[1]?.length ?? 0))
    return Math.sign(Number(scaled(a, decimals) - scaled(b, decimals)))
  }
  if (isNumber(a) && isNumber(b)) return Number(a) - Number(b)
  return COLLATOR.compare(digitGroups(a), digitGroups(b))
}

/** Normalises the groups of digits in a text, so that `2027/1/5` and `2027年1月5日` are the date `2027-01-05`. */
function digitGroups(text: string): string {
  return text.trim().replace(/^(\d{4})[-/.年](\d\d?)[-/.月](\d\d?)日?T?\s*/, '$1-$2-$3 ')
}
