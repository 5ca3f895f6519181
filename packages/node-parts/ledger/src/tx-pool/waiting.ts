import { ByteSlab, type Logger, messageOf } from '@bcos-ts/common/internal'
import type { HashText, Transaction } from '@bcos-ts/protocol'
import type { SubmissionOutcome, TxPool } from '@bcos-ts/protocol/internal/ports'
import { hashWordOf, SlotIndex } from '../slots/slot-index.ts'
import { NO_SLOT, type Slot, SlotLinks, SlotList, SlotSupply } from '../slots/slot-list.ts'
import type { Fingerprint } from './nonce-segment.ts'
import type { Queued } from './sender-queues.ts'

export type OutcomeListener = Parameters<TxPool['submit']>[1]

/** Data that only some waiting transactions have. */
export interface Extras {
  /** The entry of an Ethereum transaction in the queue of its sender. */
  queued?: Queued
  fee?: bigint
  /** When the transaction was first found unable to run, for lack of rights or balance. */
  refusedMs?: number | undefined
}

/**
 * The transactions of a pool, stored in parallel arrays. A transaction's index in them is its
 * *slot*. After a transaction is removed, its slot may be reused at once, even by its own outcome
 * listener.
 */
export class Waiting {
  /** Total size of the waiting transactions, as counted for the limits of the pool. */
  bytes = 0
  readonly #supply = new SlotSupply()
  readonly #byHash = new SlotIndex()
  /** Index by nonce of the 2.x transactions. Ethereum transactions are not in it. */
  readonly #byNonce = new SlotIndex()
  readonly #arrivals = new SlotList()
  readonly #links = new SlotLinks()
  readonly #memory = new ByteSlab()
  readonly #transactions: (Transaction | undefined)[] = []
  readonly #listeners: OutcomeListener[] = []
  readonly #extras: (Extras | undefined)[] = []
  readonly #sizes: number[] = []
  readonly #blockLimits: number[] = []
  readonly #arrivedMs: number[] = []
  readonly #isNonceUsed: boolean[] = []
  readonly #print = { high: 0, low: 0 }
  /**
   * The pool slot at which the periodic check for expired transactions continues. `undefined` when
   * it starts again from the oldest.
   */
  #unswept: Slot | undefined

  get count(): number {
    return this.#arrivals.size
  }

  /** The slot of the oldest transaction, or `NO_SLOT`. */
  get first(): Slot {
    return this.#arrivals.first
  }

  /** The slot of the transaction that arrived after this one, or `NO_SLOT`. */
  next(slot: Slot): Slot {
    return this.#links.next(slot)
  }

  /**
   * Returns the next slot for the periodic check for expired transactions, or `NO_SLOT` at the end
   * of the pool. Transactions may leave the pool between calls.
   */
  nextToSweep(): Slot {
    const slot = this.#unswept ?? this.first
    this.#unswept = slot === NO_SLOT ? undefined : this.next(slot)
    return slot
  }

  slotOfHash(hash: HashText): Slot {
    return this.#withHash(this.#byHash.find(hashWordOf(hash, 0), hashWordOf(hash, 1)), hash)
  }

  /** The slot of the waiting transaction with the same hash, or `NO_SLOT`. */
  slotOf(transaction: Transaction): Slot {
    const first = this.#byHash.find(transaction.hashWord(0), transaction.hashWord(1))
    if (first === NO_SLOT || this.#transactions[first] === transaction) return first
    return this.#withHash(first, transaction.hashText)
  }

  slotOfNonce({ high, low }: Fingerprint): Slot {
    return this.#byNonce.find(high, low)
  }

  transaction(slot: Slot): Transaction {
    return this.#transactions[slot]!
  }

  size(slot: Slot): number {
    return this.#sizes[slot]!
  }

  blockLimit(slot: Slot): number {
    return this.#blockLimits[slot]!
  }

  arrivedMs(slot: Slot): number {
    return this.#arrivedMs[slot]!
  }

  /** The nonce fingerprint of a 2.x transaction. The returned object is overwritten by the next call. */
  nonce(slot: Slot): Fingerprint {
    this.#print.high = this.#byNonce.high(slot)
    this.#print.low = this.#byNonce.low(slot)
    return this.#print
  }

  /** Whether a block has used the nonce of this transaction since it arrived. */
  isNonceUsed(slot: Slot): boolean {
    return this.#isNonceUsed[slot]!
  }

  noteUsed(nonce: Fingerprint): void {
    const slot = this.slotOfNonce(nonce)
    if (slot !== NO_SLOT) this.#isNonceUsed[slot] = true
  }

  extras(slot: Slot): Extras | undefined {
    return this.#extras[slot]
  }

  openExtras(slot: Slot): Extras {
    return (this.#extras[slot] ??= {})
  }

  /** Adds a transaction. No waiting one may have the same hash or nonce. For an Ethereum transaction, `nonce` is ignored. */
  add(
    transaction: Transaction,
    nonce: Fingerprint,
    nowMs: number,
    listener: OutcomeListener,
  ): Slot {
    const slot = this.#supply.take()
    const isOf2x = transaction.ethereum === undefined
    // Copies the bytes, so that the packet or request can be freed.
    transaction.detach(this.#memory)
    this.#transactions[slot] = transaction
    this.#listeners[slot] = listener
    this.#extras[slot] = undefined
    this.bytes += this.#sizes[slot] = transaction.poolBytes
    this.#blockLimits[slot] = isOf2x ? transaction.blockLimitNumber : Infinity
    this.#arrivedMs[slot] = nowMs
    this.#isNonceUsed[slot] = false
    this.#byHash.add(slot, transaction.hashWord(0), transaction.hashWord(1))
    if (isOf2x) this.#byNonce.add(slot, nonce.high, nonce.low)
    this.#links.append(this.#arrivals, slot)
    return slot
  }

  /** Removes a transaction, and returns the listener for its outcome. */
  remove(slot: Slot): OutcomeListener {
    const listener = this.#listeners[slot]
    if (this.transaction(slot).ethereum === undefined) this.#byNonce.remove(slot)
    this.#byHash.remove(slot)
    if (slot === this.#unswept) this.#unswept = this.next(slot)
    this.#links.remove(this.#arrivals, slot)
    this.bytes -= this.size(slot)
    this.#transactions[slot] = this.#listeners[slot] = this.#extras[slot] = undefined
    this.#supply.release(slot)
    return listener
  }

  /** Finds the slot with this full hash, starting at `first`. The index compares only 64 bits, which two hashes can share. */
  #withHash(first: Slot, hash: HashText): Slot {
    let slot = first
    while (slot !== NO_SLOT && this.transaction(slot).hashText !== hash)
      slot = this.#byHash.findAfter(slot)
    return slot
  }
}

/** Calls a submitter's listener, and logs its error, which must not affect other submitters or the commit. */
export function tell(
  listener: OutcomeListener,
  outcome: SubmissionOutcome,
  transaction: Transaction,
  logger: Logger,
): void {
  try {
    listener?.(outcome, transaction)
  } catch (error) {
    logger.error('receipt callback threw', { hash: transaction.hashText, reason: messageOf(error) })
  }
}
