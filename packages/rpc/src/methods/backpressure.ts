import { isBcosError } from '@bcos-ts/common'
import { type GroupService } from '@bcos-ts/protocol/ports'

/** Full blocks that wait in the pool without slowing clients down. */
const BACKLOG_BLOCKS = 2
/** Smaller blocks count as this size. */
const BLOCK_SIZE_MIN = 1000
const DELAY_PER_BLOCK_MS = 50
const DELAY_MAX_MS = 250

/**
 * A node accepts transactions faster than it commits them. A longer queue gets no transaction into a block sooner, and
 * it takes time and memory from consensus. So a batch waits while the pool holds several full blocks.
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
