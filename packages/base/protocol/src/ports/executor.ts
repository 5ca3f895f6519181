import type { ByteText } from '@bcos-ts/common'
import type { Block, BlockHeader } from '../block.ts'
import type { Address } from '../primitives.ts'
import type { Transaction } from '../transaction.ts'
import type { Deadline } from './deadline.ts'
import type { Defect } from './defects.ts'
import type { StateTables } from './state-tables.ts'

/** An executed block and its changes. */
export interface ExecutedBlock {
  /** Block with receipts. Its header contains state root, db hash and receipts root. */
  readonly block: Block
  /** Hash of the executed header, 32 bytes. */
  readonly hash: Uint8Array
  readonly tables: StateTables
  /** ASCII text for the index: what execution saw and no receipt shows. It is outside every hash. */
  readonly notes?: string | undefined
}

/** A read-only message call (protocol/transactions §6). */
export interface CallRequest {
  readonly from: Address
  /** Default: the zero address. */
  readonly to: Address | undefined
  readonly value: bigint
  readonly data: Uint8Array
}

/** Outcome of a call that stores nothing. `status` is that of a receipt. */
export interface CallResult {
  readonly status: number
  readonly output: Uint8Array
  /** The block whose state the call has read. A call on another thread names it, because blocks are committed meanwhile. */
  readonly blockNumber?: number
}

/** An execution for inspection. */
export interface BlockTrace {
  readonly executed: ExecutedBlock
  /** Writes of each transaction, by position. */
  readonly written: readonly (readonly { readonly table: string; readonly key: ByteText }[])[]
}

/** Consecutive transactions of a block. */
export interface BlockSegment {
  readonly start: number
  /** Exclusive. */
  readonly end: number
  /** Transactions that depend on each other, by position. Units are independent. `undefined`: executed in order. */
  readonly units: readonly (readonly number[])[] | undefined
}

/** Limits on one execution of a block. */
export interface ExecutionOptions {
  /**
   * Throws `EXECUTOR_WORK_LIMIT`, with a {@link WorkExcess} as its details, when the block needs too much work, and
   * `EXECUTOR_UNSAFE_TRANSACTION`, with an {@link UnsafeTransaction}, for one that sealers refuse. Only for proposals:
   * a committed block is always executed to its end. @default false
   */
  readonly isWorkLimited?: boolean
  /**
   * With `isWorkLimited`: the time that a transaction may take beyond what its work explains, ms. A slower one is ended,
   * also in native code, and has the hazard `timeout`. @default no limit
   */
  readonly timeLimitMs?: number | undefined
  /** With `isWorkLimited`, also refuses a transaction that would end a C++ node. */
  readonly hasCppMembers?: boolean
  /** With `isWorkLimited`, refuses these hazards although the settings of the executor tolerate them. */
  readonly refused?: readonly Hazard[] | undefined
  /** Follows the work of a block whose work is limited. */
  readonly watch?: WorkWatch
  /**
   * With `isWorkLimited`, gets the position of each transaction that calls an address without a contract, or asks for its
   * code. The block is then executed serially. It is not called in a group with the extension `ethereum`.
   */
  readonly onMissingContract?: ((index: number) => void) | undefined
}

/** Learns the work of each transaction while it runs, and can end the block. */
export interface WorkWatch {
  /** Time after which lanes leave their transactions to the block, ms. 0: no limit. */
  readonly laneMs: number
  /** The execution starts, or starts again with rows that were missing. */
  startPass(): void
  /** The next transaction starts, or its result is taken from a lane. */
  begin(index: number, isOfLane: boolean): void
  /**
   * Its work, new tables and stored bytes so far. `ahead` is the part of that work which may not be done yet. A result ends the
   * execution with `EXECUTOR_WORK_LIMIT` for the block: it is the number of transactions that may stay.
   */
  note(work: number, tables: number, bytes: number, ahead: number): number | undefined
}

/** What the committed state says about a transaction that can run. */
export interface SenderStanding {
  /** In a closed group: the member for which its sender writes. */
  readonly member?: string
  /** It administers the group or keeps it running, and its sender may do that. */
  readonly isVote?: boolean
  /** The least that a 2.x transaction pays, in wei or in account gas. */
  readonly fee?: bigint
}

/**
 * Why sealers refuse a valid transaction. `undoneWrites`: a refused CREATE has undone earlier writes, and the transaction
 * went on. `indirectAdministration`: a contract has administered the group with the rights of the signer.
 * `endsCppNodes`: the group has C++ members, and a call of a native contract would end them. `foreignRow`: a contract has
 * changed a row through an entry, although it may not write its table. The others are defects.
 */
export type Hazard =
  | 'undoneWrites'
  | 'indirectAdministration'
  | 'endsCppNodes'
  | 'foreignRow'
  | Defect

/** The first transaction of a block that sealers refuse. */
export type UnsafeTransaction = { readonly index: number; readonly hazard: Hazard }

/** Where a block exceeds the limit of work. The transactions before `index` are within it. */
export type WorkExcess = {
  /** `transaction`: this one needs too much. `block`: the earlier ones have used up the work of the block. */
  readonly scope: 'transaction' | 'block'
  readonly index: number
  readonly limit: number
}

/**
 * Executes blocks on the committed state, synchronously: an `await` for each row would cost more than reading it.
 * Throws `EXECUTOR_WRONG_PARENT` for a block that is not the next one.
 */
export interface BlockExecutor {
  /**
   * Ignores the roots in the given header; the caller compares them. Throws `EXECUTOR_INVALID_BLOCK` when the block
   * cannot be executed.
   */
  execute(block: Block, options?: ExecutionOptions): ExecutedBlock
  /** For a pool: a refusal if the sender may not write, or cannot pay in addition to the `reserved` fees. */
  standingOf(
    transaction: Transaction,
    sender: Address,
    reserved: bigint,
  ): SenderStanding | { readonly status: number; readonly reason: string }
  /** Executes serially and records the writes of each transaction. Slower, for reports. */
  trace(block: Block): BlockTrace
  /** Which transactions can run at the same time, by the conflict keys that contracts declare now. */
  segments(block: Block): readonly BlockSegment[]
  /**
   * Executes on the state after the latest block, with the environment of that block. Errors of `deadline` are
   * rethrown.
   */
  call(request: CallRequest, deadline?: Deadline): CallResult
  /** Cheaper for many calls, each of which sees the writes of the earlier ones. Valid until one throws, or the turn ends. */
  openCalls(deadline?: Deadline): (request: CallRequest) => CallResult
}

/** Chain data that an executor reads in addition to its tables. */
export interface ChainHead {
  /** The latest committed header. */
  head(): BlockHeader
  /** Hash of a committed block, 32 bytes. */
  hashOf(number: number): Uint8Array | undefined
}
