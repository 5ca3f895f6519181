/**
 * Measures how long this node waits for the leader in its turn. Only what the leader itself owes is counted, because other sealers could
 * lengthen the rest of a round.
 * @module
 */
import { leaderOf } from '../committee.ts'
import { EVIDENCE_MS } from '../sealer/policy.ts'
import { type Draft, update } from './draft.ts'
import type { VoteKind } from './messages.ts'
import { consensusHeight, type PbftState } from './state.ts'
import type { Owed, Parent, Turn } from './turn-state.ts'
import { voteOf, votesForRound } from './votes.ts'

export function newTurn(startMs: number): Turn {
  return {
    startMs,
    busySinceMs: undefined,
    owed: undefined,
    waitedMs: 0,
    ownMs: 0,
    isPassed: false,
    handOver: 'none',
  }
}

const leaderIn = ({ committee, view, head }: PbftState): number =>
  leaderOf(committee, view, head.number)

function hasLeaderVoted(state: PbftState, kind: VoteKind): boolean {
  const vote = voteOf(state, kind, { height: consensusHeight(state), index: leaderIn(state) })
  return vote !== undefined && vote.view >= state.view
}

/** The time for which an honest leader may collect transactions in this view. Its proposal shows how many it had to wait for. */
function collectingMs({ view, collectMs = 0, collectEachMs, round }: PbftState): number {
  if (view > 0) return EVIDENCE_MS
  if (round === undefined) return collectMs
  return Math.min(collectMs, collectEachMs * round.proposal.transactionHashes.length)
}

function owedNow(state: PbftState, nowMs: number): Owed | undefined {
  const { round, committee, turn, collectMs } = state
  if (leaderIn(state) === committee.self) return undefined
  if (round === undefined) {
    if (collectMs === undefined || turn.isPassed) return undefined
    const sinceMs = Math.max(nowMs, turn.startMs + collectingMs(state))
    return { what: 'proposal', signs: 0, sinceMs }
  }
  if (round.stage === 'fetching') return { what: 'transactions', signs: 0, sinceMs: nowMs }
  const what = round.isCommitSent ? 'commit' : 'sign'
  if (round.stage !== 'executed' || hasLeaderVoted(state, what)) return undefined
  if (votesForRound(state, what).length !== committee.quorum - 1) return undefined
  return { what, signs: votesForRound(state, 'sign').length, sinceMs: nowMs }
}

/** Whether the leader has ended a wait. One that the vote of another sealer has ended was no wait for the leader. */
function isDelivered(state: PbftState, { what }: Owed): boolean {
  if (what === 'proposal') return state.round !== undefined || state.turn.isPassed
  return what === 'transactions' || hasLeaderVoted(state, what)
}

/**
 * When the leader could have committed the last block: it had voted for it, and so had a quorum without the proposer. Until then that
 * proposer may have kept the block or its own vote from the leader.
 */
function hadParentAtMs(state: PbftState): number {
  const { parent, committee } = state
  if (parent === undefined) return Infinity
  const timesMs = [...parent.votedAtMs]
    .filter(([index]) => index !== parent.proposer || committee.maxFaulty === 0)
    .map(([, atMs]) => atMs)
    .toSorted((a, b) => a - b)
  const quorumMs = timesMs[committee.quorum - 1] ?? Infinity
  return Math.max(quorumMs, parent.votedAtMs.get(leaderIn(state)) ?? Infinity)
}

/**
 * The part of the wait for a proposal that no other sealer can have caused: the time since the leader could have committed the last block,
 * or the time that it has needed for that block while it catches up.
 */
function ownPartMs(state: PbftState, sinceMs: number, nowMs: number): number {
  const { parent } = state
  const leader = leaderIn(state)
  const afterParentMs = nowMs - Math.max(sinceMs, hadParentAtMs(state) + collectingMs(state))
  const earlierMs = parent?.earlierAtMs.get(leader)
  if (earlierMs === undefined || earlierMs === 'in step') return afterParentMs
  return Math.max(afterParentMs, (parent?.votedAtMs.get(leader) ?? -Infinity) - earlierMs)
}

