/**
 * Elects a leader (protocol/raft §3): trial, candidacy, votes.
 * @module
 */
import { common, enterTerm, isMajority, type RaftDraft, update } from './draft.ts'
import { beginLeading } from './leading.ts'
import { VoteFlag, type VoteRequest, type VoteResponse } from './messages.ts'
import { noteAnswer } from './patience.ts'
import type { RaftState } from './state.ts'
import {
  electionDeadlineMs,
  HEARTBEAT_MS,
  LOYALTY_MS,
  majorityTimeoutMs,
  vacancyDelayMs,
} from './timing.ts'

/**
 * Adopts a higher term, which makes this node a follower and ends its obligations of lower terms. It does not delay the own trial:
 * candidates that cannot win would otherwise keep out a node that can.
 */
export function adoptTerm(draft: RaftDraft, term: number): void {
  const { term: before, deadlineMs } = draft.state
  if (term <= before) return
  enterTerm(draft, term, undefined)
  follow(draft, undefined)
  update(draft, { deadlineMs: Math.min(deadlineMs, draft.state.deadlineMs) })
}

export function follow(draft: RaftDraft, leader: number | undefined): void {
  update(draft, {
    role: 'follower',
    leader,
    supporters: new Set(),
    accepted: new Set(),
    members: new Map(),
    deadlineMs: electionDeadlineMs(draft.state, draft),
  })
}

/**
 * Asks who would vote for this node. A node that reconnects finds an existing leader this way, without disturbing it by
 * a higher term.
 */
export function tryOut(draft: RaftDraft): void {
  const { committee } = draft.state
  update(draft, {
    role: 'trial',
    leader: undefined,
    supporters: new Set([committee.self]),
    deadlineMs: electionDeadlineMs(draft.state, draft),
  })
  if (isMajority(draft.state, draft.state.supporters)) return stand(draft)
  draft.effects.push({ type: 'broadcast', message: requestOf(draft.state, true) })
}

/** Replaces a leader that is known to be gone, without the usual wait. The followers try one after the other, so that no votes are split. */
export function onVacancy(
  draft: RaftDraft,
  gone: number | undefined,
  first: number = (gone ?? -1) + 1,
): void {
  const { role, leader, committee, deadlineMs } = draft.state
  if (role !== 'follower' || leader !== gone) return
  const { length } = committee.sealers
  const turn = (committee.self - (first % length) + length) % length
  const atMs = Math.min(deadlineMs, draft.nowMs + vacancyDelayMs(turn))
  update(draft, { leader: undefined, leaderAtMs: -Infinity, deadlineMs: atMs })
}

/** Enters the next term and votes for itself. */
function stand(draft: RaftDraft, voters: readonly number[] = []): void {
  const { committee, term } = draft.state
  enterTerm(draft, term + 1, committee.self)
  update(draft, {
    role: 'candidate',
    isRefused: false,
    supporters: new Set([committee.self, ...voters]),
    accepted: new Set(),
    deadlineMs: draft.nowMs + majorityTimeoutMs(draft.state),
  })
  if (isMajority(draft.state, draft.state.supporters)) return beginLeading(draft)
  requestVotes(draft)
}

/** Sends the candidate's request for votes. A candidate repeats it, so that its voters wait for it although disks or links are slow. */
export function requestVotes(draft: RaftDraft): void {
  update(draft, { heartbeatAtMs: draft.nowMs + HEARTBEAT_MS })
  draft.effects.push({ type: 'broadcast', message: requestOf(draft.state, false) })
}

function requestOf(state: RaftState, isTrial: boolean): VoteRequest {
  const { committee, term, head, entry, lastLeaderTerm } = state
  return {
    type: 'voteRequest',
    ...common(state),
    term: isTrial ? term + 1 : term,
    candidate: committee.self,
    lastLeaderTerm,
    lastBlockNumber: head.number + (entry === undefined ? 0 : 1),
    acceptedTerm: entry?.term ?? 0,
    isTrial,
  }
}

export function onVoteRequest(draft: RaftDraft, from: number, request: VoteRequest): void {
  if (request.candidate !== from) return
  const flag = request.isTrial ? judge(draft, request) : vote(draft, request)
  // Two distant nodes that try at once would both stand, and split the votes. The one with the higher index yields.
  const isRival = draft.state.role === 'trial' && from < draft.state.committee.self
  if (isRival && flag === VoteFlag.firstVote) follow(draft, undefined)
  const message: VoteResponse = {
    type: 'voteResponse',
    ...common(draft.state),
    flag,
    lastLeaderTerm: draft.state.lastLeaderTerm,
  }
  draft.effects.push({ type: 'answer', to: from, message })
}

