import type { Transport } from '../transport.ts'

/** A node and its known state. */
export class Member {
  readonly transport: Transport
  /** Time of the node's last failure. */
  failedAtMs: number = Number.NEGATIVE_INFINITY
  /** Time of the last state request. */
  askedAtMs: number = Number.NEGATIVE_INFINITY
  groups: ReadonlySet<number> | undefined
  readonly heights: Map<number, number> = new Map()

  constructor(transport: Transport) {
    this.transport = transport
  }

  /** Notes a reported height of a group. A lower report does not decrease the known height. */
  learnHeight(groupId: number, height: number): void {
    this.heights.set(groupId, Math.max(height, this.heights.get(groupId) ?? 0))
  }
}
