import {
  type BcosError,
  type Clock,
  isBcosError,
  readyOf,
  type Logger,
  type Timers,
} from '@bcos-ts/common/internal'
import type { LogPattern } from '@bcos-ts/protocol/internal'
import { EventCode } from '@bcos-ts/protocol/internal/channel'
import { compactJson, type JsonObject } from '@bcos-ts/protocol/internal/json'
import type { BlockStore, NodeService } from '@bcos-ts/protocol/ports'
import { type Registrations, type Release, VALUE_BYTES } from '../clients/registrations.ts'
import { type EventRequest, parseEventRequest } from './filter.ts'
import { LogGuide } from './log-guide.ts'
import { pushedLogs } from './pushed-logs.ts'

/** Delay after a commit, so that receipts are sent first. */
const PASS_DELAY_MS = 10
/** Maximum time of a search step. Consensus shares this thread. */
const PASS_MS = 5
/** How long a filter waits for a database server that does not answer. */
const OUTAGE_MS = 1000
/** Maximum number of filters per client. */
const FILTERS_MAX = 1000
/** Maximum length of a registration. */
const REQUEST_LENGTH_MAX = 1_048_576

const LIMITS_DEFAULT: EventLimits = { blockRangeMax: 0, blocksPerPass: 3 }

/** `event_filter` of a group's genesis file. */
export interface EventLimits {
  /** Maximum number of past blocks for a filter; 0 for no limit. */
  readonly blockRangeMax: number
  /** Number of blocks per search step of a filter. */
  readonly blocksPerPass: number
}

/** A client with event filters. */
export interface EventSubscriber {
  /** The name of the client, whose budget pays for the filters. */
  readonly name: string
  readonly isOpen: boolean
  /** Whether the client has too many unread events, so that its filters pause. */
  readonly isFull: boolean
  /** Whether the client has used up its rate. Its filters then pause until {@link EventPush.resume} finds that the rate has recovered. */
  readonly isOverRate: boolean
  /** Whether the client may access this group at present. */
  mayRead(groupId: number): boolean
  push(text: string, groupId: number): void
}

export interface EventPushParts {
  readonly node: NodeService
  readonly clock: Clock
  readonly timers: Timers
  readonly log: Logger
  readonly registrations: Registrations
  readonly limitsOf?: ((groupId: number) => EventLimits | undefined) | undefined
}

interface ActiveFilter {
  readonly filterId: string
  readonly subscriber: EventSubscriber
  readonly pattern: LogPattern
  readonly guide: LogGuide
  /** The first block of the filter; 0 for a filter that has begun with the latest block. */
  readonly fromBlock: number
  readonly toBlock: number
  readonly release: Release
  nextBlock: number
  /** The number after that of the last block whose logs were sent to the client. */
  sentBefore?: number
  /** Whether the filter waits while its next block is loaded, or while the index is asked. */
  isWaiting?: boolean
}

interface RunningGroup {
  readonly groupId: number
  readonly chain: BlockStore
}

interface Watch {
  readonly groupId: number
  /** The chain of the group. Absent while the group is stopped. */
  chain: BlockStore | undefined
  /** The filters of the group, in the order in which they are served. A filter moves to the end after its step. */
  readonly filters: Set<ActiveFilter>
  stop: () => void
  cancelPass: (() => void) | undefined
}

/** Searches blocks for event filters, first old and then new ones (protocol/pushes). */
export class EventPush {
  readonly #parts: EventPushParts
  readonly #watches = new Map<number, Watch>()

  constructor(parts: EventPushParts) {
    this.#parts = parts
  }

