import { type ByteText, groupBy, LruMap, textToUtf8, utf8ToText } from '@bcos-ts/common/internal'
import { SYSTEM_TABLES, SystemTableName as Name } from '@bcos-ts/protocol/internal'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import type {
  Column,
  NewTable,
  ResultRows,
  SqlConnection,
  SqlDialect,
  TableLayout,
} from './dialect.ts'
import { isAscii, isValidUtf8, nameInDatabase, OWN } from './names.ts'

const LAYOUTS_KEPT = 50_000
const ABSENT_KEPT = 1000
const TABLES_PER_QUERY = 500
/** No server takes more, and longer statements could exceed its packets. */
const COLUMNS_MAX = 1600
const IMPLICIT: ReadonlySet<string> = new Set(['_id_', '_num_', '_status_', '_hash_'])
/** Tables whose columns hold bytes as hexadecimal digits, if a stored database has them as text. */
const BLOCK_DATA: ReadonlySet<string> = new Set([Name.hashToBlock, Name.blockToNonces])

/** The rows of a table in the catalogue. */
type ReadCatalogue = (table: ByteText, connection: SqlConnection) => Promise<readonly StoredRow[]>

/** The chain tables that exist as tables of the database, with their real columns. */
export class Layouts {
  readonly #dialect: SqlDialect
  readonly #foldsNames: boolean
  readonly #readCatalogue: ReadCatalogue
  readonly #known = new LruMap<ByteText, TableLayout>(LAYOUTS_KEPT)
  /** Tables that do not exist. Emptied when tables are created. */
  readonly #absent = new LruMap<ByteText, true>(ABSENT_KEPT)
  #creations = 0
  /** Fields of new tables, which are not in the catalogue of the database yet. */
  #declared: ReadonlyMap<ByteText, readonly ByteText[]> = new Map()

  constructor(
    dialect: SqlDialect,
    {
      foldsNames,
      readCatalogue,
    }: { readonly foldsNames: boolean; readonly readCatalogue: ReadCatalogue },
  ) {
    this.#dialect = dialect
    this.#foldsNames = foldsNames
    this.#readCatalogue = readCatalogue
  }

