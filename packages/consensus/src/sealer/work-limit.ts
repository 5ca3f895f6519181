import { type BcosError, isBcosError } from '@bcos-ts/common'
import type { Block } from '@bcos-ts/protocol'
import type {
  BlockExecutor,
  ExecutedBlock,
  TxPool,
  UnsafeTransaction,
  WorkExcess,
} from '@bcos-ts/protocol/ports'

/** Why a proposed block gets no vote. */
export interface Refusal {
  readonly reason: string
  /** If it needs too much work, or has an unsafe transaction: the number of its first transactions that may stay. */
  readonly fitting?: number
}

export interface WorkLimitParts {
  readonly executor: Pick<BlockExecutor, 'execute'>
  readonly pool: Pick<TxPool, 'dropForWork'>
}

/** Executes a block that no quorum has signed. A transaction that needs too much work, or is unsafe, leaves the pool. */
export function executeWithinLimit(
  block: Block,
  { executor, pool }: WorkLimitParts,
): ExecutedBlock | Refusal {
  try {
    // In a pool that cannot drop it, such a transaction would spoil every proposal.
    return executor.execute(block, { isWorkLimited: pool.dropForWork !== undefined })
  } catch (error) {
    if (!isBcosError(error)) throw error
    const reason = error.message
    if (!namesTransaction(error)) return { reason }
    const { details } = error
    const hash = block.transactions[details.index]?.hashText
    if (hash === undefined) return { reason, fitting: details.index }
    if ('hazard' in details) pool.dropForWork?.(hash, details.hazard)
    else if (details.scope === 'transaction') pool.dropForWork?.(hash)
    return { reason, fitting: details.index }
  }
}

function namesTransaction(
  error: BcosError,
): error is BcosError<string, WorkExcess | UnsafeTransaction> {
  return error.code === 'EXECUTOR_WORK_LIMIT' || error.code === 'EXECUTOR_UNSAFE_TRANSACTION'
}
