import type { World } from './world.ts'

interface Waiting {
  bytesLeft: number
  readonly busySinceMs: number
  readonly onSent: () => void
}

/** Less than this is the error of rounding. */
const SENT_BYTES = 0.01

/**
 * The link of one machine to all its peers. Each connection has a queue and keeps its order. The connections with
 * waiting messages share the rate equally, as those of TCP do.
 */
export class Uplink {
  readonly #world: World
  readonly #bytesPerMs: number
  /** Only connections with waiting messages have a queue. */
  readonly #queues = new Map<number, Waiting[]>()
  #updatedAtMs = 0
  #cancel: (() => void) | undefined

  constructor(world: World, bytesPerMs: number) {
    this.#world = world
    this.#bytesPerMs = bytesPerMs
  }

  /** Calls `onSent` when the last byte has left. */
  send(to: number, bytes: number, onSent: () => void): void {
    this.#update()
    const queue = this.#queues.get(to) ?? []
    const busySinceMs = queue[0]?.busySinceMs ?? this.#world.nowMs()
    queue.push({ bytesLeft: bytes, busySinceMs, onSent })
    this.#queues.set(to, queue)
    this.#schedule()
  }

  /** Since when the connection to this machine has had waiting messages; `Infinity` if it has none. */
  busySinceMs(to: number): number {
    return this.#queues.get(to)?.[0]?.busySinceMs ?? Infinity
  }

  /** Discards the queues of the connections that have ended. */
  close(isClosed: (to: number) => boolean): void {
    this.#update()
    for (const to of this.#queues.keys()) if (isClosed(to)) this.#queues.delete(to)
    this.#schedule()
  }

  #update(): void {
    const nowMs = this.#world.nowMs()
    const share = ((nowMs - this.#updatedAtMs) * this.#bytesPerMs) / this.#queues.size
    this.#updatedAtMs = nowMs
    for (const [first] of this.#queues.values()) first!.bytesLeft -= share
  }

  #schedule(): void {
    this.#cancel?.()
    let least = Infinity
    for (const [first] of this.#queues.values()) least = Math.min(least, first!.bytesLeft)
    if (least === Infinity) return
    const delayMs = (least * this.#queues.size) / this.#bytesPerMs
    this.#cancel = this.#world.after(delayMs, () => this.#finish())
  }

  #finish(): void {
    this.#update()
    for (const [to, queue] of this.#queues) {
      if (queue[0]!.bytesLeft > SENT_BYTES) continue
      queue[0]!.onSent()
      queue.shift()
      if (queue.length === 0) this.#queues.delete(to)
    }
    this.#schedule()
  }
}
