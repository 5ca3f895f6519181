/**
 * What the search of Raft leaves out, so that it is finite. Each omission allows a node more than it can really do.
 *
 * - Times, chance, `failedTerms`, `patienceMs`, `abandoned` and `isRefused` decide only when a timer fires, and whether
 *   a loyal node refuses a request.
 *   Here each timer fires at any moment, and no node is loyal by time: such a refusal changes nothing, as if
 *   the request were lost.
 * - `beat` and `members` decide only when a leader seals, and who gets its block. Here it seals at any moment, and each
 *   heartbeat reaches every member both with the block and without it.
 * - Trials, refusals and answers that accept nothing are not recorded. Any member may send them at any moment, with any
 *   term and flag. They claim the receiver's height, at which they have the most effect.
 * - An acceptance reaches every member, not only the leader.
 * - Items of messages that the step does not read are blank.
 * @module
 */
import { NO_HASH, type RaftMessage, VoteFlag } from '../../../src/raft/messages.ts'
import type { Chance, RaftEvent } from '../../../src/raft/state.ts'
import { isBinding, messageEvent, type Packet, type RaftNode, sealedEvent } from './node.ts'

/** The moment of every event but a timeout. */
export const NOW: Chance = { nowMs: 0, chance: 0 }
const DEADLINE_MS = 1000

export function canonicalNode(node: RaftNode): RaftNode {
  const { term, lastLeaderTerm } = node.state
  const state = {
    ...node.state,
    leaderAtMs: -Infinity,
    deadlineMs: DEADLINE_MS,
    heartbeatAtMs: 0,
    lastConsensusMs: 0,
    failedTerms: 0,
    patienceMs: 0,
    abandoned: undefined,
    isRefused: false,
    beat: 0,
    members: new Map(),
    // The step only asks whether this is the current term.
    lastLeaderTerm: lastLeaderTerm === term ? term : 0,
  }
  return { ...node, state }
}

/** What the search records of a packet: nothing, unless it is binding. */
export function canonicalPackets({ state }: RaftNode, packet: Packet): Packet[] {
  const { from, message } = packet
  const to = state.committee.sealers.filter((id) => id !== from)
  if (!isBinding(message) || to.length === 0) return []
  const unread = { blockHash: NO_HASH, lastLeaderTerm: 0 }
  switch (message.type) {
    case 'voteRequest':
      return [{ ...packet, message: { ...message, ...unread, lastBlockNumber: 0 } }]
    case 'voteResponse':
      return [{ ...packet, message: { ...message, ...unread, height: 0 } }]
    case 'heartbeat':
    case 'heartbeatResponse':
      return [{ ...packet, to, message: { ...message, beat: 0 } }]
  }
}

/** Equal texts are equal values. */
export function textOf(value: RaftNode | Packet): string {
  return JSON.stringify(value, (key, item: unknown) => {
    if (key === 'proposal' && item instanceof Object && 'hash' in item) return item.hash
    return item instanceof Set ? Array.from(item, String).toSorted() : item
  })
}

/** The sequences of events that can happen to a node whatever the others have said. */
export function freeEvents(node: RaftNode, terms: number): RaftEvent[][] {
  const { committee, term } = node.state
  const others = committee.working.filter((index) => index !== committee.self)
  const loose = (ofTerm: number): RaftEvent[] =>
    others.flatMap((from) => looseMessages(node, from, ofTerm)).map((one) => messageEvent(one, NOW))
  const single: RaftEvent[] = [
    { type: 'timer', ...NOW },
    { type: 'timer', ...NOW, nowMs: DEADLINE_MS },
    { type: 'resumed', afterMs: DEADLINE_MS, ...NOW },
    { type: 'receiving', from: others, ...NOW },
    ...Array.from({ length: terms + 1 }, (_, each) => loose(each)).flat(),
  ]
  // A leader seals only after answers of a majority.
  const answers = loose(term).filter(({ type }) => type === 'heartbeatResponse')
  return [...single.map((event) => [event]), [...answers, sealedEvent(node, NOW)]]
}

/** The messages that are not binding. */
function looseMessages({ state }: RaftNode, index: number, term: number): RaftMessage[] {
  const { number: height, hash: blockHash } = state.head
  const common = { index, term, height, blockHash, lastLeaderTerm: 0 }
  const trial = { candidate: index, lastBlockNumber: height, acceptedTerm: term, isTrial: true }
  const messages: RaftMessage[] = [
    { type: 'voteRequest', ...common, ...trial },
    { type: 'heartbeatResponse', ...common, acceptedHash: NO_HASH },
  ]
  for (const flag of Object.values(VoteFlag))
    messages.push({ type: 'voteResponse', ...common, flag })
  return messages.filter((message) => !isBinding(message))
}
