/** Runs tasks in the order of their arrival, a limited number in each lane at a time. */
export class Lanes {
  readonly #lanes = new Map<string, { running: number; readonly waiting: Set<() => void> }>()

  async run<T>(name: string, width: number, task: () => Promise<T>): Promise<T> {
    const lane = this.#lanes.get(name) ?? { running: 0, waiting: new Set() }
    this.#lanes.set(name, lane)
    if (lane.running < width) lane.running += 1
    else await new Promise<void>((resolve) => void lane.waiting.add(resolve))
    try {
      return await task()
    } finally {
      const [next] = lane.waiting
      if (next === undefined) lane.running -= 1
      else lane.waiting.delete(next)
      next?.()
    }
  }
}
