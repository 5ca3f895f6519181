import { setImmediate } from 'node:timers/promises'
import {
  type Clock,
  every,
  monotonicClock,
  type Startable,
  startAll,
  systemTimers,
} from '@bcos-ts/common/internal'
import type { LocateLogs } from '@bcos-ts/protocol/internal'
import type { ChainIndex, IndexPage } from '@bcos-ts/protocol/ports'
import { IndexUnavailableError } from './errors.ts'
import { Follower, type FollowerInit, type IndexerInit } from './follower.ts'
import type { IndexData } from './index-data.ts'
import { searchEvents } from './lists/events.ts'
import { gapOf } from './lists/gaps.ts'
import { findLogPlaces } from './lists/log-places.ts'
import { prepareBlock } from './prepared-block.ts'
import { ReportWriter } from './reports/report-writer.ts'
import { type Budget, type Search, search } from './store/search.ts'

/** A search ends after this time, and returns where to continue. */
const SEARCH_MS = 350
/** All searches together hold the thread for this time before others run. */
const SLICE_MS = 4
/** A query waits so long for the latest blocks, so that a client finds the transaction whose receipt it has. */
const FRESH_MS = 1000
/** That wait counts pauses of this length, so that one long task of the thread does not use it up. */
const PAUSE_MS = 50
const FRESH_BLOCKS = 16

/** An index that follows its chain between `start` and `stop`. */
export interface Indexer extends ChainIndex, Startable {
  /** Resolves when a block is indexed. Throws `INDEX_UNAVAILABLE` when the index does not advance. */
  reached(block: number): Promise<void>
  /** For the searches of a node in its own blocks. It can change in any release. */
  readonly locateLogs: LocateLogs
}

/** Creates an index. `start` does not wait for it, and does not fail: `status` has its progress and its problem. */
export function createIndexer(init: IndexerInit): Indexer {
  return indexerOf({
    ...init,
    readBlock: async (number) => prepareBlock(await init.source.block(number)),
  })
}

export function indexerOf(init: FollowerInit): Indexer {
  const index = createQueries(init)
  if (init.reports === undefined) return index
  const writer = new ReportWriter({ ...init, index, database: init.reports })
  return {
    ...index,
    start: () => startAll([index, writer]),
    // The folder of the index is released even while the writer waits for its server.
    stop: async () => void (await Promise.all([writer.stop(), index.stop()])),
    status: async () => ({
      ...(await index.status()),
      ...(writer.problem !== undefined && { tablesProblem: writer.problem }),
    }),
  }
}

