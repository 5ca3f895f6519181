import type { ByteText } from '@bcos-ts/common'
import { isOrdinaryField } from '@bcos-ts/protocol/internal/conditions'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import type { Row } from './row.ts'

/** How transactions have used a cell, as bits. */
export const Use = { read: 1, written: 2, summed: 4 } as const

/** The name of a table, and the names of its key field and value field. */
export interface TableShape {
  readonly name: string
  readonly keyField: string
  /** The only value field; `undefined` for a table without plain cells. */
  readonly valueField: string | undefined
}

/** The shape of a table. Only a table of the state with one value field has plain cells. */
export function shapeOf({
  name,
  keyField,
  valueFields,
  isHashed,
}: Pick<TableShape, 'name' | 'keyField'> & {
  readonly valueFields: readonly string[]
  readonly isHashed: boolean
}): TableShape {
  const [field = ''] = valueFields
  const hasTwoFields = valueFields.length === 1 && field !== keyField
  const isOfState = isHashed && isOrdinaryField(field) && isOrdinaryField(keyField)
  const isPlain = hasTwoFields && isOfState && !name.startsWith('_sys_')
  return { name, keyField, valueField: isPlain ? field : undefined }
}

/**
 * One key of one table in a block. It is *plain* while it has one committed row with one value, and the block has only
 * read or replaced that value. A plain cell needs no rows. Contract storage, DagTransfer and user tables with one value field consist of such cells.
 */
export class Cell {
  readonly table: TableShape
  readonly key: ByteText
  /** How transactions have used the cell, as bits of {@link Use}. */
  use = 0
  /** Position of the last transaction that has written the cell, or else of the first that has read it. */
  user = 0
  /** The rows before the block. `undefined` while the cell is plain or unread. */
  committed: readonly StoredRow[] | undefined = undefined
  /** The row that takes over the value of a changed cell when the cell stops being plain. */
  row: Row | undefined = undefined
  /** Whether the cell is plain. The members below have a meaning only while this is `true`. */
  isPlain = false
  /** Whether the block has written the cell. It stays `true` after a rollback, as it does for a row. */
  isChanged = false
  id = 0
  blockBefore = 0
  /** Whether the key field precedes the value field in the storage. */
  isKeyFirst = false
  before: ByteText = ''
  value: ByteText = ''

  constructor(table: TableShape, key: ByteText) {
    this.table = table
    this.key = key
  }

  get(field: string): ByteText | undefined {
    if (field === this.table.valueField) return this.value
    return field === this.table.keyField ? this.key : undefined
  }

  /** Restores a value in a rollback. */
  write(field: string, value: ByteText): void {
    this.value = value
    this.row?.write(field, value)
  }

  loadPlain(id: number, blockNumber: number, isKeyFirst: boolean, value: ByteText): void {
    this.isPlain = true
    this.id = id
    this.blockBefore = blockNumber
    this.isKeyFirst = isKeyFirst
    this.before = this.value = value
  }

  load(rows: readonly StoredRow[]): void {
    const { keyField, valueField = '' } = this.table
    const row = rows.length === 1 ? rows[0] : undefined
    const isSimple = row?.isRemoved === false && row.id > 0 && row.fields.size === 2
    const value = isSimple ? row.fields.get(valueField) : undefined
    if (value === undefined || row?.fields.get(keyField) !== this.key) this.committed = rows
    else this.loadPlain(row.id, row.blockNumber, row.fields.keys().next().value === keyField, value)
  }

  /** The row of a plain cell before the block. */
  rowBefore(): StoredRow {
    const { keyField, valueField = '' } = this.table
    const fields = new Map<string, ByteText>()
    if (this.isKeyFirst) fields.set(keyField, this.key).set(valueField, this.before)
    else fields.set(valueField, this.before).set(keyField, this.key)
    return { id: this.id, blockNumber: this.blockBefore, isRemoved: false, fields }
  }

  /** Size of the names and values of a plain cell. A changed one counts with its old and its new row. */
  capacity(): number {
    return this.capacityWith(this.before) + (this.isChanged ? this.capacityWith(this.value) : 0)
  }

  /** Size of the names and values of the cell's row, if it had this value. */
  capacityWith(value: ByteText): number {
    const { keyField, valueField = '' } = this.table
    return keyField.length + valueField.length + this.key.length + value.length
  }
}
