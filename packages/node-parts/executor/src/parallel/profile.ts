/**
 * Measured costs and conflicts of calls in past blocks. Only used to plan later blocks. Results do not depend on it.
 * @module
 */
import { LruMap, toHex } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import type { ExecutableTransaction } from '../executable.ts'

const KINDS_MAX = 4096
const SELECTOR_BYTES = 4
/** Weight of the newest measurement in the moving average of a cost. */
const NEWEST = 0.2
/** A measurement is capped at this multiple of the known cost, so that a garbage collection does not trigger parallel execution. */
const OUTLIER = 4
/** After its first conflict, this many calls of a function run serially. The number doubles with each further conflict. */
const PENALTY_FIRST = 256
const PENALTY_MAX = 1 << 20

interface Kind {
  /** Moving average of the time of a call, in microseconds. */
  cost: number
  penalty: number
  /** Remaining calls to execute serially. */
  keptOut: number
}

/** Identifies calls with similar behaviour: contract and function. */
export function kindOf(to: Address, data: Uint8Array): string {
  return to + toHex(data.subarray(0, SELECTOR_BYTES))
}

/** The selector as a signed number; 0 without one. */
export function selectorNumber(data: Uint8Array): number {
  if (data.length < SELECTOR_BYTES) return 0
  return (data[0]! << 24) | (data[1]! << 16) | (data[2]! << 8) | data[3]!
}

/**
 * Returns the contract and function ({@link kindOf}) of each call of a block, computed once for
 * equal adjacent calls. A contract creation gives `undefined`.
 */
export function kindsOf(calls: readonly ExecutableTransaction[]): (string | undefined)[] {
  let lastTo: Address | undefined
  let lastSelector = 0
  let kind: string | undefined
  return calls.map(({ to, data }) => {
    const selector = selectorNumber(data)
    if (to === lastTo && selector === lastSelector) return kind
    lastTo = to
    lastSelector = selector
    return (kind = to === undefined ? undefined : kindOf(to, data))
  })
}

/** Statistics per kind of call (contract and function), from which parallel execution is planned. */
export interface Profile {
  /**
   * Expected time of a call of this contract function in microseconds, or 0 if it was never
   * measured.
   */
  costOf(kind: string): number
  noteCost(kind: string, microseconds: number): void
  /**
   * Whether a call of this contract function may run in parallel. After a conflict, a number of its
   * calls must run serially, and each `false` counts as one of them.
   */
  mayRunBeside(kind: string): boolean
  /**
   * Records that a call of this contract function ran in parallel, and its result had to be
   * discarded.
   */
  noteConflict(kind: string): void
}

export class ExecutionProfile implements Profile {
  readonly #kinds = new LruMap<string, Kind>(KINDS_MAX)

  costOf(kind: string): number {
    return this.#kinds.get(kind)?.cost ?? 0
  }

  noteCost(kind: string, microseconds: number): void {
    const known = this.#kinds.get(kind)
    if (known !== undefined)
      known.cost += NEWEST * (Math.min(microseconds, OUTLIER * (known.cost + 1)) - known.cost)
    else this.#kinds.set(kind, { cost: microseconds, penalty: PENALTY_FIRST, keptOut: 0 })
  }

  mayRunBeside(kind: string): boolean {
    const known = this.#kinds.get(kind)
    if (known === undefined) return false
    if (known.keptOut === 0) return true
    known.keptOut -= 1
    return false
  }

  noteConflict(kind: string): void {
    const known = this.#kinds.get(kind)
    if (known === undefined || known.keptOut > 0) return
    known.keptOut = known.penalty
    known.penalty = Math.min(2 * known.penalty, PENALTY_MAX)
  }
}
