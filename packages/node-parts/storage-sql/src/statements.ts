/**
 * Statements that read and write the rows of chain tables.
 * @module
 */
import { bytesToText, type ByteText, fromHex, textToBytes, to0x } from '@bcos-ts/common'
import { SYSTEM_TABLES, SystemTableName as Name } from '@bcos-ts/protocol/internal'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import type { Cell, Column, ColumnValues, ResultRows, SqlDialect, TableLayout } from './dialect.ts'
import { fits } from './layouts.ts'

/** Keys have up to 255 bytes, and a statement has them twice in hexadecimal digits. */
export const KEYS_PER_STATEMENT = 400
const STATEMENT_LENGTH = 512 * 1024
/** For fewer rows, arrays cost the server more than they save. */
const ARRAY_ROWS_MIN = 16
/** The length that a value adds to a statement besides its bytes. */
const VALUE_WEIGHT = 8
/** A statement has the name of a column three times. In the unit of values, which take two digits for a byte. */
const NAME_WEIGHT = 5

/** Every key of these tables is written once. */
const WRITTEN_ONCE: ReadonlySet<string> = new Set([
  Name.numberToHash,
  Name.txHashToBlock,
  Name.hashToBlock,
  Name.hashToHeader,
  Name.blockToNonces,
])
/** The only row of this implementation in a table of C++ nodes. Its value is not text. */
const COMMIT_PROOF = 'commit_proof'

function isCommitProof(table: ByteText, key: ByteText): boolean {
  return table === Name.currentState && key === COMMIT_PROOF
}

export interface PlannedWrite {
  readonly key: ByteText
  readonly rows: readonly StoredRow[]
  /** `undefined` for a complete list, which replaces the rows of the key. Otherwise whether a committed row changed. */
  readonly isRaised: boolean | undefined
}

type KeyRows = Pick<PlannedWrite, 'key' | 'rows'>

export function canHoldKey({ name, key: column }: TableLayout, key: ByteText): boolean {
  // The unique index of the catalogue in MySQL ignores spaces at the end.
  return fits(key, column) && !(name === Name.tables && key.endsWith(' '))
}

/**
 * Whether the columns of a table can contain the rows of a key, so that they are read back as they are. Then their ids
 * are added to `owners`, which has the key of each id.
 */
export function canHold(
  layout: TableLayout,
  { key, rows }: KeyRows,
  limits: { readonly valueBytesMax: number; readonly owners: Map<number, ByteText> },
): boolean {
  const { name, key: keyColumn, values } = layout
  const { valueBytesMax, owners } = limits
  if (!canHoldKey(layout, key)) return false
  const isPossible = rows.every(({ id, fields }, index) => {
    if (id <= (rows[index - 1]?.id ?? -1) || (owners.get(id) ?? key) !== key) return false
    if (fields.get(keyColumn.field) !== key) return false
    let found = 1
    let length = 0
    for (const column of values) {
      const value = fields.get(column.field)
      length += NAME_WEIGHT * column.sql.length
      if (value === undefined) continue
      found += 1
      length += value.length
      if (!fits(value, column) && !isCommitProof(name, key)) return false
    }
    return found === fields.size && length <= valueBytesMax
  })
  if (isPossible) for (const { id } of rows) owners.set(id, key)
  return isPossible
}

export interface TableWrites {
  readonly writes: readonly PlannedWrite[]
  readonly blockNumber: number
  /** The highest id before the block. Without it, a complete list first removes all rows of its key. */
  readonly lastId: number | undefined
}

