/**
 * The thread of a group reads everything from one port, in order. A peer with many expensive messages would delay the
 * other peers and all clients, so its messages wait here once they have had their share of a turn of the event loop.
 * @module
 */
import type { NodeId } from '@bcos-ts/protocol'

/** Time for the messages of one peer in one turn. */
const SHARE_MS = 10

interface Waiting {
  readonly handle: () => void
  readonly resolve: () => void
}

interface Queue {
  spentMs: number
  readonly waiting: Waiting[]
}

/** Keeps the order of each peer's messages. `NetworkRelay` limits how many of them wait. */
export class PeerQueues {
  readonly #now: () => number
  /** The peers of this turn. */
  readonly #queues = new Map<NodeId, Queue>()
  #isScheduled = false

  // oxlint-disable-next-line no-restricted-properties -- the default of a parameter
  constructor(now: () => number = () => performance.now()) {
    this.#now = now
  }

  /** `handle` must not throw. Returns a promise if it has to wait. */
  add(from: NodeId, handle: () => void): void | Promise<void> {
    const queue = this.#queues.get(from) ?? { spentMs: 0, waiting: [] }
    this.#queues.set(from, queue)
    this.#scheduleTurn()
    // Messages wait only while the share is used up.
    if (queue.spentMs < SHARE_MS) return this.#run(queue, handle)
    return new Promise((resolve) => void queue.waiting.push({ handle, resolve }))
  }

  /** Loses the waiting messages of a peer, as the end of its connection does. */
  drop(from: NodeId): void {
    for (const { resolve } of this.#queues.get(from)?.waiting.splice(0) ?? []) resolve()
  }

  #run(queue: Queue, handle: () => void): void {
    const startMs = this.#now()
    handle()
    queue.spentMs += this.#now() - startMs
  }

  #scheduleTurn(): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    setImmediate(() => {
      this.#isScheduled = false
      for (const [from, queue] of this.#queues) {
        if (queue.waiting.length === 0) this.#queues.delete(from)
        else this.#serve(queue)
      }
    })
  }

  #serve(queue: Queue): void {
    this.#scheduleTurn()
    queue.spentMs = 0
    let count = 0
    for (const { handle, resolve } of queue.waiting) {
      if (queue.spentMs >= SHARE_MS) break
      this.#run(queue, handle)
      resolve()
      count += 1
    }
    queue.waiting.splice(0, count)
  }
}
