/**
 * In a group with C++ members, executes the transactions of clients before gossip passes them on (protocol/shares §7).
 * A C++ leader executes whatever its pool has, even a call that ends it.
 *
 * Invariants:
 * - Senders take turns, and the transactions of one sender are passed on in their order.
 * - It uses at most half of the time, because it pauses for as long as a batch has taken.
 * @module
 */
import { type Clock, isBcosError, type Logger, messageOf } from '@bcos-ts/common'
import { type Address, type HashText, type Transaction, ZERO_HASH } from '@bcos-ts/protocol'
import { namesTransaction } from '@bcos-ts/protocol/internal/parts'
import type { Hazard, UnsafeTransaction, WorkExcess, WorkWatch } from '@bcos-ts/protocol/ports'
import type { CompleteComponents } from '../init.ts'

/** Time in which transactions are collected for one batch. */
const GATHER_MS = 5
const BATCH_MAX = 256
/** Only the first transaction of a batch may run beyond this time. */
const BATCH_MS = 50
const RETRY_MS = 1000

export interface ScreeningHost extends Pick<
  CompleteComponents,
  'suite' | 'chain' | 'executor' | 'pool' | 'committer' | 'timers'
> {
  readonly clock: Clock
  /** Contracts see its time. */
  readonly wallClock: Clock
  readonly logger: Logger
  /** Refuses a transaction, or leaves it to the sealers. Without a hazard, it needs too much work. */
  readonly refuse: (hash: HashText, hazard: Hazard | undefined) => void
}

export class Screening {
  readonly #host: ScreeningHost
  readonly #passOn: (transaction: Transaction) => void
  /** The sender that has waited longest is first. */
  readonly #queues = new Map<Address, Set<HashText>>()
  /** It is set from the first waiting transaction until the pause after the last one has ended. */
  #cancelTimer: (() => void) | undefined

  constructor(host: ScreeningHost, passOn: (transaction: Transaction) => void) {
    this.#host = host
    this.#passOn = passOn
  }

  /** Without C++ members, the transaction is passed on at once. */
  add(transaction: Transaction): void {
    if (this.#queues.size === 0 && !this.#host.pool.hasCppMembers())
      return this.#passOn(transaction)
    const sender = this.#senderOf(transaction)
    this.#queues.set(sender, (this.#queues.get(sender) ?? new Set()).add(transaction.hashText))
    if (this.#cancelTimer === undefined) this.#runAfter(GATHER_MS)
  }

  /** Whether gossip may send or announce a transaction of the pool. */
  allows(transaction: Transaction): boolean {
    const { hashText } = transaction
    const isWaiting = this.#queues.get(this.#senderOf(transaction))?.has(hashText) === true
    return !isWaiting && this.#host.pool.workRefusalOf(hashText) === undefined
  }

  stop(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
    this.#queues.clear()
  }

  #runAfter(delayMs: number): void {
    const { timers, committer } = this.#host
    this.#cancelTimer = timers.after(
      delayMs,
      () => void committer.exclusively(async () => this.#run()),
    )
  }

  #run(): void {
    const { clock, logger } = this.#host
    const batch = this.#nextBatch()
    this.#cancelTimer = undefined
    if (this.#queues.size === 0) return
    const startedMs = clock.nowMs()
    let pauseMs = GATHER_MS
    try {
      for (const transaction of batch.slice(0, this.#judge(batch))) this.#release(transaction)
    } catch (error) {
      logger.warn('Transactions wait, because they cannot be executed', {
        reason: messageOf(error),
      })
      pauseMs = RETRY_MS
    }
    this.#runAfter(Math.max(pauseMs, clock.nowMs() - startedMs))
  }

  #nextBatch(): readonly Transaction[] {
    const roundsMax = Math.ceil(BATCH_MAX / this.#queues.size)
    const rounds: Transaction[][] = []
    for (const [sender, hashes] of this.#queues) {
      let round = 0
      for (const hash of hashes) {
        const transaction = this.#host.pool.get(hash)
        // This node may have sealed it meanwhile.
        if (transaction === undefined) hashes.delete(hash)
        else (rounds[round++] ??= []).push(transaction)
        if (round === roundsMax) break
      }
      if (hashes.size === 0) this.#queues.delete(sender)
      if (rounds[0]?.length === BATCH_MAX) break
    }
    return rounds.flat()
  }

  /** Returns the number of the first transactions that are judged. */
  #judge(transactions: readonly Transaction[]): number {
    const found = this.#execute(transactions)
    if (found === undefined) return transactions.length
    // An earlier transaction may be the cause, so only the first one of a batch is refused.
    if (found.index > 0) return found.index
    const hazard = 'hazard' in found ? found.hazard : undefined
    this.#host.refuse(transactions[0]!.hashText, hazard)
    return 1
  }

  #execute(transactions: readonly Transaction[]): WorkExcess | UnsafeTransaction | undefined {
    const { chain, executor, clock, wallClock } = this.#host
    const header = {
      ...chain.head(),
      number: chain.height() + 1,
      parentHash: chain.headHash(),
      timestamp: BigInt(Math.floor(wallClock.nowMs())),
      receiptsRoot: ZERO_HASH,
      extraData: [],
    }
    try {
      executor.execute(
        { header, transactions, receipts: [], signatures: [] },
        { isWorkLimited: true, hasCppMembers: true, watch: batchDeadline(clock) },
      )
      return undefined
    } catch (error) {
      if (isBcosError(error) && namesTransaction(error)) return error.details
      throw error
    }
  }

  #release(transaction: Transaction): void {
    const sender = this.#senderOf(transaction)
    const hashes = this.#queues.get(sender)
    hashes?.delete(transaction.hashText)
    this.#queues.delete(sender)
    if (hashes !== undefined && hashes.size > 0) this.#queues.set(sender, hashes)
    if (this.allows(transaction)) this.#passOn(transaction)
  }

  #senderOf(transaction: Transaction): Address {
    return transaction.sender(this.#host.suite) ?? ''
  }
}

function batchDeadline(clock: Clock): WorkWatch {
  let endMs = Infinity
  /** The position of the running transaction, unless it may finish. */
  let interruptible: number | undefined
  return {
    laneMs: BATCH_MS,
    startPass: () => {},
    begin: (index, isOfLane) => {
      if (index === 0) endMs = clock.nowMs() + BATCH_MS
      interruptible = index === 0 || isOfLane ? undefined : index
    },
    note: () => (clock.nowMs() > endMs ? interruptible : undefined),
  }
}
