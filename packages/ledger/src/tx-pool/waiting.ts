import { ByteSlab, type Logger, messageOf } from '@bcos-ts/common'
import type { HashText, Transaction } from '@bcos-ts/protocol'
import type { SubmissionOutcome, TxPool } from '@bcos-ts/protocol/ports'
import { hashWordOf, SlotIndex } from '../slots/slot-index.ts'
import { NO_SLOT, type Slot, SlotLinks, SlotList, SlotSupply } from '../slots/slot-list.ts'
import type { Fingerprint } from './nonce-segment.ts'
import type { Queued } from './sender-queues.ts'

export type OutcomeListener = Parameters<TxPool['submit']>[1]

/** What only some transactions have. */
export interface Extras {
  /** Of an Ethereum transaction. */
  queued?: Queued
  fee?: bigint
  /** When it was first found unable to run. */
  refusedMs?: number | undefined
}

/** The transactions of a pool, in columns by slot. A slot can be reused as soon as a listener is called. */
export class Waiting {
  /** Their size for the limits of the pool. */
  bytes = 0
  readonly #supply = new SlotSupply()
  readonly #byHash = new SlotIndex()
  /** Only those of 2.x. */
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
  /** The slot that {@link nextToSweep} has returned last is before this one. `undefined` between two passes. */
  #unswept: Slot | undefined

  get count(): number {
    return this.#arrivals.size
  }

  /** The oldest one. */
  get first(): Slot {
    return this.#arrivals.first
  }

  /** In order of arrival. */
  next(slot: Slot): Slot {
    return this.#links.next(slot)
  }

  /** All slots in turn, whatever leaves in between. `NO_SLOT` ends a pass. */
  nextToSweep(): Slot {
    const slot = this.#unswept ?? this.first
    this.#unswept = slot === NO_SLOT ? undefined : this.next(slot)
    return slot
  }

  slotOfHash(hash: HashText): Slot {
    return this.#withHash(this.#byHash.find(hashWordOf(hash, 0), hashWordOf(hash, 1)), hash)
  }

  /** Of this transaction, or of a copy. */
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

  /** Of a 2.x transaction. Valid until the next call. */
  nonce(slot: Slot): Fingerprint {
    this.#print.high = this.#byNonce.high(slot)
    this.#print.low = this.#byNonce.low(slot)
    return this.#print
  }

  /** Whether a block has used its nonce since it arrived. */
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

  /** Neither its hash nor its nonce may be waiting. The nonce of an Ethereum transaction is ignored. */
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

  /** Returns its listener. */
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

  /** Two hashes can begin with the same 64 bits. */
  #withHash(first: Slot, hash: HashText): Slot {
    let slot = first
    while (slot !== NO_SLOT && this.transaction(slot).hashText !== hash)
      slot = this.#byHash.findAfter(slot)
    return slot
  }
}

/** An error in the callback of one submitter must not affect the others or the commit. */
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
