import { type Clock, isBcosError, sleep, type Timers, to0x } from '@bcos-ts/common'
import { TransactionStatus } from '@bcos-ts/protocol'
import { NoConnectionError, ReceiptTimeoutError, TransactionRefusedError } from '../errors.ts'
import type { SubmitMethod } from '../transport.ts'
import type { GroupQueries } from './group-queries.ts'
import {
  isDuplicate,
  isInvalid,
  isKnown,
  isTemporary,
  mayBeAccepted,
  readPushedReceipt,
  refusalStatus,
} from './refusal.ts'
import { type KnownTransaction, withUnknownOutcome } from './unknown-outcome.ts'

/** Intervals of requests for a receipt. The first is short, for chains that create blocks immediately. */
const POLL_FIRST_MS = 10
const POLL_MS = 100
/** Pause after a failure. */
const RETRY_MS = 500

export interface DeliveryParts {
  readonly queries: GroupQueries
  readonly timers: Timers
  readonly clock: Clock
  readonly receiptTimeoutMs: number
  readonly isClosed: () => boolean
}

export interface DeliveryInit<T> {
  /** Without `raw`, the delivery only waits. */
  readonly transaction: KnownTransaction
  /** Whether a node may have the transaction already. */
  readonly wasSent: boolean
  readonly method: SubmitMethod
  readonly readPushed: (json: unknown) => T
  /** Requests the result; `undefined` while the transaction is in no block. */
  readonly request: () => Promise<T | undefined>
}

/**
 * Sends one transaction and waits for its result, also through outages. The same bytes can be sent again, because the
 * nonce prevents a second execution. Once a node may have them, only a result or a final refusal ends the doubt.
 */
export class Delivery<T> {
  readonly #parts: DeliveryParts
  readonly #init: DeliveryInit<T>
  readonly #deadlineMs: number
  #mayBeKnown: boolean
  /** A node has the transaction and will not push its receipt. */
  #isPolling: boolean
  /** Also after an outage, in which the node may have lost its pool. */
  #mustSend = true

  constructor(parts: DeliveryParts, init: DeliveryInit<T>) {
    this.#parts = parts
    this.#init = init
    this.#deadlineMs = parts.clock.nowMs() + parts.receiptTimeoutMs
    this.#mayBeKnown = init.wasSent
    this.#isPolling = init.transaction.raw === undefined
  }

  async result(): Promise<T> {
    const { clock, timers } = this.#parts
    let failure: unknown
    for (let pauseMs = POLL_FIRST_MS; ; pauseMs = Math.min(2 * pauseMs, POLL_MS)) {
      try {
        // After a failure the transaction may be in a block, and a request costs less than its bytes.
        const found = failure === undefined ? undefined : await this.#init.request()
        const result = found ?? (await this.#send()) ?? (await this.#init.request())
        if (result !== undefined) return result
        failure = undefined
      } catch (error) {
        this.#assertTemporary(error)
        failure = error
        this.#mustSend = true
      }
      const leftMs = this.#deadlineMs - clock.nowMs()
      if (leftMs <= 0) throw this.#unknown(this.#lateError(failure))
      await sleep(timers, Math.min(this.#mustSend ? RETRY_MS : pauseMs, leftMs))
      if (this.#parts.isClosed()) throw this.#unknown(closedError())
    }
  }

  /** Throws unless it is worth waiting after this error. */
  #assertTemporary(error: unknown): void {
    if (!this.#mayBeKnown || isBcosError(error, 'SDK_TRANSACTION_REFUSED')) throw error
    const status = refusalStatus(error)
    if (status !== undefined) throw new TransactionRefusedError(this.#init.transaction.hash, status)
    if (!isTemporary(error)) throw this.#unknown(error)
  }

  #lateError(failure: unknown): unknown {
    const isUndelivered = !this.#isPolling && isBcosError(failure, 'SDK_NO_CONNECTION')
    if (failure !== undefined && !isUndelivered) return failure
    const { hash } = this.#init.transaction
    return new ReceiptTimeoutError(hash, this.#parts.receiptTimeoutMs, failure)
  }

  #unknown(error: unknown): Error {
    return withUnknownOutcome(error, this.#init.transaction)
  }

  /** The result, if it is known without polling. */
  async #send(): Promise<T | undefined> {
    const { raw } = this.#init.transaction
    if (!this.#mustSend) return undefined
    this.#mustSend = false
    if (raw === undefined) return undefined
    const { status, json } = await this.#attempt(raw)
    if (status !== undefined && !isKnown(status)) return this.#afterRefusal(status)
    this.#mayBeKnown = true
    this.#isPolling = true
    return json === undefined ? undefined : this.#init.readPushed(json)
  }

  /** The status of a refusal, or the pushed receipt, or neither when the transaction waits. */
  async #attempt(raw: Uint8Array): Promise<{ readonly status?: number; readonly json?: unknown }> {
    const { transport, groupId } = this.#parts.queries
    const { method } = this.#init
    const params = [groupId, to0x(raw)]
    try {
      if (transport.push === undefined) {
        await transport.request(method, params)
        return {}
      }
      const json = await this.#inTime((await transport.push.submit(method, params)).receipt)
      if (json === undefined) return {}
      const { receipt, isRefusal } = readPushedReceipt(method, json)
      return isRefusal ? { status: receipt.status } : { json }
    } catch (error) {
      const status = refusalStatus(error)
      if (status !== undefined) return { status }
      this.#mayBeKnown ||= mayBeAccepted(error)
      throw error
    }
  }

  /** A node refuses a transaction that is in a block for its nonce or its block limit. */
  async #afterRefusal(status: number): Promise<T | undefined> {
    const { hash, blockLimit = Infinity } = this.#init.transaction
    const isLate = status === TransactionStatus.blockLimitCheckFail
    const wasInDoubt = this.#mayBeKnown && !isInvalid(status)
    if (wasInDoubt || isLate || isDuplicate(status)) {
      this.#mayBeKnown = true
      // The height is read first: no block after it can contain the transaction.
      const isOver =
        !wasInDoubt || (isLate && (await this.#parts.queries.getBlockNumber()) > blockLimit)
      const result = await this.#init.request()
      if (result !== undefined) return result
      if (!isOver) {
        // Another node, or this one with a full pool, may have the earlier copy.
        this.#mustSend = true
        return undefined
      }
    }
    throw new TransactionRefusedError(hash, status)
  }

  /** `undefined` after the time limit. */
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
