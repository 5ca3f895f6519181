import { isBcosError, sleep } from '@bcos-ts/common/internal'
import { EventCode } from '@bcos-ts/protocol/internal/channel'
import { EventRefusedError, type RpcError } from '../errors.ts'
import { readList } from '../json/read.ts'
import type { PushTransport } from '../transport.ts'
import { BlockWatch, type WatchParts } from './block-watch.ts'
import { hasReached, Trail } from './continuity.ts'
import type { SearchedBlock, SearchedLogs } from './index-search.ts'
import { type EventLog, type LogPattern, logsOf, patternOf, readEventLog } from './log-filter.ts'
import { isBehind, type EventPosition, eventPositionOf } from './position.ts'
import type { SharedReads } from './shared-reads.ts'
import { type Subscription, SubscriptionEnd, type WatchOptions } from './subscription.ts'

/** Who receives the errors of a subscription to logs. The filter is a separate argument. */
export interface EventWatchOptions extends WatchOptions {
  /**
   * Calls the listener with one log at a time. Otherwise a listener that has failed gets its whole list again.
   * @default false
   */
  readonly isOneByOne?: boolean
}

/** Logs of one or more blocks, in chain order. */
export type LogsListener = (logs: readonly EventLog[]) => void | Promise<void>

export interface EventWatchParts extends WatchParts {
  readonly logs: SearchedLogs
  readonly onLogs: LogsListener
}

const RETRY_MS = 500
/**
 * The codes with which a node refuses a filter for its limits. They cannot mean a malformed filter, because the form is checked before it
 * is sent.
 */
const BEYOND_LIMITS: ReadonlySet<number> = new Set([
  EventCode.invalidRange,
  EventCode.invalidRequest,
])
/** The most logs that wait for the listener. With more, the search of the node pauses. */
const WAITING_MAX = 10_000
/** The index is searched only if the range has at least this many blocks after its first one. With fewer, reading the blocks is faster. */
const INDEX_BLOCKS_MIN = 3
/** The codes of a node that does not know the index, and of a group without one. */
const NO_INDEX: ReadonlySet<number> = new Set([-32_601, -100_010])

/**
 * Reports every log once, in order. Old blocks are searched in the index of the node, if it has one. For the rest, nodes that
 * can push search for the logs. Otherwise the receipts of every block are read.
 * The position of the last reported log is kept, so that a search can start again with the last block.
 */
export class EventWatch implements Subscription {
  /** Whether `stop` has ended the subscription before its last block. */
  wasStopped = false
  #parts: EventWatchParts
  readonly #end: SubscriptionEnd
  #pattern: LogPattern | undefined
  readonly #isOneByOne: boolean
  /** The position up to which the listener has accepted all logs. */
  #place: EventPosition = before(0)
  #waiting = 0
  /** The latest report to the listener. Each waits for the one before it. */
  #lastDelivery: Promise<void> = Promise.resolve()
  #stopSearch: () => void = () => {}

