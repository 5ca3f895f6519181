/**
 * Measures how long blocks take to execute, and charges that time to the senders of their
 * transactions (protocol/shares §4). Also tells a leader when to execute its block before proposing
 * it (a *trial*), and which transactions are too slow.
 *
 * Invariants:
 * - Time is measured on this machine, so it never decides a vote or a hash. Only a leader's trial
 *   is aborted for taking too long.
 * - A transaction is reported as too slow only if `transactionMs` is set.
 * - A sender that has used too much time is left out of blocks for at most `REST_MAX_MS`. Only the
 *   penalty for a dropped transaction can last longer.
 * @module
 */
import {
  assert,
  type Clock,
  Emitter,
  equalBytes,
  type Logger,
  LruMap,
} from '@bcos-ts/common/internal'
import type { Block, HashText, Transaction } from '@bcos-ts/protocol'
import type {
  BlockBudget,
  ExecutedBlock,
  ProposalSource,
  WorkWatch,
} from '@bcos-ts/protocol/internal/ports'
import type { ShareOptions } from './options.ts'
import { type Share, DEFAULT_TRANSACTION_MS } from './share.ts'
import { Stopwatch, type Usage } from './stopwatch.ts'
import { BYTE_MS, SHARE_BLOCK_FRACTION, PLANNED_BLOCK_FRACTION } from './turns.ts'

/**
 * While no other sender has recent transactions, the time limit of a transaction is this multiple
 * of the option `transactionMs`.
 */
const ALONE_FACTOR = 5
/**
 * Upper bound for the time limit of one transaction when `transactionMs` is set. A leader executes
 * its block before proposing it, and must finish before the PBFT view times out.
 */
const TRIAL_MAX_MS = 2000
/**
 * A leader proposes a block without executing it first when that block and the previous one both
 * have at least this many transactions.
 */
const LARGE_BLOCK = 100
/**
 * After a slow transaction or block, the leader executes every block before proposing it, even a
 * large one. That lasts for this long.
 */
const FORCED_TRIAL_MS = 600_000
/**
 * A sender or member that has used more than its fraction of a block's execution time is left out
 * of the next blocks ("rests"). The rest lasts this multiple of the excess time.
 */
const REST_FACTOR = 8
const REST_MAX_MS = 10_000
/**
 * After a transaction has exceeded its time limit, this node proposes nothing of its sender for
 * this long, so that another sealer leads in between.
 */
const HELD_MS = 1500
/**
 * If a slow transaction has at least this much work (the executor's machine-independent count of
 * effort), the transaction itself is to blame, and not a stalled machine.
 */
const SLOW_BY_ITSELF_WORK = 20_000_000
/**
 * A sender or member counts as *heavy* when its transactions take at least this long to execute on
 * average.
 */
const HEAVY_MS = 20
const TOO_SLOW_REMEMBERED = 4096

export interface BudgetParts {
  readonly options: ShareOptions
  readonly clock: Clock
  readonly logger: Logger
  readonly hasCppMembers: () => boolean
  readonly shareOf: (transaction: Transaction) => Share
}

/** How much execution time the senders have used in one committed block. */
export interface Bill {
  /**
   * What each sender has used in the block. In a closed group, each member organisation also has an
   * entry, with the sum of its accounts.
   */
  readonly served: ReadonlyMap<Share, Usage>
  readonly leader?: number | undefined
  /** When the block's execution started, and how long it took. `undefined` if this node has not executed it as a proposal. */
  readonly time: { readonly startedMs: number; readonly usedMs: number } | undefined
}

export class Budget implements BlockBudget {
  readonly #parts: BudgetParts
  readonly #tooSlow = new Emitter<HashText>()
  /**
   * The transactions that have exceeded their time limit before, when this node as the leader
   * executed a block before proposing it.
   */
  readonly #wasTooSlow = new LruMap<HashText, true>(TOO_SLOW_REMEMBERED)
  /**
   * The last successful execution of a proposed block. If that block is committed, its time is
   * charged to the senders of its transactions.
   */
  #last:
    | {
        readonly hash: Uint8Array
        readonly watch: Stopwatch
        readonly ms: number
        readonly leader: number | undefined
      }
    | undefined
  readonly #heavy = new Set<Share>()
  #lastTooSlowMs = -Infinity
  /** The number of transactions in the last committed block. */
  #lastCount = 0
  #forcedTrialUntilMs = -Infinity
  /**
   * A sender or member that had more transactions waiting after the last block than the next block
   * can take.
   */
  #backlog: Share | undefined

  constructor(parts: BudgetParts) {
    this.#parts = parts
  }

