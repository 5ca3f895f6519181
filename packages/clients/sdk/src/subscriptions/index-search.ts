/**
 * Finds the logs of old blocks in the index of a bcos-ts node, so that a subscription need not read their receipts.
 * `eth_getLogs` cannot serve: it numbers logs and transactions in another way, and its group depends on the URL.
 * @module
 */
import { fromHex } from '@bcos-ts/common'
import type { EventFilter, IndexedEvent, IndexPage } from '@bcos-ts/protocol/internal/ports'
import type { GroupQueries } from '../client/group-queries.ts'
import { address0x } from '../client/hex.ts'
import { AbandonedBlockError } from '../errors.ts'
import { type EventLog, isWanted, logsOf, type LogPattern, type WatchedLogs } from './log-filter.ts'
import { isBehind } from './position.ts'
import type { SharedReads } from './shared-reads.ts'

/** The logs of a subscription, with a hint for the index. */
export interface SearchedLogs extends WatchedLogs {
  /** The listener needs only logs that have one of these words, as 64 digits, in a topic or in their data. */
  readonly words?: readonly string[] | undefined
  /** Asked before the search whether all events are needed. If it answers true, any first topic is wanted. */
  readonly needsAllEvents?: () => Promise<boolean>
  /** The height that the node has just reported. */
  readonly height?: number | undefined
}

export interface SearchedBlock {
  readonly number: number
  readonly hash: string
}

/** All wanted logs of the blocks up to `last`. */
interface Found {
  readonly logs: readonly EventLog[]
  readonly last: SearchedBlock
  /** The hash of the last block of the whole search, as each answer has named it. */
  readonly anchors: readonly string[]
}

/** A page of a filter with `blockHashes`. */
type HashedPage = IndexPage<IndexedEvent> & {
  readonly blockHashes?: Readonly<Record<number, string>>
}

const PAGE = 1000
const DENSE_LOGS = 900
/** The most first topics that get a query each. With more, one query asks for all logs of the contracts. */
const QUERIES_MAX = 16
/** Matches the kinds of gap despite which the list of logs is complete up to `indexedBlock`. */
const HARMLESS_GAP = /^(?:undone|undecoded|behind)$/
/**
 * Matches a word that fits into an address, and so can be searched for with the filter `party`. That filter also finds an address whose
 * word has other leading bytes, which decoders ignore.
 */
const SHORT_WORD = /^0{24}/

export class IndexSearch {
  readonly #queries: GroupQueries
  readonly #reads: SharedReads
  readonly #pattern: LogPattern
  /** The condition that narrows the search to logs with a wanted value. */
  readonly #values: Pick<EventFilter, 'party' | 'word'>
  /** Whether the last block was full of wanted logs. The receipts of the next one then probably cost less than a page of the index. */
  #isDense = false

  constructor(
    { queries, reads }: { readonly queries: GroupQueries; readonly reads: SharedReads },
    pattern: LogPattern,
    hint: readonly string[] | undefined,
  ) {
    this.#queries = queries
    this.#reads = reads
    this.#pattern = pattern
    const ofTopics = pattern.topics.slice(1).map((values) => Array.from(values))
    const lists = [hint ?? [], ...ofTopics].filter(({ length }) => length > 0)
    const short = lists.find((words) => words.every((word) => SHORT_WORD.test(word)))
    this.#values =
      short === undefined
        ? { word: lists[0]?.map((word) => `0x${word}`) }
        : { party: short.map((word) => `0x${word.slice(24)}`) }
  }

  /** The logs of existing blocks in order, as far as the index is complete. Throws `SDK_ABANDONED_BLOCK` after a restore. */
  async *parts(from: number, to: number): AsyncGenerator<Found> {
    let anchor: string | undefined
    while (from <= to) {
      const found = await (this.#isDense ? this.#block(from, to) : this.#part(from, to))
      if (found === undefined) return
      // All answers must name the same last block: after a restore, the logs and the hashes could be of different chains.
      if (found.anchors.some((one) => one !== (anchor ??= one))) throw new AbandonedBlockError(to)
      yield found
      from = found.last.number + 1
    }
  }

  /**
   * Searches from block `from` on, and may end before `to`. Returns `undefined` if the index cannot vouch for that block. It
   * uses no cursor, because the next request may reach another node, where the cursor would skip logs.
   */
  async #part(from: number, to: number): Promise<Found | undefined> {
    const { addresses, topics } = this.#pattern
    const firsts = [...(topics[0] ?? [])].map((topic) => `0x${topic}`)
    const filter = {
      contract: addresses.size > 0 ? [...addresses].map(address0x) : undefined,
      ...this.#values,
      fromBlock: from,
      toBlock: to,
      order: 'oldest',
      limit: PAGE,
      blockHashes: true,
    } as const
    const events = firsts.length > 0 && firsts.length <= QUERIES_MAX ? firsts : [undefined]
    const pages: readonly HashedPage[] = await Promise.all(
      events.map((event) => this.#queries.index.events({ ...filter, event })),
    )
    const last = lastCompleteOf(pages, from, to)
    if (last === undefined) return undefined
    const items = pages.flatMap((page) => page.items)
    const anchors = pages.flatMap(({ blockHashes }) => blockHashes?.[to] ?? [])
    if (anchors.length < pages.length) return undefined
    if (last >= from) {
      const hashes: Record<number, string> = Object.assign(
        {},
        ...pages.map((one) => one.blockHashes),
      )
      const logs = items
        .map((item) => logOf(item, hashes[item.blockNumber]!))
        .filter((log) => log.blockNumber <= last && isWanted(log, this.#pattern))
        .toSorted((one, other) => (isBehind(one, other) ? 1 : -1))
      return { logs, last: { number: last, hash: hashes[last]! }, anchors }
    }
    // A page has ended in the first block: that block is full of such logs, or the node has run out of time.
    if (from < to && !items.some(({ blockNumber }) => blockNumber === from))
      return this.#part(from, Math.floor((from + to) / 2))
    const found = await this.#block(from, to)
    return { ...found, anchors: [...anchors, ...found.anchors] }
  }

  /** Reads the receipts of one block. */
  async #block(number: number, to: number): Promise<Found> {
    const block = await this.#reads.block(number)
    const logs = logsOf(block, this.#pattern)
    const isNarrowed = (this.#values.party ?? this.#values.word) !== undefined
    this.#isDense = !isNarrowed && logs.length >= DENSE_LOGS
    const anchors = [await this.#reads.hash(to)]
    return { logs, last: { number, hash: block.blockHash }, anchors }
  }
}

/** The last block of which the pages have all logs; `undefined` if the index cannot vouch for block `from`. */
function lastCompleteOf(
  pages: readonly HashedPage[],
  from: number,
  to: number,
): number | undefined {
  let last = to
  for (const { items, next, indexedBlock, gaps = [] } of pages) {
    if (!(indexedBlock >= from) || gaps.some(({ kind }) => !HARMLESS_GAP.test(kind)))
      return undefined
    const cut = next === null ? to : (items.at(-1)?.blockNumber ?? from) - 1
    last = Math.min(last, cut, indexedBlock)
  }
  return last
}

function logOf(event: IndexedEvent, blockHash: string): EventLog {
  const { contract, topics, data, blockNumber, transactionHash, transactionIndex, logIndex } = event
  return {
    address: contract,
    topics: topics.map((topic) => fromHex(topic)),
    data: fromHex(data),
    blockNumber,
    transactionHash,
    transactionIndex,
    logIndex,
    blockHash,
  }
}