  constructor(parts: EventWatchParts, options: EventWatchOptions) {
    this.#parts = parts
    this.#isOneByOne = options.isOneByOne ?? false
    this.#end = new SubscriptionEnd(options, () => {
      this.#stopSearch()
      parts.onOver()
    })
    this.#pattern = this.#checked()
    if (this.#pattern !== undefined) void this.#start()
  }

  get ended(): Promise<void> {
    return this.#end.ended
  }

  stop(): void {
    this.wasStopped ||= !this.#end.isOver
    this.#end.finish()
  }

  #checked(): LogPattern | undefined {
    const { from, to, after } = this.#parts.logs
    try {
      if (typeof from === 'string' && from !== 'latest' && from !== 'next')
        throw new EventRefusedError(EventCode.invalidRange, '`from` is a number, latest or next')
      if (after !== undefined) this.#place = eventPositionOf(after)
      else if (typeof from === 'number' && to !== undefined && to < from) throw emptyRange(from, to)
      return patternOf(this.#parts.logs)
    } catch (error) {
      // All errors are reported asynchronously.
      void Promise.resolve().then(() => this.#end.fail(error))
      return undefined
    }
  }

  /**
   * Finds the position at which the subscription starts. `latest` is resolved to a number at this moment, which also applies after a lost
   * connection.
   */
  async #start(): Promise<void> {
    const { logs, queries, reads } = this.#parts
    try {
      const { from, after, needsAllEvents } = logs
      if (after === undefined)
        this.#place = typeof from === 'number' ? before(from) : await placeNow(reads, from)
      if (needsAllEvents !== undefined && (await needsAllEvents())) this.#wantAllEvents()
    } catch (error) {
      this.#retry(error, () => this.#start())
      return
    }
    const { blockNumber } = this.#place
    if (logs.to !== undefined && logs.to < blockNumber) {
      // All results are reported asynchronously.
      await Promise.resolve()
      if (logs.after === undefined) this.#end.fail(emptyRange(blockNumber, logs.to))
      else this.#end.finish()
      return
    }
    // A search of existing blocks usually ends with this search of the index.
    if (logs.height !== undefined && logs.after === undefined)
      await this.#catchUp(blockNumber, logs.height)
    const { push } = queries.transport
    if (push === undefined) this.#scan()
    else await this.#search(push)
  }

  #wantAllEvents(): void {
    const { topics = [] } = this.#parts.logs
    const logs = { ...this.#parts.logs, topics: topics.length > 1 ? topics.with(0, null) : [] }
    this.#parts = { ...this.#parts, logs }
    this.#pattern = patternOf(logs)
  }

  /** Waits for a node that is behind the last log. Ends the subscription if the block of that log is abandoned. */
  async #confirmPosition(): Promise<void> {
    while (!this.#end.isOver) {
      try {
        if (await hasReached(this.#parts.reads, this.#place)) return
      } catch (error) {
        if (isBcosError(error, 'SDK_ABANDONED_BLOCK')) return this.#end.fail(error)
        this.#end.report(error)
      }
      if (!this.#end.isOver) await sleep(this.#parts.timers, RETRY_MS)
    }
  }

  /**
   * Delivers what the index has from block `next` on. Returns the last block that is complete, if there is one. After any
   * failure the other ways of reading go on, and report their own errors.
   */
  async #catchUp(next: number, height?: number): Promise<SearchedBlock | undefined> {
    const { logs, reads } = this.#parts
    const { to = Infinity } = logs
    let done: SearchedBlock | undefined
    if (!reads.usesIndex || this.#end.isOver || to - next < INDEX_BLOCKS_MIN) return done
    try {
      const last = Math.min(to, height ?? (await reads.height()))
      if (last - next < INDEX_BLOCKS_MIN) return done
      const { IndexSearch } = await import('./index-search.ts')
      const search = new IndexSearch(this.#parts, this.#pattern!, logs.words)
      for await (const found of search.parts(next, last)) {
        this.#end.noteAnswer()
        await this.#deliver(found.logs)
        done = found.last
        if (done.number === to) this.#end.finish()
        if (this.#end.isOver) break
      }
    } catch (error) {
      if (lacksIndex(error)) reads.usesIndex = false
      // A restore may have abandoned the searched blocks, so none counts as complete: reading goes on from the position of the last
      // delivered log.
      if (isBcosError(error, 'SDK_ABANDONED_BLOCK')) return undefined
    }
    return done
  }

  /** Lets a node search from the first unfinished block on. */
  async #search(push: PushTransport): Promise<void> {
    await this.#confirmPosition()
    const place = this.#place
    const searched = await this.#catchUp(place.blockNumber)
    if (place !== this.#place) await this.#confirmPosition()
    if (this.#end.isOver) return
    const { logs, queries } = this.#parts
    // Logs are ignored once the search has ended, because they would follow a gap.
    let isActive = true
    let stop: (() => void) | undefined
    const leave = (goOn: () => void): void => {
      if (!isActive) return
      isActive = false
      stop?.()
      void this.#lastDelivery.then(goOn)
    }
    try {
      stop = await push.watchEvents(
        {
          groupId: queries.groupId,
          addresses: logs.addresses ?? [],
          topics: logs.topics ?? [],
          fromBlock: searched?.number ?? this.#place.blockNumber,
          toBlock: logs.to,
        },
        {
          onLogs: (found) => {
            if (isActive) this.#take(found)
            if (this.#waiting > WAITING_MAX) leave(() => void this.#search(push))
          },
          onCompleted: () => leave(() => this.#end.finish()),
          onLost: (error) => leave(() => this.#retry(error, () => this.#search(push))),
        },
      )
      this.#end.noteAnswer()
      if (isActive && !this.#end.isOver) this.#stopSearch = stop
      else stop()
    } catch (error) {
      leave(() => this.#onRefused(error, push))
    }
  }

  #onRefused(error: unknown, push: PushTransport): void {
    if (!isBcosError<EventRefusedError>(error, 'SDK_EVENT_REFUSED')) {
      this.#retry(error, () => this.#search(push))
    } else if (BEYOND_LIMITS.has(error.details.eventCode)) {
      // The node does not search that far back, or has no room for the filter. So receipts are read instead, which works for any block.
      this.#scan()
    } else {
      this.#end.fail(error)
    }
  }

  #retry(error: unknown, again: () => Promise<void>): void {
    if (this.#end.isOver) return
    this.#stopSearch = this.#parts.timers.after(RETRY_MS, () => void again())
    this.#end.report(error)
  }

  #take(found: readonly unknown[]): void {
    try {
      const logs = readList('eventPush', found, readEventLog)
      this.#waiting += logs.length
      this.#lastDelivery = this.#lastDelivery
        .then(() => this.#deliver(logs))
        .finally(() => (this.#waiting -= logs.length))
    } catch (error) {
      this.#end.fail(error)
    }
  }

  /** Reads receipts block by block. */
  #scan(): void {
    if (this.#end.isOver) return
    const trail = new Trail()
    const blocks: BlockWatch = new BlockWatch(
      { ...this.#parts, onOver: () => {}, realign: () => this.#realign(trail) },
      async (number) => {
        if (!(await this.#scanBlock(number, trail))) blocks.doubt()
      },
      {
        from: this.#place.blockNumber,
        ...(this.#end.isHeard && { onError: (error: Error) => this.#end.report(error) }),
      },
    )
    blocks.ended.catch((error: unknown) => this.#end.fail(error))
    blocks.doubt()
    this.#stopSearch = () => blocks.stop()
  }

  /**
   * Finds the next block to read after a possible restore. Abandoned blocks that had no logs for the listener are no error: their
   * successors are read.
   */
  async #realign(trail: Trail): Promise<{ next: number; height: number }> {
    const { reads, timers } = this.#parts
    for (await this.#confirmPosition(); !this.#end.isOver; await this.#confirmPosition()) {
      try {
        const height = await reads.height()
        const next = (await trail.next(reads, height)) ?? this.#place.blockNumber
        const place = this.#place
        const searched = await this.#catchUp(next, height)
        if (searched !== undefined) trail.add(searched.number, searched.hash)
        // A search that has delivered logs and then met a restore must confirm the new position.
        else if (place !== this.#place) continue
        return { next: searched === undefined ? next : searched.number + 1, height }
      } catch (error) {
        this.#end.report(error)
        await sleep(timers, RETRY_MS)
      }
    }
    return { next: this.#place.blockNumber, height: -1 }
  }

  /** Reads the receipts of one block, and delivers its logs. Returns whether that has succeeded. */
  async #scanBlock(number: number, trail: Trail): Promise<boolean> {
    try {
      const block = await this.#parts.reads.block(number)
      this.#end.noteAnswer()
      if (!(await trail.continuesWith(block, number))) return false
      await this.#deliver(logsOf(block, this.#pattern ?? patternOf({})))
      trail.add(number, block.blockHash)
      if (number >= (this.#parts.logs.to ?? Infinity)) this.#end.finish()
      return true
    } catch (error) {
      this.#end.report(error)
      await sleep(this.#parts.timers, RETRY_MS)
      return false
    }
  }

  async #deliver(logs: readonly EventLog[]): Promise<void> {
    let last = this.#place
    const fresh: EventLog[] = []
    for (const log of logs) {
      if (!isBehind(log, last)) continue
      fresh.push(log)
      last = log
    }
    if (fresh.length === 0) return
    const { onLogs, timers } = this.#parts
    for (const list of this.#isOneByOne ? fresh.map((log) => [log]) : [fresh]) {
      await this.#end.offer(() => onLogs(list), timers)
    }
    this.#place = last
  }
}

const lacksIndex = (error: unknown): boolean =>
  isBcosError<RpcError>(error, 'SDK_RPC_ERROR') && NO_INDEX.has(error.details.rpcCode)

function before(blockNumber: number): EventPosition {
  return { blockNumber, transactionIndex: -1, logIndex: -1 }
}

async function placeNow(reads: SharedReads, from = 'latest'): Promise<EventPosition> {
  const height = await reads.height(true)
  if (from === 'next') return before(height + 1)
  return { ...before(height), blockHash: await reads.hash(height) }
}

function emptyRange(from: number, to: number): EventRefusedError {
  return new EventRefusedError(EventCode.invalidRange, `block ${to} is before block ${from}`)
}
