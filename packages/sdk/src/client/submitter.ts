import { type Clock, isBcosError, sleep, type Timers, to0x } from '@bcos-ts/common'
import type { Transaction } from '@bcos-ts/protocol'
import { type NoConnectionError, ReceiptTimeoutError, TransactionRefusedError } from '../errors.ts'
import type { FullyProvenReceipt } from '../json/proof.ts'
import { readFullyProvenReceipt } from '../json/proof.ts'
import type { TransactionReceipt } from '../receipt.ts'
import type { SubmitMethod } from '../transport.ts'
import type { GroupQueries } from './group-queries.ts'
import { isDuplicate, readPushedReceipt, refusalStatus } from './refusal.ts'

/** Intervals of requests for a receipt. The first is short, for chains that create blocks immediately. */
const POLL_FIRST_MS = 10
const POLL_MS = 100
/** Pause after a lost connection before the transaction is sent again. */
const RESEND_MS = 500

export interface SubmitterParts {
  readonly queries: GroupQueries
  readonly timers: Timers
  readonly clock: Clock
  readonly receiptTimeoutMs: number
}

/** How safely a transaction must be stored before its submission counts as done. */
export interface SubmitOptions {
  /**
   * Waits until f + 1 nodes have the transaction, so that the failure of the first node does not lose it. Otherwise
   * only that node has it. Only supported by nodes of bcos-ts.
   * @default false
   */
  readonly isHeld?: boolean
}

/** Result of one attempt. */
type Attempt =
  | { readonly type: 'receipt'; readonly json: unknown }
  /** The transaction is in the pool. Its receipt must be requested. */
  | { readonly type: 'taken' }
  | { readonly type: 'refused'; readonly status: number }
  | { readonly type: 'lost'; readonly error: NoConnectionError }

/**
 * Submits signed transactions until they are in a block. The same bytes can be sent again, because the nonce prevents a
 * second execution. After a lost connection, a refusal as duplicate therefore means success.
 */
export class Submitter {
  readonly #parts: SubmitterParts

  constructor(parts: SubmitterParts) {
    this.#parts = parts
  }

  /** Submits once, without waiting for the result. Throws `SDK_TRANSACTION_REFUSED`. */
  async submit(transaction: Transaction, { isHeld = false }: SubmitOptions = {}): Promise<void> {
    const { queries } = this.#parts
    try {
      const params = [queries.groupId, to0x(transaction.raw)]
      if (isHeld) {
        await queries.transport.request('sendRawTransactionAndHold', params)
        return
      }
      const { push } = queries.transport
      if (push === undefined) {
        await queries.transport.request('sendRawTransaction', params)
        return
      }
      const { receipt } = await push.submit('sendRawTransaction', params)
      // This method does not wait for the receipt.
      receipt.catch(() => {})
    } catch (error) {
      const status = refusalStatus(error)
      if (status === undefined) throw error
      throw new TransactionRefusedError(to0x(transaction.hash), status)
    }
  }

  /**
   * The receipt, whatever its status. Throws `SDK_TRANSACTION_REFUSED`, `SDK_RECEIPT_TIMEOUT`, and `SDK_NO_CONNECTION`
   * when no node can have received the transaction.
   */
  async transact(transaction: Transaction): Promise<TransactionReceipt> {
    const deadlineMs = this.#deadline()
    const json = await this.#deliver('sendRawTransaction', transaction, deadlineMs)
    if (json !== undefined) return readPushedReceipt('sendRawTransaction', json).receipt
    return this.#waitUntil(to0x(transaction.hash), deadlineMs)
  }

  /** The same as {@link transact}, with proofs that transaction and receipt are in their block. */
  async transactWithProof(transaction: Transaction): Promise<FullyProvenReceipt> {
    const method = 'sendRawTransactionAndGetProof'
    const deadlineMs = this.#deadline()
    const json = await this.#deliver(method, transaction, deadlineMs)
    if (json !== undefined) return readFullyProvenReceipt(method, json)
    const hash = to0x(transaction.hash)
    const receipt = await this.#waitUntil(hash, deadlineMs)
    const { queries } = this.#parts
    const [ofTransaction, ofReceipt] = await Promise.all([
      queries.getTransactionByHashWithProof(hash),
      queries.getTransactionReceiptByHashWithProof(hash),
    ])
    return { receipt, transactionProof: ofTransaction?.proof, receiptProof: ofReceipt?.proof }
  }

