import type { HashText, NodeId } from '../primitives.ts'

/** One field with different values in the group and on this node; `null` for a missing field. */
export interface DifferingField {
  readonly field: string
  readonly expected: string | null
  readonly own: string | null
}

/** Position and hash of a transaction. */
export interface PlacedTransaction {
  readonly index: number
  readonly hash: HashText
}

/** A received receipt that differs from the one computed here. */
export interface DifferingReceipt {
  readonly transaction: PlacedTransaction
  readonly fields: readonly DifferingField[]
}

/**
 * A row that this node computed, from a table that is part of the state root. Values have the form of {@link
 * DifferingRow}.
 */
export interface WrittenRow {
  readonly table: string
  readonly key: string
  /** Position among the written rows of its key. */
  readonly place: number
  readonly fields: Readonly<Record<string, string>>
  readonly isRemoved: boolean
  /** Positions of the transactions that wrote this key. */
  readonly transactions: readonly number[]
}

/**
 * The first different row, in the order of the transactions that wrote it here. Printable values are text, others `0x`
 * and hex digits.
 */
export interface DifferingRow {
  readonly table: string
  readonly key: string
  readonly side: 'both wrote it' | 'only the group wrote it' | 'only this node wrote it'
  readonly fields: readonly DifferingField[]
  /** Transactions that wrote this key here. */
  readonly transactions: readonly PlacedTransaction[]
}

/**
 * Report about a block that a quorum signed but that has another result on this node. Contains only plain values, so
 * that it can be a JSON file and an answer of JSON-RPC.
 */
export interface ExecutionDifference {
  readonly code: 'SYNC_EXECUTION_DIFFERS'
  readonly height: number
  /** Time of detection, ms since the Unix epoch. */
  readonly atMs: number
  readonly expectedHash: HashText
  readonly ownHash: HashText
  /** Peer that sent the block. */
  readonly from: NodeId
  /** Roots and gas, including equal ones. */
  readonly header: readonly DifferingField[]
  /** Whether the block arrived with the receipts of its header. */
  readonly hasReceipts: boolean
  readonly receipt: DifferingReceipt | null
  readonly differingReceipts: number
  /** Whether a second, serial execution gave the result of the group. */
  readonly isCausedByLanes: boolean
  readonly row: DifferingRow | null
  readonly differingRows: number
  /** One sentence about the source of the group's rows, or why there are none. */
  readonly rows: string
  /** Hashes of the block's transactions, in order. */
  readonly transactions: readonly HashText[]
  /** Rows that this node computed, by table and key. */
  readonly written: readonly WrittenRow[]
  /** Number of rows that are not in {@link written}. */
  readonly writtenLeftOut: number
  /** File of this report, if it was saved. */
  readonly file?: string
}
