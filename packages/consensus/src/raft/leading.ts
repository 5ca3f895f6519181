/**
 * Leader: sends heartbeats and the uncommitted block, and counts who has accepted it (protocol/raft §3).
 * @module
 */
import type { CompleteProposal } from '../pbft/proposal.ts'
import { common, isMajority, persist, type RaftDraft, update } from './draft.ts'
import { type Heartbeat, type HeartbeatResponse, NO_HASH } from './messages.ts'
import { noteCalm } from './patience.ts'
import { needsEntry, withAnswer, withEntrySent } from './replication.ts'
import type { RaftState } from './state.ts'
import { HEARTBEAT_MS, majorityTimeoutMs } from './timing.ts'

const NO_BLOCK = new Uint8Array(0)

/**
 * Starts a term as leader. A block of a former leader must be accepted again: acceptances of former terms prove
 * nothing, because a leader in between may have had another block accepted.
 */
export function beginLeading(draft: RaftDraft): void {
  const { committee, term, entry } = draft.state
  update(draft, {
    role: 'leader',
    leader: committee.self,
    lastLeaderTerm: term,
    supporters: new Set(),
    members: new Map(),
    deadlineMs: draft.nowMs + majorityTimeoutMs(draft.state),
    entry: entry && { ...entry, term },
    accepted: new Set(entry === undefined ? [] : [committee.self]),
  })
  if (entry !== undefined) persist(draft)
  beat(draft)
  concludeAcceptances(draft)
}

/** Sends the heartbeat that is due by the timer. */
export function beatOnTime(draft: RaftDraft): void {
  forgetSilentAhead(draft)
  if (isTurnToSealRaft(draft.state)) noteCalm(draft)
  beat(draft)
}

/** Forgets each member that has reported more blocks and then fallen silent. It must not keep the leader from sealing for good. */
function forgetSilentAhead(draft: RaftDraft): void {
  const { state, nowMs } = draft
  const sinceMs = nowMs - majorityTimeoutMs(state)
  const kept = [...state.members].filter(
    ([, { height, heardAtMs }]) => height <= state.head.number || heardAtMs > sinceMs,
  )
  if (kept.length < state.members.size) update(draft, { members: new Map(kept) })
}

export function beat(draft: RaftDraft): void {
  const { state, nowMs } = draft
  const { entry, committee, members } = state
  const number = (state.beat ?? 0) + 1
  const message: Heartbeat = {
    type: 'heartbeat',
    ...common(state),
    leader: committee.self,
    block: NO_BLOCK,
    blockNumber: entry === undefined ? 0 : state.head.number + 1,
    beat: number,
    entryHash: entry?.proposal.hash ?? NO_HASH,
  }
  const entryTo = [...members.keys()].filter((index) => needsEntry(state, index))
  update(draft, { heartbeatAtMs: nowMs + HEARTBEAT_MS, beat: number })
  if (entryTo.length > 0)
    update(draft, { members: withEntrySent(state, { to: entryTo, beat: number }) })
  // A single node is a majority and commits immediately.
  if (isMajority(state, new Set([committee.self]))) renewOffice(draft)
  draft.effects.push({ type: 'sendHeartbeat', message, entry, entryTo })
}

/** Extends the leader's time in office, which lasts as long as it hears a majority. */
function renewOffice(draft: RaftDraft): void {
  const { state, nowMs } = draft
  const { committee, members, quorum, deadlineMs } = state
  const heardMs = committee.working
    .map((index) => (index === committee.self ? nowMs : members.get(index)?.heardAtMs))
    .filter((atMs) => atMs !== undefined)
    .toSorted((a, b) => b - a)
  const majorityAtMs = heardMs[quorum - 1] ?? -Infinity
  update(draft, { deadlineMs: Math.max(deadlineMs, majorityAtMs + majorityTimeoutMs(state)) })
}

/** Counts these followers as heard, because their answers wait behind other data that is arriving. */
export function hearFollowers(draft: RaftDraft, from: readonly number[]): void {
  const members = new Map(draft.state.members)
  for (const index of from) {
    // The height of a follower is unknown until its first answer.
    const member = members.get(index) ?? { height: -1, blockHash: NO_HASH }
    members.set(index, { ...member, heardAtMs: draft.nowMs })
  }
  update(draft, { members })
  renewOffice(draft)
}

/**
 * Whether this node may seal a block: it leads, no block is uncommitted, no node is ahead, and a majority is at its
 * height.
 */
export function isTurnToSealRaft(state: RaftState): boolean {
  const { role, entry, isCommitting, members, head, committee } = state
  if (role !== 'leader' || entry !== undefined || isCommitting) return false
  const others = [...members]
  if (others.some(([, { height }]) => height > head.number)) return false
  const level = others.filter(
    ([, { height, blockHash }]) => height === head.number && blockHash === head.hash,
  )
  return isMajority(state, new Set([committee.self, ...level.map(([index]) => index)]))
}

export function onSealed(draft: RaftDraft, term: number, proposal: CompleteProposal): void {
  const { state } = draft
  const isNext = proposal.header.number === state.head.number + 1
  if (term !== state.term || !isNext || !isTurnToSealRaft(state)) return
  update(draft, { entry: { term, proposal }, accepted: new Set([state.committee.self]) })
  persist(draft)
  beat(draft)
  concludeAcceptances(draft)
}

export function onHeartbeatResponse(
  draft: RaftDraft,
  from: number,
  response: HeartbeatResponse,
): void {
  const { state, nowMs } = draft
  if (state.role !== 'leader' || response.term !== state.term) return
  const member = withAnswer(state.members.get(from) ?? {}, response, nowMs)
  update(draft, { members: new Map(state.members).set(from, member) })
  renewOffice(draft)
  const isAcceptance = response.acceptedHash === state.entry?.proposal.hash
  if (isAcceptance && response.height === state.head.number) {
    update(draft, { accepted: new Set(state.accepted).add(from) })
    concludeAcceptances(draft)
  } else if (needsEntry(draft.state, from)) beat(draft)
}

/** Commits a block that a majority has persisted in this term, because every later leader has it. */
function concludeAcceptances(draft: RaftDraft): void {
  const { state } = draft
  const { entry, isCommitting, accepted } = state
  if (entry === undefined || isCommitting || !isMajority(state, accepted)) return
  update(draft, { isCommitting: true })
  draft.effects.push({ type: 'commit', proposal: entry.proposal, expected: undefined })
}