  /** Waits until the transaction is in a block. Throws `SDK_RECEIPT_TIMEOUT` and `SDK_TRANSACTION_REFUSED`. */
  waitForReceipt(hash: string): Promise<TransactionReceipt> {
    return this.#waitUntil(hash, this.#deadline())
  }

  /** The pushed receipt, or `undefined` when it must be requested. */
  async #deliver(
    method: SubmitMethod,
    transaction: Transaction,
    deadlineMs: number,
  ): Promise<unknown> {
    const hash = to0x(transaction.hash)
    let mayBeKnown = false
    for (;;) {
      const attempt = await this.#attempt(method, transaction, deadlineMs)
      if (attempt.type === 'receipt') return attempt.json
      if (attempt.type === 'taken') return undefined
      if (attempt.type === 'refused') {
        if (await this.#isKnown(hash, attempt.status, mayBeKnown)) return undefined
        throw new TransactionRefusedError(hash, attempt.status)
      }
      if (!mayBeKnown && !attempt.error.details.wasSent) throw attempt.error
      mayBeKnown = true
      if (this.#parts.clock.nowMs() + RESEND_MS > deadlineMs) {
        throw new ReceiptTimeoutError(hash, this.#parts.receiptTimeoutMs)
      }
      await sleep(this.#parts.timers, RESEND_MS)
    }
  }

  async #attempt(
    method: SubmitMethod,
    transaction: Transaction,
    deadlineMs: number,
  ): Promise<Attempt> {
    const { queries } = this.#parts
    const { push } = queries.transport
    const params = [queries.groupId, to0x(transaction.raw)]
    try {
      if (push === undefined) {
        await queries.transport.request(method, params)
        return { type: 'taken' }
      }
      const submission = await push.submit(method, params)
      const json = await this.#within(deadlineMs, submission.receipt)
      if (json === undefined) return { type: 'taken' }
      const { receipt, isRefusal } = readPushedReceipt(method, json)
      return isRefusal ? { type: 'refused', status: receipt.status } : { type: 'receipt', json }
    } catch (error) {
      const status = refusalStatus(error)
      if (status !== undefined) return { type: 'refused', status }
      if (isBcosError<NoConnectionError>(error, 'SDK_NO_CONNECTION')) return { type: 'lost', error }
      throw error
    }
  }

  /** Whether a refusal only means that the same transaction was received before. */
  async #isKnown(hash: string, status: number, mayBeKnown: boolean): Promise<boolean> {
    if (!isDuplicate(status)) return false
    return mayBeKnown || (await this.#parts.queries.getTransactionReceipt(hash)) !== undefined
  }

  async #waitUntil(hash: string, deadlineMs: number): Promise<TransactionReceipt> {
    const { clock, receiptTimeoutMs } = this.#parts
    for (let pauseMs = POLL_FIRST_MS; ; pauseMs = Math.min(2 * pauseMs, POLL_MS)) {
      const receipt = await this.#receiptIfReachable(hash, deadlineMs)
      if (receipt !== undefined) return receipt
      if (clock.nowMs() >= deadlineMs) throw new ReceiptTimeoutError(hash, receiptTimeoutMs)
      await sleep(this.#parts.timers, pauseMs)
    }
  }

  /** Retries when a node is temporarily unavailable. */
  async #receiptIfReachable(
    hash: string,
    deadlineMs: number,
  ): Promise<TransactionReceipt | undefined> {
    try {
      return await this.#parts.queries.getTransactionReceipt(hash)
    } catch (error) {
      const isUnreachable = isBcosError(error, 'SDK_NO_CONNECTION')
      if (isUnreachable && this.#parts.clock.nowMs() < deadlineMs) return undefined
      const status = refusalStatus(error)
      throw status === undefined ? error : new TransactionRefusedError(hash, status)
    }
  }

  #deadline(): number {
    return this.#parts.clock.nowMs() + this.#parts.receiptTimeoutMs
  }

  /** `undefined` after the time limit. */
  #within(deadlineMs: number, promise: Promise<unknown>): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const leftMs = Math.max(0, deadlineMs - this.#parts.clock.nowMs())
      const cancel = this.#parts.timers.after(leftMs, () => resolve(undefined))
      promise.then(resolve, reject).finally(cancel)
    })
  }
}
