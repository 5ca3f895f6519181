/**
 * One Raft node with its disk: does with the events and effects of the step what the driver does.
 *
 * The id of a node is a letter. The hash of a proposal names its height, sealer and term, as in `1a2`.
 * @module
 */
import { proposalNamed } from '@bcos-ts/fixtures/consensus/scenario'
import { type Committee, committeeOf } from '../../../src/committee.ts'
import type { CompleteProposal } from '../../../src/pbft/proposal.ts'
import type { Head } from '../../../src/pbft/state.ts'
import { assertRaftStep } from '../../../src/raft/invariants.ts'
import { NO_HASH, type RaftMessage, VoteFlag } from '../../../src/raft/messages.ts'
import type {
  Chance,
  DurableRaft,
  RaftEffect,
  RaftEvent,
  RaftState,
} from '../../../src/raft/state.ts'
import type { raftStep, startRaft } from '../../../src/raft/step.ts'
import { Violation } from '../sealer.ts'

export interface RaftRules {
  readonly step: typeof raftStep
  readonly start: typeof startRaft
  readonly isAsserting: boolean
}

export interface Group extends RaftRules {
  /** The members at the start and after each block, such as `['abc', 'bc']`. The last ones stay. */
  readonly members: readonly string[]
}

/** What survives a power failure. */
export interface Disk {
  readonly id: string
  readonly record: DurableRaft | undefined
  /** The proposals that the node has committed. The step learns of them later, by the event `head`. */
  readonly chain: readonly string[]
}

export interface RaftNode extends Disk {
  readonly state: RaftState
}

export interface Packet {
  readonly from: string
  readonly to: readonly string[]
  readonly message: RaftMessage
  /** The block in a heartbeat. */
  readonly proposal?: CompleteProposal
}

export interface Outcome {
  readonly node: RaftNode
  readonly packets: readonly Packet[]
}

type Sending = Exclude<RaftEffect, { readonly type: 'persist' | 'commit' }>

export function membersAfter({ members }: Group, height: number): string[] {
  return (members[height] ?? members.at(-1) ?? '').split('')
}

export function idsOf({ members }: Group): string[] {
  return [...new Set(members.join(''))].toSorted()
}

/** Execution changes the hash of a proposal. */
const executed = (hash: string): string => `executed ${hash}`

function viewOf(group: Group, { id, chain }: Disk): { head: Head; committee: Committee } {
  const sealers = membersAfter(group, chain.length)
  return {
    head: { number: chain.length, hash: executed(chain.at(-1) ?? 'genesis') },
    committee: committeeOf({ sealers, workingSealers: sealers }, id),
  }
}

export function started(group: Group, disk: Disk, moment: Chance): RaftNode {
  const { id, record, chain } = disk
  const state = group.start({ ...viewOf(group, disk), restored: record, ...moment })
  return { id, record, chain, state }
}

export function headEvent(group: Group, node: RaftNode, moment: Chance): RaftEvent {
  return { type: 'head', ...viewOf(group, node), ...moment }
}

export function sealedEvent({ id, state }: RaftNode, moment: Chance): RaftEvent {
  const { term, head } = state
  const hash = `${head.number + 1}${id}${term}`
  const proposal = { ...proposalNamed('a', head.number + 1), hash }
  return { type: 'sealed', term, proposal, ...moment }
}

/** The sender has the index that the receiver knows for it. A message that claims another index gives no event. */
export function packetEvent(
  { id, state }: RaftNode,
  { from: sender, to, message, proposal }: Packet,
  moment: Chance,
): RaftEvent | undefined {
  const from = state.committee.sealers.indexOf(sender)
  const isRead = to.includes(id) && message.index === from
  return isRead ? messageEvent(message, moment, proposal) : undefined
}

export function messageEvent(
  message: RaftMessage,
  { nowMs, chance }: Chance,
  proposal?: CompleteProposal,
): RaftEvent {
  const common = { from: message.index, nowMs, chance }
  switch (message.type) {
    case 'voteRequest':
      return { type: 'voteRequest', message, ...common }
    case 'voteResponse':
      return { type: 'voteResponse', message, ...common }
    case 'heartbeat':
      return { type: 'heartbeat', message, proposal, ...common }
    case 'heartbeatResponse':
      return { type: 'heartbeatResponse', message, ...common }
  }
}

/** Takes a step and executes its effects. `beforeWrite` gets what a power failure before each write would leave. */
export function happen(
  group: Group,
  { node: before, packets: sent }: Outcome,
  event: RaftEvent,
  beforeWrite?: (outcome: Outcome) => void,
): Outcome {
  const transition = group.step(before.state, event)
  if (group.isAsserting) assertRaftStep(before.state, transition)
  const node = { ...before, state: transition.state }
  const packets = [...sent]
  let mismatch: string | undefined
  for (const effect of transition.effects) {
    if (effect.type !== 'persist' && effect.type !== 'commit') {
      checkWriteAhead(node, effect)
      packets.push(...packetsOf(node, effect))
      continue
    }
    beforeWrite?.({ node: { ...node }, packets: [...packets] })
    if (effect.type === 'persist') node.record = effect.record
    else if (node.chain.length < effect.proposal.header.number) {
      const { proposal, expected = executed(proposal.hash) } = effect
      if (expected === executed(proposal.hash)) node.chain = [...node.chain, proposal.hash]
      else mismatch = expected
    }
  }
  if (mismatch === undefined) return { node, packets }
  const { nowMs, chance } = event
  const mismatched = { type: 'mismatched', hash: mismatch, nowMs, chance } as const
  return happen(group, { node, packets }, mismatched, beforeWrite)
}

function packetsOf({ id: from, state }: RaftNode, effect: Sending): Packet[] {
  const { sealers } = state.committee
  const { message } = effect
  const others = sealers.filter((id) => id !== from)
  if (effect.type === 'answer') {
    return [{ from, to: sealers.slice(effect.to, effect.to + 1), message }]
  }
  if (effect.type === 'broadcast' || effect.entry === undefined) {
    return [{ from, to: others, message }]
  }
  const needy = others.filter((id) => effect.entryTo?.includes(sealers.indexOf(id)) ?? true)
  return [
    { from, to: needy, message, proposal: effect.entry.proposal },
    { from, to: others.filter((id) => !needy.includes(id)), message },
  ]
}

/** Whether the sender commits itself to something by this message: a candidacy, a vote, a proposal or an acceptance. */
export function isBinding(message: RaftMessage): boolean {
  switch (message.type) {
    case 'voteRequest':
      return !message.isTrial
    case 'voteResponse':
      return message.flag === VoteFlag.granted
    case 'heartbeat':
      return true
    case 'heartbeatResponse':
      return message.acceptedHash !== NO_HASH
  }
}

function checkWriteAhead({ record }: RaftNode, effect: Sending): void {
  const { message } = effect
  if (!isBinding(message)) return
  const { term, votedFor, entry } = record ?? {}
  const holds = (hash: string = NO_HASH): boolean =>
    hash === NO_HASH || (entry?.term === message.term && entry.proposal.hash === hash)
  const isWritten =
    message.type === 'heartbeatResponse'
      ? holds(message.acceptedHash)
      : votedFor === (effect.type === 'answer' ? effect.to : message.index) &&
        (message.type !== 'heartbeat' || holds(message.entryHash))
  if (isWritten && term === message.term) return
  throw new Violation(`write-ahead: a ${message.type} is sent before its content is on disk`)
}
