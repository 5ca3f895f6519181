import type { Clock } from '@bcos-ts/common'
import type { Transport } from '../transport.ts'

/** A node has a block of another one after this time, unless it is behind. */
const SPREAD_MS = 3000

/** A node and its known state. */
export class Member {
  readonly transport: Transport
  /** Time of the node's last failure. */
  failedAtMs: number = Number.NEGATIVE_INFINITY
  /** Time of the last state request. */
  askedAtMs: number = Number.NEGATIVE_INFINITY
  groups: ReadonlySet<number> | undefined
  readonly heights: Map<number, number> = new Map()
  /** The groups in which the node has said that it has halted, and has reported no higher block since. */
  readonly haltedGroups: Set<number> = new Set()
  /** For each group: when the node first reported its known height, and when it last reported any. */
  readonly #reports = new Map<number, { readonly firstMs: number; readonly lastMs: number }>()
  readonly #clock: Clock

  constructor(transport: Transport, clock: Clock) {
    this.#clock = clock
    this.transport = transport
  }

  /** Notes a reported height of a group. A lower report does not decrease the known height. */
  learnHeight(groupId: number, height: number): void {
    const nowMs = this.#clock.nowMs()
    const isNew = height > (this.heights.get(groupId) ?? -1)
    if (isNew) this.haltedGroups.delete(groupId)
    const firstMs = isNew ? nowMs : (this.#reports.get(groupId)?.firstMs ?? nowMs)
    this.#reports.set(groupId, { firstMs, lastMs: nowMs })
    this.heights.set(groupId, Math.max(height, this.heights.get(groupId) ?? 0))
  }

  /** Whether this node still lacked a block that the other one had reported some seconds before. */
  lacksOldBlockOf(other: Member, groupId: number): boolean {
    const [own, others] = [this.#reports.get(groupId), other.#reports.get(groupId)]
    if (own === undefined || others === undefined) return false
    const isLower = this.heights.get(groupId)! < other.heights.get(groupId)!
    return isLower && own.lastMs - others.firstMs > SPREAD_MS
  }
}
