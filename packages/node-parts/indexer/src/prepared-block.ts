/**
 * A block in the form that the lists read. An ordinary transaction is only its record.
 * @module
 */
import type { LogEntry } from '@bcos-ts/protocol'
import type { PackedChanges } from '@bcos-ts/protocol/internal/cells'
import type { ChangedRow } from '@bcos-ts/protocol/ports'
import type { SourceBlock } from './block-source.ts'
import { type Registering, registeringOf } from './lists/registrations.ts'
import { type TransactionRecords, transactionRecords } from './lists/transactions.ts'

export interface PreparedBlock
  extends TransactionRecords, Pick<SourceBlock, 'number' | 'hash' | 'time'> {
  readonly parentHash: SourceBlock['parentHash']
  readonly hasCoin: boolean
  readonly notes: SourceBlock['notes']
  readonly lacks: SourceBlock['lacks']
  /** One list for each transaction. */
  readonly logs: readonly (readonly LogEntry[])[]
  /** By the position of the transaction. */
  readonly registering: ReadonlyMap<number, Registering>
  readonly rows: readonly ChangedRow[] | PackedChanges | undefined
}

/** Not a member, so that a copy of a block with other rows does not have them. */
const packedRows = new WeakMap<SourceBlock, PackedChanges>()

/** The index reads `packed`. Only other readers of the block's `rows` cause the call of `read`. */
export function withPackedRows(
  block: SourceBlock,
  packed: PackedChanges,
  read: () => SourceBlock['rows'],
): SourceBlock {
  let rows: SourceBlock['rows']
  const lazy = {
    ...block,
    get rows() {
      return (rows ??= read())
    },
  }
  packedRows.set(lazy, packed)
  return lazy
}

export function prepareBlock(block: SourceBlock): PreparedBlock {
  const { number, hash, parentHash, time, hasCoin = false, notes, lacks } = block
  return {
    number,
    hash,
    parentHash,
    time,
    hasCoin,
    notes,
    lacks,
    ...transactionRecords(block),
    logs: block.receipts.map(({ logs }) => logs),
    registering: registeringOf(block),
    rows: packedRows.get(block) ?? block.rows,
  }
}
