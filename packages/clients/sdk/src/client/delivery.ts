import {
  Backoff,
  type Clock,
  isBcosError,
  messageOf,
  recordOf,
  sleep,
  type Timers,
  to0x,
} from '@bcos-ts/common/internal'
import { TransactionStatus } from '@bcos-ts/protocol'
import { NoConnectionError, ReceiptTimeoutError, TransactionRefusedError } from '../errors.ts'
import type { SubmitMethod } from '../transport.ts'
import { whyHeldBack } from '../verify/held-back.ts'
import type { GroupQueries } from './group-queries.ts'
import { isNeverCommitted, neverCommitted } from './never-committed.ts'
import type { NonceSearch } from './nonce-search.ts'
import type { Pace } from './paced-transport.ts'
import { POLL_FIRST_MS, POLL_MS, type ReceiptWatch, type Waiter } from './receipt-watch.ts'
import {
  hasLeft,
  isPermanent,
  isKnown,
  isOfHaltedNode,
  isTemporary,
  mayBeAccepted,
  mayBeBehind,
  mayBeSettled,
  pushedRefusal,
  refusalOf,
  refusalStatus,
  senderReason,
} from './refusal.ts'
import { type KnownTransaction, withUnknownOutcome } from './unknown-outcome.ts'

/** Pause after a failure. */
const RETRY_MS = 500
/**
 * The first interval at which a waiting transaction is sent again; it doubles. Without pushed receipts, only the answer to the same bytes
 * shows that a pool has lost them.
 */
const PROBE_FIRST_MS = 1000
const PROBE_MAX_MS = 8000

export interface DeliveryParts {
  readonly queries: GroupQueries
  readonly timers: Timers
  readonly clock: Clock
  readonly receiptTimeoutMs: number
  readonly pace: Pace
  readonly watch: ReceiptWatch
  readonly isClosed: () => boolean
}

export interface DeliveryInit<T> {
  /** The transaction to deliver. Without its `raw` bytes, the delivery only waits. */
  readonly transaction: KnownTransaction
  /** Whether a node may have the transaction already. */
  readonly wasSent: boolean
  readonly method: SubmitMethod
  readonly readPushed: (json: unknown) => T
  /** Requests the result; `undefined` while the transaction is in no block. */
  readonly request: (hash: string) => Promise<T | undefined>
  /** Runs a request that sends the transaction when it is that transaction's turn. A connection with pushes keeps the order by itself. */
  readonly inTurn?: (send: () => Promise<unknown>) => Promise<unknown>
  /** Starts the search for the nonce. Absent without `raw`. */
  readonly search?: () => NonceSearch
  /** Whether any committed transaction of the account with this nonce is the result. */
  readonly isReplacement?: boolean
  /** Throws if the same bytes must not be sent again. */
  readonly beforeResend?: (() => Promise<void>) | undefined
}

/**
 * Sends one transaction and waits for its result, also through outages. The same bytes can be sent again, because the
 * nonce prevents a second execution. Once they have left the client, only the chain ends the doubt: a refusal does not.
 */
export class Delivery<T> {
  readonly #parts: DeliveryParts
  readonly #init: DeliveryInit<T>
  #deadlineMs: number
  /** The hash whose result is awaited. It becomes that of another transaction with the same nonce, when that one is the result. */
  #hash: string
  #search: NonceSearch | undefined
  #probeMs = PROBE_FIRST_MS
  #probeAtMs = Infinity
  /** Whether a pool may have the transaction, so that it is worth waiting. */
  #mayBeKnown: boolean
  /** Whether the receipt must be requested: a node has the transaction and will not push its receipt. */
  #isPolling: boolean
  /** Whether the transaction must be sent: at first, and after an outage, in which the node may have lost its pool. */
  #mustSend = true
  #hasAskedTwice = false
  #hasSubmitted = false
  /** The answer to the latest submission, if a halted node has refused it. It explains why no receipt comes. */
  #halt: string | undefined

  constructor(parts: DeliveryParts, init: DeliveryInit<T>) {
    this.#parts = parts
    this.#init = init
    this.#deadlineMs = parts.clock.nowMs() + parts.receiptTimeoutMs
    this.#hash = init.transaction.hash
    this.#mayBeKnown = init.wasSent
    this.#isPolling = init.transaction.raw === undefined
  }

  async result(): Promise<T> {
    // The watch must know the hash before any block can have it.
    const waiter = this.#parts.watch.add(this.#hash)
    try {
      return await this.#deliver(waiter)
    } finally {
      waiter.end()
    }
  }

