/**
 * Filters that clients poll, and the searches for logs (protocol/ethereum-rpc §4).
 * @module
 */
import { randomBytes } from 'node:crypto'
import { bytesToBigInt, type Clock, SteadyClock, to0x } from '@bcos-ts/common/internal'
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/internal/json'
import type { GroupService } from '@bcos-ts/protocol/ports'
import type { Release } from '../clients/registrations.ts'
import { quantity } from '../views/format.ts'
import { BloomIndex } from './bloom-index.ts'
import type { Context, Methods } from './context.ts'
import { invalidParams, overLimit, refused } from './errors.ts'
import { allLogs, LogCriteria, scanLogs } from './logs.ts'
import { isHeadTag, readBlockNumber, readFlag, readObject, readQuantity } from './params.ts'
import { isListedPending } from './pool.ts'
import { pendingView } from './views.ts'

const FILTERS_MAX = 1024
const UNUSED_MS = 300_000
/** More than the blocks of {@link UNUSED_MS} at ten a second, so that a filter which is polled rarely does not fall behind. */
const BLOCKS_PER_POLL = 4096
/** At least this many hashes of new transactions are kept for filters that are polled late. */
const ARRIVALS_KEPT = 50_000
/** Maximum number of complete transactions in the answer to one poll. */
const TRANSACTIONS_PER_POLL = 1000

type Subject =
  | { readonly type: 'blocks' }
  | { readonly type: 'pending'; readonly isFull: boolean }
  | {
      readonly type: 'logs'
      /** The members `fromBlock` and `toBlock` as they were given. */
      readonly range: JsonObject
      readonly criteria: LogCriteria
      readonly from: number
      readonly to: number
    }

interface Filter {
  readonly subject: Subject
  readonly client: string
  readonly release: Release
  /** What the filter reports next: the number of a block, or the position among the arrived transactions. */
  next: number
  usedMs: number
  /** The latest poll of this filter. Polls take turns, so that nothing is reported twice. */
  poll: Promise<unknown>
}

/** A random id for a filter or a subscription, which other clients cannot guess. */
export function newId(): string {
  return quantity(bytesToBigInt(randomBytes(16)) | (1n << 127n))
}

/** The filters of one group, and its index of blooms. */
export class Filters {
  readonly index: BloomIndex = new BloomIndex()
  readonly #clock: Clock
  readonly #filters = new Map<string, Filter>()
  #arrivals: string[] = []
  /** The number of transactions that arrived before those that are still in the list. */
  #forgotten = 0
  #stopListening: (() => void) | undefined

  constructor(clock: Clock) {
    this.#clock = new SteadyClock(clock)
  }

