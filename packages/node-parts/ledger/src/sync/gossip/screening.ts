/**
 * In a group with C++ members, test-executes ("screens") the transactions of clients before gossip
 * passes them on (protocol/shares §8). A C++ leader executes whatever its pool has, even a call
 * that crashes it.
 *
 * Invariants:
 * - A transaction is tested only when this node has every block that existed at its arrival.
 * - If a transaction calls an address without a contract, another transaction may be about to
 *   create one there. So the transaction waits once for that, and is then tested again.
 * - Senders take turns, and the transactions of one sender are passed on in their order.
 * - A C++ leader may execute transactions in any order. So each is tested both after its sender's
 *   earlier uncommitted transactions, and without them.
 * - An unsafe or too expensive transaction is refused only once its sender's earlier transactions
 *   have left the pool, because they may be the cause. Until then it waits.
 * - Screening uses at most half of the time, because it pauses for as long as each batch has taken.
 * @module
 */
import {
  type Clock,
  inBackground,
  isBcosError,
  type Logger,
  messageOf,
} from '@bcos-ts/common/internal'
import type { Address, HashText, Transaction } from '@bcos-ts/protocol'
import {
  blockAfter,
  consensusTimeoutMsOf,
  namesTransaction,
} from '@bcos-ts/protocol/internal/parts'
import type {
  Hazard,
  UnsafeTransaction,
  WorkExcess,
  WorkWatch,
} from '@bcos-ts/protocol/internal/ports'
import type { SynchronizerComponents } from '../init.ts'
import { ContractWait } from './contract-wait.ts'
import type { HeadCheck } from './head-check.ts'

/** Time in which transactions are collected for one batch. */
const GATHER_MS = 5
const BATCH_MAX = 512
/**
 * Time limit for test-executing one batch of transactions. Only the first untested transaction of
 * the batch may run beyond it.
 */
const BATCH_MS = 50
/**
 * Before a sender's new transactions are tested, its earlier uncommitted ones are executed again.
 * If those take longer than this, the sender waits for the next block.
 */
const REPEAT_MS = 200
/**
 * Each test of a sender's new transactions first executes its earlier uncommitted ones again. The
 * sender then waits this multiple of the time that those took, so that a stream of transactions is
 * tested in few batches.
 */
const REST_FACTOR = 8
const RETRY_MS = 1000

type Finding = WorkExcess | UnsafeTransaction

/**
 * The transactions of one sender in a batch of test executions. `fresh` are those that have not
 * been tested yet.
 */
interface Turn {
  readonly sender: Address
  /** The sender's transactions that were tested and passed on earlier, and are in no block yet. */
  readonly pending: readonly Transaction[]
  readonly fresh: readonly Transaction[]
}

export interface ScreeningHost extends Pick<
  SynchronizerComponents,
  'suite' | 'chain' | 'executor' | 'pool' | 'committer' | 'timers'
> {
  readonly clock: Clock
  /** Supplies the block timestamp that contracts see during screening. */
  readonly wallClock: Clock
  readonly logger: Logger
  readonly head: Pick<HeadCheck, 'ticket' | 'hasPassed' | 'advance'>
  readonly isVoting: () => boolean
  /**
   * Whether transactions must be test-executed before they are passed on: the group has C++
   * members, or it is too early to tell.
   */
  readonly isNeeded: () => boolean
  /**
   * Refuses a transaction that failed its test execution, or leaves the decision to the sealers.
   * `hazard` names its unsafe behaviour, and is `undefined` if it is only too expensive.
   */
  readonly refuse: (hash: HashText, hazard: Hazard | undefined) => void
}

/** Holds the transactions of clients back until their test execution has passed. */
export class Screening {
  readonly #host: ScreeningHost
  readonly #passOn: (transaction: Transaction) => void
  readonly #contracts: ContractWait
  /**
   * The transactions of each sender that await their test execution. Each has a number from
   * `HeadCheck.ticket` that marks its arrival. The sender that has waited longest is first.
   */
  readonly #queues = new Map<Address, Map<HashText, number>>()
  /**
   * Transactions that arrived in a leader's proposal. They too need a test execution before gossip
   * passes them on, because the leader has tested them only as part of that block.
   */
  readonly #proposed = new Set<HashText>()
  readonly #passedOn = new Map<Address, HashText[]>()
  readonly #restsUntilMs = new Map<Address, number>()
  /**
   * Senders whose transactions failed when they were test-executed in reverse order. To find the
   * cause, their next batch contains only one new transaction.
   */
  readonly #oneByOne = new Set<Address>()
  #refreshed = { height: -1, atMs: 0 }
  /**
   * Cancels the timer that starts the next batch of test executions. Set from the first queued
   * transaction until the pause after the last batch has ended.
   */
  #cancelTimer: (() => void) | undefined

