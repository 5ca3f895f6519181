/**
 * Slows down batches of transactions while the pool is long, and prepares those of Ethereum together.
 * @module
 */
import { setImmediate, setTimeout as sleep } from 'node:timers/promises'
import { isBcosError } from '@bcos-ts/common'
import { recoverSenders, type SignatureBatches, type Transaction } from '@bcos-ts/protocol'
import type { JsonValue } from '@bcos-ts/protocol/json'
import type { GroupService } from '@bcos-ts/protocol/ports'
import { DecodedTransactions } from './decoded-transactions.ts'

/** Signatures that this thread recovers without a pause: a few milliseconds. */
export const INLINE_MAX = 128
/** Full blocks that wait in the pool without slowing clients down. */
const BACKLOG_BLOCKS = 2
/** Smaller blocks count as this size. */
const BLOCK_SIZE_MIN = 1000
const DELAY_PER_BLOCK_MS = 50
const DELAY_MAX_MS = 250

/**
 * Decodes the Ethereum transactions of a batch and recovers their senders, on other cores if they are idle. Invalid
 * transactions are left to their own request.
 */
export async function prepareTransactions(
  texts: readonly (JsonValue | undefined)[],
  decode: (text: string) => Transaction,
  group: GroupService,
  signatures: SignatureBatches,
): Promise<DecodedTransactions> {
  const delayMs = backpressureMs(group)
  if (delayMs > 0) await sleep(delayMs)
  const transactions = new DecodedTransactions()
  const all: Transaction[] = []
  for (const text of texts) {
    if (typeof text !== 'string' || transactions.get(text) !== undefined) continue
    try {
      const transaction = decode(text)
      transactions.add(text, transaction)
      all.push(transaction)
    } catch (error) {
      if (!isBcosError(error)) throw error
    }
  }
  const size = signatures.isSharing ? all.length : INLINE_MAX
  for (let at = 0; at < all.length; at += size) {
    if (at > 0) await setImmediate()
    await recoverSenders(all.slice(at, at + size), signatures)
  }
  return transactions
}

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
