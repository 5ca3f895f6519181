/**
 * Visits every state that the symbolic group can be in, nearest first.
 * @module
 */
import { memoryUsage } from 'node:process'
import type { Clock } from '@bcos-ts/common'
import { KeyTable } from './key-table.ts'
import { Violation } from './sealer.ts'

/** The states of a group, as integers below 2^53. Each method throws {@link Violation} when a rule is broken. */
export interface Space {
  first(): number
  next(state: number, visit: (next: number, who: number | string, how: string) => void): void
  checkProgress(state: number): void
  counts(): Pick<Report, 'sealers' | 'sets' | 'steps' | 'asked'>
}

export interface Search {
  readonly space: Space
  /** Where the search ends without having seen everything. */
  readonly timeMaxMs: number
  /** Of so many states one is asked whether the group can go on from it; 0: none. */
  readonly progressEvery: number
  readonly clock: Clock
  readonly onProgress?: (report: Report) => void
}

export interface Report {
  /** What all may have said, visited. */
  readonly states: number
  readonly transitions: number
  /** How many votes lie behind the states up to which all were visited. */
  readonly depth: number
  /** States of single sealers, what they have said included. */
  readonly sealers: number
  /** Sets of them. */
  readonly sets: number
  /** Events that the shipping step has computed. */
  readonly steps: number
  /** States in which the faults ended and the group went on. */
  readonly asked: number
  readonly tookMs: number
  readonly memoryMb: number
  /** Every state within the sizes was visited. */
  readonly isComplete: boolean
  readonly violation: string | undefined
  /** What leads to the violation. */
  readonly trace: readonly string[]
}

const REPORT_EVERY = 50_000
/** Looking at the clock is slow. */
const CLOCK_EVERY = 16

export function explore(search: Search): Report {
  return new Exploration(search).run()
}

class Exploration {
  readonly #search: Search
  readonly #space: Space
  readonly #startedMs: number
  /** In the order in which they were met, which is that of the depth. */
  readonly #met = new KeyTable()
  /** From which state each was first reached. */
  readonly #from: number[] = []
  #transitions = 0
  #depth = 0

  constructor(search: Search) {
    this.#search = search
    this.#space = search.space
    this.#startedMs = search.clock.nowMs()
  }

  run(): Report {
    let at = 0
    try {
      this.#meet(this.#space.first(), 0)
      for (let levelEnd = 1; at < this.#met.size; at++) {
        if (at === levelEnd) {
          this.#depth++
          levelEnd = this.#met.size
        }
        this.#visit(at)
        if (at % CLOCK_EVERY === 0 && this.#isOver()) return this.#report(false)
      }
      return this.#report(true)
    } catch (error) {
      if (!(error instanceof Violation)) throw error
      return { ...this.#report(false), violation: error.message, trace: this.#traceTo(at) }
    }
  }

  #visit(at: number): void {
    const { progressEvery } = this.#search
    const cluster = this.#met.keyAt(at)
    this.#space.next(cluster, (to) => {
      this.#transitions++
      this.#meet(to, at)
    })
    if (progressEvery > 0 && at % progressEvery === 0) this.#space.checkProgress(cluster)
  }

  #meet(cluster: number, from: number): void {
    const before = this.#met.size
    if (this.#met.numberOf(cluster) < before) return
    this.#from.push(from)
    if (this.#met.size % REPORT_EVERY === 0) this.#search.onProgress?.(this.#report(false))
  }

  #isOver(): boolean {
    const { timeMaxMs, clock } = this.#search
    return clock.nowMs() - this.#startedMs >= timeMaxMs
  }

  #report(isComplete: boolean): Report {
    return {
      states: this.#met.size,
      transitions: this.#transitions,
      depth: this.#depth,
      ...this.#space.counts(),
      tookMs: this.#search.clock.nowMs() - this.#startedMs,
      memoryMb: Math.round(memoryUsage().rss / 1e6),
      isComplete,
      violation: undefined,
      trace: [],
    }
  }

  #traceTo(at: number): string[] {
    const path: number[] = [at]
    for (let now = at; now > 0;) {
      now = this.#from[now] ?? 0
      path.unshift(now)
    }
    return path.slice(1).map((to, i) => {
      let label = '?'
      this.#space.next(this.#met.keyAt(path[i] ?? 0), (next, who, how) => {
        if (next === this.#met.keyAt(to) && label === '?') label = `${who} ${how}`
      })
      return label
    })
  }
}
