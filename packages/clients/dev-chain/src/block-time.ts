import type { Clock } from '@bcos-ts/common'
import { invalidParams } from '@bcos-ts/rpc/ethereum'

/** Headers have milliseconds in 63 bits, and libraries read times as numbers. */
const TICKS_MAX = BigInt(Number.MAX_SAFE_INTEGER)

/** The clock at a snapshot. */
export interface TimeMark {
  readonly now: bigint
  readonly fixed: bigint | undefined
}

/** The times of blocks, in ticks: the unit of `block.timestamp`. As with Hardhat, each block is later than its parent. */
export class BlockTime {
  /** 1000 where contracts see seconds, and 1 on a chain of 2.x. */
  readonly tickMs: bigint
  readonly #clock: Clock
  readonly #latest: () => bigint
  #offset = 0n
  #fixed: bigint | undefined

  /** `latestMs` returns the time in the header of the latest block. */
  constructor(clock: Clock, tickMs: bigint, latestMs: () => bigint) {
    this.tickMs = tickMs
    this.#clock = clock
    this.#latest = () => latestMs() / tickMs
  }

  get ticksPerSecond(): bigint {
    return 1000n / this.tickMs
  }

  get next(): bigint {
    if (this.#fixed !== undefined) return this.#fixed
    const least = this.#latest() + 1n
    return this.#now > least ? this.#now : least
  }

  /** A block has got this time. The clock continues from there. */
  continueFrom(time: bigint): void {
    this.returnTo({ now: time, fixed: undefined })
  }

  /** Returns how far the clock is ahead. */
  increase(ticks: bigint): bigint {
    assertInRange(this.#now + ticks)
    return (this.#offset += ticks)
  }

  /** Sets the clock, and returns by how much it has moved forward. */
  set(time: bigint): bigint {
    assertInRange(time)
    const [latest, step] = [this.#latest(), time - this.#now]
    if (time < latest)
      throw invalidParams(`timestamp ${time} is before that of the latest block, ${latest}`)
    this.continueFrom(time)
    return step > 0n ? step : 0n
  }

  setNext(time: bigint): void {
    assertInRange(time)
    const latest = this.#latest()
    if (time <= latest) {
      throw invalidParams(`timestamp ${time} is not later than that of the latest block, ${latest}`)
    }
    this.#fixed = time
  }

  mark(): TimeMark {
    return { now: this.#now, fixed: this.#fixed }
  }

  returnTo({ now, fixed }: TimeMark): void {
    this.#offset += now - this.#now
    this.#fixed = fixed
  }

  get #now(): bigint {
    return BigInt(Math.floor(this.#clock.nowMs())) / this.tickMs + this.#offset
  }
}

function assertInRange(time: bigint): void {
  if (time > TICKS_MAX) throw invalidParams(`timestamp ${time} is above ${TICKS_MAX}`)
}
