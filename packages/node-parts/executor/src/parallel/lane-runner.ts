/**
 * Executes batches of a block's transactions, each on its own copy of the tables. Runs both in
 * worker threads and in the thread that executes the block.
 * @module
 */
import { assert, type Clock, EMPTY_BYTES, monotonicClock } from '@bcos-ts/common/internal'
import type { TrackedTables, WorkWatch } from '@bcos-ts/protocol/internal/ports'
import { DefectGuard, repeatGuarded } from '../defect-guard.ts'
import type { UnrootedReceipt } from '../executable.ts'
import { openWorld, type WorldComponents, worldOfBlock } from '../open-world.ts'
import { executeNext } from '../serial.ts'
import { WorkMeter } from '../work.ts'
import type { World } from '../world.ts'
import { type LaneBlock, type LaneBatch, unpackJob } from './lane-job.ts'
import { packResults, type BatchResult, NO_OBJECTS, WORK_NUMBERS } from './lane-result.ts'

/** The time limit of a transaction in a lane of a proposed block. The thread that owns the block executes a slower one again, and judges it. */
const TRANSACTION_MS = 500

/** The components with which a thread executes batches of a block. */
export interface LaneComponents extends WorldComponents {
  /**
   * Creates tables on the state after block `parentNumber`. Throws if this thread sees the state of
   * another block.
   */
  readonly openTables: (parentNumber: number) => TrackedTables
  /** Hash of a committed block. */
  readonly hashOf: (number: number) => Uint8Array | undefined
  /** The clock for the time limit after which a thread stops executing. @default monotonicClock */
  readonly workClock?: Clock
}

/**
 * Executes the batches of transactions whose indexes `take` returns, until it returns `undefined`.
 */
export function runBatches(
  { block, batchAt }: ReturnType<typeof unpackJob>,
  components: LaneComponents,
  take: () => number | undefined,
): BatchResult[] {
  const watch = block.limitMs > 0 ? timeLimit(block.limitMs, components.workClock) : undefined
  const guard = new DefectGuard(TRANSACTION_MS, components.hasCustomCode === true)
  const results: BatchResult[] = []
  // Opens the tables once first, so that a thread that sees the wrong state fails before it takes a
  // batch away from the others.
  components.openTables(block.parentNumber)
  for (let batch = take(); batch !== undefined; batch = take()) {
    results.push({ batch, ...runBatch(batchAt(batch), block, components, { watch, guard }) })
    if (guard.hasInterrupted) break
  }
  return results
}

function runBatch(
  batch: LaneBatch,
  block: LaneBlock,
  components: LaneComponents,
  { watch, guard }: { readonly watch: WorkWatch | undefined; readonly guard: DefectGuard },
): Omit<BatchResult, 'batch'> {
  const { header, parentNumber, parentHash } = block
  const tables = components.openTables(parentNumber)
  const { copies } = tables
  assert(copies !== undefined, 'a lane has the same kind of tables as its block')
  copies.loadState(block.state)
  const opened = openWorld(components, { header, tables, parentHash, hashOf: components.hashOf })
  // Here every unsafe transaction throws, whatever the node's settings tolerate. The thread that
  // owns the block then executes that transaction again, and applies the settings.
  const meter = block.isWorkLimited
    ? new WorkMeter(opened.tables, opened.txGasLimit, opened.extension !== undefined)
    : undefined
  if (watch !== undefined) meter?.reportTo(watch)
  if (meter !== undefined) meter.guard = guard
  let tips = 0n
  const world = worldOfBlock(opened, meter, (tip, pay) => {
    tips += tip
    copies.sum(pay)
  })
  const count = batch.calls.length
  const work = new Float64Array(WORK_NUMBERS * count)
  const objects = new Float64Array(count).fill(NO_OBJECTS)
  const receipts = executeWhilePossible(batch, world, tables, { work, objects })
  const changes = receipts.length === count ? copies.packShare() : EMPTY_BYTES
  return { receipts, work, objects, tips, changes }
}

function executeWhilePossible(
  { calls, objectsBefore }: LaneBatch,
  world: World,
  tables: TrackedTables,
  { work, objects }: Pick<BatchResult, 'work' | 'objects'>,
): UnrootedReceipt[] {
  const numbering = world.native.objects
  const receipts: UnrootedReceipt[] = []
  try {
    repeatGuarded(world.work?.guard, () => {
      const call = calls[receipts.length]
      if (call === undefined) return false
      const before = objectsBefore[receipts.length]!
      numbering?.restartAfter(before)
      const receipt = executeNext(call, world)
      const usesObjects = world.native.usesObjects()
      // Stops the batch if its changes cannot be merged exactly into the block's tables. Also stops
      // if the transaction used a temporary object, such as an opened table, that an earlier
      // transaction created outside of this batch.
      if (tables.isExact === false || (usesObjects && numbering?.hasMissed !== false)) return false
      if (usesObjects) objects[receipts.length] = numbering!.count - before
      const at = WORK_NUMBERS * (receipts.push(receipt) - 1)
      if (world.work === undefined) return true
      work[at] = world.work.used
      work[at + 1] = world.work.tables
      work[at + 2] = world.work.storedBytes
      return true
    })
  } catch {
    // The error is not lost: the batch's result is discarded, and the thread that owns the block
    // executes the transaction again and throws there.
  }
  return receipts
}

/**
 * Creates a watcher that stops a thread of parallel execution after `laneMs`. That changes no
 * result, because the thread that owns the block then executes the transactions serially.
 */
function timeLimit(laneMs: number, clock: Clock = monotonicClock): WorkWatch {
  const endMs = clock.nowMs() + laneMs
  const note = (): number | undefined => (clock.nowMs() > endMs ? 0 : undefined)
  return { laneMs, startPass: () => {}, begin: () => {}, note }
}

/** Executes a job in a thread: takes batches until none is left, and returns the packed result. */
export function runLaneJob(
  bytes: Uint8Array,
  components: LaneComponents,
  take: () => number | undefined,
): Uint8Array<ArrayBuffer> {
  return packResults(runBatches(unpackJob(bytes), components, take))
}