/** When the proposal was due. That is earlier than this node has expected if the block is too small to explain the time for collecting. */
function proposalDueMs(state: PbftState, { sinceMs }: Owed): number {
  const { round, turn, collectMs } = state
  if (round === undefined || collectMs === 0) return sinceMs
  return Math.min(
    sinceMs,
    Math.max(turn.busySinceMs ?? sinceMs, turn.startMs + collectingMs(state)),
  )
}

/** The turn with its present wait counted up to now. */
export function turnUntil(state: PbftState, nowMs: number): Turn {
  const { turn } = state
  if (turn.owed === undefined) return turn
  const isProposal = turn.owed.what === 'proposal'
  const sinceMs = isProposal ? proposalDueMs(state, turn.owed) : turn.owed.sinceMs
  const ownMs = isProposal ? ownPartMs(state, sinceMs, nowMs) : nowMs - sinceMs
  return {
    ...turn,
    owed: undefined,
    waitedMs: turn.waitedMs + Math.max(0, nowMs - sinceMs),
    ownMs: turn.ownMs + Math.max(0, ownMs),
  }
}

const isSameWait = (one: Owed | undefined, other: Owed | undefined): boolean =>
  one?.what === other?.what && one?.signs === other?.signs

/** Starts and ends the waits for the leader. Called after every change. */
export function watchTurn(draft: Draft): void {
  const { state, nowMs } = draft
  const { turn } = state
  const was = turn.owed
  const owed = owedNow(state, nowMs)
  const isBusy = state.collectMs !== undefined || state.round !== undefined
  const busySinceMs = isBusy ? (turn.busySinceMs ?? nowMs) : undefined
  if (isSameWait(was, owed)) {
    const isSooner = was !== undefined && owed !== undefined && owed.sinceMs < was.sinceMs
    if (isSooner || busySinceMs !== turn.busySinceMs)
      update(draft, { turn: { ...turn, busySinceMs, owed: isSooner ? owed : was } })
    return
  }
  const counted = was !== undefined && isDelivered(state, was) ? turnUntil(state, nowMs) : turn
  // The pool has become empty, so the next work needs its own hand-over.
  const handOver = isBusy ? turn.handOver : 'none'
  update(draft, { turn: { ...counted, busySinceMs, owed, handOver } })
}

/** Begins the wait for a vote anew, because the time of this node's own write is not that of the leader. */
export function onStored(draft: Draft): void {
  const { turn, round } = draft.state
  if (turn.owed === undefined || round?.stage !== 'executed') return
  update(draft, { turn: { ...turn, owed: { ...turn.owed, sinceMs: draft.nowMs } } })
}

/** Notes a commit vote for one of the last two blocks. */
export function onLateCommit(draft: Draft, index: number, height: number): void {
  const { nowMs, state } = draft
  const { parent, head } = state
  if (parent === undefined) return
  const { votedAtMs, earlierAtMs } = parent
  if (height === head.number && !votedAtMs.has(index))
    update(draft, { parent: { ...parent, votedAtMs: new Map(votedAtMs).set(index, nowMs) } })
  else if (height === head.number - 1 && !earlierAtMs.has(index))
    update(draft, { parent: { ...parent, earlierAtMs: new Map(earlierAtMs).set(index, nowMs) } })
}

/** The block of this state's round as the parent of the next height. */
export function parentFrom(state: PbftState, nowMs: number): Parent | undefined {
  if (state.round?.stage !== 'committing') return undefined
  const votedAtMs = new Map(votesForRound(state, 'commit').map(({ index }) => [index, nowMs]))
  const inStep = [...(state.parent?.votedAtMs.keys() ?? [])]
  const earlierAtMs = new Map(inStep.map((index) => [index, 'in step' as const]))
  return { proposer: state.round.index, committedAtMs: nowMs, votedAtMs, earlierAtMs }
}

/** When the waits of the turn add up to this time; `Infinity` while the leader owes nothing. */
export function waitedUpMs({ turn }: PbftState, limitMs: number): number {
  const { owed, waitedMs } = turn
  return owed === undefined ? Infinity : Math.ceil(owed.sinceMs + Math.max(0, limitMs - waitedMs))
}
