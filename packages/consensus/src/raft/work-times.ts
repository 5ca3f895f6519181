import type { Clock } from '@bcos-ts/common'
import type { Pauses } from './pauses.ts'

/** The times of so many blocks are kept, because a slow sealer asks for old ones. */
const KEPT_BLOCKS = 1024
const STEPS = ['votes', 'execution', 'commits'] as const

type Step = (typeof STEPS)[number]

/** The milliseconds of each step that this node has taken for a block. A block that it has fetched lacks steps. */
export type Work = Partial<Record<Step, number>> & {
  /** The pauses of this node that fell into those steps, which do not contain them. */
  pausedMs?: number
  /** The mean wait for this node that its pauses caused at the time of the block. */
  waitMs?: number
  /** The bytes that this node has sent for the block as the leader. */
  sentBytes?: number
}

export const isWhole = (work: Work): boolean => STEPS.every((step) => work[step] !== undefined)

/** What the pauses of this node have cost a block. Both figures come from the same pauses, so they are not added. */
export const pausesMs = ({ pausedMs = 0, waitMs = 0 }: Work): number => Math.max(pausedMs, waitMs)

export const totalMs = (work: Work): number =>
  STEPS.reduce((sum, step) => sum + (work[step] ?? 0), pausesMs(work))

/** Measures how long this node needs for each block. */
export class WorkTimes {
  readonly #clock: Clock
  readonly #pauses: Pauses
  readonly #blocks = new Map<number, Work>()

  constructor(clock: Clock, pauses: Pauses) {
    this.#clock = clock
    this.#pauses = pauses
  }

  of(block: number): Work | undefined {
    return this.#blocks.get(block)
  }

  /** The newest measured blocks below `head`, oldest first, and then `head`, which may have no times. */
  newest(head: number, count: number): number[] {
    return [...this.#blocks.keys().filter((block) => block < head), head].slice(-count)
  }

  /** Begins a step, and returns the function that ends it. */
  begin(block: number, step: Step): () => void {
    const startMs = this.#clock.nowMs()
    const beforeMs = this.#pauses.totalMs()
    return () => {
      const tookMs = this.#clock.nowMs() - startMs
      // An execution holds the thread itself, so no pause can be told from it.
      if (step === 'execution') return this.note(block, { execution: tookMs })
      const ms = Math.min(this.#pauses.totalMs() - beforeMs, tookMs)
      const pausedMs = (this.of(block)?.pausedMs ?? 0) + ms
      this.note(block, { [step]: tookMs - ms, pausedMs, waitMs: this.#pauses.waitMs() })
    }
  }

  note(block: number, work: Work): void {
    this.#pauses.watch()
    this.#blocks.set(block, { ...this.#blocks.get(block), ...work })
    if (this.#blocks.size > KEPT_BLOCKS) this.#blocks.delete(this.#blocks.keys().next().value!)
  }
}
