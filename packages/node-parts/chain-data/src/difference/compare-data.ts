/**
 * Compares the databases of two nodes around a block with different results. For operators: both nodes must be stopped,
 * or the folders must be copies. A database server can be read at any time.
 * @module
 */
import {
  bytesToText,
  compareText,
  fromHex,
  isBcosError,
  utf8ToText,
} from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import type { EntryCipher } from '@bcos-ts/crypto/entry-cipher'
import { shownValue } from '@bcos-ts/ledger/internal'
import { SYSTEM_TABLES, SystemTableName } from '@bcos-ts/protocol/internal'
import type {
  DifferingField,
  DifferingRow,
  ExecutionDifference,
  StoredRow,
  TableStorage,
  WrittenRow,
} from '@bcos-ts/protocol/internal/ports'
import { type GroupData, hasDatabase, type OpenData, readData } from '../group-data.ts'

/** Where the data of two nodes differ around a block. */
export interface DataComparison {
  /** Height of the other database. */
  readonly height: number
  /**
   * First different row that was written before the block. It means damage and not a different rule. Needs both
   * databases.
   */
  readonly before: DifferingRow | undefined
  /** `false`: this node runs, so its database could not be read. */
  readonly isOwnRead: boolean
  /** First row that the block wrote differently. */
  readonly row: DifferingRow | undefined
  /** Number of keys that the block wrote, by result. */
  readonly keys: { equal: number; different: number; overwritten: number }
}

/** Data folder of a group. Encrypted ones need their cipher. */
export type DataFolder =
  | string
  | { readonly folder: string; readonly cipher: EntryCipher | undefined }

type Reader = Pick<TableStorage, 'select' | 'scan' | 'committedBlock'>

/**
 * Compares a report, and if possible this node's database, with the database of another node that has the block. Throws
 * `STORAGE_OPEN_FAILED` when a process uses the other one.
 */
export async function compareWithData(
  difference: ExecutionDifference,
  { own, other }: { readonly own: DataFolder; readonly other: DataFolder },
  suite: CryptoSuite,
): Promise<DataComparison> {
  return compareGroups(difference, { own: dataOf(own), other: dataOf(other) }, suite)
}

/** The same for any storage engines. */
export async function compareGroups(
  difference: ExecutionDifference,
  { own, other }: { readonly own: GroupData; readonly other: GroupData },
  suite: CryptoSuite,
): Promise<DataComparison> {
  const theirs = await readData(other)
  try {
    const ours = await openIfFree(own)
    try {
      return await compareStorages(difference, { own: ours?.storage, other: theirs.storage }, suite)
    } finally {
      await ours?.stop()
    }
  } finally {
    await theirs.stop()
  }
}

function dataOf(data: DataFolder): GroupData {
  if (typeof data === 'string') return { dataFolder: data }
  return { dataFolder: data.folder, encryption: data.cipher && { entries: data.cipher } }
}

async function openIfFree(data: GroupData): Promise<OpenData | undefined> {
  if (!hasDatabase(data)) return undefined
  try {
    return await readData(data)
  } catch (error) {
    if (!isBcosError(error, 'STORAGE_OPEN_FAILED')) throw error
    return undefined
  }
}

/** The same with open storages. */
async function compareStorages(
  difference: ExecutionDifference,
  { own, other }: { readonly own: Reader | undefined; readonly other: Reader },
  suite: CryptoSuite,
): Promise<DataComparison> {
  const { height } = difference
  const written = cellsOf(difference.written)
  const keys = { equal: 0, different: 0, overwritten: 0 }
  let row: DifferingRow | undefined
  for (const cell of written) {
    const theirs = selectShown(other, cell)
    if (theirs.some(({ blockNumber }) => blockNumber > height)) {
      keys.overwritten += 1
      continue
    }
    const expected = theirs.filter(({ blockNumber }) => blockNumber === height)
    const found = firstUnequal(cell, expected, suite)
    if (found === undefined) keys.equal += 1
    else keys.different += 1
    row ??= found && { ...found, transactions: transactionsOf(difference, cell) }
  }
  const theirs = await scanOther(difference, { own, other, written }, suite)
  keys.different += theirs.onlyTheirs
  return {
    height: other.committedBlock() ?? -1,
    before: theirs.before,
    isOwnRead: own !== undefined,
    row: row ?? theirs.row,
    keys,
  }
}

/** Information from the other database: keys that only its block wrote, and earlier rows. */
async function scanOther(
  { height, writtenLeftOut }: ExecutionDifference,
  sides: {
    readonly own: Reader | undefined
    readonly other: Reader
    readonly written: readonly ReportedCell[]
  },
  suite: CryptoSuite,
): Promise<{ before?: DifferingRow; row?: DifferingRow; onlyTheirs: number }> {
  const known = new Set(sides.written.map(({ table, key }) => `${table}\n${key}`))
  const found: { before?: DifferingRow; row?: DifferingRow; onlyTheirs: number } = { onlyTheirs: 0 }
  for await (const { table, key, rows } of sides.other.scan()) {
    if (!isOfState(table)) continue
    const newest = Math.max(...rows.map(({ blockNumber }) => blockNumber))
    const shown = { table: shownValue(table, suite), key: shownValue(key, suite) }
    if (newest < height && sides.own !== undefined && found.before === undefined) {
      const before = unequalBefore({ ...shown, rows }, sides.own.select(table, key), suite)
      if (before !== undefined) found.before = before
    }
    // A long report contains only a part of the writes, so a missing key may have been written.
    if (newest !== height || writtenLeftOut > 0) continue
    if (known.has(`${shown.table}\n${shown.key}`)) continue
    found.onlyTheirs += 1
    found.row ??= onlyTheirs(shown, rows, suite)
  }
  return found
}

