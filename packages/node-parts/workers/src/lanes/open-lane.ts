/**
 * Runs on the thread of a lane: reads the committed state, receives jobs, executes units until none is left, and
 * returns the results.
 * @module
 */
import { readlinkSync } from 'node:fs'
import { fromHex, isBcosError } from '@bcos-ts/common'
import type { Served } from '@bcos-ts/common/internal/threads'
import {
  callAt,
  createBlockExecutor,
  type Inspection,
  type InspectionResult,
  type LaneComponents,
  runLaneJob,
} from '@bcos-ts/executor/internal'
import { decodeTransaction, SystemTableName } from '@bcos-ts/protocol/internal'
import type { LentCells } from '@bcos-ts/protocol/internal/cells'
import { runSolo, type SoloResult } from '@bcos-ts/protocol/internal/parts'
import {
  type Deadline,
  type StorageReader,
  type StorageSnapshot,
  type TableKey,
  type TrackedTables,
} from '@bcos-ts/protocol/ports'
import { HistoryReader, type HistoryPlace } from '@bcos-ts/storage-crud/history'
import { createBlockTables, HistoryGapError } from '@bcos-ts/storage-crud/internal'
import { ReadCache } from '@bcos-ts/storage-crud/internal/read-cache'
import { type CallLimits, runWithin, selectWithin } from '../calls/call-limits.ts'
import { withGuessedReads } from '../calls/guessed-reads.ts'
import { inspectUntil, sourceOf } from './inspected-state.ts'
import {
  type CallAnswer,
  type CallJob,
  type InspectingLane,
  type Lane,
  type SoloJob,
  takeUnit,
} from './lane.ts'
import { withCachedSystemRows } from './system-rows.ts'

/** Reading the rows of an embedded database again costs less than following many full blocks. */
const FOLLOWED_KEYS_MAX = 4096

/** The parts of a lane. They must be the same as those of the node's own thread. */
export interface LaneInit {
  readonly reader: StorageReader
  readonly world: Omit<LaneComponents, 'openTables' | 'hashOf'>
  /** Hash function of state roots. */
  readonly stateHash: (message: Uint8Array) => Uint8Array
  /** Without it, only the latest state can be inspected. */
  readonly history?: HistoryPlace | undefined
  /** Whether a read waits for a database server. Calls then guess rows, to read many at once. @default false */
  readonly isRemote?: boolean | undefined
}

/** The functions of a thread for `createThreadLanes` and `openCalls`. Return them from `serveThread`. */
export async function openLane(init: LaneInit): Promise<Served<Lane>> {
  await init.reader.start()
  return new LaneServer(init)
}

/** Another commit came first. The block will be refused in any case. */
class Overtaken extends RangeError {
  override readonly name = 'Overtaken'
  constructor(parentNumber: number) {
    super(`the state is not that of block ${parentNumber}`)
  }
}

class LaneServer implements InspectingLane {
  readonly #init: LaneInit
  readonly #history: HistoryReader | undefined
  readonly #cache: ReadCache
  /** Of the current job. */
  #view: StorageSnapshot | undefined

