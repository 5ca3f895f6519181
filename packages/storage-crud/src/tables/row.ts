import type { ByteText } from '@bcos-ts/common'
import type { Entry, StoredRow } from '@bcos-ts/protocol/ports'
import { assertField } from './byte-text.ts'

/** Columns of every table in addition to its declared fields. */
export const IMPLICIT_FIELDS: readonly string[] = ['_id_', '_num_', '_status_']

/**
 * A row in a block. A committed row shares its fields with the storage until it is written. The identity of the object
 * determines whether a row is new, changed or only read.
 */
export class Row implements Entry {
  readonly id: number
  readonly replacesKey: boolean
  /** Whether the row is removed. Removed rows are kept and hashed with their status. */
  isRemoved = false
  /** Whether a reverted transaction has inserted the row. Such a row is neither hashed nor stored nor found. */
  isDiscarded = false
  /** Key of a new or changed row in the block. */
  cell: ByteText | undefined
  /** Whether the row was changed directly, and not by a write to the table, since the table last checked. */
  isEdited = false
  /** Id of a new row at commit. Each insertion assigns one, and the last remains. */
  committedId = 0
  /** The fields of the row. A new row starts without a map, because most entries of an update get one field, and all live as long as their block. */
  #fields: ReadonlyMap<string, ByteText> | undefined
  #onlyName: string | undefined
  #onlyValue: ByteText = ''
  #own: Map<string, ByteText> | undefined
  /** The cached size of the names and values, for which gas, work and limits each ask. */
  #capacity: number | undefined

  constructor(init: {
    readonly id: number
    readonly fields?: ReadonlyMap<string, ByteText>
    readonly replacesKey?: boolean
  }) {
    this.id = init.id
    this.replacesKey = init.replacesKey ?? false
    this.#fields = init.fields
  }

  static of(stored: StoredRow): Row {
    const row = new Row({ id: stored.id, fields: stored.fields })
    row.isRemoved = stored.isRemoved
    return row
  }

  /** The number by which new rows are sorted first, for the state root and for their ids. */
  get rank(): number {
    return this.id
  }

  get(field: string): ByteText | undefined {
    if (this.#fields !== undefined) return this.#fields.get(field)
    return this.#onlyName !== undefined && field === this.#onlyName ? this.#onlyValue : undefined
  }

  set(field: string, value: ByteText): void {
    assertField(value, field)
    this.isEdited = true
    this.write(field, value)
  }

  /** Sets a field as part of a write to the table. */
  write(field: string, value: ByteText): void {
    if (this.#fields === undefined && this.#onlyName === undefined) {
      this.#onlyName = field
      this.#onlyValue = value
      return
    }
    const fields = this.#asMap()
    this.#fields = this.#own ??= copyOf(fields)
    this.#own.set(field, value)
    this.#capacity = undefined
  }

  /** Gives a field an earlier value, or removes it if the row lacked it. */
  revert(field: string, old: ByteText | undefined): void {
    if (old !== undefined) return this.write(field, old)
    const fields = copyOf(this.#asMap())
    fields.delete(field)
    this.restore(fields)
  }

  /** A copy of all fields. */
  snapshot(): ReadonlyMap<string, ByteText> {
    return copyOf(this.#asMap())
  }

  /** Replaces all fields with those of a map, which nothing else may change any more. */
  restore(fields: ReadonlyMap<string, ByteText>): void {
    this.#fields = fields
    this.#capacity = undefined
    this.#own = undefined
  }

  get fieldCount(): number {
    return this.#fields?.size ?? Number(this.#onlyName !== undefined)
  }

  names(): Iterable<string> {
    return this.#fields?.keys() ?? (this.#onlyName === undefined ? [] : [this.#onlyName])
  }

  fields(): readonly (readonly [name: string, value: ByteText])[] {
    return sortedFields(this.#asMap())
  }

  capacity(): number {
    if (this.#fields === undefined) return (this.#onlyName ?? '').length + this.#onlyValue.length
    return (this.#capacity ??= capacityOf(this.#fields))
  }

  /**
   * The row in its stored form. Text that an application wrote into `_id_`, `_num_` or `_status_` is stored next to the internal columns
   * and stays readable. Afterwards the fields belong to the storage, so a later write to this row changes a copy.
   */
  store(id: number, blockNumber: number): StoredRow {
    const fields = this.#asMap()
    this.#own = undefined
    return { id, blockNumber, isRemoved: this.isRemoved, fields }
  }

  #asMap(): ReadonlyMap<string, ByteText> {
    if (this.#fields !== undefined) return this.#fields
    this.#own = new Map()
    if (this.#onlyName !== undefined) this.#own.set(this.#onlyName, this.#onlyValue)
    return (this.#fields = this.#own)
  }
}

/** A new row that a program inserts. It has a rank without sharing an id with a committed row. */
export class RankedRow extends Row {
  readonly #rank: number

  constructor(rank: number, fields: ReadonlyMap<string, ByteText>, replacesKey = false) {
    super({ id: 0, fields, replacesKey })
    this.#rank = rank
  }

  override get rank(): number {
    return this.#rank
  }
}

export function capacityOf(fields: ReadonlyMap<string, ByteText>): number {
  let bytes = 0
  for (const name of fields.keys()) bytes += name.length + fields.get(name)!.length
  return bytes
}

/** The fields of a row in ascending order of their names. */
export function sortedFields(
  fields: ReadonlyMap<string, ByteText>,
): readonly (readonly [name: string, value: ByteText])[] {
  return sortedNames(fields.keys()).map((name) => [name, fields.get(name) ?? ''])
}

export function sortedNames(given: Iterable<string>): readonly string[] {
  const names = [...given]
  if (names.length < 2) return names
  if (names.length > 2) return names.toSorted()
  // Rows of contracts have two fields, and a sort allocates a kilobyte.
  return names[0]! < names[1]! ? names : [names[1]!, names[0]!]
}

/** Copies fields with a loop, because `new Map(fields)` would allocate a pair and an iterator result for each field. */
function copyOf(fields: ReadonlyMap<string, ByteText>): Map<string, ByteText> {
  const copy = new Map<string, ByteText>()
  for (const name of fields.keys()) copy.set(name, fields.get(name) ?? '')
  return copy
}
