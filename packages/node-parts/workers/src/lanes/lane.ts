/**
 * Messages between a node and its execution threads.
 * @module
 */
import type { Inspection, InspectionResult } from '@bcos-ts/executor/internal'
import type { BlockHeader, VersionRules } from '@bcos-ts/protocol'
import type { LentCells } from '@bcos-ts/protocol/internal/cells'
import type { NextPlace, SoloResult } from '@bcos-ts/protocol/internal/parts'
import type { CallRequest, CallResult, SuiteName, TableKey } from '@bcos-ts/protocol/internal/ports'

/** Initial data of a thread. */
export interface LaneThreadData {
  readonly suiteName: SuiteName
  /** URL of the module with the own parts of the node. */
  readonly parts?: string | undefined
  /** Path of the database, which the node has opened for its threads. */
  readonly path: string
  /** Of an encrypted database. */
  readonly dataKey?: Uint8Array | undefined
  readonly isFreeStorage: boolean
  /** `tx_execute.evm`. @default 'built-in' */
  readonly evm?: 'built-in' | 'ethereumjs' | undefined
  /** @default those of 2.9 */
  readonly rules?: VersionRules | undefined
}

/** The latest block, for a read-only call. */
export interface CallState {
  /** With its sealer too, for COINBASE. */
  readonly header: Pick<BlockHeader, 'number' | 'timestamp' | 'gasLimit'>
  readonly hash: Uint8Array
}

/** An expensive read-only call. */
export interface CallJob {
  readonly request: CallRequest
  readonly state: CallState
  readonly limitMs: number
  /** @default 128 */
  readonly memoryMiB?: number | undefined
}

/** The solo run of an encoded transaction. */
export interface SoloJob extends NextPlace {
  readonly raw: Uint8Array
  readonly timeLimitMs: number
}

/** What a call has read, if the rows are on a database server. */
export interface RemoteReads {
  readonly reads?: number | undefined
  /** Keys that were not in the cache of the thread. */
  readonly missed?: readonly TableKey[] | undefined
}

export type CallAnswer<TResult = CallResult> =
  | ({ readonly type: 'done'; readonly result: TResult; readonly ms: number } & RemoteReads)
  /** The state belongs to another block by now. */
  | { readonly type: 'overtaken' }
  | { readonly type: 'tooLong' }

/** The functions of a thread that executes. */
export interface Lane {
  /** Executes units of a job until none is left, and returns its report. */
  run(job: Uint8Array, units: Int32Array, cells?: LentCells): Uint8Array
  call(job: CallJob): CallAnswer
}

/** The threads of `openLane` have these functions too. */
export interface InspectingLane extends Lane {
  inspect(job: Inspection, limitMs: number, memoryMiB?: number): CallAnswer<InspectionResult>
  runSolo(job: SoloJob): CallAnswer<SoloResult>
  /** Brings rows of a database server into the cache of this thread. */
  prefetch(keys: readonly TableKey[], limitMs: number): CallAnswer<void>
  /** The id of the thread on Linux, which gives each thread its own priority. */
  systemId(): number | undefined
}

/** Memory that all lanes of a job share: the next unit, and the number of units. */
export function sharedUnits(count: number): Int32Array {
  const units = new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT))
  units[1] = count
  return units
}

/** The next unit; `undefined` when none is left. */
export function takeUnit(units: Int32Array): number | undefined {
  const unit = Atomics.add(units, 0, 1)
  return unit < (units[1] ?? 0) ? unit : undefined
}
