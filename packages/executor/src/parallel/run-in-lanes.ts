/**
 * Executes one segment of a block in lanes. Each batch runs in the order of the block on its own copy of the tables. If no
 * batch has written what another has used, every transaction has seen the same as in serial execution.
 * @module
 */
import { logBloom } from '@bcos-ts/protocol'
import type { TrackedTables } from '@bcos-ts/protocol/ports'
import { payTip } from '../ethereum/transaction-state.ts'
import type { ExecutableTransaction, UnrootedReceipt } from '../executable.ts'
import type { WorldPlace } from '../open-world.ts'
import type { World } from '../world.ts'
import { type LaneBlock, packJob } from './lane-job.ts'
import type { LanePool } from './lane-pool.ts'
import { type BatchResult, unpackResults, WORK_NUMBERS } from './lane-result.ts'
import { type LaneComponents, runBatches } from './lane-runner.ts'
import type { BatchPlan } from './planner.ts'

/** A block in execution. */
export interface BlockRun {
  readonly place: WorldPlace<TrackedTables>
  readonly world: World
  readonly calls: readonly ExecutableTransaction[]
}

interface Lanes {
  readonly pool: LanePool
  readonly components: Omit<LaneComponents, 'hashOf'>
  /** 0: no limit. */
  readonly limitMs: number
}

/**
 * Adds the receipts of the segment. Otherwise it changes nothing, and returns the causes: for each, the indexes of its
 * transactions. A lane that is lost leaves none.
 */
export function runInLanes(
  run: BlockRun,
  batches: BatchPlan,
  lanes: Lanes,
  receipts: UnrootedReceipt[],
): readonly (readonly number[])[] | undefined {
  const { indexes } = batches
  const results = resultsOf(run, batches, lanes).toSorted((a, b) => a.batch - b.batch)
  const refused = results.flatMap((one) => indexes[one.batch]![one.receipts.length] ?? [])
  const isComplete = indexes.every((_, batch) => results[batch]?.batch === batch)
  if (refused.length > 0 || !isComplete) return refused.map((index) => [index])
  const conflicts = run.place.tables.copies!.merge(results.map(({ changes }) => changes))
  if (conflicts.length > 0) {
    return conflicts.map((users) =>
      users.map(({ share: batch, position }) => indexes[batch]![position]!),
    )
  }
  adopt(results, batches, run.world, receipts)
  return undefined
}

function resultsOf(
  { place, world, calls }: BlockRun,
  { indexes }: BatchPlan,
  lanes: Lanes,
): BatchResult[] {
  const { header, tables, parentHash, hashOf } = place
  const block: LaneBlock = {
    header,
    parentNumber: tables.parentNumber,
    parentHash,
    state: tables.copies!.packState(),
    isWorkLimited: world.work !== undefined,
    limitMs: lanes.limitMs,
  }
  const batches = indexes.map((batch) => batch.map((index) => calls[index]!))
  const job = lanes.pool.begin({ bytes: packJob(block, batches), unitCount: batches.length })
  let own: BatchResult[]
  let reports: readonly Uint8Array[]
  try {
    own = runBatches(
      { block, batchAt: (index) => batches[index]! },
      { ...lanes.components, hashOf },
      () => job.take(),
    )
  } finally {
    reports = job.finish()
  }
  return own.concat(reports.flatMap((one) => unpackResults(one, logBloom([], world.suite))))
}

/** Counts the work in the order of the block, which may end it. */
function adopt(
  results: readonly BatchResult[],
  { batchOf }: BatchPlan,
  world: World,
  receipts: UnrootedReceipt[],
): void {
  const positions = new Int32Array(results.length)
  for (let i = 0; i < batchOf.length; i++) {
    const { work, receipts: ofBatch } = results[batchOf[i]!]!
    const position = positions[batchOf[i]!]!++
    const at = WORK_NUMBERS * position
    world.work?.adopt(work[at]!, work[at + 1]!, work[at + 2]!)
    receipts.push(ofBatch[position]!)
  }
  const tips = results.reduce((sum, one) => sum + one.tips, 0n)
  if (tips === 0n) return
  payTip(world, world.extension!.coinbase, tips)
  world.tables.endTransaction()
}
