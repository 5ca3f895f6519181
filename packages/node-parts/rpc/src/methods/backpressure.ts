import { isBcosError } from '@bcos-ts/common'
import { type GroupService } from '@bcos-ts/protocol/ports'

/** Number of full blocks of transactions that may wait in the pool before clients are slowed down. */
const BACKLOG_BLOCKS = 2
/** Minimum size of a block, in transactions, for measuring the backlog. Smaller blocks count as this size. */
const BLOCK_SIZE_MIN = 1000
const DELAY_PER_BLOCK_MS = 50
const DELAY_MAX_MS = 250

/**
 * How long a batch of transactions must wait, which it does while the pool holds several full blocks. A node accepts transactions faster
 * than it commits them. A longer queue gets no transaction into a block sooner, and it takes time and memory from consensus.
 */
export function backpressureMs({ pool, chain }: Pick<GroupService, 'pool' | 'chain'>): number {
  if (pool.size() <= BACKLOG_BLOCKS * BLOCK_SIZE_MIN) return 0
  const blocks = pool.size() / Math.max(BLOCK_SIZE_MIN, blockSizeOf(chain))
  return Math.min(
    DELAY_MAX_MS,
    Math.round(DELAY_PER_BLOCK_MS * Math.max(0, blocks - BACKLOG_BLOCKS)),
  )
}

function blockSizeOf(chain: GroupService['chain']): number {
  try {
    return Number(chain.systemConfig('tx_count_limit')?.value) || 0
  } catch (error) {
    // The storage has failed. Each request gets its own answer.
    if (isBcosError(error)) return 0
    throw error
  }
}
