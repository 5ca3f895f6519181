/**
 * The time of blocks: what a leader allows, and what each share is charged (protocol/shares §4).
 * @module
 */
import { type Clock, Emitter, equalBytes, type Logger, LruMap } from '@bcos-ts/common'
import type { Block, HashText, Transaction } from '@bcos-ts/protocol'
import type { BlockBudget, ExecutedBlock, ProposalSource, WorkWatch } from '@bcos-ts/protocol/ports'
import type { ShareOptions } from './options.ts'
import { type Share, USUAL_MS } from './share.ts'
import { Stopwatch, type Usage } from './stopwatch.ts'
import { BYTE_MS, OF_BLOCK, PLANNED } from './turns.ts'

/** A sender that is alone has this multiple of the limit of a transaction, but the trial must end within the view. */
const ALONE_FACTOR = 5
const TRIAL_MAX_MS = 2000
/** After a block of this many transactions, the leader executes the next large one beside the others. */
const LARGE_BLOCK = 100
/** It does not for this time after a transaction or a block was too slow. */
const WARY_MS = 600_000
/** A share rests for this multiple of what it has used beyond its part of a block. */
const REST_FACTOR = 8
const REST_MAX_MS = 10_000
/** After a failed trial the leader passes on its turn before it tries that sender again. */
const HELD_MS = 1500
/** So much work explains a long time without a fault of the machine. */
const HEAVY_WORK = 20_000_000
/** A sender is heavy from this time for each transaction on. */
const HEAVY_MS = 20
const MISSED_MAX = 4096

export interface BudgetParts {
  readonly options: ShareOptions
  readonly clock: Clock
  readonly logger: Logger
  readonly hasCppMembers: () => boolean
  readonly shareOf: (transaction: Transaction) => Share
}

/** What a committed block has given to the shares. */
export interface Bill {
  /** Senders and their members. */
  readonly served: ReadonlyMap<Share, Usage>
  readonly leader?: number | undefined
  /** Absent if this node has not executed the block as a proposal. */
  readonly time: { readonly startedMs: number; readonly usedMs: number } | undefined
}

export class Budget implements BlockBudget {
  readonly #parts: BudgetParts
  readonly #tooSlow = new Emitter<HashText>()
  readonly #missed = new LruMap<HashText, true>(MISSED_MAX)
  #last:
    | {
        readonly hash: Uint8Array
        readonly watch: Stopwatch
        readonly ms: number
        readonly leader: number | undefined
      }
    | undefined
  readonly #heavy = new Set<Share>()
  #missedMs = -Infinity
  #lastCount = 0
  #waryUntilMs = -Infinity
  /** A share that had more waiting after the last block than the next one can take. */
  #backlog: Share | undefined

  constructor(parts: BudgetParts) {
    this.#parts = parts
  }

