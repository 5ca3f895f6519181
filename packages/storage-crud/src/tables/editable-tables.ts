/**
 * The tables of a block as a program uses them. The ports require a writer, so that no contract can forget the check of
 * permissions.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import type {
  Condition,
  Entry,
  Table,
  TableDefinition,
  TrackedTables,
  Writer,
} from '@bcos-ts/protocol/internal/ports'

/** Which rows of a key a write changes, and whose permission it needs. @default all rows, without a check */
export interface WriteOptions {
  readonly condition?: Condition
  readonly writer?: Writer
}

/** A table whose writes check permissions only when they name a writer. */
export interface EditableTable extends Table {
  insert(key: ByteText, entry: Entry, writer?: Writer): number
  update(key: ByteText, values: Entry, write?: WriteOptions): number
  remove(key: ByteText, write?: WriteOptions): number
}

/** The definition of a table, whose fields may be a list. */
export interface NewTable extends Omit<TableDefinition, 'valueFields'> {
  readonly valueFields: string | readonly string[]
}

/** The result of `createBlockTables`. */
export interface EditableTables extends TrackedTables {
  open(name: string): EditableTable | undefined
  create(definition: NewTable, writer?: Writer): number
  /** For a program, the {@link changeHash}. Once the tables serve contracts, the root of their chain: {@link stateRootOf2x}. */
  stateRoot(): Uint8Array
  /**
   * The hash of what the block changes, for comparing replicas. It covers the names of tables, the places of rows and
   * all lengths, and a rollback leaves no trace in it.
   */
  changeHash(): Uint8Array
  /** The root of FISCO BCOS 2.x, which different changes can share (protocol/state §4). */
  stateRootOf2x(): Uint8Array
}
