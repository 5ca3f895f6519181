/** Runs tasks in the order of their arrival, at most `concurrency` with the same key at a time. */
export class KeyedQueue {
  readonly #queues = new Map<string, { running: number; readonly waiting: Set<() => void> }>()

  async run<T>(key: string, concurrency: number, task: () => Promise<T>): Promise<T> {
    const queue = this.#queues.get(key) ?? { running: 0, waiting: new Set() }
    this.#queues.set(key, queue)
    if (queue.running < concurrency) queue.running += 1
    else await new Promise<void>((resolve) => void queue.waiting.add(resolve))
    try {
      return await task()
    } finally {
      const [next] = queue.waiting
      if (next === undefined) queue.running -= 1
      else queue.waiting.delete(next)
      next?.()
    }
  }
}

/** Runs one task at a time, in the order of their arrival. A failure stops no later task, and no task starts before `run` has returned. */
export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve()

  run<T>(task: () => Promise<T>): Promise<T> {
    const result = this.#last.then(task)
    this.#last = result.catch(() => {})
    return result
  }

  /** Resolves when the tasks that have arrived so far have ended, also by a failure. */
  async settled(): Promise<void> {
    await this.#last
  }
}
