/**
 * What a pool does with a valid transaction that needs too much work, or is unsafe (protocol/shares §5 and §8).
 * @module
 */
import { type Clock, Emitter, type Logger } from '@bcos-ts/common'
import type { Block, HashText, Transaction } from '@bcos-ts/protocol'
import { isHeartbeat } from '@bcos-ts/protocol/ethereum'
import type { Hazard, ImportResult } from '@bcos-ts/protocol/ports'
import { Cancellations, type CancellationsParts } from './cancellations.ts'
import { Disputes } from './disputes.ts'
import type { Dropped } from './dropped.ts'
import { PoolResult, SEALER_REFUSALS } from './results.ts'
import type { Shares } from './shares/shares.ts'

interface SealerRefusalsParts extends CancellationsParts {
  readonly clock: Clock
  readonly logger: Logger
  readonly dropped: Dropped
  readonly shares: Shares | undefined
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

  /** Returns `except` plus the postponed transactions, which stay out of proposals while this node may lack a block. */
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
    // A reported refusal is final if no sealer reports C++ members, because then no leader will cancel the transaction.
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
   * Handles a waiting transaction `rival` whose nonce `mined` has used. Returns the refusal for its sender, and whether
   * the leader has displaced it with the transaction of another account.
   */
  judgeRival(
    rival: Transaction,
    mined: Transaction,
    { header }: Block,
  ): { readonly refusal?: ImportResult; readonly isDisplaced: boolean } {
    const { suite, logger } = this.#parts
    const refusal = this.cancellations.refusalOf(rival.hashText)
    if (refusal !== undefined) return { refusal, isDisplaced: false }
    // No displacement if the same account used the nonce, or for a heartbeat, whose nonce all sealers share.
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
    // A reported refusal without a hazard expires, because the cause may be slow execution, which is temporary.
    if (isReported && refusal.hazard === undefined)
      this.#parts.dropped.endAt(hash, pausedUntilMs ?? this.#parts.clock.nowMs())
    const waiting = this.#parts.get(hash)
    if (waiting === undefined) this.#parts.dropped.set(hash, refusal)
    else this.#parts.drop(waiting, refusal)
    this.refused.emit(hash)
  }

  /** Logs a refusal. If the transaction needed too much work, pauses its sender and returns the end of that pause. */
  #noteRefusal(hash: HashText, hazard: Hazard | undefined): number | undefined {
    const waiting = this.#parts.get(hash)
    const sender = waiting?.sender(this.#parts.suite) ?? 'unknown'
    if (hazard !== undefined) {
      this.#parts.logger.warn('An unsafe transaction is dropped', { hash, sender, hazard })
      return undefined
    }
    this.#parts.logger.warn('A transaction that needs too much work is dropped', { hash, sender })
    return waiting && this.#parts.shares?.pause(waiting, sender)
  }
}
