import { isBcosError } from '@bcos-ts/common'
import type { Block } from '@bcos-ts/protocol'
import { defectIn, namesTransaction } from '@bcos-ts/protocol/internal/parts'
import type {
  BlockExecutor,
  ExecutedBlock,
  ProposalSource,
  TxPool,
} from '@bcos-ts/protocol/internal/ports'

/** Why a proposed block gets no vote. */
export interface Refusal {
  readonly reason: string
  /** If the block needs too much work, or has an unsafe transaction: the number of its first transactions that may stay. */
  readonly fitting?: number
  /** Whether the first transaction that did not fit has left the pool, or has been set aside as a suspect. */
  readonly hasDropped?: boolean
}

export interface WorkLimitParts {
  readonly executor: Pick<BlockExecutor, 'execute'>
  readonly pool: Pick<
    TxPool,
    'dropForWork' | 'budget' | 'suspects' | 'hasCppMembers' | 'disputedHazards'
  >
}

/** Executes a block that no quorum has signed. A transaction that needs too much work, or is unsafe, leaves the pool. One that throws or does not end becomes a suspect. */
export function executeWithinLimit(
  block: Block,
  { executor, pool }: WorkLimitParts,
  source: ProposalSource,
): ExecutedBlock | Refusal {
  const { transactions } = block
  const timeLimitMs = pool.suspects?.timeLimitMs(transactions, source.isTrial === true) ?? Infinity
  try {
    const options = {
      isWorkLimited: true,
      timeLimitMs,
      hasCppMembers: pool.hasCppMembers(),
      refused: pool.disputedHazards(transactions),
    }
    if (pool.budget === undefined) return executor.execute(block, options)
    return pool.budget.measure(block, source, (watch) =>
      executor.execute(block, { ...options, watch }),
    )
  } catch (error) {
    if (!isBcosError(error)) throw error
    const reason = error.message
    if (!namesTransaction(error)) return { reason }
    const { details } = error
    const hash = transactions[details.index]?.hashText
    if (hash === undefined) return { reason, fitting: details.index }
    const found = defectIn(error)
    if (found && pool.suspects) pool.suspects.noteFailure({ ...found, transactions, timeLimitMs })
    else if ('hazard' in details) pool.dropForWork(hash, details.hazard)
    else if (details.scope === 'transaction') pool.dropForWork(hash)
    else return { reason, fitting: details.index }
    return { reason, fitting: details.index, hasDropped: true }
  }
}

/**
 * Executes a proposal that a quorum has signed, which no limit may refuse. The work is counted all the same, because with
 * the extension `work_receipts` the count decides the result that the quorum has signed.
 */
export function executeSigned(
  block: Block,
  { executor }: Pick<WorkLimitParts, 'executor'>,
  timeLimitMs: number = Infinity,
): ExecutedBlock {
  try {
    return executor.execute(block, { isWorkLimited: true, timeLimitMs })
  } catch (error) {
    // A defect would also show in an execution without limits, and there it would stop the node.
    if (!isBcosError(error) || !namesTransaction(error) || defectIn(error)) throw error
    return executor.execute(block)
  }
}

/** Executes the block of a Raft leader, whose count of work the followers trust. Throws for a defect, and tells the pool of it. */
export function executeWithinTime(block: Block, parts: WorkLimitParts): ExecutedBlock {
  const { transactions } = block
  const { suspects } = parts.pool
  const timeLimitMs = suspects?.timeLimitMs(transactions, false) ?? Infinity
  try {
    return executeSigned(block, parts, timeLimitMs)
  } catch (error) {
    const found = defectIn(error)
    if (found !== undefined) suspects?.noteFailure({ ...found, transactions, timeLimitMs })
    throw error
  }
}
