/**
 * Executes transactions on the latest state without committing them. A *solo run* does that with one
 * transaction, to learn whether it has a defect of its own (protocol/defective-transactions §4).
 * @module
 */
import { isBcosError, runningClock } from '@bcos-ts/common/internal'
import type { Block, BlockHeader } from './block.ts'
import type { Defect } from './ports/defects.ts'
import type { BlockExecutor } from './ports/executor.ts'
import { ZERO_HASH } from './primitives.ts'
import type { Transaction } from './transaction.ts'
import { defectIn, namesTransaction } from './work-errors.ts'

/** The latest block, and the time of the block that would follow it. */
export interface NextPlace {
  readonly head: BlockHeader
  readonly headHash: Uint8Array
  readonly nowMs: number
}

/** The outcome of executing one transaction alone. */
export interface SoloResult {
  /** `undefined` if the execution has ended in time and without an exception. */
  readonly failure?: { readonly defect: Defect; readonly reason: string }
  readonly tookMs: number
}

/** A block of these transactions that can be executed after the latest one. */
export function blockAfter(place: NextPlace, transactions: readonly Transaction[]): Block {
  const header = {
    ...place.head,
    number: place.head.number + 1,
    parentHash: place.headHash,
    timestamp: BigInt(Math.floor(place.nowMs)),
    receiptsRoot: ZERO_HASH,
    extraData: [],
  }
  return { header, transactions, receipts: [], signatures: [] }
}

/** Makes the solo run of a transaction. Too much work and other hazards are no failure here, because a block finds those. */
export function runSolo(
  executor: Pick<BlockExecutor, 'execute'>,
  transaction: Transaction,
  { timeLimitMs, ...place }: NextPlace & { readonly timeLimitMs: number },
): SoloResult {
  const startMs = runningClock.nowMs()
  let failure: SoloResult['failure']
  try {
    executor.execute(blockAfter(place, [transaction]), { isWorkLimited: true, timeLimitMs })
  } catch (error) {
    if (!isBcosError(error) || !namesTransaction(error)) throw error
    failure = defectIn(error)
  }
  return { tookMs: runningClock.nowMs() - startMs, ...(failure && { failure }) }
}
