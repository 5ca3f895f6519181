/**
 * How often a group takes a snapshot. It reads the whole state, so a large state with few changes skips intervals.
 * @module
 */
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { TableStorage } from '@bcos-ts/protocol/ports'

/** A smaller state is written in seconds. */
const SKIPPING_FROM_ROWS = 1_000_000
/** A snapshot may read this many rows for each transaction since the last one. */
const ROWS_PER_TRANSACTION = 8
/** A new node executes this many transactions in the time that a block itself costs it. */
const TRANSACTIONS_PER_BLOCK = 20
/** The block, its header, its hash and its nonces. */
const ROWS_PER_BLOCK = 4

/** Counters of a chain after one block. They are equal on all members. */
export interface ChainSize {
  readonly height: number
  readonly transactions: number
  /** The id of the last row, also of those that list blocks and transactions. */
  readonly lastRowId: number
}

export function chainSizeOf(storage: Pick<TableStorage, 'select'>, height: number): ChainSize {
  const counter = (key: string): number =>
    Number(storage.select(SystemTableName.currentState, key)[0]?.fields.get('value') ?? 0)
  return {
    height,
    transactions: counter('total_transaction_count'),
    lastRowId: counter('current_id'),
  }
}

/**
 * Whether the block gets a snapshot. A new node needs the same one from several sealers, so this depends on the chain
 * alone. The distance is the interval times a power of two, so that it still meets members that skip nothing.
 */
export function isSnapshotDue(
  { height, transactions, lastRowId }: ChainSize,
  interval: number,
): boolean {
  const rows = lastRowId - transactions - ROWS_PER_BLOCK * height
  const rowsPerBlock = ROWS_PER_TRANSACTION * (transactions / height + TRANSACTIONS_PER_BLOCK)
  if (rows < SKIPPING_FROM_ROWS) return height % interval === 0
  let distance = interval
  while (distance * rowsPerBlock < rows && 2 * distance <= height) distance *= 2
  return height % distance === 0
}
