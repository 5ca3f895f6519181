/**
 * The Raft of BCOS 2.x as a pure function (protocol/raft). Heartbeats replicate one block at a time. `consensus-design.md` explains
 * where this implementation is safe and the C++ one is not.
 * @module
 */
import { unreachable } from '@bcos-ts/common/internal'
import type { Committee } from '../committee.ts'
import { isSameCommittee, NOT_A_SEALER } from '../committee.ts'
import type { Head } from '../pbft/state.ts'
import { common, persist, type RaftDraft, update } from './draft.ts'
import {
  adoptTerm,
  follow,
  onVacancy,
  onVoteRequest,
  onVoteResponse,
  requestVotes,
  tryOut,
} from './election.ts'
import { beat, beatOnTime, hearFollowers, onHeartbeatResponse, onSealed } from './leading.ts'
import { BEAT_MAX, TERM_STEP_MAX } from './limits.ts'
import { hasEntry, type HeartbeatResponse, NO_HASH } from './messages.ts'
import { noteAnswer, noteBlock, noteCalm, noteDelay, noteGivingUp } from './patience.ts'
import type { DurableRaft, HeartbeatEvent, RaftEvent, RaftState, RaftTransition } from './state.ts'
import { electionDeadlineMs, HANDOVER_MS, isRepeating, majorityTimeoutMs } from './timing.ts'

/** What a node knows at its start, from which the first state is made. */
export interface RaftInit {
  readonly committee: Committee
  readonly head: Head
  readonly nowMs: number
  readonly chance: number
  /** Term, vote and block on disk when the node started. */
  readonly restored: DurableRaft | undefined
}

/** More than half: f = (n - 1) div 2 members may be absent. */
export function raftQuorum(n: number): number {
  return n - Math.floor(Math.max(n - 1, 0) / 2)
}

/** The first state: a follower, which keeps its stored block only if that is the next one of the chain. */
export function startRaft(init: RaftInit): RaftState {
  const { committee, head, restored, nowMs } = init
  const kept = restored?.entry
  const isNext = kept !== undefined && kept.proposal.header.number === head.number + 1
  return {
    committee,
    quorum: raftQuorum(committee.sealers.length),
    head,
    term: restored?.term ?? 0,
    // The stored vote counts as cast for nobody, so it is not granted again. The last block may have changed the sealers, and the stored
    // index may now name another node.
    votedFor: restored?.votedFor === undefined ? undefined : NOT_A_SEALER,
    entry: isNext ? kept : undefined,
    role: 'follower',
    leader: undefined,
    leaderAtMs: -Infinity,
    lastLeaderTerm: 0,
    deadlineMs: electionDeadlineMs({}, init),
    heartbeatAtMs: nowMs,
    supporters: new Set(),
    members: new Map(),
    accepted: new Set(),
    isCommitting: false,
    mismatch: undefined,
    lastConsensusMs: nowMs,
  }
}

/** Applies one event to a state of Raft, and returns the next state with its effects. This is the complete protocol. */
export function raftStep(state: RaftState, event: RaftEvent): RaftTransition {
  const draft: RaftDraft = { state, effects: [], nowMs: event.nowMs, chance: event.chance }
  if (event.type === 'head') onHead(draft, event)
  else if (state.committee.sealers[state.committee.self] !== undefined) apply(draft, event)
  return { state: draft.state, effects: draft.effects }
}

function apply(draft: RaftDraft, event: Exclude<RaftEvent, { readonly type: 'head' }>): void {
  const reach = draft.state.term + TERM_STEP_MAX
  if ('message' in event && event.message.term > reach) return adoptTerm(draft, reach)
  return dispatch(draft, event)
}

function dispatch(draft: RaftDraft, event: Exclude<RaftEvent, { readonly type: 'head' }>): void {
  switch (event.type) {
    case 'timer':
      return onTimer(draft)
    case 'voteRequest':
      return onVoteRequest(draft, event.from, event.message)
    case 'voteResponse':
      return onVoteResponse(draft, event.from, event.message)
    case 'heartbeat':
      return onHeartbeat(draft, event)
    case 'heartbeatResponse':
      return onAnswer(draft, event.from, event.message)
    case 'receiving':
      return onReceiving(draft, event.from)
    case 'resumed':
      return onResumed(draft, event.afterMs)
    case 'overloaded':
      return follow(draft, draft.state.role === 'follower' ? draft.state.leader : undefined)
    case 'handover':
      follow(draft, undefined)
      return update(draft, { deadlineMs: draft.nowMs + HANDOVER_MS })
    case 'announced':
      return takeCommitted(draft, event.number, event.hash)
    case 'vacancy':
      return onVacancy(draft, event.leader, event.successor)
    case 'sealed':
      return onSealed(draft, event.term, event.proposal)
    case 'mismatched':
      return update(draft, { isCommitting: false, mismatch: event.hash })
    default:
      return unreachable(event)
  }
}

function onAnswer(draft: RaftDraft, from: number, response: HeartbeatResponse): void {
  noteAnswer(draft, from, response.term)
  if (response.term > draft.state.term) adoptTerm(draft, response.term)
  else onHeartbeatResponse(draft, from, response)
}

