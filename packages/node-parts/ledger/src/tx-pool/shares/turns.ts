/**
 * Chooses the transactions of a block in rounds, in which each sender adds one transaction
 * (protocol/shares §3). A transaction's execution time is predicted from the last block of its
 * sender. In a closed group each member organisation adds one transaction per round, and its
 * accounts take turns in supplying it.
 *
 * Invariants:
 * - The transactions of one sender keep the order of their arrival. Ethereum transactions keep the
 *   order of their nonces.
 * - No sender or member adds a second transaction before every other one that may take part has
 *   added its first.
 * - The block's first transaction is accepted whatever its size or time, so a large transaction is
 *   never starved.
 * @module
 */
import type { Transaction } from '@bcos-ts/protocol'
import { NO_SLOT, type Slot, type SlotLinks } from '../../slots/slot-list.ts'
import type { Waiting } from '../waiting.ts'
import type { Share } from './share.ts'

/** Time that is charged per byte of a transaction, for hashing, sending and storing it. */
export const BYTE_MS = 0.000_04
/**
 * While other senders are active, one sender adds no more transactions to a block once they are
 * expected to take this fraction of the block's time limit.
 */
export const SHARE_BLOCK_FRACTION: number = 1 / 4
/**
 * A leader plans for only this fraction of a block's time limit, because a block that takes too
 * long is cut short and executed again.
 */
export const PLANNED_BLOCK_FRACTION = 0.8
/**
 * A block is filled in rounds of one transaction per sender. A sender sits out a round while its
 * chosen transactions take this much longer than those of the sender that has used the least time.
 */
const LEAD_MS = 1

export interface BlockRequest {
  readonly limit: number
  readonly bytesMax: number
  /**
   * Returns the transaction to seal for a slot, or `undefined` to skip the slot. For an Ethereum sender this is the one with
   * its next nonce, which may have arrived later than the transaction in the slot.
   */
  readonly take: (slot: Slot) => Transaction | undefined
}

interface Filling extends BlockRequest {
  readonly nowMs: number
  readonly blockMs: number
  readonly links: Pick<SlotLinks, 'next'>
  readonly hasTurn: (share: Share) => boolean
}

/**
 * Fills a block in rounds, in which each sender or member (a *share*) adds one transaction.
 * `shares` gives their order in the first round.
 */
export function fillInTurns(shares: Iterator<Share>, terms: Filling): Transaction[] {
  const draft = new Draft(terms)
  const rounds = new Rounds(shares, draft)
  while (!draft.isFull && rounds.addNext());
  return draft.chosen
}

/** The block that a leader is filling with transactions, with its predicted execution time. */
class Draft {
  readonly chosen: Transaction[] = []
  readonly terms: Filling
  ms = 0
  #bytes = 0

  constructor({ limit, bytesMax, take, nowMs, blockMs, links, hasTurn }: Filling) {
    this.terms = { limit, bytesMax, take, nowMs, blockMs, links, hasTurn }
  }

  get isFull(): boolean {
    return (
      this.chosen.length >= this.terms.limit ||
      this.ms >= PLANNED_BLOCK_FRACTION * this.terms.blockMs
    )
  }

  /** Adds a transaction to the block. Returns `false` if its bytes do not fit. An empty block takes any size. */
  add(transaction: Transaction, expectedMs: number): boolean {
    const { length } = transaction.raw
    if (this.#bytes + length > this.terms.bytesMax && this.chosen.length > 0) return false
    this.chosen.push(transaction)
    this.#bytes += length
    // A transaction counts for at most half of the block's time limit, so that one slow transaction
    // leaves room for quick ones.
    this.ms += Math.min(expectedMs + BYTE_MS * length, this.terms.blockMs / 2)
    return true
  }
}

/**
 * Tracks one sender or member while a block is filled: its next transaction, and the predicted time
 * of those that it has added.
 */
class Portion {
  usedMs = 0
  readonly #share: Share
  readonly #draft: Draft
  /**
   * Set only for a member organisation: lets its accounts take turns in adding the member's
   * transactions.
   */
  readonly #senders: Rounds | undefined
  #next: Slot
  readonly #maxMs: number

