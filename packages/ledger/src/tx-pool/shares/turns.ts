/**
 * Fills a block in turns (protocol/shares §3).
 * @module
 */
import type { Transaction } from '@bcos-ts/protocol'
import { NO_SLOT, type Slot, type SlotLinks } from '../../slots/slot-list.ts'
import type { Waiting } from '../waiting.ts'
import type { Share } from './share.ts'

/** Time that one byte of a transaction counts, for hashing, sending and storing it. */
export const BYTE_MS = 0.000_04
/** The part of a block's time that a share may use while others are active. */
export const OF_BLOCK: number = 1 / 4
/** The part of a block's time that is planned. A block that overruns is executed twice. */
export const PLANNED = 0.8
/** A share misses a round while it has used this much more than another. */
const LEAD_MS = 1

export interface BlockRequest {
  readonly limit: number
  readonly bytesMax: number
  /** The transaction that can be sealed in the place of this one, if any. */
  readonly take: (slot: Slot) => Transaction | undefined
}

interface Filling extends BlockRequest {
  readonly nowMs: number
  readonly blockMs: number
  readonly links: Pick<SlotLinks, 'next'>
  readonly hasTurn: (share: Share) => boolean
}

/** `shares` are in the order of their first turn. */
export function fillInTurns(shares: Iterator<Share>, terms: Filling): Transaction[] {
  const draft = new Draft(terms)
  const rounds = new Rounds(shares, draft)
  while (!draft.isFull && rounds.addNext());
  return draft.chosen
}

class Draft {
  readonly chosen: Transaction[] = []
  readonly terms: Filling
  ms = 0
  #bytes = 0

  constructor({ limit, bytesMax, take, nowMs, blockMs, links, hasTurn }: Filling) {
    this.terms = { limit, bytesMax, take, nowMs, blockMs, links, hasTurn }
  }

  get isFull(): boolean {
    return this.chosen.length >= this.terms.limit || this.ms >= PLANNED * this.terms.blockMs
  }

  /** The first one may have any size. */
  add(transaction: Transaction, expectedMs: number): boolean {
    const { length } = transaction.raw
    if (this.#bytes + length > this.terms.bytesMax && this.chosen.length > 0) return false
    this.chosen.push(transaction)
    this.#bytes += length
    // One long transaction leaves room for the short ones behind it.
    this.ms += Math.min(expectedMs + BYTE_MS * length, this.terms.blockMs / 2)
    return true
  }
}

/** The part of one share in a block. */
class Portion {
  usedMs = 0
  readonly #share: Share
  readonly #draft: Draft
  /** Of a member. */
  readonly #senders: Rounds | undefined
  #next: Slot
  readonly #maxMs: number

  constructor(share: Share, draft: Draft) {
    const { nowMs, blockMs } = draft.terms
    this.#share = share
    this.#draft = draft
    this.#senders = share.senders && new Rounds(share.senders.values(), draft)
    this.#next = share.slots.first
    this.#maxMs = share.tier.hasOthers(share, nowMs) ? OF_BLOCK * blockMs : Infinity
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

/** In each round, every share that is not ahead of the others adds one transaction. */
class Rounds {
  readonly #draft: Draft
  /** The first round reads only as many shares as the block needs. */
  #unread: Iterator<Share> | undefined
  readonly #portions: Portion[] = []
  #at = 0
  /** Those that stay for the next round move to the front. */
  #kept = 0
  #levelMs = Infinity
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

/** Without shares. */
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
