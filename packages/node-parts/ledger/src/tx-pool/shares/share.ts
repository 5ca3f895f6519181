/**
 * A *share* is the pool's record of one sender, one member organisation, or one sender of
 * administrative votes: which transactions it has waiting, and how much execution time it has used.
 *
 * Invariants:
 * - `count` and `bytes` of a member are the sums over its accounts. The share of a member lists no
 *   transactions itself.
 * - A share is never deleted while it has waiting transactions, or is left out of blocks for using
 *   too much time.
 * @module
 */
import { SlotList } from '../../slots/slot-list.ts'

/**
 * A sender counts as active, and so as competing for blocks, for this long after its last
 * transaction arrived or was committed.
 */
const ACTIVE_MS = 5000
/**
 * The expected execution time of a sender's transaction, until one of its transactions has been
 * measured.
 */
export const DEFAULT_TRANSACTION_MS = 0.02

export class Share {
  readonly key: string
  readonly tier: Tier
  /**
   * The pool slots of this sender's waiting transactions, in the order of their arrival. Empty if
   * this record stands for a member organisation, whose accounts have their own records.
   */
  readonly slots: SlotList = new SlotList()
  /**
   * Set only in the record of a member organisation: its accounts that have waiting transactions,
   * in the order in which they may add one to a block.
   */
  senders: Set<Share> | undefined
  /** In a closed group, the record of the member organisation that has registered this sender. */
  member: Share | undefined
  /** The number and the size of the waiting transactions. */
  count = 0
  bytes = 0
  /** The sum of the minimum fees of the waiting transactions. */
  fees = 0n
  /**
   * The average execution time of this sender's or member's transactions, from the last block that
   * had one.
   */
  averageMs: number = DEFAULT_TRANSACTION_MS
  /** When a block with a transaction of this sender or member was last committed. */
  servedMs: number = -Infinity
  /**
   * A sender that has used too much execution time *rests* until this time: its transactions are
   * left out of blocks while another sender is active.
   */
  restsUntilMs: number = -Infinity
  /**
   * After one of its transactions has exceeded the leader's time limit, the sender is left out of
   * blocks until this time, even if no other sender is active.
   */
  heldUntilMs: number = -Infinity

  constructor(key: string, tier: Tier) {
    this.key = key
    this.tier = tier
  }

  /**
   * Leaves this sender out of blocks until `untilMs` while others are active. The same applies to
   * its member organisation, which could otherwise avoid the penalty by using new accounts.
   */
  rest(untilMs: number): void {
    this.restsUntilMs = Math.max(this.restsUntilMs, untilMs)
    this.member?.rest(untilMs)
  }

  /**
   * Whether this sender is currently left out of blocks: it has used too much execution time, and
   * another sender is active.
   */
  isResting(nowMs: number): boolean {
    return nowMs < this.restsUntilMs && this.tier.hasActiveRival(this, nowMs)
  }
}

/**
 * A set of shares (the pool's records of who has what waiting) that compete with each other for
 * blocks. The pool has one set each for senders, for member organisations, and for senders of
 * administrative votes.
 */
export class Tier {
  readonly #shares = new Map<string, Share>()
  /**
   * The two senders that most recently had a transaction. Two are enough to tell, for any sender,
   * whether a different one is active.
   */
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

  /**
   * Records that a sender has just had a transaction. A sender that is sitting out for using too
   * much time is ignored, so that two such senders cannot keep each other waiting.
   */
  noteActive(share: Share, nowMs: number): void {
    if (nowMs < share.restsUntilMs) return
    if (share.key !== this.#last?.key) {
      this.#previous = this.#last
      this.#previousMs = this.#lastMs
    }
    this.#last = share
    this.#lastMs = nowMs
  }

  /**
   * Whether a different sender of this set has had a transaction recently, and is not sitting out
   * for using too much time.
   */
  hasActiveRival({ key }: Share, nowMs: number): boolean {
    const isOther = (other: Share | undefined, atMs: number): boolean =>
      other !== undefined &&
      other.key !== key &&
      nowMs < atMs + ACTIVE_MS &&
      nowMs >= other.restsUntilMs
    return isOther(this.#last, this.#lastMs) || isOther(this.#previous, this.#previousMs)
  }

  /**
   * Deletes the record of a sender without waiting transactions. Keeps it if the sender is sitting
   * out for using too much time, or has just had slow transactions.
   */
  forgetIfIdle(share: Share, nowMs: number): void {
    if (share.count > 0 || nowMs < share.restsUntilMs) return
    // An idle sender can still point to a deleted record of its member organisation. If `share` is
    // such a record, the newer one under the same key must not be deleted.
    if (this.#shares.get(share.key) !== share) return
    if (share.averageMs < 1 || nowMs > share.servedMs + ACTIVE_MS) this.#shares.delete(share.key)
  }

  sweep(nowMs: number): void {
    for (const share of this.#shares.values()) this.forgetIfIdle(share, nowMs)
  }
}
