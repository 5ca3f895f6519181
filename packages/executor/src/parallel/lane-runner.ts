/**
 * Executes batches of a block on copies of its tables, in the thread of the block and in others.
 * @module
 */
import { assert, type Clock, EMPTY_BYTES, monotonicClock } from '@bcos-ts/common'
import type { TrackedTables, WorkWatch } from '@bcos-ts/protocol/ports'
import type { UnrootedReceipt } from '../executable.ts'
import { openWorld, type WorldComponents, worldOfBlock } from '../open-world.ts'
import { executeNext } from '../serial.ts'
import { WorkMeter } from '../work.ts'
import type { World } from '../world.ts'
import { type LaneBlock, type LaneBatch, unpackJob } from './lane-job.ts'
import { packResults, type BatchResult, NO_OBJECTS, WORK_NUMBERS } from './lane-result.ts'

/** The components with which a thread executes batches of a block. */
export interface LaneComponents extends WorldComponents {
  /** Creates tables on the state after block `parentNumber`. Throws if this lane sees another state. */
  readonly openTables: (parentNumber: number) => TrackedTables
  /** Hash of a committed block. */
  readonly hashOf: (number: number) => Uint8Array | undefined
  /** Measures the time limit of a lane. @default monotonicClock */
  readonly workClock?: Clock
}

/** Executes batches until none is left. */
export function runBatches(
  { block, batchAt }: ReturnType<typeof unpackJob>,
  components: LaneComponents,
  take: () => number | undefined,
): BatchResult[] {
  const watch = block.limitMs > 0 ? timeLimit(block.limitMs, components.workClock) : undefined
  const results: BatchResult[] = []
  // Opens the tables once first, so that a lane with the wrong state fails before it takes a batch.
  components.openTables(block.parentNumber)
  for (let batch = take(); batch !== undefined; batch = take()) {
    results.push({ batch, ...runBatch(batchAt(batch), block, components, watch) })
  }
  return results
}

function runBatch(
  batch: LaneBatch,
  block: LaneBlock,
  components: LaneComponents,
  watch: WorkWatch | undefined,
): Omit<BatchResult, 'batch'> {
  const { header, parentNumber, parentHash } = block
  const tables = components.openTables(parentNumber)
  const { copies } = tables
  assert(copies !== undefined, 'a lane has the same kind of tables as its block')
  copies.loadState(block.state)
  const opened = openWorld(components, { header, tables, parentHash, hashOf: components.hashOf })
  // A lane tolerates no unsafe transaction. The block's own thread executes it again, and decides.
  const meter = block.isWorkLimited
    ? new WorkMeter(opened.tables, opened.txGasLimit, opened.extension !== undefined)
    : undefined
  if (watch !== undefined) meter?.reportTo(watch)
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
    for (const call of calls) {
      const before = objectsBefore[receipts.length]!
      numbering?.restartAfter(before)
      const receipt = executeNext(call, world)
      const usesObjects = world.native.usesObjects()
      // Stops if the changes cannot be merged exactly, or if the transaction used an object of an earlier one, which a lane lacks.
      if (tables.isExact === false || (usesObjects && numbering?.hasMissed !== false)) break
      if (usesObjects) objects[receipts.length] = numbering!.count - before
      const at = WORK_NUMBERS * (receipts.push(receipt) - 1)
      if (world.work === undefined) continue
      work[at] = world.work.used
      work[at + 1] = world.work.tables
      work[at + 2] = world.work.storedBytes
    }
  } catch {
    // The error is not lost: the block's own thread executes the transaction again, and throws it there.
  }
  return receipts
}

/** A watch that stops a lane after `laneMs`. That changes no result, because the block's own thread then executes the transactions. */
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