  constructor(share: Share, draft: Draft) {
    const { nowMs, blockMs } = draft.terms
    this.#share = share
    this.#draft = draft
    this.#senders = share.senders && new Rounds(share.senders.values(), draft)
    this.#next = share.slots.first
    this.#maxMs = share.tier.hasActiveRival(share, nowMs)
      ? SHARE_BLOCK_FRACTION * blockMs
      : Infinity
  }

  addNext(): boolean {
    if (this.usedMs >= this.#maxMs) return false
    const beforeMs = this.#draft.ms
    const isAdded = this.#senders?.addNext() ?? this.#addOwn()
    this.usedMs += this.#draft.ms - beforeMs
    return isAdded
  }

  #addOwn(): boolean {
    const { take, links } = this.#draft.terms
    while (this.#next !== NO_SLOT) {
      const transaction = take(this.#next)
      this.#next = links.next(this.#next)
      if (transaction !== undefined) return this.#draft.add(transaction, this.#share.averageMs)
    }
    return false
  }
}

/**
 * Lets senders add transactions to a block in rounds. In each round every sender adds one, unless
 * it has used more execution time than the others.
 */
class Rounds {
  readonly #draft: Draft
  /**
   * The senders that have not yet had their first chance to add a transaction. Read lazily, because
   * the block may be full before all are needed.
   */
  #unread: Iterator<Share> | undefined
  readonly #portions: Portion[] = []
  /** The index in `#portions` of the sender that is next in this round. */
  #at = 0
  /**
   * The first `#kept` entries of `#portions` are the senders that take part in the next round. The
   * others have no more transactions to add.
   */
  #kept = 0
  /** A sender whose chosen transactions take longer than this sits out the current round. */
  #levelMs = Infinity
  /**
   * The least execution time that any sender of the current round has used. It determines
   * `#levelMs` of the next round.
   */
  #leastMs = Infinity

  constructor(shares: Iterator<Share>, draft: Draft) {
    this.#unread = shares
    this.#draft = draft
  }

  addNext(): boolean {
    for (let portion = this.#next(); portion !== undefined; portion = this.#next()) {
      const isAhead = portion.usedMs > this.#levelMs
      if (!isAhead && !portion.addNext()) continue
      this.#portions[this.#kept++] = portion
      this.#leastMs = Math.min(this.#leastMs, portion.usedMs)
      if (!isAhead) return true
    }
    return false
  }

  #next(): Portion | undefined {
    while (this.#unread !== undefined) {
      const next = this.#unread.next()
      if (next.done === true) {
        this.#unread = undefined
        this.#at = this.#kept
      } else if (this.#draft.terms.hasTurn(next.value)) {
        return new Portion(next.value, this.#draft)
      }
    }
    if (this.#at >= this.#portions.length) {
      this.#portions.length = this.#kept
      this.#at = this.#kept = 0
      this.#levelMs = this.#leastMs + LEAD_MS
      this.#leastMs = Infinity
    }
    return this.#portions[this.#at++]
  }
}

/**
 * Chooses transactions in the order of their arrival. Used when fair sharing of blocks among
 * senders is switched off.
 */
export function fillInOrder(waiting: Waiting, request: BlockRequest): Transaction[] {
  const draft = new Draft({
    ...request,
    nowMs: 0,
    blockMs: Infinity,
    links: waiting,
    hasTurn: () => true,
  })
  for (let slot = waiting.first; slot !== NO_SLOT && !draft.isFull; slot = waiting.next(slot)) {
    const transaction = request.take(slot)
    if (transaction !== undefined && !draft.add(transaction, 0)) break
  }
  return draft.chosen
}