  add({ group, registrations, client = '' }: Context, subject: Subject): string {
    this.#expire()
    if (this.#filters.size >= FILTERS_MAX && !this.#makeRoom(client)) {
      throw overLimit(`the group has ${FILTERS_MAX} filters: remove some with eth_uninstallFilter`)
    }
    const id = newId()
    const release = registrations.add(client, {
      bytes:
        subject.type === 'logs' ? subject.criteria.bytes + JSON.stringify(subject.range).length : 0,
      evict: () => void this.#delete(id),
      isExpired: () => this.#clock.nowMs() - this.#filters.get(id)!.usedMs > UNUSED_MS,
    })
    if (typeof release === 'string') throw overLimit(release)
    const isPending = subject.type === 'pending'
    if (isPending) this.#listen(group)
    const next = isPending ? this.#forgotten + this.#arrivals.length : group.chain.height() + 1
    this.#filters.set(id, {
      subject,
      client,
      release,
      next,
      usedMs: this.#clock.nowMs(),
      poll: Promise.resolve(),
    })
    return id
  }

  use(id: string): Filter {
    const filter = this.#filters.get(id)
    const nowMs = this.#clock.nowMs()
    if (filter === undefined || nowMs - filter.usedMs > UNUSED_MS) throw refused('filter not found')
    filter.usedMs = nowMs
    return filter
  }

  remove(id: string): boolean {
    const isKnown = this.#delete(id)
    this.#expire()
    return isKnown
  }

  /** Tells the filters that the blocks after `height` no longer exist. */
  rewind(height: number): void {
    this.index.clear()
    for (const filter of this.#filters.values()) {
      filter.next =
        filter.subject.type === 'pending'
          ? this.#forgotten + this.#arrivals.length
          : Math.min(filter.next, height + 1)
    }
  }

  close(): void {
    for (const id of this.#filters.keys()) this.#delete(id)
    this.#expire()
  }

  changes(context: Context, filter: Filter): Promise<JsonValue> {
    const answer = filter.poll.then(() => this.#changes(context, filter))
    filter.poll = answer.catch(() => {}).then(() => undefined)
    return answer
  }

  async #changes(context: Context, filter: Filter): Promise<JsonValue> {
    const { chain } = context.group
    const { subject } = filter
    if (subject.type === 'pending') return this.#arrived(context, filter, subject.isFull)
    if (subject.type === 'blocks') {
      void context.group.wantBlock?.()
      const length = Math.min(chain.height() + 1 - filter.next, BLOCKS_PER_POLL)
      const hashes = Array.from({ length }, (_, at) => to0x(chain.hashOf(filter.next + at)!))
      filter.next += hashes.length
      return hashes
    }
    const from = Math.max(filter.next, subject.from)
    const to = Math.min(chain.height(), subject.to)
    const { logs, next } = await scanLogs(context, this.index, { ...subject, from, to })
    filter.next = Math.min(next, chain.height() + 1)
    return logs
  }

  #arrived({ group: { pool, chain }, suite }: Context, filter: Filter, isFull: boolean): JsonValue {
    const start = Math.max(0, filter.next - this.#forgotten)
    const hashes = this.#arrivals.slice(start, isFull ? start + TRANSACTIONS_PER_POLL : undefined)
    filter.next = this.#forgotten + start + hashes.length
    if (!isFull) return hashes.map((hash) => `0x${hash}`)
    return hashes.flatMap((hash) => {
      const transaction = pool.get(hash) ?? chain.transaction(hash)?.transaction
      return transaction === undefined ? [] : [pendingView(transaction, suite)]
    })
  }

  /**
   * Makes room for a new filter of `asker`: the client with the most filters loses its oldest, unless `asker` would then have more than
   * that client. Returns whether a filter was removed.
   */
  #makeRoom(asker: string): boolean {
    const counts = new Map<string, number>()
    for (const { client } of this.#filters.values())
      counts.set(client, (counts.get(client) ?? 0) + 1)
    const most = Math.max(...counts.values())
    if (most <= (counts.get(asker) ?? 0) + 1) return false
    const [oldest = ''] =
      [...this.#filters].find(([, { client }]) => counts.get(client) === most) ?? []
    return this.#delete(oldest)
  }

  #delete(id: string): boolean {
    this.#filters.get(id)?.release()
    return this.#filters.delete(id)
  }

  #listen(group: GroupService): void {
    this.#stopListening ??= group.pool.onAdded((transaction) => {
      if (!isListedPending(group, transaction)) return
      if (this.#arrivals.push(transaction.hashText) < 2 * ARRIVALS_KEPT) return
      this.#arrivals = this.#arrivals.slice(ARRIVALS_KEPT)
      this.#forgotten += ARRIVALS_KEPT
      this.#expire()
    })
  }

  #expire(): void {
    const oldestMs = this.#clock.nowMs() - UNUSED_MS
    let hasPending = false
    for (const [id, { usedMs, subject }] of this.#filters) {
      if (usedMs < oldestMs) this.#delete(id)
      else hasPending ||= subject.type === 'pending'
    }
    if (hasPending) return
    this.#stopListening?.()
    this.#stopListening = undefined
    this.#arrivals = []
  }
}

export interface FilterContext extends Context {
  readonly filters: Filters
}

/** Reads the id of a filter or a subscription in normal form, because web3j drops leading zeros and may change the letter case. */
export function readId(value: JsonValue | undefined): string {
  return quantity(readQuantity(value, 'id'))
}

function logSubject({ group: { chain } }: Context, given: JsonObject): Subject {
  const { fromBlock, toBlock, blockHash = null } = given
  if (blockHash !== null) throw invalidParams('a filter has no blockHash: use eth_getLogs')
  const from = isHeadTag(fromBlock) ? 0 : readBlockNumber(chain, fromBlock, 'fromBlock')
  const to = isHeadTag(toBlock) ? Infinity : readBlockNumber(chain, toBlock, 'toBlock')
  if (from > to) throw invalidParams('invalid block range: fromBlock is after toBlock')
  const range = structuredClone({ fromBlock, toBlock })
  return { type: 'logs', range, criteria: new LogCriteria(given), from, to }
}

export const filterMethods: Methods<FilterContext> = {
  eth_getLogs: {
    access: 'read',
    target: 'group',
    run: (context, [filter]) =>
      allLogs(context, context.filters.index, readObject(filter, 'filter')),
  },
  eth_newFilter: {
    access: 'read',
    target: 'group',
    keepsState: true,
    run: (context, [filter]) =>
      context.filters.add(context, logSubject(context, readObject(filter, 'filter'))),
  },
  eth_newBlockFilter: {
    access: 'read',
    target: 'group',
    keepsState: true,
    run: (context) => context.filters.add(context, { type: 'blocks' }),
  },
  eth_newPendingTransactionFilter: {
    access: 'node',
    target: 'group',
    keepsState: true,
    run: (context, [full]) =>
      context.filters.add(context, { type: 'pending', isFull: readFlag(full, 'first parameter') }),
  },
  eth_getFilterChanges: {
    access: 'read',
    target: 'group',
    keepsState: true,
    run: (context, [id]) => context.filters.changes(context, context.filters.use(readId(id))),
  },
  eth_getFilterLogs: {
    access: 'read',
    target: 'group',
    run: (context, [id]) => {
      const { subject } = context.filters.use(readId(id))
      if (subject.type !== 'logs') throw refused('filter not found')
      return allLogs(context, context.filters.index, subject.range, subject.criteria)
    },
  },
  eth_uninstallFilter: {
    access: 'read',
    target: 'group',
    keepsState: true,
    run: ({ filters }, [id]) => filters.remove(readId(id)),
  },
}