  needsTrial(count: number): boolean {
    const { options, clock } = this.#parts
    if (options.executesFirst !== 'auto') return options.executesFirst === 'always'
    return Math.min(count, this.#lastCount) < LARGE_BLOCK || clock.nowMs() < this.#waryUntilMs
  }

  hasFullBlock(): boolean {
    return (this.#backlog?.count ?? 0) > 0
  }

  heavyCount(): number {
    let count = 0
    for (const sender of this.#heavy) count += sender.slots.size
    return count
  }

  onTooSlow(listener: (hash: HashText) => void): () => void {
    return this.#tooSlow.on(listener)
  }

  measure(
    { transactions }: Block,
    { isTrial = false, leader }: ProposalSource,
    execute: (watch: WorkWatch) => ExecutedBlock,
  ): ExecutedBlock {
    const { options, clock, shareOf } = this.#parts
    const { blockMs, tableMs, transactionMs } = options
    const startedMs = clock.nowMs()
    // After a stall, those who still wait are active. The first turns belong to different senders.
    for (const sender of transactions.slice(0, 2).map(shareOf))
      sender.tier.noteActive(sender, startedMs)
    const watch = new Stopwatch({
      clock,
      count: transactions.length,
      blockMs,
      tableMs,
      limitOf: isTrial
        ? (index) => this.#limitOf(shareOf(transactions[index]!), startedMs)
        : undefined,
      // Once, or many slow senders would keep the leader from proposing anything.
      startsAnew: startedMs > this.#missedMs + HELD_MS,
      finishesFirst: this.#parts.hasCppMembers(),
      laneMs: isTrial ? Math.min(blockMs, transactionMs || blockMs) : 0,
    })
    try {
      const executed = execute(watch)
      const ms = watch.stop()
      this.#last = { hash: executed.hash, watch, ms, leader }
      if (ms > blockMs + TRIAL_MAX_MS) this.#waryUntilMs = clock.nowMs() + WARY_MS
      return executed
    } catch (error) {
      this.#afterFailure(transactions, watch)
      throw error
    }
  }

  /** Call it while the transactions of the block still wait. */
  charge({ transactions }: Block, hash: Uint8Array): Bill {
    const last = this.#last && equalBytes(this.#last.hash, hash) ? this.#last : undefined
    const served = new Map<Share, Usage & { bytes: number }>()
    let bytes = 0
    transactions.forEach((transaction, index) => {
      bytes += transaction.raw.length
      let share: Share | undefined = this.#parts.shareOf(transaction)
      for (; share !== undefined; share = share.member) {
        let usage = served.get(share)
        if (usage === undefined)
          served.set(share, (usage = { count: 0, work: 0, storeMs: 0, bytes: 0 }))
        usage.bytes += transaction.raw.length
        if (last === undefined) usage.count += 1
        else last.watch.addTo(usage, index)
      }
    })
    this.#lastCount = transactions.length
    this.#last = this.#backlog = undefined
    const nowMs = this.#parts.clock.nowMs()
    for (const share of served.keys()) share.tier.noteActive(share, nowMs)
    for (const share of this.#heavy) {
      const isLight = share.count === 0 || share.averageMs < HEAVY_MS
      if (isLight && nowMs >= share.restsUntilMs) this.#heavy.delete(share)
    }
    if (last === undefined) return { served, time: undefined }
    for (const [share, usage] of served) {
      const ms = last.watch.timeOf(usage)
      // One quick transaction does not make a heavy sender light.
      const formerMs = share.averageMs / 2 ** usage.count
      share.averageMs = Math.max(USUAL_MS, formerMs, ms / usage.count)
      if (share.averageMs >= HEAVY_MS) this.#heavy.add(share)
      this.#chargeShare(share, usage.count, ms + BYTE_MS * usage.bytes, nowMs)
    }
    return {
      served,
      leader: last.leader,
      time: { startedMs: last.watch.startedMs, usedMs: last.ms + BYTE_MS * bytes },
    }
  }

  #chargeShare(share: Share, count: number, ms: number, nowMs: number): void {
    const hasOthers = share.tier.hasOthers(share, nowMs)
    const maxMs = (hasOthers ? OF_BLOCK : PLANNED) * this.#parts.options.blockMs
    if ((ms / count) * (share.count - count) >= maxMs) this.#backlog = share
    if (hasOthers) this.#restAfter(share, ms, nowMs)
  }

  #restAfter(share: Share, ms: number, nowMs: number): void {
    // Many short transactions are planned well, so their excess is mostly noise.
    const part = share.averageMs < HEAVY_MS ? 2 * OF_BLOCK : OF_BLOCK
    const excessMs = ms - part * this.#parts.options.blockMs
    if (excessMs > 0) share.rest(nowMs + Math.min(REST_FACTOR * excessMs, REST_MAX_MS))
  }

  #limitOf(sender: Share, nowMs: number): number {
    const { transactionMs } = this.#parts.options
    if (transactionMs === 0) return Infinity
    const factor = sender.tier.hasOthers(sender, nowMs) ? 1 : ALONE_FACTOR
    return Math.min(factor * transactionMs, TRIAL_MAX_MS)
  }

  /** The transaction at which an execution ends has used time too. */
  #afterFailure(transactions: readonly Transaction[], watch: Stopwatch): void {
    const { clock, shareOf, logger } = this.#parts
    const index = watch.slow ?? watch.index
    const transaction = transactions[index]
    if (transaction === undefined) return
    const [sender, hash, nowMs] = [shareOf(transaction), transaction.hashText, clock.nowMs()]
    const usage = { count: 0, work: 0, storeMs: 0 }
    watch.addTo(usage, index)
    if (watch.slow === undefined) {
      watch.stop()
      return this.#restAfter(sender, watch.timeOf(usage), nowMs)
    }
    const limitMs = this.#limitOf(sender, watch.startedMs)
    logger.warn('A transaction takes too long, and is not proposed (shares.transaction_time)', {
      hash,
      sender: sender.key,
      limitMs,
    })
    this.#waryUntilMs = nowMs + WARY_MS
    this.#missedMs = nowMs
    this.#heavy.add(sender)
    sender.heldUntilMs = nowMs + HELD_MS
    sender.rest(nowMs + Math.min(REST_FACTOR * limitMs, REST_MAX_MS))
    sender.restsUntilMs = Math.max(sender.restsUntilMs, nowMs + REST_MAX_MS)
    // There is a second chance if the machine may have stalled, or the group may become quiet.
    const isHeavy = usage.work >= HEAVY_WORK || usage.storeMs > limitMs / 2
    const isFinal =
      this.#missed.get(hash) ?? (isHeavy && !sender.tier.hasOthers(sender, watch.startedMs))
    this.#missed.set(hash, true)
    if (isFinal) this.#tooSlow.emit(hash)
  }
}
