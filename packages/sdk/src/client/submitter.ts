import { to0x } from '@bcos-ts/common'
import type { Transaction } from '@bcos-ts/protocol'
import { TransactionRefusedError } from '../errors.ts'
import { type FullyProvenReceipt, readFullyProvenReceipt } from '../json/proof.ts'
import type { TransactionReceipt } from '../receipt.ts'
import { Delivery, type DeliveryParts } from './delivery.ts'
import { isKnown, mayBeAccepted, readPushedReceipt, refusalStatus } from './refusal.ts'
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

const HASH = /^(?:0x)?[0-9a-f]{64}$/i

/** Submits signed transactions. Every error after which one may be committed passes `isOutcomeUnknown`. */
export class Submitter {
  readonly #parts: DeliveryParts
  #isClosed = false

  constructor(parts: Omit<DeliveryParts, 'isClosed'>) {
    this.#parts = { ...parts, isClosed: () => this.#isClosed }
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
      const status = refusalStatus(error)
      const failure = status === undefined ? error : new TransactionRefusedError(known.hash, status)
      const isInDoubt = status === undefined ? mayBeAccepted(error) : isKnown(status)
      throw isInDoubt ? withUnknownOutcome(failure, known) : failure
    }
  }

  /** The receipt, whatever its status. `wasSent`: an earlier call may have delivered the same bytes. */
  transact(transaction: Transaction, wasSent = false): Promise<TransactionReceipt> {
    return this.#receiptOf(factsOf(transaction), wasSent)
  }

  /** The same as {@link transact}, with proofs that transaction and receipt are in their block. */
  transactWithProof(transaction: Transaction): Promise<FullyProvenReceipt> {
    const method = 'sendRawTransactionAndGetProof'
    const known = factsOf(transaction)
    return new Delivery(this.#parts, {
      transaction: known,
      wasSent: false,
      method,
      readPushed: (json) => readFullyProvenReceipt(method, json),
      request: () => this.#provenReceipt(known.hash),
    }).result()
  }

  /** Waits until the transaction is in a block. Throws `SDK_RECEIPT_TIMEOUT` and `SDK_TRANSACTION_REFUSED`. */
  async waitForReceipt(hash: string): Promise<TransactionReceipt> {
    // A node answers a malformed hash with the same code as an outage.
    if (!HASH.test(hash)) await this.#parts.queries.getTransactionReceipt(hash)
    return this.#receiptOf({ hash }, true)
  }

  #receiptOf(transaction: KnownTransaction, wasSent: boolean): Promise<TransactionReceipt> {
    const method = 'sendRawTransaction'
    return new Delivery(this.#parts, {
      transaction,
      wasSent,
      method,
      readPushed: (json) => readPushedReceipt(method, json).receipt,
      request: () => this.#parts.queries.getTransactionReceipt(transaction.hash),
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
