/**
 * Reads tables page by page.
 * @module
 */
import * as declared from '@bcos-ts/protocol/internal/methods'
import { type Client, type SigningAccount, type TableRow, Tables } from '@bcos-ts/sdk'
import { ask } from '@bcos-ts/sdk/internal'
import { unlessRefused } from '../net/node-errors.ts'

export const OPERATIONS = ['eq', 'ne', 'gt', 'ge', 'lt', 'le', 'has'] as const

export interface RowFilter {
  readonly column: string
  readonly operation: (typeof OPERATIONS)[number]
  readonly value: string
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
  // The contract finds the rows of a key at once.
  if (filter.column === keyField && filter.operation === 'eq') {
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

async function readPage(
  { client, name }: TableSource,
  position: string,
  count: number,
): Promise<RowPage | undefined> {
  // Nodes of other implementations do not have this method, and some databases cannot list rows.
  const page = await unlessRefused(ask(client, declared.getTableRows, name, position, count))
  return page ? { rows: page.rows, next: page.next ?? null } : undefined
}

export type TableList = NonNullable<declared.ResultOf<typeof declared.getTables>>

export async function listTables(client: Client, after: string): Promise<TableList | undefined> {
  return (await unlessRefused(ask(client, declared.getTables, after, 100))) ?? undefined
}

function matches(row: TableRow, { column, operation, value }: RowFilter): boolean {
  const own = row[column] ?? ''
  if (operation === 'has') return own.toLowerCase().includes(value.toLowerCase())
  if (operation === 'eq') return own === value
  if (operation === 'ne') return own !== value
  if (own.trim() === '' || (isNumber(value) && !isNumber(own))) return false
  const order = compareValues(own, value)
  if (operation === 'gt') return order > 0
  if (operation === 'ge') return order >= 0
  return operation === 'lt' ? order < 0 : order <= 0
}

export function isNumber(text: string): boolean {
  return text.trim() !== '' && Number.isFinite(Number(text))
}

const INTEGER = /^\s*[+-]?\d+\s*$/
const COLLATOR = new Intl.Collator('en', { numeric: true })

/** Numbers by value, whatever their length. Other text by its letters and groups of digits, which orders dates. */
export function compareValues(a: string, b: string): number {
  if (INTEGER.test(a) && INTEGER.test(b)) return Math.sign(Number(BigInt(a) - BigInt(b)))
  if (isNumber(a) && isNumber(b)) return Number(a) - Number(b)
  return COLLATOR.compare(digitGroups(a), digitGroups(b))
}

/** `2027/1/5` and `2027年1月5日` are the date `2027-01-05`. */
function digitGroups(text: string): string {
  return text.trim().replace(/^(\d{4})[-/.年](\d\d?)[-/.月](\d\d?)日?T?\s*/, '$1-$2-$3 ')
}
