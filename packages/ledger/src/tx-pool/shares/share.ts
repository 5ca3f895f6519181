/**
 * The pool's record of one sender, member or voter: what it has waiting, and how much time it has used.
 *
 * Invariants:
 * - `count` and `bytes` of a member are the sums over its senders. Only the shares of senders and voters list transactions.
 * - A share with waiting transactions, or one that rests, is never forgotten.
 * @module
 */
import { SlotList } from '../../slots/slot-list.ts'

/** A share counts as active for this time after its last transaction. */
const ACTIVE_MS = 5000
/** The time that a transaction of a share is expected to take, until one has been measured. */
export const DEFAULT_TRANSACTION_MS = 0.02

export class Share {
  readonly key: string
  readonly tier: Tier
  /** The waiting transactions in the order of their arrival. The list of a member is empty. */
  readonly slots: SlotList = new SlotList()
  /** Only a member has this queue of turns: the shares of its accounts with waiting transactions. */
  senders: Set<Share> | undefined
  /** In a closed group, the share of the member that has registered this sender. */
  member: Share | undefined
  /** The number and the size of the waiting transactions. */
  count = 0
  bytes = 0
  /** The least amount that the waiting transactions will cost. */
  fees = 0n
  /** The average time of a transaction of this share in the last block that had one. */
  averageMs: number = DEFAULT_TRANSACTION_MS
  /** The time of the last commit with a transaction of this share. */
  servedMs: number = -Infinity
  /** Until this time the share rests: it gets no turn while another share is active. */
  restsUntilMs: number = -Infinity
  /**
   * After a transaction was too slow in a trial execution, the share gets no turn before this time, even if no other
   * share is active.
   */
  heldUntilMs: number = -Infinity

  constructor(key: string, tier: Tier) {
    this.key = key
    this.tier = tier
  }

  /** Makes this share and its member rest. Otherwise a member could avoid every rest with new accounts. */
  rest(untilMs: number): void {
    this.restsUntilMs = Math.max(this.restsUntilMs, untilMs)
    this.member?.rest(untilMs)
  }

  /** Whether the share rests, and another share is active that could use its turns. */
  isResting(nowMs: number): boolean {
    return nowMs < this.restsUntilMs && this.tier.hasActiveRival(this, nowMs)
  }
}

/** Shares that compete with each other: all senders, all members, or all voters. */
export class Tier {
  readonly #shares = new Map<string, Share>()
  /** The two shares that were active last. Two are enough to find, for any share, another one that was active. */
  #last: Share | undefined
  #lastMs = -Infinity
  #previous: Share | undefined
  #previousMs = -Infinity

  find(key: string): Share | undefined {
    return this.#shares.get(key)
  }

  open(key: string): Share {
    let share = this.#shares.get(key)
    if (share === undefined) this.#shares.set(key, (share = new Share(key, this)))
    return share
  }

  /** Records that a share is active. A resting share is ignored, so that two resting shares cannot keep each other waiting. */
  noteActive(share: Share, nowMs: number): void {
    if (nowMs < share.restsUntilMs) return
    if (share.key !== this.#last?.key) {
      this.#previous = this.#last
      this.#previousMs = this.#lastMs
    }
    this.#last = share
    this.#lastMs = nowMs
  }

  /** Whether another share is active, and does not rest. */
  hasActiveRival({ key }: Share, nowMs: number): boolean {
    const isOther = (other: Share | undefined, atMs: number): boolean =>
      other !== undefined &&
      other.key !== key &&
      nowMs < atMs + ACTIVE_MS &&
      nowMs >= other.restsUntilMs
    return isOther(this.#last, this.#lastMs) || isOther(this.#previous, this.#previousMs)
  }

  /** Forgets a share without waiting transactions, unless it rests or has just had slow transactions. */
  forgetIfIdle(share: Share, nowMs: number): void {
    if (share.count > 0 || nowMs < share.restsUntilMs) return
    // An idle sender can point to a forgotten share of its member. A newer share with the same key must then stay.
    if (this.#shares.get(share.key) !== share) return
    if (share.averageMs < 1 || nowMs > share.servedMs + ACTIVE_MS) this.#shares.delete(share.key)
  }

  sweep(nowMs: number): void {
    for (const share of this.#shares.values()) this.forgetIfIdle(share, nowMs)
  }
}