  needsTrial(count: number): boolean {
    const { options, clock } = this.#parts
    if (options.executesFirst !== 'auto') return options.executesFirst === 'always'
    return (
      Math.min(count, this.#lastCount) < LARGE_BLOCK || clock.nowMs() < this.#forcedTrialUntilMs
    )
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
    // A sender counts as active only for a few seconds after its last transaction, so after a stall
    // of the node none does, although transactions wait. Marks the senders of the first two
    // transactions as active again. Senders take turns in a block, so these two differ if the block
    // has more than one sender.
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
      // A slow transaction makes the leader discard its block and choose a new one, but at most
      // once in `HELD_MS`. Otherwise many slow senders could keep the leader from ever proposing.
      discardsBlockIfSlow: startedMs > this.#lastTooSlowMs + HELD_MS,
      finishesFirst: this.#parts.hasCppMembers(),
      laneMs: isTrial ? Math.min(blockMs, transactionMs || blockMs) : 0,
    })
    try {
      const executed = execute(watch)
      const ms = watch.stop()
      this.#last = { hash: executed.hash, watch, ms, leader }
      if (ms > blockMs + TRIAL_MAX_MS) this.#forcedTrialUntilMs = clock.nowMs() + FORCED_TRIAL_MS
      return executed
    } catch (error) {
      this.#afterFailure(transactions, watch)
      throw error
    }
  }

  /**
   * Charges the execution time of a committed block to the senders of its transactions. Call this
   * before the pool removes the transactions, because the pool knows whom each one is charged to.
   */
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
      // The sender's average time falls by at most half per transaction, so that one quick
      // transaction does not hide a slow sender.
      const previousMs = share.averageMs / 2 ** usage.count
      share.averageMs = Math.max(DEFAULT_TRANSACTION_MS, previousMs, ms / usage.count)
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
    const hasActiveRival = share.tier.hasActiveRival(share, nowMs)
    const maxMs =
      (hasActiveRival ? SHARE_BLOCK_FRACTION : PLANNED_BLOCK_FRACTION) * this.#parts.options.blockMs
    if ((ms / count) * (share.count - count) >= maxMs) this.#backlog = share
    if (hasActiveRival) this.#restAfter(share, ms, nowMs)
  }

  #restAfter(share: Share, ms: number, nowMs: number): void {
    // A sender with quick transactions may use twice the usual fraction of a block's time before it
    // must sit out. Their time is predicted well, so a small excess is only noise.
    const part = share.averageMs < HEAVY_MS ? 2 * SHARE_BLOCK_FRACTION : SHARE_BLOCK_FRACTION
    const excessMs = ms - part * this.#parts.options.blockMs
    if (excessMs > 0) share.rest(nowMs + Math.min(REST_FACTOR * excessMs, REST_MAX_MS))
  }

  /**
   * The time limit for one transaction of this sender, when the leader executes a block before
   * proposing it.
   */
  #limitOf(sender: Share, nowMs: number): number {
    const { transactionMs } = this.#parts.options
    if (transactionMs === 0) return Infinity
    const factor = sender.tier.hasActiveRival(sender, nowMs) ? 1 : ALONE_FACTOR
    return Math.min(factor * transactionMs, TRIAL_MAX_MS)
  }

  /**
   * After an aborted execution, makes the sender of the transaction that was running sit out for a
   * while. That time would otherwise cost the sender nothing, because only committed blocks are
   * charged.
   */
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
    assert(limitMs < Infinity, 'no transaction is too slow unless shares.transaction_time is set')
    logger.warn('A transaction takes too long, and is not proposed (shares.transaction_time)', {
      hash,
      sender: sender.key,
      limitMs,
    })
    this.#forcedTrialUntilMs = nowMs + FORCED_TRIAL_MS
    this.#lastTooSlowMs = nowMs
    this.#heavy.add(sender)
    sender.heldUntilMs = nowMs + HELD_MS
    // Leaves the sender out of blocks for the maximum time. Its member organisation, if it has one,
    // is left out only for a time in proportion to the exceeded limit.
    sender.rest(nowMs + Math.min(REST_FACTOR * limitMs, REST_MAX_MS))
    sender.restsUntilMs = Math.max(sender.restsUntilMs, nowMs + REST_MAX_MS)
    // Reports the transaction as too slow when it exceeds its time limit for the second time.
    // Reports it the first time if another attempt cannot help: its counted work or the size of its
    // results explains the time, and it already had the longer limit that applies while no other
    // sender is active.
    const isSlowByItself = usage.work >= SLOW_BY_ITSELF_WORK || usage.storeMs > limitMs / 2
    const isFinal =
      this.#wasTooSlow.get(hash) ??
      (isSlowByItself && !sender.tier.hasActiveRival(sender, watch.startedMs))
    this.#wasTooSlow.set(hash, true)
    if (isFinal) this.#tooSlow.emit(hash)
  }
}
