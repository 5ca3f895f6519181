import type { NodeId } from '@bcos-ts/protocol'
import { HEARTBEAT_MS } from './heartbeat.ts'
import type { Links } from './links.ts'

/**
 * The period of grace in heartbeats. A member that lags keeps the log from being dropped for at least these ten minutes, and at most for
 * twice that time.
 */
const GRACE_BEATS = 600_000 / HEARTBEAT_MS

/** What a member still needs from this one. */
export interface Need {
  readonly firstBatch: number
  /** The batch of the snapshot that the other member fetches or was offered. */
  readonly snapshot: number | undefined
}

/** Decides what is kept for connected members although a newer snapshot contains it. Otherwise they might never catch up. */
export class Retention {
  readonly #links: Links
  readonly #needs = new Map<NodeId, Need & { readonly atBeat: number }>()
  #beats = 0
  /** The batches of the newest snapshot at the end of the last two periods of grace. */
  #earlierSnapshot = 0
  #laterSnapshot = 0

  constructor(links: Links) {
    this.#links = links
  }

  note(id: NodeId, need: Need): void {
    this.#needs.set(id, { ...need, atBeat: this.#beats })
  }

  onHeartbeat(newestSnapshot: number): void {
    for (const [id, { snapshot, atBeat }] of this.#needs) {
      // A member is silent while it loads a large snapshot, and then needs the log after it.
      const mayBeLoading = snapshot !== undefined && this.#beats - atBeat < GRACE_BEATS
      if (!mayBeLoading && !this.#links.isConnected(id)) this.#needs.delete(id)
    }
    if (++this.#beats % GRACE_BEATS !== 0) return
    this.#earlierSnapshot = this.#laterSnapshot
    this.#laterSnapshot = newestSnapshot
  }

  /** The first batch that must stay. */
  firstBatch(): number {
    const needed = Math.min(...[...this.#needs.values()].map((need) => need.firstBatch))
    return Math.max(needed, this.#earlierSnapshot + 1)
  }

  /** The batches of the snapshots that must stay: at most one for each member. */
  snapshots(): number[] {
    return [...this.#needs.values()].flatMap(({ snapshot }) => snapshot ?? [])
  }
}
