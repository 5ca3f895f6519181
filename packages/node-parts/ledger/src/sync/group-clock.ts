import type { Clock } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import { maxFaulty } from '@bcos-ts/protocol/internal/quorum'
import type { PeerClock } from './peer-clock.ts'
import { type ClockEvidence, JumpGuardClock } from './sole-sealer/jump-guard-clock.ts'

/** Smaller clock offsets are not corrected, because status messages arrive late and are exact only to a second. */
const OFFSET_MIN_MS = 3000
const SAMPLE_AGE_MAX_MS = 120_000

/** The node's own clock, and the peers whose times it is aligned with. */
export interface GroupClockInit {
  readonly clock: Clock
  readonly self: NodeId
  /** The current sealers. */
  readonly sealers: () => readonly NodeId[]
  /** If given, the only sealer of a group ignores a large forward jump of its clock that no observer confirms. */
  readonly evidence?: ClockEvidence | undefined
}

/**
 * The time of a group: the median of the clocks of its sealers and this node (protocol/synchronisation §9). Observers and
 * less than a third of the sealers cannot move it beyond the honest clocks.
 */
export function createGroupClock(init: GroupClockInit): PeerClock {
  const clock = new GroupClock(init)
  return init.evidence === undefined ? clock : new JumpGuardClock(clock, init.self, init.evidence)
}

interface Sample {
  readonly offsetMs: number
  readonly atMs: number
}

class GroupClock implements PeerClock {
  readonly #init: GroupClockInit
  readonly #samples = new Map<NodeId, Sample>()
  #correctionMs = 0

  constructor(init: GroupClockInit) {
    this.#init = init
  }

  nowMs(): number {
    return this.#init.clock.nowMs() + this.#correctionMs
  }

  observe(peer: NodeId, timeMs: number): void {
    const atMs = this.#init.clock.nowMs()
    this.#samples.set(peer, { offsetMs: timeMs - atMs, atMs })
    this.#correct()
  }

  forget(peer: NodeId): void {
    if (this.#samples.delete(peer)) this.#correct()
  }

  offsetMs(): number | undefined {
    const offsets = this.#offsetsOf([...this.#samples.keys()])
    return offsets.length === 0 ? undefined : median(offsets)
  }

  #correct(): void {
    const { self, sealers } = this.#init
    const all = sealers()
    const offsets = [0, ...this.#offsetsOf(all.filter((id) => id !== self))]
    const liarsMax = maxFaulty(all.length)
    const offsetMs = offsets.length > 2 * liarsMax ? median(offsets) : 0
    this.#correctionMs = Math.abs(offsetMs) < OFFSET_MIN_MS ? 0 : offsetMs
  }

  /** The clock offsets of those peers that have a recent sample. A sample from before a jump of this node's clock counts as old. */
  #offsetsOf(peers: readonly NodeId[]): number[] {
    const nowMs = this.#init.clock.nowMs()
    return peers.flatMap((id) => {
      const sample = this.#samples.get(id)
      const isFresh = sample !== undefined && Math.abs(nowMs - sample.atMs) <= SAMPLE_AGE_MAX_MS
      return isFresh ? [sample.offsetMs] : []
    })
  }
}

/** The median. Takes the lower of two middle values, because one wrong clock could move their mean. */
function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[(values.length - 1) >> 1] ?? 0
}