function createQueries(init: FollowerInit): Indexer {
  const { source, timers = systemTimers } = init
  const follower = new Follower(init)
  const turns = new Turns(init.workClock)
  const reached = async (block: number, limitMs?: number): Promise<void> => {
    const isDone = (): boolean =>
      (follower.data?.head.block ?? -1) >= block ||
      follower.problem !== undefined ||
      !follower.isRunning
    if (isDone()) return
    const ends: (() => void)[] = []
    await new Promise<void>((resolve) => {
      ends.push(follower.steps.on(() => isDone() && resolve()))
      let waitedMs = 0
      if (limitMs !== undefined)
        ends.push(every(timers, PAUSE_MS, () => (waitedMs += PAUSE_MS) >= limitMs && resolve()))
      follower.wake()
    })
    for (const end of ends) end()
  }
  /** Returns the height of the chain, or 0 when the source does not answer. */
  const fresh = async (): Promise<number> => {
    const latest = await Promise.resolve(source.height()).catch(() => 0)
    const behind = latest - (follower.data?.head.block ?? latest)
    if (behind <= FRESH_BLOCKS) await reached(latest, FRESH_MS)
    return latest
  }
  const query = async <T>(
    read: (data: IndexData, height: number) => T | Promise<T>,
  ): Promise<T> => {
    const height = await fresh()
    return withData(follower, (data) => read(data, height))
  }
  const page =
    <T>(searchOf: (data: IndexData, filter: unknown) => Search<T>) =>
    (filter: unknown = {}): Promise<IndexPage<T>> =>
      query(async (data, height) => {
        const budget = await turns.budget()
        return pageOf(searchOf(data, filter), budget, data.head.block, height)
      })
  return {
    start: () => follower.start(),
    stop: () => follower.stop(),
    reached: async (block) => {
      await reached(block)
      const problem = follower.problem ?? (follower.isRunning ? undefined : 'it is stopped')
      if (problem !== undefined) throw new IndexUnavailableError(problem)
    },
    status: async () => {
      const status = statusOf(follower, await fresh())
      return source.hasRows === false ? { ...status, rowsFrom: null } : status
    },
    transactions: page((data, filter) => data.transactions.search(filter, data)),
    events: page((data, filter) => searchEvents(filter, data)),
    transfers: page((data, filter) => data.transfers.search(filter, data.events, data.gaps)),
    balances: page((data, filter) => data.balances.search(filter, data.gaps, data.head)),
    tokens: page((data, filter) => data.balances.searchTokens(filter, data.gaps)),
    contracts: page((data, filter) => data.registrations.search(filter)),
    rowChanges: page((data, filter) => data.rows.search(filter, data.gaps)),
    address: (filter) => query((data) => data.address(filter)),
    locateLogs: (pattern, fromBlock, to) =>
      withData(follower, async ({ events, head }) => {
        const range = { fromBlock, toBlock: Math.min(to, head.block) }
        return findLogPlaces(events, pattern, range, await turns.budget())
      }),
  }
}

/** Throws `INDEX_UNAVAILABLE` while the index is not open, and tells the follower about damage. */
async function withData<T>(
  follower: Follower,
  read: (data: IndexData) => T | Promise<T>,
): Promise<T> {
  const { data, problem = 'it is not open yet' } = follower
  if (data === undefined) throw new IndexUnavailableError(problem)
  try {
    return await read(data)
  } catch (error) {
    follower.notice(error)
    throw error
  }
}

async function pageOf<T>(
  wanted: Search<T>,
  budget: Budget,
  indexedBlock: number,
  height: number,
): Promise<IndexPage<T>> {
  const found = { ...(await search(wanted, budget)), indexedBlock }
  const gaps = [...(wanted.gaps?.(found.items) ?? [])]
  const first = Math.max(indexedBlock + 1, wanted.scope.fromBlock)
  const last = Math.min(height, wanted.scope.toBlock)
  if (first <= last) gaps.push(gapOf('behind', first, last))
  return gaps.length === 0 ? found : { ...found, gaps }
}

function statusOf(
  { data, latestBlock, problem }: Follower,
  height: number,
): Awaited<ReturnType<ChainIndex['status']>> {
  const { block = 0, events = 0, transfers = 0, rowsFrom = 1 } = data?.head ?? {}
  return {
    indexedBlock: block,
    latestBlock: Math.max(block, latestBlock, height),
    transactions: data?.transactions.list.count ?? 0,
    events,
    transfers,
    rowsFrom: data === undefined ? null : rowsFrom,
    problem: problem ?? null,
  }
}

/** Lets one search run in each turn of the event loop, so that many searches do not delay consensus more than one. */
class Turns {
  readonly #clock: Clock
  #last: Promise<void> = Promise.resolve()

  constructor(clock: Clock = monotonicClock) {
    this.#clock = clock
  }

  async budget(): Promise<Budget> {
    const endMs = this.#clock.nowMs() + SEARCH_MS
    let dueMs = 0
    const pause = async (): Promise<boolean> => {
      this.#last = this.#last.then(() => setImmediate())
      await this.#last
      dueMs = this.#clock.nowMs() + SLICE_MS
      return this.#clock.nowMs() < endMs
    }
    await pause()
    return { isDue: () => this.#clock.nowMs() >= dueMs, pause }
  }
}