function onTimer(draft: RaftDraft): void {
  const { state, nowMs } = draft
  if (nowMs >= state.deadlineMs) {
    if (isRepeating(state)) noteGivingUp(draft)
    // A leader without answers of a majority cannot commit and must let others try.
    return state.role === 'leader' ? follow(draft, undefined) : tryOut(draft)
  }
  if (nowMs < state.heartbeatAtMs) return
  if ((state.beat ?? 0) >= BEAT_MAX) return follow(draft, undefined)
  if (state.role === 'leader') beatOnTime(draft)
  else if (state.role === 'candidate') requestVotes(draft)
}

/** Counts data that are still arriving from a member as a sign of life. */
function onReceiving(draft: RaftDraft, from: readonly number[]): void {
  const { role, leader } = draft.state
  if (role === 'leader') return hearFollowers(draft, from)
  if (leader === undefined || !from.includes(leader)) return
  // Arriving data of a C++ leader are no sign of life. It queues its block again with each heartbeat, so it is better to replace it.
  if (draft.state.beat === undefined) return
  follow(draft, leader)
  update(draft, { leaderAtMs: draft.nowMs })
  // Answer now, because the leader would otherwise hear nothing from this node until its message has arrived completely.
  answer(draft, leader)
}

/** Extends the deadlines by the time in which this node did not listen, so that it does not count against the others. */
function onResumed(draft: RaftDraft, afterMs: number): void {
  const { state, nowMs } = draft
  const freshMs = isRepeating(state)
    ? nowMs + majorityTimeoutMs(state)
    : electionDeadlineMs(state, draft)
  update(draft, {
    deadlineMs: Math.min(state.deadlineMs + afterMs, freshMs),
    leaderAtMs: Math.min(state.leaderAtMs + afterMs, nowMs),
  })
  noteDelay(draft, afterMs)
}

function onHeartbeat(draft: RaftDraft, event: HeartbeatEvent): void {
  const { from, message } = event
  if (message.leader !== from) return
  // A former leader learns the current term from the answer.
  if (message.term < draft.state.term) return answer(draft, from)
  adoptTerm(draft, message.term)
  const { state, nowMs } = draft
  if (state.role === 'leader') return
  // A leader that waits for its disk repeats its last heartbeat, which shows no calm.
  const isNew = message.beat === undefined || message.beat > (state.beat ?? 0)
  if (isNew && state.entry === undefined && !hasEntry(message)) noteCalm(draft)
  follow(draft, from)
  update(draft, { leaderAtMs: nowMs, lastLeaderTerm: message.term, beat: message.beat })
  // A new leader names its block, so that a follower that has it from the former one needs no second copy.
  const held = state.entry?.proposal
  accept(draft, event.proposal ?? (held?.hash === message.entryHash ? held : undefined))
  takeCommitted(draft, message.height, message.blockHash)
  answer(draft, from)
}

/** Stores and persists the leader's block as accepted in this term. */
function accept(draft: RaftDraft, proposal: HeartbeatEvent['proposal']): void {
  const { state } = draft
  const { head, entry, term, isCommitting } = state
  const isNext = proposal?.header.number === head.number + 1
  if (proposal === undefined || !isNext || isCommitting) return
  if (entry?.term === term && entry.proposal.hash === proposal.hash) return
  update(draft, { entry: { term, proposal }, mismatch: undefined })
  persist(draft)
}

/** Commits this node's uncommitted block when the leader is one block ahead. It is the leader's block if its execution gives the leader's hash. */
function takeCommitted(draft: RaftDraft, height: number, blockHash: string): void {
  const { head, entry, isCommitting, mismatch } = draft.state
  const isAhead = height === head.number + 1
  if (!isAhead || entry === undefined || isCommitting || mismatch === blockHash) return
  update(draft, { isCommitting: true })
  draft.effects.push({ type: 'commit', proposal: entry.proposal, expected: blockHash })
}

/** Answers a leader's heartbeat. The answer contains only blocks accepted in the current term, because the leader counts those. */
function answer(draft: RaftDraft, to: number): void {
  const { state } = draft
  const { entry, term, beat: seen = 0 } = state
  const acceptedHash = entry?.term === term ? entry.proposal.hash : NO_HASH
  const message = { type: 'heartbeatResponse' as const, ...common(state), acceptedHash, beat: seen }
  draft.effects.push({ type: 'answer', to, message })
}

/** Starts a new height without an accepted block. The leader stays. */
function onHead(draft: RaftDraft, event: Extract<RaftEvent, { readonly type: 'head' }>): void {
  const { head, committee } = event
  const { state, nowMs } = draft
  if (head.number <= state.head.number) return
  const isSame = isSameCommittee(committee, state.committee)
  update(draft, {
    head,
    committee,
    quorum: raftQuorum(committee.sealers.length),
    entry: undefined,
    accepted: new Set(),
    isCommitting: false,
    mismatch: undefined,
    lastConsensusMs: nowMs,
  })
  noteBlock(draft)
  // The members have changed: the votes of the former majority do not count, and indices refer to other nodes.
  if (!isSame) return leaveOffice(draft)
  if (draft.state.role === 'leader') beat(draft)
  else if (draft.state.role === 'follower' && draft.state.leader !== undefined) {
    answer(draft, draft.state.leader)
  }
}

function leaveOffice(draft: RaftDraft): void {
  follow(draft, undefined)
  update(draft, { leaderAtMs: -Infinity })
  // The index that this node voted for now refers to another node, so this term cannot be used any more.
  update(draft, { term: draft.state.term + 1, votedFor: undefined, beat: 0 })
  persist(draft)
}
