import type { Clock } from '@bcos-ts/common'
import type { PushTransport } from '../transport.ts'
import type { GroupQueries } from './group-queries.ts'

/** How long a requested height is used. That is recent enough for a block limit 500 blocks ahead. */
const ASKED_MS = 2000
/** How long a pushed height is used. A notification may be lost, so the height is requested after this time without one. */
const TOLD_MS = 15_000

/** The height of a group, from notifications where nodes can push, otherwise by requests. */
export class HeightTracker {
  readonly #queries: GroupQueries
  readonly #push: PushTransport | undefined
  readonly #clock: Clock
  #height = -1
  #knownAtMs = Number.NEGATIVE_INFINITY
  /** The running request for the height. Transactions that are signed at the same time share it. */
  #request: Promise<number> | undefined
  #unsubscribe: (() => void) | undefined

  constructor(queries: GroupQueries, clock: Clock) {
    this.#queries = queries
    this.#push = queries.transport.push
    this.#clock = clock
  }

  async height(): Promise<number> {
    this.#unsubscribe ??= this.#push?.onBlock(this.#queries.groupId, (height) =>
      this.#learn(height),
    )
    const ageMs = this.#clock.nowMs() - this.#knownAtMs
    if (ageMs > (this.#push === undefined ? ASKED_MS : TOLD_MS)) {
      this.#request ??= this.#queries.getBlockNumber().finally(() => (this.#request = undefined))
      this.#learn(await this.#request)
    }
    return this.#height
  }

  stop(): void {
    this.#unsubscribe?.()
    this.#unsubscribe = undefined
  }

  /** Notes a reported height. A node that is behind does not decrease the known one. */
  #learn(height: number): void {
    this.#height = Math.max(this.#height, height)
    this.#knownAtMs = this.#clock.nowMs()
  }
}
