/**
 * Measures how long each sealer has not voted. A group goes on without a silent sealer, so nothing else shows that a reserve is lost.
 * @module
 */
import type { Clock } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'

/** After this time without a block, a view change counts as a sealer's vote, because the group has nothing else to vote on. */
const IDLE_MS = 30_000

export type Activity = 'vote' | 'viewChange'

export class Attendance {
  readonly #clock: Clock
  readonly #votedAtMs = new Map<NodeId, number>()
  #blockAtMs = -Infinity

  constructor(clock: Clock) {
    this.#clock = clock
  }

  note(sealer: NodeId | undefined, activity: Activity): void {
    const nowMs = this.#clock.nowMs()
    if (sealer !== undefined && (activity === 'vote' || nowMs - this.#blockAtMs >= IDLE_MS))
      this.#votedAtMs.set(sealer, nowMs)
  }

  noteBlock(): void {
    this.#blockAtMs = this.#clock.nowMs()
  }

  /** The whole seconds since the last vote of each of these sealers, or since this method was first asked about it. Forgets all other sealers. */
  silenceOf(sealers: readonly NodeId[]): Readonly<Record<NodeId, number>> {
    const nowMs = this.#clock.nowMs()
    const times = sealers.map((one) => [one, this.#votedAtMs.get(one) ?? nowMs] as const)
    this.#votedAtMs.clear()
    for (const [sealer, atMs] of times) this.#votedAtMs.set(sealer, atMs)
    return Object.fromEntries(times.map(([one, atMs]) => [one, Math.floor((nowMs - atMs) / 1000)]))
  }
}
