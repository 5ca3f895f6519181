import type { Clock } from '@bcos-ts/common'

/** The times of so many blocks are kept, because a slow sealer asks for old ones. */
const KEPT_BLOCKS = 1024
const STEPS = ['votes', 'execution', 'commits'] as const

type Step = (typeof STEPS)[number]

/** The milliseconds of each step that this node has taken for a block. A block that it has fetched lacks steps. */
export type Work = Partial<Record<Step, number>> & {
  /** The bytes that this node has sent for the block as the leader. */
  sentBytes?: number
}

export const isWhole = (work: Work): boolean => STEPS.every((step) => work[step] !== undefined)

export const totalMs = (work: Work): number =>
  STEPS.reduce((sum, step) => sum + (work[step] ?? 0), 0)

/** Measures how long this node needs for each block. */
export class WorkTimes {
  readonly #clock: Clock
  readonly #blocks = new Map<number, Work>()

  constructor(clock: Clock) {
    this.#clock = clock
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
    return () => this.note(block, { [step]: this.#clock.nowMs() - startMs })
  }

  note(block: number, work: Work): void {
    this.#blocks.set(block, { ...this.#blocks.get(block), ...work })
    if (this.#blocks.size > KEPT_BLOCKS) this.#blocks.delete(this.#blocks.keys().next().value!)
  }
}