export function* writeStatements(
  dialect: SqlDialect,
  layout: TableLayout,
  { writes, blockNumber, lastId }: TableWrites,
): Generator<string> {
  const lists = writes.filter(({ isRaised }) => isRaised === undefined)
  if (lastId === undefined) yield* removeStatements(dialect, layout, lists)
  else if (!WRITTEN_ONCE.has(layout.name)) {
    // A list that begins with a new row replaces all earlier ones. Other lists contain all earlier rows.
    const replaced = lists.filter(({ rows: [first] }) => first === undefined || first.id > lastId)
    yield* removeStatements(dialect, layout, replaced)
  }
  const raised = writes.filter(({ isRaised }) => isRaised === true)
  for (const isKey of conditions(dialect, layout, raised)) {
    yield `UPDATE ${layout.sql} SET _num_=${blockNumber} WHERE ${isKey}`
  }
  const end = dialect.replacing('_id_', namesOf(layout))
  for (const insert of inserts(dialect, layout, writes)) yield insert + end
}

/** Inserts rows, unless their id is in use. */
export function* copyStatements(
  dialect: SqlDialect,
  layout: TableLayout,
  writes: readonly KeyRows[],
): Generator<string> {
  for (const insert of inserts(dialect, layout, writes)) yield insert + dialect.keeping
}

/** Removes all rows of some keys. */
export function* removeStatements(
  dialect: SqlDialect,
  layout: TableLayout,
  writes: readonly KeyRows[],
): Generator<string> {
  for (const isKey of conditions(dialect, layout, writes)) {
    yield `DELETE FROM ${layout.sql} WHERE ${isKey}`
  }
}

/** Reads the rows with some ids, without their values. */
export function* ownersStatements(
  { sql, key }: TableLayout,
  ids: readonly number[],
): Generator<string> {
  for (const list of portions(ids.map(String))) {
    yield `SELECT _id_,_num_,_status_,${key.sql} FROM ${sql} WHERE _id_ IN (${list})`
  }
}

function* conditions(
  dialect: SqlDialect,
  layout: TableLayout,
  writes: readonly KeyRows[],
): Generator<string> {
  for (const some of slices(writes, KEYS_PER_STATEMENT)) {
    const keys = some.map(({ key }) => dialect.text(key))
    yield dialect.isExactly(layout.key.sql, keys)
  }
}

function namesOf({ key, values }: TableLayout): readonly string[] {
  return ['_num_', '_status_', key.sql, ...values.map(({ sql }) => sql)]
}

function* inserts(
  dialect: SqlDialect,
  layout: TableLayout,
  writes: readonly KeyRows[],
): Generator<string> {
  const start = `INSERT INTO ${layout.sql} (_id_,${namesOf(layout).join()}) `
  const { selectFromArrays } = dialect
  if (selectFromArrays === undefined || writes.length < ARRAY_ROWS_MIN) {
    for (const rows of portions(literalRows(dialect, layout, writes)))
      yield `${start}VALUES ${rows}`
    return
  }
  for (const rows of rowPortions(layout, writes)) {
    yield start + selectFromArrays(columnValues(layout, rows))
  }
}

/** `canHold` has checked that each row has its key as a field. */
function* rowPortions(
  { values }: TableLayout,
  writes: readonly KeyRows[],
): Generator<readonly StoredRow[]> {
  let portion: StoredRow[] = []
  let length = 0
  for (const { rows } of writes) {
    for (const row of rows) {
      let own = VALUE_WEIGHT * values.length
      for (const value of row.fields.values()) own += VALUE_WEIGHT + 2 * value.length
      if (portion.length > 0 && length + own > STATEMENT_LENGTH) {
        yield portion
        portion = []
        length = 0
      }
      portion.push(row)
      length += own
    }
  }
  if (portion.length > 0) yield portion
}

function columnValues(
  { name, key, values }: TableLayout,
  rows: readonly StoredRow[],
): readonly ColumnValues[] {
  const keys = rows.map(({ fields }) => fields.get(key.field) ?? '')
  return [
    { holds: 'integer', values: rows.map(({ id }) => id) },
    { holds: 'integer', values: rows.map(({ blockNumber }) => blockNumber) },
    { holds: 'integer', values: rows.map(({ isRemoved }) => (isRemoved ? 1 : 0)) },
    { holds: key.holds, values: keys },
    ...values.map((column) => ({
      holds: column.holds,
      values: rows.map((row, at) => cellOf(row, column, isCommitProof(name, keys[at]!))),
    })),
  ]
}