  async #deliver(waiter: Waiter): Promise<T> {
    const { clock, timers, pace } = this.#parts
    let failure: unknown
    const backoff = new Backoff({ firstMs: POLL_FIRST_MS, maxMs: POLL_MS })
    for (;;) {
      const pauseMs = backoff.next()
      try {
        const result = await this.#round(failure !== undefined, this.#isWatched(waiter))
        if (result !== undefined) return result
        failure = undefined
      } catch (error) {
        this.#assertTemporary(error)
        failure = error
        this.#mustSend = true
      }
      const leftMs = this.#deadlineMs - clock.nowMs()
      if (leftMs <= 0) throw this.#unknown(this.#lateError(failure))
      if (!this.#mustSend && this.#isWatched(waiter)) {
        await waiter.sleep(Math.min(this.#probeAtMs - clock.nowMs(), leftMs))
      } else {
        await sleep(timers, Math.min(this.#mustSend || pace.isLimited ? RETRY_MS : pauseMs, leftMs))
      }
      if (this.#parts.isClosed()) throw this.#unknown(closedError())
    }
  }

  /** Whether the receipt watch will report the transaction's block. The watch does not look for another transaction with the same nonce. */
  #isWatched(waiter: Waiter): boolean {
    return waiter.isShared() && this.#hash === this.#init.transaction.hash
  }

  /** Sends the transaction if that is due, and asks for its result unless the watch will report its block. */
  async #round(hasFailed: boolean, isWatched: boolean): Promise<T | undefined> {
    const { pace, queries } = this.#parts
    const isNew = !this.#mayBeKnown && queries.transport.push === undefined
    // After a failure or a wait the transaction may be in a block, and a request costs less than its bytes.
    const asksFirst = hasFailed || (!this.#mustSend && (isWatched || pace.isLimited))
    const result = (asksFirst ? await this.#request() : undefined) ?? (await this.#send())
    if (result !== undefined) return result
    const isInTime = this.#parts.clock.nowMs() < this.#deadlineMs
    const mayWait = !hasFailed && isInTime && (asksFirst || (isNew && isWatched))
    return mayWait ? undefined : this.#request()
  }

  /** Throws unless it is worth waiting after this error. */
  #assertTemporary(error: unknown): void {
    if (isNeverCommitted(error) || !(this.#mayBeKnown || hasLeft(error))) throw error
    if (!this.#mayBeKnown || !isTemporary(error)) throw this.#unknown(error)
  }

  /** Requests the result. A node that has dropped the transaction says so instead of sending a receipt. */
  async #request(): Promise<T | undefined> {
    try {
      return await this.#init.request(this.#hash)
    } catch (error) {
      const refusal = refusalOf(this.#hash, error)
      if (refusal === undefined) throw error
      if (await this.#isCommitted(refusal)) return undefined
      throw refusal
    }
  }

  /** Whether a block has the result. Throws when the chain proves that none ever will. */
  async #isCommitted(refusal?: TransactionRefusedError): Promise<boolean> {
    const { search, isReplacement = false, transaction } = this.#init
    this.#search ??= search?.()
    const use = await this.#search?.find()
    if (use === undefined) return false
    if (use.type !== 'committed' && !(use.type === 'replaced' && isReplacement)) {
      throw neverCommitted(transaction.hash, use, refusal)
    }
    this.#hash = use.hash
    return true
  }

  #lateError(failure: unknown): unknown {
    const isUndelivered = !this.#isPolling && isBcosError(failure, 'SDK_NO_CONNECTION')
    if (failure !== undefined && !isUndelivered) return failure
    const { hash } = this.#init.transaction
    return new ReceiptTimeoutError(
      hash,
      this.#parts.receiptTimeoutMs,
      failure ?? this.#whyHeldBack(),
      this.#halt,
    )
  }

  /** Why the receipt is held back, while a verifying client waits for the block of the transaction to become final. */
  #whyHeldBack(): Error | undefined {
    return whyHeldBack(this.#parts.queries.transport, this.#hash)
  }

  #unknown(error: unknown): Error {
    return withUnknownOutcome(error, this.#init.transaction)
  }

  /** Sends the transaction, and returns the result if it is known without polling. */
  async #send(): Promise<T | undefined> {
    const { raw } = this.#init.transaction
    const { clock } = this.#parts
    if (!this.#mustSend && clock.nowMs() < this.#probeAtMs) return undefined
    if (this.#hasSubmitted) await this.#init.beforeResend?.()
    this.#mustSend = false
    const attempt = raw && (await this.#attempt(raw))
    this.#probeAtMs = clock.nowMs() + (this.#parts.pace.isLimited ? PROBE_MAX_MS : this.#probeMs)
    this.#probeMs = Math.min(2 * this.#probeMs, PROBE_MAX_MS)
    if (attempt === undefined) return undefined
    const { status, reason, json } = attempt
    this.#halt = isOfHaltedNode(reason) ? reason : undefined
    this.#mustSend = reason !== undefined && this.#isWorthRepeating(reason)
    if (this.#mustSend) return undefined
    if (status !== undefined && !isKnown(status)) return this.#afterRefusal(status, reason)
    this.#mayBeKnown = true
    this.#isPolling = true
    if (json !== undefined) return this.#init.readPushed(json)
    // Pools answer `alreadyInChain` also for a transaction that they have dropped.
    return status === TransactionStatus.alreadyInChain ? this.#settle() : undefined
  }

  /**
   * Whether a refused transaction is sent again. It is while its sender is paused, because such a pause ends by itself, and once if the
   * node may be a block behind. Shortly before the time limit it is not, so that the caller gets the refusal.
   */
  #isWorthRepeating(reason: string): boolean {
    if (this.#deadlineMs - this.#parts.clock.nowMs() < 2 * RETRY_MS) return false
    if (reason.startsWith('SenderPaused')) return true
    if (this.#hasAskedTwice || !mayBeBehind(reason)) return false
    return (this.#hasAskedTwice = true)
  }

  /** The result, if the node has it. Throws when the chain proves that there will be none. */
  async #settle(): Promise<T | undefined> {
    const result = await this.#request()
    if (result === undefined) await this.#isCommitted()
    return result
  }

  /** The status of a refusal, or the pushed receipt, or neither when the transaction waits. */
  async #attempt(raw: Uint8Array): Promise<{
    readonly status?: number
    readonly reason?: string | undefined
    readonly json?: unknown
  }> {
    const { transport, groupId } = this.#parts.queries
    const { method, inTurn = (send) => send() } = this.#init
    const params = [groupId, to0x(raw)]
    const { push } = transport
    try {
      if (push === undefined) {
        await this.#pastQueue(() => inTurn(() => transport.request(method, params)))
        return {}
      }
      const submission = await this.#pastQueue(() => push.submit(method, params))
      const json = await this.#inTime(submission.receipt)
      if (json === undefined) return {}
      const status = pushedRefusal(method, json)
      return status === undefined
        ? { json }
        : { status, reason: senderReason(recordOf(json)['statusMsg']) }
    } catch (error) {
      const status = refusalStatus(error)
      if (status !== undefined) return { status, reason: senderReason(messageOf(error)) }
      this.#mayBeKnown ||= mayBeAccepted(error)
      throw error
    }
  }

  /** Runs a submission. The time that the first one waits for the rate does not count towards the deadline. */
  async #pastQueue<TAnswer>(submit: () => Promise<TAnswer>): Promise<TAnswer> {
    const { clock, pace } = this.#parts
    const [startMs, { queuedCount }] = [clock.nowMs(), pace]
    try {
      return await submit()
    } finally {
      if (!this.#hasSubmitted && pace.queuedCount > queuedCount)
        this.#deadlineMs += clock.nowMs() - startMs
      this.#hasSubmitted = true
    }
  }

  /** Finds out what a refusal means. A node also refuses a transaction that is in a block, for its nonce or its block limit. */
  async #afterRefusal(status: number, reason: string | undefined): Promise<T | undefined> {
    const wasInDoubt = this.#mayBeKnown
    // Blocks are searched only if the refusal suggests that the transaction is committed already, or never can be. A full pool is no reason
    // to read them.
    const isWorthSearch = mayBeSettled(status) || (wasInDoubt && isPermanent(status))
    if (wasInDoubt || isWorthSearch) {
      this.#mayBeKnown = true
      const result = await this.#request()
      if (result !== undefined || (isWorthSearch && (await this.#isCommitted()))) return result
      if (this.#whyHeldBack() !== undefined) return undefined
      if (wasInDoubt && !isPermanent(status)) {
        // The delivery goes on, because another node, or this one with a full pool, may have the earlier copy of the transaction.
        this.#mustSend = true
        return undefined
      }
    }
    if (status === TransactionStatus.transactionRefused) {
      // The chain is checked again after a pause: the news of a removal from the pool can be faster than its block, when another node or
      // thread answers the requests.
      await sleep(this.#parts.timers, RETRY_MS)
      if (await this.#isCommitted()) return undefined
    }
    throw new TransactionRefusedError(this.#hash, status, reason)
  }

  /** The result of a promise, or `undefined` after the time limit. */
  #inTime(promise: Promise<unknown>): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const leftMs = Math.max(0, this.#deadlineMs - this.#parts.clock.nowMs())
      const cancel = this.#parts.timers.after(leftMs, () => resolve(undefined))
      promise.then(resolve, reject).finally(cancel)
    })
  }
}

function closedError(): NoConnectionError {
  const advice = 'open a new one'
  return new NoConnectionError('the node', 'the client was closed', { wasSent: true, advice })
}