  constructor(init: LaneInit) {
    this.#init = init
    this.#history = init.history && new HistoryReader(init.history)
    this.#cache = new ReadCache(
      this.#history,
      init.isRemote === true ? Infinity : FOLLOWED_KEYS_MAX,
    )
  }

  run(job: Uint8Array, units: Int32Array, cells?: LentCells): Uint8Array {
    let rows: Pick<StorageSnapshot, 'select'> | undefined
    const rowsOf = (view: StorageSnapshot) => (rows ??= withCachedSystemRows(view))
    const components: LaneComponents = {
      ...this.#init.world,
      openTables: (parentNumber) => this.#openTables(parentNumber, rowsOf, cells),
      hashOf: (number) => this.#hashOf(number),
    }
    try {
      // Copied, because the first transfer of a buffer slows every typed array of a thread down.
      return runLaneJob(job, components, () => takeUnit(units))
    } finally {
      this.#closeView()
    }
  }

  call({ request, state: { header, hash }, ...limits }: CallJob): CallAnswer {
    return this.#guessing(limits, (deadline) => ({
      ...callAt(request, this.#init.world, {
        header,
        tables: this.#openTables(header.number, (view) => this.#rowsOf(view, deadline)),
        parentHash: hash,
        hashOf: (number) => this.#hashOf(number),
        deadline,
      }),
      blockNumber: header.number,
    }))
  }

  #rowsOf(view: StorageSnapshot, deadline: Deadline): Pick<StorageSnapshot, 'select'> {
    return { select: selectWithin(this.#cache.over(view), deadline) }
  }

  inspect(job: Inspection, limitMs: number, memoryMiB?: number): CallAnswer<InspectionResult> {
    return this.#guessing({ limitMs, memoryMiB }, (deadline) => {
      const view = (this.#view ??= this.#init.reader.latest())
      const latest = view.committedBlock() ?? -1
      const isAtHead = 'simulation' in job && job.simulation.isAtHead === true
      if (latest < job.block || (latest > job.block && isAtHead)) throw new Overtaken(job.block)
      if (latest > job.block && this.#history === undefined) throw new HistoryGapError(latest)
      const storage = { ...this.#rowsOf(view, deadline), history: this.#history, latest }
      return inspectUntil(job, sourceOf({ ...this.#init, storage }, deadline))
    })
  }

  runSolo({ raw, ...terms }: SoloJob): CallAnswer<SoloResult> {
    const { world } = this.#init
    const executor = createBlockExecutor({
      ...world,
      chain: { head: () => terms.head, hashOf: (number) => this.#hashOf(number) },
      openTables: (parentNumber) => this.#openTables(parentNumber, (view) => view),
    })
    return this.#timed({ limitMs: Infinity }, () => {
      this.#view = this.#init.reader.latest()
      if (this.#view.committedBlock() !== terms.head.number) throw new Overtaken(terms.head.number)
      return runSolo(executor, decodeTransaction(raw, world.suite), terms)
    })
  }

  prefetch(keys: readonly TableKey[], limitMs: number): CallAnswer<void> {
    return this.#timed({ limitMs }, (deadline) => {
      this.#view = this.#init.reader.latest()
      this.#cache.load(this.#view, keys, () => deadline.check())
    })
  }

  systemId(): number | undefined {
    const [owner, , id] =
      process.platform === 'linux' ? readlinkSync('/proc/thread-self').split('/') : []
    return Number(owner) === process.pid ? Number(id) : undefined
  }

  #guessing<T>(limits: CallLimits, work: (deadline: Deadline) => T): CallAnswer<T> {
    const [cache, { limitMs }] = [this.#cache, limits]
    if (this.#init.isRemote !== true) return this.#timed(limits, work)
    return this.#timed(limits, (deadline) => withGuessedReads(work, { cache, deadline, limitMs }))
  }

  #timed<T>(limits: CallLimits, work: (deadline: Deadline) => T): CallAnswer<T> {
    // oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
    const start = performance.now()
    this.#cache.resetCounts()
    try {
      const result = runWithin(limits, work)
      // oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
      const ms = performance.now() - start
      const { reads, missed } = this.#cache
      return { type: 'done', result, ms, ...(this.#init.isRemote === true && { reads, missed }) }
    } catch (error) {
      if (error instanceof Overtaken) return { type: 'overtaken' }
      if (isBcosError(error, 'EXECUTOR_CALL_TOO_LONG')) return { type: 'tooLong' }
      throw error
    } finally {
      this.#cache.abandonGuesses()
      this.#closeView()
    }
  }

  close(): void | Promise<void> {
    return this.#init.reader.stop()
  }

  #closeView(): void {
    void this.#view?.close()
    this.#view = undefined
  }

  #openTables(
    parentNumber: number,
    rowsOf: (view: StorageSnapshot) => Pick<StorageSnapshot, 'select'>,
    cells?: LentCells,
  ): TrackedTables {
    const { reader, world, stateHash } = this.#init
    const view = (this.#view ??= reader.latest())
    const storage = rowsOf(view)
    if (view.committedBlock() !== parentNumber) throw new Overtaken(parentNumber)
    return createBlockTables({ storage, cells, parentNumber, hash: stateHash, rules: world.rules })
  }

  #hashOf(number: number): Uint8Array | undefined {
    const [row] = this.#view?.select(SystemTableName.numberToHash, String(number)) ?? []
    const hash = row?.fields.get('value')
    return hash === undefined ? undefined : fromHex(hash)
  }
}