function cellOf({ fields }: StoredRow, { field, isHex }: Column, isProof: boolean): Cell {
  const value = fields.get(field)
  if (value === undefined) return null
  return isHex || isProof ? to0x(textToBytes(value)) : value
}

function* literalRows(
  dialect: SqlDialect,
  { name, key: keyColumn, values }: TableLayout,
  writes: readonly KeyRows[],
): Generator<string> {
  for (const { key, rows } of writes) {
    const isProof = isCommitProof(name, key)
    const keyLiteral = literal(dialect, keyColumn, key)
    for (const row of rows) {
      let text = `(${row.id},${row.blockNumber},${row.isRemoved ? 1 : 0},${keyLiteral}`
      for (const column of values) {
        const cell = cellOf(row, column, isProof)
        text += cell === null ? ',NULL' : `,${literal(dialect, column, cell)}`
      }
      yield `${text})`
    }
  }
}

function literal(dialect: SqlDialect, { holds }: Column, value: ByteText): string {
  return holds === 'bytes' ? dialect.bytes(value) : dialect.text(value)
}

export function* slices<T>(items: readonly T[], count: number): Generator<readonly T[]> {
  for (let at = 0; at < items.length; at += count) yield items.slice(at, at + count)
}

/** Joins items to texts of limited length. */
export function* portions(items: Iterable<string>, separator = ','): Generator<string> {
  let portion: string[] = []
  let length = 0
  for (const item of items) {
    if (portion.length > 0 && length + item.length > STATEMENT_LENGTH) {
      yield portion.join(separator)
      portion = []
      length = 0
    }
    portion.push(item)
    length += item.length
  }
  if (portion.length > 0) yield portion.join(separator)
}

/**
 * Reads the rows of some keys. The collation of the server can add rows of other keys. They are not ordered, because
 * servers would read a whole table in the order of its ids instead of using the index.
 */
export function readStatement(
  dialect: SqlDialect,
  { sql, key, values }: TableLayout,
  keys: readonly ByteText[],
): string {
  const columns = [key, ...values].map((column) => column.sql)
  const literals = keys.map((one) => dialect.text(one))
  return `SELECT _id_,_num_,_status_,${columns.join()} FROM ${sql} WHERE ${key.sql} IN (${literals.join()})`
}

/** Rows of a result by their exact key. */
export function rowsByKey(layout: TableLayout, result: ResultRows): Map<ByteText, StoredRow[]> {
  const columns = [layout.key, ...layout.values]
  const found = new Map<ByteText, StoredRow[]>()
  for (const [id, blockNumber, status, ...cells] of result) {
    const key = cells[0] ?? ''
    // C++ nodes describe their system tables in the catalogue of MySQL, and only there.
    if (layout.name === Name.tables && SYSTEM_TABLES.has(key)) continue
    const row: StoredRow = {
      id: Number(id),
      blockNumber: Number(blockNumber),
      isRemoved: status !== '0' && status !== null,
      fields: fieldsOf(columns, cells, isCommitProof(layout.name, key)),
    }
    const ofKey = found.get(key)
    if (ofKey === undefined) found.set(key, [row])
    else ofKey.push(row)
  }
  for (const rows of found.values()) if (rows.length > 1) rows.sort((a, b) => a.id - b.id)
  return found
}

function fieldsOf(
  columns: readonly Column[],
  cells: readonly Cell[],
  isProof: boolean,
): Map<string, ByteText> {
  const fields = new Map<string, ByteText>()
  for (const [index, { field, isHex }] of columns.entries()) {
    const cell = cells[index]
    if (cell === null || cell === undefined) continue
    const isEncoded = isHex || (isProof && index > 0)
    fields.set(field, isEncoded ? bytesToText(fromHex(cell)) : cell)
  }
  return fields
}
