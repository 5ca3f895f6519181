/**
 * Executes a range of a block's transactions (a *segment*) on several threads (*lanes*). The
 * segment is divided into batches, and each batch runs in block order on its own copy of the
 * tables. The result equals that of serial execution under two conditions. No batch may have
 * written what another has used. And each transaction must have been told correctly how many
 * temporary objects, such as opened tables, the earlier ones create.
 * @module
 */
import { logBloom } from '@bcos-ts/protocol/internal'
import type { TrackedTables } from '@bcos-ts/protocol/ports'
import { payTip } from '../ethereum/transaction-state.ts'
import type { ExecutableTransaction, UnrootedReceipt } from '../executable.ts'
import type { WorldPlace } from '../open-world.ts'
import type { World } from '../world.ts'
import { type LaneBlock, packJob } from './lane-job.ts'
import type { LanePool } from './lane-pool.ts'
import { type BatchResult, NO_OBJECTS, unpackResults, WORK_NUMBERS } from './lane-result.ts'
import { type LaneComponents, runBatches } from './lane-runner.ts'
import type { BatchPlan } from './planner.ts'

/** A block in execution. */
export interface BlockRun {
  readonly place: WorldPlace<TrackedTables>
  readonly world: World
  readonly calls: readonly ExecutableTransaction[]
}

/** A partly executed block whose next range of transactions is about to run in parallel. */
export interface LaneRun extends BlockRun {
  /** The receipts of the calls that have been executed so far. */
  readonly receipts: UnrootedReceipt[]
  /**
   * For each call of the block, the number of temporary objects, such as opened tables, that native
   * contracts create for it. These are predictions, until parallel execution replaces them with the
   * actual numbers.
   */
  readonly objects: Float64Array
}

interface Lanes {
  readonly pool: LanePool
  readonly components: Omit<LaneComponents, 'hashOf'>
  /**
   * Time after which a thread of parallel execution stops executing its transactions. 0 means no
   * limit.
   */
  readonly limitMs: number
}

/** Why the results of transactions that ran in parallel were discarded. */
export interface Rejection {
  /**
   * `refused`: a thread did not finish its batch of transactions. `miscounted`: it was mispredicted
   * how many temporary objects (such as opened tables) the calls create, and the corrected numbers
   * allow another attempt. `conflicts`: a batch wrote what another one used.
   */
  readonly type: 'refused' | 'miscounted' | 'conflicts'
  /**
   * For each cause, the indexes of the transactions involved. A thread that has failed without a
   * result adds no cause.
   */
  readonly causes: readonly (readonly number[])[]
}

/**
 * Executes the block's next transactions on several threads, and adds their receipts and changes to
 * the block. If the results cannot be used, returns the reason and leaves the block unchanged.
 */
export function runInLanes(run: LaneRun, batches: BatchPlan, lanes: Lanes): Rejection | undefined {
  const { indexes } = batches
  const results = resultsOf(run, batches, lanes).toSorted((a, b) => a.batch - b.batch)
  const refused = results.flatMap((one) => indexes[one.batch]![one.receipts.length] ?? [])
  const isComplete = indexes.every((_, batch) => results[batch]?.batch === batch)
  if (refused.length > 0 || !isComplete)
    return { type: 'refused', causes: refused.map((index) => [index]) }
  const miscounted = correctObjects(results, batches, run)
  if (miscounted !== undefined) return { type: 'miscounted', causes: [[miscounted]] }
  const conflicts = run.place.tables.copies!.merge(results.map(({ changes }) => changes))
  if (conflicts.length > 0) {
    const causes = conflicts.map((users) =>
      users.map(({ share: batch, position }) => indexes[batch]![position]!),
    )
    return { type: 'conflicts', causes }
  }
  adopt(results, batches, run)
  return undefined
}

/**
 * Describes a block, including its current state, for the threads that execute its transactions in
 * parallel.
 */
function laneBlockOf({ place, world }: BlockRun, limitMs: number): LaneBlock {
  const { header, tables, parentHash } = place
  return {
    header,
    parentNumber: tables.parentNumber,
    parentHash,
    state: tables.copies!.packState(),
    isWorkLimited: world.work !== undefined,
    limitMs,
  }
}

function resultsOf(run: LaneRun, { indexes, batchOf }: BatchPlan, lanes: Lanes): BatchResult[] {
  const { place, world, calls, objects } = run
  const block = laneBlockOf(run, lanes.limitMs)
  const batches = indexes.map((batch) => ({
    calls: batch.map((index) => calls[index]!),
    objectsBefore: new Float64Array(batch.length),
  }))
  const positions = new Int32Array(batches.length)
  for (let i = 0, count = world.native.objects?.count ?? 0; i < batchOf.length; i++) {
    batches[batchOf[i]!]!.objectsBefore[positions[batchOf[i]!]!++] = count
    count += objects[run.receipts.length + i]!
  }
  const job = lanes.pool.begin({ bytes: packJob(block, batches), unitCount: batches.length })
  let own: BatchResult[]
  let reports: readonly Uint8Array[]
  try {
    own = runBatches(
      { block, batchAt: (index) => batches[index]! },
      { ...lanes.components, hashOf: place.hashOf },
      () => job.take(),
    )
  } finally {
    reports = job.finish()
  }
  return own.concat(reports.flatMap((one) => unpackResults(one, logBloom([], world.suite))))
}

/**
 * Replaces the predicted number of temporary objects (such as opened tables) of each call with the
 * actual one. A wrong prediction shifts the addresses of all later objects. If a later transaction
 * has used objects, returns the index of the first mispredicted call.
 */
function correctObjects(
  results: readonly BatchResult[],
  { batchOf }: BatchPlan,
  { objects, receipts }: LaneRun,
): number | undefined {
  const positions = new Int32Array(results.length)
  let first: number | undefined
  let isWrong = false
  for (let i = 0, index = receipts.length, error = 0; i < batchOf.length; i++, index++) {
    const found = results[batchOf[i]!]!.objects[positions[batchOf[i]!]!++]!
    if (found !== NO_OBJECTS && error !== 0) isWrong = true
    const created = found === NO_OBJECTS ? 0 : found
    if (created !== objects[index]) first ??= index
    error += created - objects[index]!
    objects[index] = created
  }
  return isWrong ? first : undefined
}

/**
 * Appends the receipts of the parallel threads to the block, and pays their tips to the sealer.
 * Adds up their execution effort (work) in block order, which throws if the block exceeds its
 * limit.
 */
function adopt(
  results: readonly BatchResult[],
  { batchOf }: BatchPlan,
  { world, receipts, objects }: LaneRun,
): void {
  const positions = new Int32Array(results.length)
  let created = 0
  for (let i = 0; i < batchOf.length; i++) {
    const { work, receipts: ofBatch } = results[batchOf[i]!]!
    const position = positions[batchOf[i]!]!++
    const at = WORK_NUMBERS * position
    world.work?.adopt(work[at]!, work[at + 1]!, work[at + 2]!)
    created += objects[receipts.length]!
    receipts.push(ofBatch[position]!)
  }
  world.native.objects?.skip(created)
  const tips = results.reduce((sum, one) => sum + one.tips, 0n)
  if (tips === 0n) return
  payTip(world, world.extension!.coinbase, tips)
  world.tables.endTransaction()
}
