/**
 * The subscriptions of one WebSocket client (protocol/ethereum-rpc §4). Each has a position in the chain, so a client that
 * reads slowly gets everything later and costs no memory.
 * @module
 */
import { setImmediate } from 'node:timers/promises'
import { InvariantViolation, messageOf, whenLoaded } from '@bcos-ts/common/internal'
import type { JsonValue } from '@bcos-ts/protocol/json'
import type { Release } from '../clients/registrations.ts'
import type { PushTarget } from '../method.ts'
import { listingOf } from './block-listing.ts'
import type { Context, Params } from './context.ts'
import { overLimit } from './errors.ts'
import { newId, readId } from './filters.ts'
import { listedBlock } from './listed-block.ts'
import { LogCriteria } from './logs.ts'
import { optional, readObject, unexpected } from './params.ts'
import { headerView } from './views.ts'

const SUBSCRIPTIONS_MAX = 128
/** Interval for new transactions, and for a client that must read or wait for its rate. */
const POLL_MS = 200

/** Calls a method on the thread of the group. */
type Ask = (method: string, params: Params) => Promise<JsonValue>

interface Position {
  next: number
  readonly criteria: LogCriteria | undefined
}

/** The state of one subscription. Pending transactions come from a filter, because the pool may be on another thread. */
type Subscription = { readonly filter: JsonValue } | (Position & { readonly release: Release })

export class Subscriptions {
  readonly #context: Context
  readonly #target: PushTarget
  readonly #ask: Ask
  readonly #all = new Map<string, Subscription>()
  #isQueued = false
  #isClosed = false
  #round: Promise<unknown> = Promise.resolve()
  #cancelTimer: (() => void) | undefined

  constructor(context: Context, target: PushTarget, ask: Ask) {
    const { group, node } = context
    this.#context = context
    this.#target = target
    this.#ask = ask
    const stops = [
      group.chain.onCommit(({ block }) => this.#onBlock(block.header.number)),
      node.onGroupChange((change) => {
        if (change.group.id === group.id) target.close(`group ${group.id} has stopped`)
      }),
    ]
    target.onClose(() => {
      this.#isClosed = true
      for (const stop of stops) stop()
      this.#cancelTimer?.()
      for (const id of this.#all.keys()) this.remove(id)
    })
  }

  async add([kind, options]: Params): Promise<string> {
    if (this.#all.size >= SUBSCRIPTIONS_MAX) {
      throw overLimit(`a connection has at most ${SUBSCRIPTIONS_MAX} subscriptions`)
    }
    const id = newId()
    const next = this.#context.group.chain.height() + 1
    if (kind === 'newHeads') {
      this.#keep(id, { next, criteria: undefined })
      this.#watchHeight()
    } else if (kind === 'logs') {
      const criteria = new LogCriteria(optional(readObject, options, 'filter') ?? {})
      this.#keep(id, { next, criteria }, criteria.bytes)
    } else if (kind === 'newPendingTransactions') {
      // Unlike the other subscriptions, this one is not charged to the client here, because its filter is charged already.
      this.#all.set(id, { filter: await this.#ask('eth_newPendingTransactionFilter', [options]) })
      this.#wake()
    } else throw unexpected(kind, 'subscription', '"newHeads", "logs" or "newPendingTransactions"')
    if (this.#isClosed) this.remove(id)
    return id
  }

  remove(given: JsonValue | undefined): boolean {
    const id = readId(given)
    const one = this.#all.get(id)
    if (one === undefined) return false
    // The filters of a stopped group are gone.
    if ('filter' in one) this.#ask('eth_uninstallFilter', [one.filter]).catch(() => {})
    else one.release()
    return this.#all.delete(id)
  }

  /** Stores a subscription and charges it to the client. A subscription cannot end silently, so its connection is closed when it must make room. */
  #keep(id: string, position: Position, bytes = 0): void {
    const { registrations, client = '' } = this.#context
    const release = registrations.add(client, {
      bytes,
      evict: (reason) => this.#target.close(reason),
    })
    if (typeof release === 'string') throw overLimit(release)
    this.#all.set(id, { ...position, release })
  }

  #onBlock(number: number): void {
    // After a development chain was rewound, a block number can come again, so each subscription returns to that block.
    for (const one of this.#all.values()) if ('next' in one) one.next = Math.min(one.next, number)
    if ([...this.#all.values()].some((one) => 'next' in one && one.criteria === undefined))
      void setImmediate().then(() => this.#watchHeight())
    this.#wake()
  }

  /**
   * Asks for the height of the group, to show that a client watches it. Only then does an idle group make further blocks, which serve as
   * confirmations.
   */
  #watchHeight(): void {
    this.#ask('eth_blockNumber', []).catch(() => {})
  }

  /** Queues a round of notifications. Rounds run one after the other, and never inside of a commit. */
  #wake(): void {
    if (this.#isQueued || this.#all.size === 0) return
    this.#isQueued = true
    this.#cancelTimer?.()
    this.#round = this.#round.then(() => this.#runRound())
  }

  async #runRound(): Promise<void> {
    await setImmediate()
    this.#isQueued = false
    try {
      await this.#notify()
    } catch (error) {
      if (error instanceof InvariantViolation) throw error
      this.#target.close(`a subscription has failed: ${messageOf(error)}`)
    }
  }

  async #notify(): Promise<void> {
    const { group, turns } = this.#context
    const height = group.chain.height()
    let isDone = true
    for (const [id, one] of this.#all) {
      const isDue = (): boolean => this.#all.has(id) && !this.#target.isPaused
      if ('filter' in one) {
        if (isDue()) this.#push(id, await this.#ask('eth_getFilterChanges', [one.filter]))
        isDone = false
        continue
      }
      while (one.next <= Math.min(height, group.chain.height()) && isDue()) {
        await turns.run(() => whenLoaded(() => this.#pushBlock(id, one)))
      }
      isDone &&= one.next > height
    }
    if (isDone || this.#all.size === 0) return
    this.#cancelTimer?.()
    this.#cancelTimer = this.#target.after(POLL_MS, () => this.#wake())
  }

  #pushBlock(id: string, one: Position): void {
    // Another connection of the client may have used up its rate during the pause.
    if (one.next > this.#context.group.chain.height() || this.#target.isPaused) return
    const block = listedBlock(this.#context, one.next)
    one.next += 1
    const logs = one.criteria?.logsOf(block, block.transactions).logs
    this.#push(id, logs ?? [headerView(this.#context, listingOf(this.#context, block))])
  }

  #push(subscription: string, results: JsonValue): void {
    for (const result of Array.isArray(results) ? results : []) {
      const params: JsonValue = { subscription, result }
      const text = JSON.stringify({ jsonrpc: '2.0', method: 'eth_subscription', params })
      this.#target.push(text, this.#context.group.id)
    }
  }
}
