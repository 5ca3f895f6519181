import type { ByteText } from '@bcos-ts/common'
import { InvalidArgumentError } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import {
  type Condition,
  type Entry,
  NOT_AUTHORIZED,
  type Writer,
} from '@bcos-ts/protocol/internal/ports'
import { NotAuthorizedError, RevertedTableError } from '../errors.ts'
import type { BlockTable } from './block-table.ts'
import { assertPlace } from './byte-text.ts'
import type { ChangeLog } from './change-log.ts'
import type { EditableTable, WriteOptions } from './editable-tables.ts'
import { ProgramEntry } from './program-entry.ts'
import type { Row } from './row.ts'
import { asCondition, asRow, assertWriteOptions } from './table-arguments.ts'

/**
 * A table as a program gets it: each call does what it says, or is refused. Contracts get the table inside, which has the
 * oddities of 2.x and none of this work.
 */
export class ProgramTable implements EditableTable {
  readonly name: string
  readonly keyField: string
  readonly valueFields: readonly string[]
  readonly accessList: readonly Address[]
  readonly #table: BlockTable
  readonly #log: ChangeLog

  constructor(table: BlockTable, log: ChangeLog) {
    this.name = table.name
    this.keyField = table.keyField
    this.valueFields = table.valueFields
    this.accessList = table.accessList
    this.#table = table
    this.#log = log
  }

  /** The wrapped table, for reads. */
  readable(): BlockTable {
    return this.#table
  }

  /** The wrapped table, for writes. Throws `STATE_FINISHED` or `STATE_REVERTED_TABLE` if no later block would see a write. */
  writable(): BlockTable {
    this.#log.assertUnfinished()
    if (this.#table.isClosed) throw new RevertedTableError(this.name)
    return this.#table
  }

  isAuthorized(writer: Writer): boolean {
    return this.#table.isAuthorized(writer)
  }

  select(key: ByteText, condition?: Condition): readonly Entry[] {
    const rows = this.#table.select(key, this.#checked(key, condition, 'read'))
    return this.#log.servesProgram ? rows.map((row) => new ProgramEntry(row, this.#log)) : rows
  }

  first(key: ByteText): Pick<Entry, 'get'> | undefined {
    return this.#table.first(key)
  }

  insert(key: ByteText, entry: Entry, writer?: Writer): number {
    const table = this.writable()
    if (!this.#admits(writer)) return NOT_AUTHORIZED
    return this.#use(entry, (row) => table.insert(key, row, writer))
  }

  update(key: ByteText, values: Entry, write: WriteOptions = {}, surplus?: never): number {
    const table = this.writable()
    if (this.#log.checksArguments) assertWriteOptions(write, surplus)
    return this.#use(values, (row) => {
      if (!this.#admits(write.writer)) return NOT_AUTHORIZED
      // An entry that was selected or inserted has its former key, which the program has not asked to write.
      if (values instanceof ProgramEntry) this.#assertKey(key, values.edited(this.keyField))
      return table.update(key, row, this.#options(key, write))
    })
  }

  updateField(key: ByteText, field: string, value: ByteText, writer?: Writer): number {
    if (field === this.keyField) this.#assertKey(key, value)
    const table = this.writable()
    return this.#admits(writer) ? table.updateField(key, field, value, writer) : NOT_AUTHORIZED
  }

  remove(key: ByteText, write: WriteOptions = {}, surplus?: never): number {
    const table = this.writable()
    if (this.#log.checksArguments) assertWriteOptions(write, surplus)
    if (!this.#admits(write.writer)) return NOT_AUTHORIZED
    return table.remove(key, this.#options(key, write))
  }

  /**
   * Whether a writer has permission. A program without it gets `STATE_NOT_AUTHORIZED`, because it could overlook the result code that a
   * contract gets.
   */
  #admits(writer: Writer): boolean {
    if (this.#table.isAuthorized(writer)) return true
    if (this.#log.servesProgram) throw new NotAuthorizedError(this.name, writer)
    return false
  }

  #use(entry: Entry, write: (values: Row) => number): number {
    const isExact = this.#log.servesProgram && entry instanceof ProgramEntry
    return isExact ? entry.use(this.#log, write) : write(asRow(entry))
  }

  #assertKey(key: ByteText, given: ByteText | undefined): void {
    if (this.#log.servesProgram && given !== undefined && given !== key)
      throw otherKey(this.keyField)
  }

  #options(key: ByteText, write: WriteOptions): WriteOptions {
    const condition = this.#checked(key, write.condition, 'write')
    return condition === undefined ? {} : { condition }
  }

  #checked(
    key: ByteText,
    given: Condition | undefined,
    use: 'read' | 'write',
  ): Condition | undefined {
    const condition = asCondition(given)
    if (condition === undefined || !this.#log.servesProgram) return condition
    assertPlace(this.name, key)
    const target = { keyField: this.keyField, valueFields: this.valueFields, key }
    return use === 'read'
      ? condition.forRead(target)
      : condition.forWrite(target, () => this.#table.select(key))
  }
}

/** The error for values whose key field differs from the key of the write. */
export const otherKey = (keyField: string): InvalidArgumentError =>
  new InvalidArgumentError(
    `the key field ${keyField}`,
    'must equal the key of the call; to move a row, remove it and insert it under the other key',
  )