  /** Registers a filter. Returns the result code for the client, or the reason why there is no room. */
  register(text: string, subscriber: EventSubscriber): number | string {
    const request = text.length > REQUEST_LENGTH_MAX ? undefined : parseEventRequest(text)
    if (request === undefined) return EventCode.invalidRequest
    const { groupId } = request
    if (!subscriber.mayRead(groupId)) return EventCode.notAllowed
    const chain = this.#parts.node.group(groupId)?.chain
    if (chain === undefined) return EventCode.groupNotFound
    const range = this.#rangeOf(request, chain.height())
    if (range === undefined) return EventCode.invalidRange
    if (this.#countOf(subscriber) >= FILTERS_MAX) return EventCode.invalidRequest
    // The values are copied, because a slice of a text would keep the whole request in memory.
    const { filterId, pattern } = structuredClone(request)
    const values = pattern.topics.reduce((sum, { size }) => sum + size, pattern.addresses.size)
    const release = this.#parts.registrations.add(subscriber.name, {
      bytes: 2 * filterId.length + VALUE_BYTES * values,
      evict: () => this.#evict(filter, groupId),
    })
    if (typeof release === 'string') return release
    const fromBlock = request.fromBlock ?? 0
    const search = { pattern, guide: new LogGuide(pattern), fromBlock, ...range }
    const filter: ActiveFilter = { filterId, subscriber, release, ...search }
    const watch = this.#watchOf(groupId, chain)
    watch.filters.add(filter)
    this.#schedulePass(watch)
    return EventCode.success
  }

  /** Ends the filters of the client with this id. */
  unregister(text: string, subscriber: EventSubscriber): number {
    const request = text.length > REQUEST_LENGTH_MAX ? undefined : parseEventRequest(text)
    if (request === undefined) return EventCode.invalidRequest
    const { groupId, filterId } = request
    if (!subscriber.mayRead(groupId)) return EventCode.notAllowed
    if (this.#parts.node.group(groupId) === undefined) return EventCode.groupNotFound
    const removed = this.#removeWhere(
      (filter) => filter.subscriber === subscriber && filter.filterId === filterId,
      groupId,
    )
    return removed ? EventCode.success : EventCode.unknownFilter
  }

  /** Ends all filters of a disconnected client. */
  forget(subscriber: EventSubscriber): void {
    this.#removeWhere((filter) => filter.subscriber === subscriber)
  }

  /** Sets the chain of a group that has started, or `undefined` when it has stopped. Its filters pause in between. */
  follow(groupId: number, chain: BlockStore | undefined): void {
    const watch = this.#watches.get(groupId)
    if (watch === undefined || watch.chain === chain) return
    watch.stop()
    watch.chain = chain
    watch.stop = chain?.onCommit(() => this.#schedulePass(watch)) ?? (() => {})
    this.#schedulePass(watch)
  }

  /**
   * Tells the filters that the blocks after `height` no longer exist. A filter that has sent logs of those blocks ends. The other filters
   * search the blocks that replace them.
   */
  rewind(groupId: number, height: number): void {
    for (const filter of this.#watches.get(groupId)?.filters ?? []) {
      if ((filter.sentBefore ?? 0) <= height + 1) {
        filter.nextBlock = Math.min(filter.nextBlock, Math.max(filter.fromBlock, height + 1))
        continue
      }
      filter.release()
      this.#evict(filter, groupId)
    }
  }

  /** Resumes paused filters even without a new block, because their clients may have got a permission, or their rates may have recovered. */
  resume(delayMs: number = PASS_DELAY_MS): void {
    for (const watch of this.#watches.values()) {
      if (hasWork(watch, watch.chain?.height() ?? -1)) this.#schedulePass(watch, delayMs)
    }
  }

  stop(): void {
    for (const watch of this.#watches.values()) this.#close(watch)
  }

  /** The range of blocks that a filter searches. `latest` as first block means the latest existing block (protocol/pushes §3). */
  #rangeOf(
    { fromBlock, toBlock, groupId }: EventRequest,
    height: number,
  ): { nextBlock: number; toBlock: number } | undefined {
    const start = fromBlock ?? height
    const end = toBlock ?? Number.POSITIVE_INFINITY
    const { blockRangeMax } = this.#limitsOf(groupId)
    const isTooLong = blockRangeMax > 0 && height - start + 1 > blockRangeMax
    return end < start || isTooLong ? undefined : { nextBlock: start, toBlock: end }
  }

  #limitsOf(groupId: number): EventLimits {
    return this.#parts.limitsOf?.(groupId) ?? LIMITS_DEFAULT
  }

  #countOf(subscriber: EventSubscriber): number {
    let count = 0
    for (const { filters } of this.#watches.values()) {
      for (const filter of filters) if (filter.subscriber === subscriber) count += 1
    }
    return count
  }

  #watchOf(groupId: number, chain: BlockStore): Watch {
    this.follow(groupId, chain)
    const known = this.#watches.get(groupId)
    if (known !== undefined) return known
    const stop = chain.onCommit(() => this.#schedulePass(watch))
    const watch: Watch = { groupId, chain, filters: new Set(), stop, cancelPass: undefined }
    this.#watches.set(groupId, watch)
    return watch
  }

  #evict(filter: ActiveFilter, groupId: number): void {
    const watch = this.#watches.get(groupId)
    watch?.filters.delete(filter)
    if (watch?.filters.size === 0) this.#close(watch)
    const end = { filterID: filter.filterId, logs: null, result: EventCode.invalidRequest }
    filter.subscriber.push(compactJson(end), groupId)
  }

  #removeWhere(isGone: (filter: ActiveFilter) => boolean, groupId?: number): boolean {
    let removed = false
    for (const watch of this.#watches.values()) {
      if (groupId !== undefined && watch.groupId !== groupId) continue
      for (const filter of watch.filters) {
        if (!isGone(filter)) continue
        filter.release()
        removed = watch.filters.delete(filter)
      }
      if (watch.filters.size === 0) this.#close(watch)
    }
    return removed
  }

  #close(watch: Watch): void {
    watch.stop()
    watch.cancelPass?.()
    for (const filter of watch.filters) filter.release()
    watch.filters.clear()
    this.#watches.delete(watch.groupId)
  }

  #schedulePass(watch: Watch, delayMs = PASS_DELAY_MS): void {
    watch.cancelPass ??= this.#parts.timers.after(delayMs, () => {
      watch.cancelPass = undefined
      this.#pass(watch)
    })
  }

  /** Serves all filters in turn until there is nothing to search or the time limit is reached. */
  #pass(watch: Watch): void {
    const { chain, groupId } = watch
    if (chain === undefined) return
    const { clock } = this.#parts
    const untilMs = clock.nowMs() + PASS_MS
    const height = chain.height()
    let isOver = false
    do {
      for (const filter of Array.from(watch.filters)) {
        watch.filters.delete(filter)
        if (this.#serve({ chain, groupId }, filter, height)) watch.filters.add(filter)
        else filter.release()
        isOver = clock.nowMs() > untilMs
        if (isOver) break
      }
    } while (!isOver && hasWork(watch, height))
    if (watch.filters.size === 0) this.#close(watch)
    else if (hasWork(watch, height)) this.#schedulePass(watch, 0)
    else if (isHeldUp(watch, height)) this.#schedulePass(watch)
  }

  /** Searches the next blocks of a filter. Returns `false` at its end. */
  #serve(watch: RunningGroup, filter: ActiveFilter, height: number): boolean {
    const { subscriber, filterId, toBlock } = filter
    if (!subscriber.isOpen) return false
    // The filter pauses while its client has no permission, too much unread data, or no rate left.
    if (!subscriber.mayRead(watch.groupId) || subscriber.isFull || subscriber.isOverRate)
      return true
    if (filter.isWaiting === true) return true
    const group = this.#parts.node.group(watch.groupId)
    const asking = group && filter.guide.prepare(group, filter.nextBlock, toBlock)
    if (asking !== undefined) {
      void this.#waitFor(asking, filter)
      return true
    }
    const step = Math.max(1, this.#limitsOf(watch.groupId).blocksPerPass)
    // Only whole steps are skipped, so that each push has the same blocks as without an index.
    const empty = filter.guide.skip(filter.nextBlock) - filter.nextBlock
    filter.nextBlock += Math.max(0, Math.ceil(empty / step) - 1) * step
    const last = Math.min(height, toBlock, filter.nextBlock + step - 1)
    const logs: JsonObject[] = []
    const damage = this.#search(watch, filter, { last, logs })
    const push = (found: JsonObject[] | null, result: number): void => {
      subscriber.push(compactJson({ filterID: filterId, logs: found, result }), watch.groupId)
    }
    if (logs.length > 0) {
      push(logs, 0)
      filter.sentBefore = Number(logs.at(-1)?.['blockNumber']) + 1
    }
    if (damage !== undefined) {
      push(null, EventCode.invalidResponse)
      return false
    }
    if (filter.nextBlock <= toBlock) return true
    push(null, EventCode.completed)
    return false
  }

  /** Pauses a filter until the index has answered, an old block is loaded, or the database server may answer again. */
  async #waitFor(ready: Promise<void>, filter: ActiveFilter): Promise<void> {
    filter.isWaiting = true
    await ready
    filter.isWaiting = false
    this.resume(0)
  }

  /** Collects the logs up to a block. Throws when a block cannot be read. */
  #search(
    { chain, groupId }: RunningGroup,
    filter: ActiveFilter,
    { last, logs }: { readonly last: number; readonly logs: JsonObject[] },
  ): BcosError | undefined {
    try {
      for (; filter.nextBlock <= last; filter.nextBlock++) {
        const { nextBlock, pattern, guide } = filter
        logs.push(...pushedLogs(chain, nextBlock, pattern, guide.placesIn(nextBlock)))
      }
      return undefined
    } catch (error) {
      if (!isBcosError(error)) throw error
      const ready =
        error.code === 'STORAGE_UNAVAILABLE'
          ? new Promise<void>((resolve) => void this.#parts.timers.after(OUTAGE_MS, resolve))
          : readyOf(error)
      if (ready !== undefined) {
        void this.#waitFor(ready, filter)
        return undefined
      }
      const { nextBlock: number } = filter
      this.#parts.log.error('A block cannot be searched for events; the filter ends', {
        groupId,
        number,
        reason: error.message,
      })
      return error
    }
  }
}

function hasWork(watch: Watch, height: number): boolean {
  return waiting(watch, height).some(({ isFull }) => !isFull)
}

/** Whether the search is held up by a client that must first read its events. */
function isHeldUp(watch: Watch, height: number): boolean {
  return waiting(watch, height).some(({ isFull }) => isFull)
}

/** Clients with blocks that are not searched yet. */
function waiting({ filters, groupId }: Watch, height: number): readonly EventSubscriber[] {
  return Array.from(filters)
    .filter(({ nextBlock, isWaiting }) => nextBlock <= height && isWaiting !== true)
    .map(({ subscriber }) => subscriber)
    .filter(
      (subscriber) => subscriber.isOpen && subscriber.mayRead(groupId) && !subscriber.isOverRate,
    )
}