  /** The layouts of those tables that exist. */
  async of(
    tables: Iterable<ByteText>,
    connection: SqlConnection,
  ): Promise<ReadonlyMap<ByteText, TableLayout>> {
    const found = new Map<ByteText, TableLayout>()
    const missing = new Map<ByteText, ByteText>()
    for (const table of new Set(tables)) {
      const known = this.#known.get(table)
      if (known !== undefined) found.set(table, known)
      else if (this.#absent.get(table) === undefined) {
        missing.set(utf8ToText(this.#tableName(table)), table)
      }
    }
    const all = [...missing]
    for (let at = 0; at < all.length; at += TABLES_PER_QUERY) {
      await this.#find(all.slice(at, at + TABLES_PER_QUERY), connection, found)
    }
    return found
  }

  async #find(
    missing: readonly (readonly [name: ByteText, table: ByteText])[],
    connection: SqlConnection,
    found: Map<ByteText, TableLayout>,
  ): Promise<void> {
    const creations = this.#creations
    await connection.assertReadable(missing.map(([name]) => this.#dialect.quote(textToUtf8(name))))
    const names = missing.map(([name]) => this.#dialect.text(name))
    const [columns = []] = await connection.run(this.#dialect.columnsOf(names))
    const byTable = groupBy(columns, ([owner]) => owner)
    for (const [name, table] of missing) {
      const ofTable = byTable.get(name) ?? []
      if (ofTable.length === 0) {
        // It may have been created in the meantime.
        if (creations === this.#creations) this.#absent.set(table, true)
        continue
      }
      const layout = await this.#layoutOf(table, ofTable, connection)
      this.#known.set(table, layout)
      found.set(table, layout)
    }
  }

  async #layoutOf(
    table: ByteText,
    columns: ResultRows,
    connection: SqlConnection,
  ): Promise<TableLayout> {
    const hasShortNames = columns.some(([, name]) => name?.startsWith(OWN))
    const fields = hasShortNames ? await this.#fieldsOf(table, connection) : []
    const fieldOf = new Map(fields.map((field) => [this.#columnName(field), field]))
    const [key, ...values] = columns
      .filter(([, name]) => !IMPLICIT.has(name ?? ''))
      .map(([, column, type, length, charset]): Column => {
        const name = textToUtf8(column ?? '')
        const holds = this.#dialect.holds(type ?? '', charset ?? '')
        return {
          field: fieldOf.get(name) ?? utf8ToText(this.#dialect.originalOf(name)),
          sql: this.#dialect.quote(name),
          holds,
          bytesMax: length === null || length === undefined ? Infinity : Number(length),
          isHex: holds !== 'bytes' && BLOCK_DATA.has(table) && name === 'value',
        }
      })
    if (key === undefined) throw new Error(`table ${this.#tableName(table)} has no key column`)
    return { name: table, sql: this.#dialect.quote(this.#tableName(table)), key, values }
  }

  /** Short column names do not show the original ones. */
  async #fieldsOf(table: ByteText, connection: SqlConnection): Promise<readonly ByteText[]> {
    const declared = this.#declared.get(table)
    if (declared !== undefined) return declared
    const [row] = await this.#readCatalogue(table, connection)
    return row === undefined ? [] : declaredFields(row)
  }

  /** Takes the new rows of the catalogue, and returns those of their tables that do not exist. */
  async declare(
    rows: readonly StoredRow[],
    connection: SqlConnection,
  ): Promise<readonly NewTable[]> {
    const declared = new Map(
      rows.map((row) => [row.fields.get('table_name') ?? '', declaredFields(row)]),
    )
    for (const name of SYSTEM_TABLES.keys()) declared.delete(name)
    this.#declared = declared
    // An attempt that did not end can have left a table, whose short column names were unknown so far.
    for (const name of declared.keys()) this.#known.delete(name)
    const existing = await this.of(declared.keys(), connection)
    const quote = (field: ByteText): string => this.#dialect.quote(this.#columnName(field))
    return [...declared]
      .filter(([name, fields]) => !existing.has(name) && fields.length <= COLUMNS_MAX)
      .map(([name, [key = '', ...values]]) => ({
        name,
        sql: this.#dialect.quote(this.#tableName(name)),
        key: quote(key),
        values: values.map(quote),
      }))
  }

  /** Call it after tables were created. */
  created(): void {
    this.#creations += 1
    this.#absent.clear()
  }

  #columnName(field: ByteText): string {
    const { nameLengthMax, nameOf, reservedColumns } = this.#dialect
    const isReserved = IMPLICIT.has(field) || reservedColumns.test(field)
    return nameInDatabase(field, { nameLengthMax, nameOf: isReserved ? () => undefined : nameOf })
  }

  #tableName(table: ByteText): string {
    const { nameLengthMax, nameOf } = this.#dialect
    return nameInDatabase(table, {
      nameLengthMax,
      nameOf: (original) =>
        this.#foldsNames && original !== original.toLowerCase() ? undefined : nameOf(original),
    })
  }
}

function declaredFields({ fields }: StoredRow): readonly ByteText[] {
  return [fields.get('key_field') ?? '', ...(fields.get('value_field') ?? '').split(',')]
}

/** Whether a column can contain a value without a change. */
export function fits(value: ByteText, { holds, bytesMax, isHex }: Column): boolean {
  if (isHex) return 2 * value.length + 2 <= bytesMax
  if (value.length > bytesMax) return false
  if (holds === 'bytes') return true
  if (holds === 'ascii') return isAscii(value)
  return !value.includes('\u0000') && isValidUtf8(value)
}
