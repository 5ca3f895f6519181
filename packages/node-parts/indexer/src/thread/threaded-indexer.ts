import { isBcosError, messageOf, silentLogger, systemTimers } from '@bcos-ts/common/internal'
import { Thread } from '@bcos-ts/common/internal/threads'
import { IndexUnavailableError } from '../errors.ts'
import type { IndexerInit } from '../follower.ts'
import type { Indexer } from '../indexer.ts'
import { prepareBlock } from '../prepared-block.ts'
import { packColumns } from './block-columns.ts'
import { packBlock } from './packed-block.ts'
import type { ChainOwner, IndexThread } from './serve-index.ts'

const RESTART_MS = 10_000
/** Time for the last batch of the index, and for that of a database server. */
const STOP_MS = 20_000

/** A chain on this thread, and the program of the thread for its index. */
export interface ThreadedIndexerInit extends Pick<IndexerInit, 'source' | 'logger' | 'timers'> {
  /** A module that returns the functions of `serveIndexThread`. */
  readonly entry: URL
  /** Plain data for that module. */
  readonly data: unknown
}

/** An index that is built and searched on a thread of its own. A thread that ends is started again. */
export function createThreadedIndexer(init: ThreadedIndexerInit): Indexer {
  const { source, entry, data, logger = silentLogger, timers = systemTimers } = init
  const offers: ChainOwner = {
    height: () => source.height(),
    has: (number, hash) => source.has(number, hash),
    block: async (number, form) => {
      const block = await source.block(number)
      return form === 'columns' ? packColumns(prepareBlock(block)) : packBlock(block)
    },
    genesis: () => source.genesis?.(),
    // A copy, because a view would take all its memory along.
    codeOf: async (address) => new Uint8Array((await source.codeOf?.(address)) ?? []),
    storageOf: (address, slot) => source.storageOf?.(address, slot) ?? 0n,
    log: ({ badges, level, message, fields }) =>
      logger.child(...badges).log(level, message, fields),
  }
  let thread: Thread<IndexThread> | undefined
  let ends: (() => void)[] = []
  const open = (): void => {
    thread = new Thread({ entry, data, offers, timers, name: 'index', onLost })
  }
  const onLost = ({ message }: Error): void => {
    logger.warn('The thread of the index has ended, and starts again', { reason: message })
    ends.push(timers.after(RESTART_MS, open))
  }
  const ask = async <T>(call: (running: Thread<IndexThread>) => Promise<T>): Promise<T> => {
    if (thread === undefined) throw new IndexUnavailableError('it is stopped')
    try {
      return await call(thread)
    } catch (error) {
      throw isBcosError(error, 'THREAD_ENDED') ? new IndexUnavailableError(error.message) : error
    }
  }
  return {
    start: () => {
      open()
      ends = [source.onBlock?.(() => thread?.send('wake')) ?? (() => {})]
    },
    stop: async () => {
      const running = thread
      thread = undefined
      for (const end of ends.splice(0)) end()
      await Promise.all([running?.stop(STOP_MS), source.close?.()])
    },
    reached: (block) => ask((one) => one.call('reached', block)),
    status: () =>
      ask((one) => one.call('status')).catch(async (error: unknown) => ({
        ...NOTHING,
        latestBlock: await source.height(),
        problem: messageOf(error),
      })),
    transactions: (filter) => ask((one) => one.call('transactions', filter)),
    events: (filter) => ask((one) => one.call('events', filter)),
    transfers: (filter) => ask((one) => one.call('transfers', filter)),
    balances: (filter) => ask((one) => one.call('balances', filter)),
    tokens: (filter) => ask((one) => one.call('tokens', filter)),
    contracts: (filter) => ask((one) => one.call('contracts', filter)),
    rowChanges: (filter) => ask((one) => one.call('rowChanges', filter)),
    address: (filter) => ask((one) => one.call('address', filter)),
    locateLogs: (pattern, from, to) => ask((one) => one.call('locateLogs', pattern, from, to)),
  }
}

const NOTHING = { indexedBlock: 0, transactions: 0, events: 0, transfers: 0, rowsFrom: null }
