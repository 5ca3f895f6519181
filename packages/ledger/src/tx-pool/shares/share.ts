/**
 * What a sender or a member has in the pool, and what it has used.
 * @module
 */
import { SlotList } from '../../slots/slot-list.ts'

/** A share counts as active for this time after its last transaction. */
const ACTIVE_MS = 5000
/** Expected time of a transaction until one is measured. */
export const USUAL_MS = 0.02

export class Share {
  readonly key: string
  readonly tier: Tier
  /** Of a sender: its transactions in order of arrival. */
  readonly slots: SlotList = new SlotList()
  /** Of a member: its accounts that wait, the next one first. */
  senders: Set<Share> | undefined
  member: Share | undefined
  count = 0
  bytes = 0
  fees = 0n
  /** Time of one transaction in its last block. */
  averageMs: number = USUAL_MS
  /** When a block last had a transaction of it. */
  servedMs: number = -Infinity
  /** Until then it leaves its turns to others, if there are any. */
  restsUntilMs: number = -Infinity
  /** Until then it has no turn in any case. */
  heldUntilMs: number = -Infinity

  constructor(key: string, tier: Tier) {
    this.key = key
    this.tier = tier
  }

  /** Its member rests too, because a member can register any number of accounts. */
  rest(untilMs: number): void {
    this.restsUntilMs = Math.max(this.restsUntilMs, untilMs)
    this.member?.rest(untilMs)
  }

  /** Whether it now leaves its turns to others. */
  isResting(nowMs: number): boolean {
    return nowMs < this.restsUntilMs && this.tier.hasOthers(this, nowMs)
  }
}

/** Shares that compete with each other: all senders, all members, or all voters. */
export class Tier {
  readonly #shares = new Map<string, Share>()
  /** The last two that were active, which is enough to find one other. */
  #last: Share | undefined
  #lastMs = -Infinity
  #former: Share | undefined
  #formerMs = -Infinity

  find(key: string): Share | undefined {
    return this.#shares.get(key)
  }

  open(key: string): Share {
    let share = this.#shares.get(key)
    if (share === undefined) this.#shares.set(key, (share = new Share(key, this)))
    return share
  }

  noteActive(share: Share, nowMs: number): void {
    if (nowMs < share.restsUntilMs) return
    if (share.key !== this.#last?.key) {
      this.#former = this.#last
      this.#formerMs = this.#lastMs
    }
    this.#last = share
    this.#lastMs = nowMs
  }

  /** Whether another share is active, and does not rest. */
  hasOthers({ key }: Share, nowMs: number): boolean {
    const isOther = (other: Share | undefined, atMs: number): boolean =>
      other !== undefined &&
      other.key !== key &&
      nowMs < atMs + ACTIVE_MS &&
      nowMs >= other.restsUntilMs
    return isOther(this.#last, this.#lastMs) || isOther(this.#former, this.#formerMs)
  }

  /** Forgets a share that has nothing in the pool, and nothing worth remembering. */
  release(share: Share, nowMs: number): void {
    if (share.count > 0 || nowMs < share.restsUntilMs) return
    // An idle sender can still point to a member that was forgotten and has come back.
    if (this.#shares.get(share.key) !== share) return
    if (share.averageMs < 1 || nowMs > share.servedMs + ACTIVE_MS) this.#shares.delete(share.key)
  }

  sweep(nowMs: number): void {
    for (const share of this.#shares.values()) this.release(share, nowMs)
  }
}