/** The answer that this node would give to a request for votes, without casting the vote. */
function judge({ state, nowMs }: RaftDraft, request: VoteRequest): number {
  if (isLoyal(state, request, nowMs)) return VoteFlag.leaderKnown
  if (request.term < state.term) return VoteFlag.rejected
  if (request.term === state.term && state.votedFor !== request.candidate) {
    return state.votedFor === undefined ? VoteFlag.rejected : VoteFlag.discarded
  }
  return isUpToDate(state, request) ? VoteFlag.firstVote : VoteFlag.outdated
}

/**
 * Whether this node refuses a candidate because it leads, or has recently heard its own leader. It also refuses a trial while it has
 * recently heard the other candidate that has its vote.
 */
function isLoyal(state: RaftState, { candidate, isTrial }: VoteRequest, nowMs: number): boolean {
  if (state.role === 'leader') return true
  const chosen = state.leader ?? (isTrial ? state.votedFor : undefined)
  return chosen !== undefined && chosen !== candidate && nowMs - state.leaderAtMs < LOYALTY_MS
}

/**
 * Whether the candidate's chain is recent enough. A leader must have every block that a majority may have accepted. The candidate therefore
 * needs more blocks than this node, or the same number and an uncommitted block that was accepted no earlier.
 */
function isUpToDate(
  { head, entry }: RaftState,
  { height, acceptedTerm }: Pick<VoteRequest, 'height' | 'acceptedTerm'>,
): boolean {
  if (height !== head.number) return height > head.number
  return acceptedTerm >= (entry?.term ?? 0)
}

function vote(draft: RaftDraft, request: VoteRequest): number {
  const { state } = draft
  const { term, candidate } = request
  if (isLoyal(state, request, draft.nowMs)) return VoteFlag.leaderKnown
  if (term < state.term) return VoteFlag.rejected
  const isSameTerm = term === state.term
  if (isSameTerm && state.votedFor !== undefined) {
    if (state.votedFor !== candidate) return VoteFlag.discarded
    if (state.leader === undefined) awaitCandidate(draft)
    return VoteFlag.granted
  }
  // This node has followed a leader of this term, which counts as a vote for it.
  if (isSameTerm && state.lastLeaderTerm === term) return VoteFlag.discarded
  if (!isUpToDate(state, request)) {
    adoptTerm(draft, term)
    return VoteFlag.outdated
  }
  enterTerm(draft, term, candidate)
  awaitCandidate(draft)
  return VoteFlag.granted
}

function awaitCandidate(draft: RaftDraft): void {
  follow(draft, undefined)
  update(draft, { leaderAtMs: draft.nowMs })
}

export function onVoteResponse(draft: RaftDraft, from: number, response: VoteResponse): void {
  if (response.flag === VoteFlag.granted) noteAnswer(draft, from, response.term)
  const { state } = draft
  const isTrial = state.role === 'trial'
  // A C++ node takes a trial for a request, and may enter the next term to vote for this node.
  if (isTrial && response.flag === VoteFlag.granted && response.term === state.term + 1)
    return stand(draft, [from])
  if (response.term > state.term) return adoptTerm(draft, response.term)
  const isYes = isTrial
    ? response.flag === VoteFlag.firstVote || response.flag === VoteFlag.granted
    : response.flag === VoteFlag.granted && response.term === state.term
  if (!isTrial && state.role !== 'candidate') return
  if (!isYes) return isTrial ? undefined : onRefusal(draft, from, response)
  update(draft, { supporters: new Set(state.supporters).add(from) })
  if (!isMajority(draft.state, draft.state.supporters)) return
  if (isTrial) stand(draft)
  else beginLeading(draft)
}

/**
 * Shortens a candidate's wait after a refusal, because the votes may be split. A refusal from a node that has already granted its vote is
 * ignored: a C++ node refuses the repetition of a granted request.
 */
function onRefusal(draft: RaftDraft, from: number, { term }: VoteResponse): void {
  const { state } = draft
  if (term !== state.term || state.supporters.has(from) || state.isRefused === true) return
  update(draft, { isRefused: true, deadlineMs: electionDeadlineMs(state, draft) })
}
