/**
 * Runs Raft nodes without faults and without abstraction: with their times, counters and all their messages.
 * @module
 */
import { isTurnToSealRaft } from '../../../src/raft/leading.ts'
import type { Chance, RaftEvent } from '../../../src/raft/state.ts'
import { HEARTBEAT_MS, raftDeadlineMs } from '../../../src/raft/timing.ts'
import {
  type Group,
  happen,
  headEvent,
  type Packet,
  packetEvent,
  type RaftNode,
  sealedEvent,
} from './node.ts'

const WAIT_MS = 30_000
const TICK_MS = HEARTBEAT_MS / 2
/** Its multiples spread evenly over [0, 1), so nodes get different timeouts. */
const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2

/** Whether a new block is committed when every packet arrives, and every node gets the longest chain. */
export function isLive(group: Group, first: readonly RaftNode[]): boolean {
  const chain = first.map((node) => node.chain).reduce((a, b) => (b.length > a.length ? b : a))
  const nodes = first.map((node) => ({ ...node, chain }))
  const packets: Packet[] = []
  let draws = 0
  const toAll = (
    nowMs: number,
    eventOf: (node: RaftNode, moment: Chance) => RaftEvent | undefined,
  ): void => {
    for (const [place, node] of nodes.entries()) {
      const event = eventOf(node, { nowMs, chance: (++draws * GOLDEN_RATIO) % 1 })
      if (event === undefined) continue
      const outcome = happen(group, { node, packets: [] }, event)
      nodes[place] = outcome.node
      packets.push(...outcome.packets)
    }
  }
  toAll(0, (node, moment) => headEvent(group, node, moment))
  for (let nowMs = 0; nowMs < WAIT_MS; nowMs += TICK_MS) {
    for (const packet of packets.splice(0)) {
      toAll(nowMs, (node, moment) => packetEvent(node, packet, moment))
    }
    toAll(nowMs, dueEvent)
    if (nodes.some((node) => node.chain.length > chain.length)) return true
  }
  return false
}

function dueEvent(node: RaftNode, moment: Chance): RaftEvent | undefined {
  if (moment.nowMs >= raftDeadlineMs(node.state)) return { type: 'timer', ...moment }
  return isTurnToSealRaft(node.state) ? sealedEvent(node, moment) : undefined
}
