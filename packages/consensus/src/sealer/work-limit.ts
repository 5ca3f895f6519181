import { type BcosError, isBcosError } from '@bcos-ts/common'
import type { Block } from '@bcos-ts/protocol'
import type { BlockExecutor, ExecutedBlock, TxPool, WorkExcess } from '@bcos-ts/protocol/ports'

/** Why a proposed block gets no vote. */
export interface Refusal {
  readonly reason: string
  /** If it needs too much work: the number of its first transactions that are within the limit. */
  readonly fitting?: number
}

export interface WorkLimitParts {
  readonly executor: Pick<BlockExecutor, 'execute'>
  readonly pool: Pick<TxPool, 'dropForWork'>
}

/** Executes a block that no quorum has signed. A transaction that needs too much work leaves the pool. */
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
    if (!isWorkError(error)) return { reason }
    const { scope, index } = error.details
    const transaction = block.transactions[index]
    if (scope === 'transaction' && transaction !== undefined)
      pool.dropForWork?.(transaction.hashText)
    return { reason, fitting: index }
  }
}

function isWorkError(error: BcosError): error is BcosError<'EXECUTOR_WORK_LIMIT', WorkExcess> {
  return error.code === 'EXECUTOR_WORK_LIMIT'
}