  constructor(host: ScreeningHost, passOn: (transaction: Transaction) => void) {
    this.#host = host
    this.#passOn = passOn
    this.#contracts = new ContractWait({
      ...host,
      inFlight: () => host.pool.pending().flatMap((one) => (this.allows(one) ? one.hashText : [])),
      isPending: (hash) => host.pool.has(hash),
    })
  }

  /**
   * Queues a transaction for a test execution. In a group without C++ members, passes it on to
   * gossip at once.
   */
  add(transaction: Transaction): void {
    if (this.#queues.size === 0 && !this.#host.isNeeded()) return this.#passOn(transaction)
    const sender = this.#senderOf(transaction)
    const queue = this.#queues.get(sender) ?? new Map<HashText, number>()
    this.#queues.set(sender, queue.set(transaction.hashText, this.#host.head.ticket()))
    if (this.#cancelTimer === undefined) this.#runAfter(GATHER_MS)
  }

  /**
   * Withholds a transaction that arrived in a proposal from gossip. Usually its block is committed
   * soon, and it then needs no test execution.
   */
  addProposed({ hashText }: Transaction): void {
    if (this.#host.isNeeded()) this.#proposed.add(hashText)
  }

  /**
   * Queues for a test execution those transactions that arrived in proposals and are still in the
   * pool.
   */
  screenProposed(): void {
    const left = [...this.#proposed].flatMap((hash) => this.#host.pool.get(hash) ?? [])
    this.#proposed.clear()
    for (const transaction of left) this.add(transaction)
  }

  /** Whether gossip may send or announce a transaction of the pool. */
  allows(transaction: Transaction): boolean {
    const { hashText } = transaction
    const isWaiting = this.#proposed.has(hashText) || this.#ticketOf(transaction) !== undefined
    return !isWaiting && this.#host.pool.workRefusalOf(hashText) === undefined
  }

  /**
   * Whether this node may still lack a block that existed when the transaction arrived, and that
   * its sender may have relied on.
   */
  awaitsHead(transaction: Transaction): boolean {
    return !this.#host.head.hasPassed(this.#ticketOf(transaction) ?? 0)
  }

  stop(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
    this.#queues.clear()
    this.#proposed.clear()
  }

  #runAfter(delayMs: number): void {
    const { timers, committer } = this.#host
    this.#cancelTimer = timers.after(
      delayMs,
      () =>
        void inBackground(
          timers,
          committer.exclusively(async () => this.#run()),
        ),
    )
  }

  #run(): void {
    const { clock, logger, head, isNeeded } = this.#host
    const startedMs = clock.nowMs()
    if (!isNeeded()) this.#releaseAll()
    this.#refresh()
    head.advance()
    if (this.#contracts.advance()) this.#restsUntilMs.clear()
    const batch = this.#nextBatch()
    this.#cancelTimer = undefined
    if (this.#queues.size === 0) return
    let pauseMs = GATHER_MS
    try {
      const inOrder = this.#judgeInOrder(batch)
      this.#rest(inOrder, clock.nowMs() - startedMs)
      for (const { fresh } of this.#judgeReversed(inOrder))
        for (const transaction of fresh) this.#release(transaction)
    } catch (error) {
      logger.warn('Transactions wait, because they cannot be executed', {
        reason: messageOf(error),
      })
      pauseMs = RETRY_MS
    }
    this.#runAfter(Math.max(pauseMs, clock.nowMs() - startedMs))
  }

  /**
   * Lets all waiting senders try again after each block. Also does so every second, because transactions can leave the
   * pool without a block.
   */
  #refresh(): void {
    const { chain, clock, pool } = this.#host
    const { height, atMs } = this.#refreshed
    if (chain.height() === height && clock.nowMs() < atMs + RETRY_MS) return
    this.#refreshed = { height: chain.height(), atMs: clock.nowMs() }
    this.#restsUntilMs.clear()
    for (const sender of this.#oneByOne)
      if (!this.#queues.has(sender)) this.#oneByOne.delete(sender)
    for (const [sender, hashes] of this.#passedOn) {
      const pending = hashes.filter((hash) => pool.has(hash))
      if (pending.length === 0) this.#passedOn.delete(sender)
      else this.#passedOn.set(sender, pending)
    }
  }

  #nextBatch(): readonly Turn[] {
    const { clock, pool } = this.#host
    const nowMs = clock.nowMs()
    const turns: Turn[] = []
    let count = 0
    for (const [sender, queue] of this.#queues) {
      if (count >= BATCH_MAX) break
      if (nowMs < (this.#restsUntilMs.get(sender) ?? nowMs)) continue
      const fresh = this.#firstOf(queue, this.#oneByOne.has(sender) ? 1 : BATCH_MAX)
      if (queue.size === 0) this.#queues.delete(sender)
      if (fresh.length === 0) continue
      const pending = (this.#passedOn.get(sender) ?? []).flatMap((hash) => pool.get(hash) ?? [])
      turns.push({ sender, pending, fresh })
      count += pending.length + fresh.length
    }
    return turns
  }

  #firstOf(queue: Map<HashText, number>, limit: number): readonly Transaction[] {
    const { pool, head } = this.#host
    const first: Transaction[] = []
    for (const [hash, ticket] of queue) {
      const transaction = pool.get(hash)
      // The transaction has left the pool, for example because this node has sealed it.
      if (transaction === undefined) queue.delete(hash)
      else if (!head.hasPassed(ticket) || first.push(transaction) === limit) break
    }
    return first
  }

  /**
   * Executes a batch in order, and returns the part that passed before the first unsafe or too expensive transaction.
   * That transaction can be refused only if it is the first of the batch, because otherwise an earlier one may be the
   * cause.
   */
  #judgeInOrder(turns: readonly Turn[]): readonly Turn[] {
    const [first] = turns
    if (first === undefined) return turns
    const transactions = turns.flatMap(({ pending, fresh }) => [...pending, ...fresh])
    const lacking = new Set<Transaction>()
    const found = this.#execute(transactions, first.pending.length, lacking)
    const mustWait = (one: Transaction): boolean =>
      lacking.has(one) && this.#contracts.holds(this.#ticketOf(one) ?? 0)
    if (found === undefined) return this.#before(mustWait, turns)
    if (found.index > first.pending.length) return this.#before(mustWait, cutAt(turns, found.index))
    // The test may run only because it is too early to tell whether the group has C++ members. A
    // failed transaction then waits, and is not refused.
    const isEarly = !this.#host.pool.hasCppMembers()
    if (first.pending.length > 0 || isEarly || mustWait(first.fresh[0]!))
      this.#waitForBlock(first.sender)
    else this.#refuse(first, 'hazard' in found ? found.hazard : undefined)
    return []
  }

  /**
   * Returns the batch with each sender's new transactions cut off before the first one for which
   * `mustWait` is true.
   */
  #before(mustWait: (one: Transaction) => boolean, turns: readonly Turn[]): readonly Turn[] {
    const before: Turn[] = []
    for (const turn of turns) {
      const count = turn.fresh.findIndex(mustWait)
      if (count === 0) this.#waitForBlock(turn.sender)
      else before.push(count < 0 ? turn : { ...turn, fresh: turn.fresh.slice(0, count) })
    }
    return before
  }

  /**
   * Test-executes each sender's new transactions in reverse order, because a C++ leader may execute
   * them in any order. Returns the part of the batch that has passed.
   */
  #judgeReversed(turns: readonly Turn[]): readonly Turn[] {
    const tried = turns.filter(({ pending, fresh }) => pending.length + fresh.length > 1)
    if (tried.length === 0) return turns
    const transactions = tried.flatMap(({ fresh }) => fresh.toReversed())
    const found = this.#execute(transactions, transactions.length)
    if (found === undefined) return turns
    const position = turns.findIndex(({ fresh }) => fresh.includes(transactions[found.index]!))
    if (position > 0) return turns.slice(0, position)
    const { sender, fresh } = turns[0]!
    if (fresh.length > 1) this.#oneByOne.add(sender)
    else this.#waitForBlock(sender)
    return []
  }

  #rest(turns: readonly Turn[], tookMs: number): void {
    const repeated = turns.reduce((sum, { pending }) => sum + pending.length, 0)
    const all = turns.reduce((sum, { fresh }) => sum + fresh.length, repeated)
    const untilMs = this.#host.clock.nowMs() + (REST_FACTOR * tookMs * repeated) / all
    for (const { sender, pending } of turns)
      if (pending.length > 0) this.#restsUntilMs.set(sender, untilMs)
  }

  #refuse({ sender, fresh }: Turn, hazard: Hazard | undefined): void {
    const { pool, refuse } = this.#host
    const transaction = fresh[0]!
    refuse(transaction.hashText, hazard)
    // The pool ignores the refusal if this node has already proposed the transaction. If the
    // transaction would crash C++ nodes, it must still not be passed on, so its sender waits.
    if (hazard === 'endsCppNodes' && pool.workRefusalOf(transaction.hashText) === undefined)
      this.#waitForBlock(sender)
    else this.#release(transaction)
  }

  /**
   * Test-executes transactions on the latest state, and returns the first one that exceeds a limit
   * or is unsafe. The first `repeated` transactions have passed an earlier test. Transactions that
   * call an address without a contract are added to `lacking`.
   */
  #execute(
    transactions: readonly Transaction[],
    repeated: number,
    lacking?: Set<Transaction>,
  ): Finding | undefined {
    const { chain, executor, clock, wallClock } = this.#host
    const watch = batchDeadline(clock, repeated)
    const onMissingContract = lacking && ((index: number) => void lacking.add(transactions[index]!))
    const place = { head: chain.head(), headHash: chain.headHash(), nowMs: wallClock.nowMs() }
    try {
      executor.execute(blockAfter(place, transactions), {
        isWorkLimited: true,
        timeLimitMs: consensusTimeoutMsOf(chain),
        hasCppMembers: true,
        watch,
        onMissingContract,
      })
      return undefined
    } catch (error) {
      if (isBcosError(error) && namesTransaction(error)) return error.details
      throw error
    }
  }

  #waitForBlock(sender: Address): void {
    this.#restsUntilMs.set(sender, Infinity)
    this.#endTurn(sender)
  }

  #endTurn(sender: Address): void {
    const queue = this.#queues.get(sender)
    this.#queues.delete(sender)
    if (queue !== undefined && queue.size > 0) this.#queues.set(sender, queue)
  }

  #releaseAll(): void {
    const hashes = [...this.#queues.values()].flatMap((queue) => Array.from(queue.keys()))
    this.#queues.clear()
    for (const transaction of hashes.flatMap((hash) => this.#host.pool.get(hash) ?? []))
      this.#passOn(transaction)
  }

  #release(transaction: Transaction): void {
    const sender = this.#senderOf(transaction)
    this.#queues.get(sender)?.delete(transaction.hashText)
    this.#oneByOne.delete(sender)
    this.#endTurn(sender)
    if (!this.allows(transaction)) return
    const passedOn = this.#passedOn.get(sender) ?? []
    passedOn.push(transaction.hashText)
    this.#passedOn.set(sender, passedOn)
    this.#passOn(transaction)
  }

  #ticketOf(transaction: Transaction): number | undefined {
    if (this.#queues.size === 0) return undefined
    return this.#queues.get(this.#senderOf(transaction))?.get(transaction.hashText)
  }

  #senderOf(transaction: Transaction): Address {
    return transaction.sender(this.#host.suite) ?? ''
  }
}

/** Cuts a batch before the transaction at `index`, which counts pending and new transactions of all senders. */
function cutAt(turns: readonly Turn[], index: number): readonly Turn[] {
  const before: Turn[] = []
  let left = index
  for (const turn of turns) {
    left -= turn.pending.length
    if (left <= 0) break
    before.push({ ...turn, fresh: turn.fresh.slice(0, left) })
    left -= turn.fresh.length
  }
  return before
}

function batchDeadline(clock: Clock, repeated: number): WorkWatch {
  let endMs = Infinity
  /**
   * The index of the running transaction if it may be interrupted at the time limit, or `undefined`
   * if it may run to its end.
   */
  let interruptible: number | undefined
  return {
    laneMs: BATCH_MS,
    startPass: () => {},
    begin: (index, isOfLane) => {
      if (index === repeated) endMs = clock.nowMs() + BATCH_MS
      else if (index === 0) endMs = clock.nowMs() + REPEAT_MS
      interruptible = index === repeated || isOfLane ? undefined : index
    },
    note: () => (clock.nowMs() > endMs ? interruptible : undefined),
  }
}
