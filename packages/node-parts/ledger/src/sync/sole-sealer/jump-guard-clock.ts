/**
 * Makes the only sealer of a group ignore a large forward jump of its clock until a member confirms it. The time of a
 * chain never goes back, so one block from a wrong year would end all deadlines and then freeze the time. With a single
 * sealer, no other node would refuse that block.
 * @module
 */
import type { Clock, Logger } from '@bcos-ts/common'
import type { BlockHeader, NodeId } from '@bcos-ts/protocol'
import type { Membership } from '@bcos-ts/protocol/ports'
import type { PeerClock } from '../peer-clock.ts'

const DAY_MS = 86_400_000
const LEAP_MAX_MS = 27 * DAY_MS
/**
 * A jump of the clock that no member confirms is accepted after this long, because the observers
 * that could confirm it may be gone for good.
 */
const UNCONFIRMED_MAX_MS = 7 * DAY_MS

/** What the only sealer of a group compares its clock with. */
export interface ClockEvidence {
  readonly chain: {
    head(): Pick<BlockHeader, 'timestamp'>
    membership(): Pick<Membership, 'sealers' | 'observers'>
  }
  /** A monotonic clock, which changes of the system time do not affect. */
  readonly monotonic: Clock
  readonly logger: Logger
}

export class JumpGuardClock implements PeerClock {
  readonly #inner: PeerClock
  readonly #self: NodeId
  readonly #evidence: ClockEvidence
  /** The latest trusted time minus the monotonic time. Adding the monotonic time gives the expected time now. */
  #baseMs = -Infinity
  #unconfirmedSinceMs: number | undefined

  constructor(inner: PeerClock, self: NodeId, evidence: ClockEvidence) {
    this.#inner = inner
    this.#self = self
    this.#evidence = evidence
  }

  nowMs(): number {
    const { chain, monotonic, logger } = this.#evidence
    const [ownMs, runMs] = [this.#inner.nowMs(), monotonic.nowMs()]
    const believedMs = Math.max(this.#baseMs + runMs, Number(chain.head().timestamp))
    const isOverdue = runMs - (this.#unconfirmedSinceMs ?? runMs) > UNCONFIRMED_MAX_MS
    if (ownMs - believedMs <= LEAP_MAX_MS || isOverdue || !this.#sealsForObservers()) {
      this.#believe(ownMs)
      return ownMs
    }
    if (this.#unconfirmedSinceMs === undefined)
      logger.error('No member confirms the clock, so blocks continue from the time of the chain', {
        daysAhead: Math.round((ownMs - believedMs) / DAY_MS),
        remedy: 'correct the clock, or connect another member',
      })
    this.#unconfirmedSinceMs ??= runMs
    this.#baseMs = believedMs - runMs
    return believedMs
  }

  observe(peer: NodeId, timeMs: number): void {
    this.#inner.observe(peer, timeMs)
    const ownMs = this.#inner.nowMs()
    if (Math.abs(timeMs - ownMs) < DAY_MS) this.#believe(ownMs)
  }

  forget(peer: NodeId): void {
    this.#inner.forget(peer)
  }

  /**
   * While a jump of this node's clock is unconfirmed, returns the offset to the expected time
   * instead of the offset to the peers. The alert about a wrong clock would otherwise stay silent:
   * certificates are invalid in a wrong year, so no peer connects.
   */
  offsetMs(): number | undefined {
    return this.#unconfirmedSinceMs === undefined
      ? this.#inner.offsetMs()
      : Math.round(this.nowMs() - this.#inner.nowMs())
  }

  #believe(timeMs: number): void {
    this.#baseMs = Math.max(this.#baseMs, timeMs - this.#evidence.monotonic.nowMs())
    this.#unconfirmedSinceMs = undefined
  }

  #sealsForObservers(): boolean {
    const { sealers, observers } = this.#evidence.chain.membership()
    return sealers.length === 1 && sealers[0] === this.#self && observers.length > 0
  }
}
