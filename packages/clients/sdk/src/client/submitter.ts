import { to0x } from '@bcos-ts/common'
import type { CryptoSuite, Transaction } from '@bcos-ts/protocol'
import { type FullyProvenReceipt, readFullyProvenReceipt } from '../json/proof.ts'
import { readReceipt } from '../json/receipt.ts'
import type { TransactionReceipt } from '../receipt.ts'
import { Delivery, type DeliveryInit, type DeliveryParts } from './delivery.ts'
import { HiddenOrder } from './hidden-order.ts'
import { BlockNonces, NonceSearch } from './nonce-search.ts'
import { ReceiptWatch } from './receipt-watch.ts'
import { hasLeft, refusalOf } from './refusal.ts'
import { type KnownTransaction, withUnknownOutcome } from './unknown-outcome.ts'

/** How safely a transaction must be stored before its submission counts as done. */
export interface SubmitOptions {
  /**
   * Waits until f + 1 nodes have the transaction, so that the failure of the first node does not lose it. Otherwise
   * only that node has it. Only supported by nodes of bcos-ts.
   * @default false
   */
  readonly isHeld?: boolean
}

/** Options of `Client.transact`, `transactRaw` and `resend`. */
export interface TransactOptions {
  /**
   * Runs before the same bytes are sent again, such as after an outage. If it throws, they are not sent, and the wait ends
   * with that error. An error of the connection only delays them.
   */
  readonly beforeResend?: (() => Promise<void>) | undefined
}

/** What the client knows about the past of a transaction. */
export interface History {
  /** Whether an earlier call may have delivered the same bytes. */
  readonly wasSent?: boolean
  /** Whether an earlier call may have delivered another transaction of the account with this nonce. */
  readonly isReplacement?: boolean
  /** The height at which the nonce was chosen. */
  readonly signedAt?: number
}

type SubmitterParts = Omit<DeliveryParts, 'isClosed' | 'watch'> & {
  readonly suite: () => Promise<CryptoSuite>
}

const HASH = /^(?:0x)?[0-9a-f]{64}$/i

/** Submits signed transactions. Every error after which one may be committed passes `isOutcomeUnknown`. */
export class Submitter {
  readonly #parts: DeliveryParts & SubmitterParts
  readonly #blocks: BlockNonces
  readonly #order: HiddenOrder
  #isClosed = false

  constructor(parts: SubmitterParts) {
    this.#order = new HiddenOrder(parts.timers)
    this.#blocks = new BlockNonces(parts.queries)
    this.#parts = { ...parts, watch: new ReceiptWatch(parts), isClosed: () => this.#isClosed }
  }

  /** Ends all waiting. */
  stop(): void {
    this.#isClosed = true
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
      const known = factsOf(transaction)
      const failure = refusalOf(known.hash, error) ?? error
      throw hasLeft(error) ? withUnknownOutcome(failure, known) : failure
    }
  }

  /** Submits a transaction and waits for its receipt, whatever its status. */
  transact(
    transaction: Transaction,
    history: History & TransactOptions = {},
  ): Promise<TransactionReceipt> {
    const { wasSent = false, isReplacement = false, signedAt, beforeResend } = history
    const search = this.#searchOf(transaction, signedAt)
    return this.#receiptOf({
      transaction: factsOf(transaction),
      wasSent,
      isReplacement,
      search,
      beforeResend,
      inTurn: (send) => this.#order.run(transaction, send),
    })
  }

  /** The same as {@link transact}, with proofs that transaction and receipt are in their block. */
  transactWithProof(transaction: Transaction): Promise<FullyProvenReceipt> {
    const method = 'sendRawTransactionAndGetProof'
    return new Delivery(this.#parts, {
      transaction: factsOf(transaction),
      wasSent: false,
      method,
      readPushed: (json) => readFullyProvenReceipt(method, json),
      request: (hash) => this.#provenReceipt(hash),
      search: this.#searchOf(transaction, undefined),
    }).result()
  }

  /** Waits until the transaction is in a block. Throws `SDK_RECEIPT_TIMEOUT` and `SDK_TRANSACTION_REFUSED`. */
  async waitForReceipt(hash: string): Promise<TransactionReceipt> {
    // A malformed hash is requested once, so that its error is thrown. The wait would take it for an outage, which has the same code.
    if (!HASH.test(hash)) await this.#parts.queries.getTransactionReceipt(hash)
    return this.#receiptOf({ transaction: { hash }, wasSent: true })
  }

  #searchOf(transaction: Transaction, signedAt: number | undefined): () => NonceSearch {
    const { suite } = this.#parts
    return () => new NonceSearch({ blocks: this.#blocks, transaction, suite, signedAt })
  }

  #receiptOf(
    init: Omit<DeliveryInit<TransactionReceipt>, 'method' | 'readPushed' | 'request'>,
  ): Promise<TransactionReceipt> {
    const method = 'sendRawTransaction'
    return new Delivery(this.#parts, {
      method,
      readPushed: (json) => readReceipt(method, json),
      request: (hash) => this.#parts.queries.getTransactionReceipt(hash),
      ...init,
    }).result()
  }

  async #provenReceipt(hash: string): Promise<FullyProvenReceipt | undefined> {
    const { queries } = this.#parts
    const receipt = await queries.getTransactionReceipt(hash)
    if (receipt === undefined) return undefined
    const [ofTransaction, ofReceipt] = await Promise.all([
      queries.getTransactionByHashWithProof(hash),
      queries.getTransactionReceiptByHashWithProof(hash),
    ])
    return { receipt, transactionProof: ofTransaction?.proof, receiptProof: ofReceipt?.proof }
  }
}

function factsOf({ hash, blockLimit, raw }: Transaction): KnownTransaction {
  return { hash: to0x(hash), blockLimit: Number(blockLimit), raw }
}
