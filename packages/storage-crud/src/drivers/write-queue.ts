/**
 * Runs the writes of a storage one after the other, in the order of their calls. Each one therefore checks its block
 * number against the result of the one before it. A caller that is refused can try again at once, on the new state.
 */
export class WriteQueue {
  /** The last write that was requested, until it has ended. */
  #last: Promise<void> | undefined

  get isBusy(): boolean {
    return this.#last !== undefined
  }

  /** Runs a write after the earlier ones. It begins within this call, unless another write is in progress. */
  async run(write: () => Promise<void>): Promise<void> {
    const turn = this.#last === undefined ? write() : this.#last.then(write, write)
    this.#last = turn
    try {
      await turn
    } finally {
      if (this.#last === turn) this.#last = undefined
    }
  }
}
