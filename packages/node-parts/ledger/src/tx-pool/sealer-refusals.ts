/**
 * Handles valid transactions that sealers refuse, because they are unsafe or exceed the limit on
 * work, the executor's measure of execution time (protocol/shares §5 and §8).
 * @module
 */
import { type Clock, Emitter, type Logger } from '@bcos-ts/common/internal'
import type { Block, HashText, Transaction } from '@bcos-ts/protocol'
import { isHeartbeat } from '@bcos-ts/protocol/internal/ethereum'
import { type Hazard, type ImportResult, isDefect } from '@bcos-ts/protocol/internal/ports'
import { Cancellations, type CancellationsParts } from './cancellations.ts'
import { Disputes } from './disputes.ts'
import type { Dropped } from './dropped.ts'
import { PoolResult, SEALER_REFUSALS } from './results.ts'
import type { Shares } from './shares/shares.ts'
import type { SuspectTransactions } from './suspects/suspects.ts'

interface SealerRefusalsParts extends CancellationsParts {
  readonly clock: Clock
  readonly logger: Logger
  readonly dropped: Dropped
  readonly shares: Shares | undefined
  readonly suspects: SuspectTransactions
  readonly isHeadInDoubt: (hash: HashText) => boolean
  readonly get: (hash: HashText) => Transaction | undefined
  /** Removes a waiting transaction, and tells its sender why. */
  readonly drop: (transaction: Transaction, refusal: ImportResult) => void
}

export class SealerRefusals {
  readonly cancellations: Cancellations
  readonly disputes: Disputes
  readonly refused: Emitter<HashText> = new Emitter()
  readonly #parts: SealerRefusalsParts
  /** Transactions that failed in a proposal of this node while it may have lacked a block. They are tried again later. */
  readonly #postponed = new Set<HashText>()

  constructor(parts: SealerRefusalsParts) {
    this.#parts = parts
    this.cancellations = new Cancellations(parts)
    this.disputes = new Disputes(parts.clock)
  }

  of(hash: HashText): ImportResult | undefined {
    const open = this.cancellations.refusalOf(hash)
    return this.#parts.dropped.sealerRefusalOf(hash) ?? (open && { ...open, isUndecided: true })
  }

  /**
   * Returns the transactions to leave out of a proposal: `except`, plus those that failed earlier
   * and may depend on a block that this node still lacks.
   */
  withPostponed(except: ReadonlySet<HashText>): ReadonlySet<HashText> {
    for (const hash of this.#postponed)
      if (!this.#parts.isHeadInDoubt(hash)) this.#postponed.delete(hash)
    return this.#postponed.size === 0 ? except : new Set([...except, ...this.#postponed])
  }

  dropForWork(hash: HashText, hazard: Hazard | undefined, isReported: boolean): void {
    if (this.cancellations.refusalOf(hash) !== undefined) return
    if (!isReported && this.#parts.isHeadInDoubt(hash) && this.cancellations.isOffered(hash))
      return void this.#postponed.add(hash)
    const refusal = SEALER_REFUSALS[hazard ?? 'work']
    // A refusal that other sealers have reported is final unless one of them also reports C++
    // members. With C++ members, a leader must first cancel the transaction by using up its nonce.
    const isFinal = isReported && !this.disputes.hasCppMembers
    if (isFinal || !this.cancellations.add(hash, this.#parts.get(hash), refusal))
      return this.#refuse(hash, refusal, isReported)
    if (this.cancellations.refusalOf(hash) === undefined) return
    this.#noteRefusal(hash, hazard)
    this.refused.emit(hash)
  }

  dropUnsent(hash: HashText, hazard?: Hazard): void {
    if (this.cancellations.has(hash) || this.cancellations.isProposed(hash)) return
    this.#refuse(hash, SEALER_REFUSALS[hazard ?? 'work'], false)
  }

  /**
   * Handles a waiting transaction `rival` whose nonce the committed transaction `mined` has used.
   * Returns the refusal for the sender of `rival`. `isDisplaced` is set if the leader has pushed
   * `rival` out with a transaction of another account.
   */
  judgeRival(
    rival: Transaction,
    mined: Transaction,
    { header }: Block,
  ): { readonly refusal?: ImportResult; readonly isDisplaced: boolean } {
    const { suite, logger } = this.#parts
    const refusal = this.cancellations.refusalOf(rival.hashText)
    if (refusal !== undefined) return { refusal, isDisplaced: false }
    // The leader is not to blame if the same account has used the nonce. Nor is it for a heartbeat
    // transaction, because the heartbeats of all sealers have the same nonce.
    if (isHeartbeat(rival) || rival.sender(suite) === mined.sender(suite))
      return { isDisplaced: false }
    const facts = {
      hash: rival.hashText,
      usedBy: mined.hashText,
      number: header.number,
      leader: Number(header.sealer),
    }
    if (this.cancellations.isCancellation(mined, rival)) {
      logger.warn('A leader has cancelled a transaction that this node has not refused', facts)
      return { refusal: PoolResult.nonceUsed, isDisplaced: false }
    }
    logger.warn('A block has used the nonce of a transaction of another account', facts)
    return { isDisplaced: true }
  }

  #refuse(hash: HashText, refusal: ImportResult, isReported: boolean): void {
    if (!isReported) this.#parts.dropped.endAt(hash, Infinity)
    if (this.#parts.dropped.sealerRefusalOf(hash) !== undefined) return
    const pausedUntilMs = this.#noteRefusal(hash, refusal.hazard)
    // If other sealers dropped the transaction for its cost and not as unsafe, it may be submitted
    // again later. The cause may have been a slow machine, which is temporary.
    if (isReported && refusal.hazard === undefined)
      this.#parts.dropped.endAt(hash, pausedUntilMs ?? this.#parts.clock.nowMs())
    const waiting = this.#parts.get(hash)
    if (waiting === undefined) this.#parts.dropped.set(hash, refusal)
    else this.#parts.drop(waiting, refusal)
    this.refused.emit(hash)
  }

  /**
   * Logs that a transaction is dropped. If it was too expensive or defective, also blocks new
   * submissions of its sender for a while, and returns the time at which that pause ends.
   */
  #noteRefusal(hash: HashText, hazard: Hazard | undefined): number | undefined {
    const waiting = this.#parts.get(hash)
    const sender = waiting?.sender(this.#parts.suite) ?? 'unknown'
    if (isDefect(hazard) && waiting !== undefined) {
      const pausedUntilMs = this.#parts.shares?.pause(waiting, sender)
      this.#parts.suspects.noteDrop(waiting, hazard, pausedUntilMs)
      return pausedUntilMs
    }
    if (hazard !== undefined) {
      this.#parts.logger.warn('An unsafe transaction is dropped', { hash, sender, hazard })
      return undefined
    }
    this.#parts.logger.warn('A transaction that needs too much work is dropped', { hash, sender })
    return waiting && this.#parts.shares?.pause(waiting, sender)
  }
}