/** Tables that transactions write, without those of the chain's index. */
function isOfState(table: string): boolean {
  return table !== SystemTableName.numberToHash && SYSTEM_TABLES.get(table)?.isHashed !== false
}

interface ReportedCell {
  readonly table: string
  readonly key: string
  readonly rows: readonly WrittenRow[]
}

/** In the order of the transactions that wrote them. */
function cellsOf(written: readonly WrittenRow[]): ReportedCell[] {
  const cells = new Map<string, { table: string; key: string; rows: WrittenRow[] }>()
  for (const row of written) {
    const name = `${row.table}\n${row.key}`
    const cell = cells.get(name) ?? { table: row.table, key: row.key, rows: [] }
    cells.set(name, cell)
    cell.rows.push(row)
  }
  const orderOf = ({ rows }: ReportedCell): number =>
    rows[0]?.transactions[0] ?? Number.MAX_SAFE_INTEGER
  return [...cells.values()].toSorted((a, b) => orderOf(a) - orderOf(b))
}

/** Keys are printable text or hex digits. Text may also start with `0x`. */
function selectShown(
  storage: Pick<Reader, 'select'>,
  { table, key }: ReportedCell,
): readonly StoredRow[] {
  const asText = storage.select(utf8ToText(table), utf8ToText(key))
  if (asText.length > 0 || !/^0x(?:[0-9a-f]{2})+$/.test(key)) return asText
  return storage.select(utf8ToText(table), bytesToText(fromHex(key.slice(2))))
}

type Shown = Readonly<Record<string, string>>

const REMOVED = '_status_'

function shownFields({ fields, isRemoved }: StoredRow, suite: CryptoSuite): Shown {
  const shown: Record<string, string> = { [REMOVED]: isRemoved ? '1' : '0' }
  for (const [name, value] of fields) {
    if (name.startsWith('_') || name.endsWith('_')) continue
    shown[name] = shownValue(value, suite)
  }
  return shown
}

/** A row of the report that is missing in the other database, with the row at its position. */
function firstUnequal(
  { table, key, rows }: ReportedCell,
  stored: readonly StoredRow[],
  suite: CryptoSuite,
): Omit<DifferingRow, 'transactions'> | undefined {
  const theirs = stored.map((row) => shownFields(row, suite))
  const ours = rows.map(({ fields, isRemoved }): Shown => ({
    ...fields,
    [REMOVED]: isRemoved ? '1' : '0',
  }))
  const missing = ours.find((row) => !theirs.some((one) => differing(one, row).length === 0))
  const extra = theirs.find((row) => !ours.some((one) => differing(row, one).length === 0))
  // Unchanged rows of the key also contain the block's number, which is not a difference.
  if (missing === undefined) return undefined
  const side = extra === undefined ? 'only this node wrote it' : 'both wrote it'
  return { table, key, side, fields: differing(extra, missing) }
}

function differing(expected: Shown | undefined, own: Shown | undefined): DifferingField[] {
  const names = new Set([...Object.keys(expected ?? {}), ...Object.keys(own ?? {})])
  return [...names]
    .toSorted(compareText)
    .filter((field) => expected?.[field] !== own?.[field])
    .map((field) => ({
      field,
      expected: expected?.[field] ?? null,
      own: own?.[field] ?? null,
    }))
}

interface TheirCell {
  readonly table: string
  readonly key: string
  readonly rows: readonly StoredRow[]
}

function unequalBefore(
  { table, key, rows }: TheirCell,
  own: readonly StoredRow[],
  suite: CryptoSuite,
): DifferingRow | undefined {
  for (let place = 0; place < Math.max(rows.length, own.length); place++) {
    const [theirs, ours] = [rows[place], own[place]]
    const fields = differing(theirs && shownFields(theirs, suite), ours && shownFields(ours, suite))
    if (fields.length > 0) return { table, key, side: 'both wrote it', fields, transactions: [] }
  }
  return undefined
}

function onlyTheirs(
  { table, key }: Pick<TheirCell, 'table' | 'key'>,
  rows: readonly StoredRow[],
  suite: CryptoSuite,
): DifferingRow {
  const [first] = rows
  const fields = differing(first && shownFields(first, suite), undefined)
  return { table, key, side: 'only the group wrote it', fields, transactions: [] }
}

function transactionsOf(
  { transactions }: ExecutionDifference,
  { rows }: ReportedCell,
): DifferingRow['transactions'] {
  return (rows[0]?.transactions ?? []).map((index) => ({
    index,
    hash: transactions[index] ?? '',
  }))
}
