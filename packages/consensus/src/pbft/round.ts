/**
 * The course of one proposal: prepare, execute, sign, lock, commit (protocol/pbft §5).
 * @module
 */
import { toHex } from '@bcos-ts/common'
import { leaderOf } from '../committee.ts'
import { judgePrepare } from './checks.ts'
import { type Draft, update } from './draft.ts'
import { lockOf, offerLock, persistVotes } from './lock.ts'
import type { CompleteProposal } from './proposal.ts'
import { isPassedOver } from './slow-leaders.ts'
import {
  consensusHeight,
  type ExecutedEvent,
  type FilledEvent,
  isEmpty,
  type PbftState,
  type Prepare,
  type ProposedEvent,
  type Round,
} from './state.ts'
import { currentLeader, passTurn } from './view-change.ts'
import { votesForRound, withVote } from './votes.ts'

/** The most prepares that are kept for later views and heights (protocol/pbft §5 step 1). */
export const FUTURE_PREPARES_MAX = 10

/** Accepts a prepare with valid signatures, keeps it for later, or drops it. */
export function onPrepare(draft: Draft, prepare: Prepare): void {
  const verdict = judgePrepare(draft.state, prepare)
  switch (verdict.type) {
    case 'good':
      return takeUp(draft, prepare)
    case 'later':
      return keepForLater(draft, prepare)
    case 'bad':
  }
}

/** Processes kept prepares that have become relevant. Returns `true` when one was accepted. */
export function retryFuture(draft: Draft): boolean {
  for (const prepare of draft.state.future) {
    const verdict = judgePrepare(draft.state, prepare)
    if (verdict.type === 'later') continue
    update(draft, { future: draft.state.future.filter((one) => one !== prepare) })
    if (verdict.type === 'bad') continue
    takeUp(draft, prepare)
    return true
  }
  return false
}

/** Keeps the nearest prepare per sealer and height, so that a malicious sealer uses only its own place. */
function keepForLater(draft: Draft, prepare: Prepare): void {
  const isRival = (one: Prepare): boolean =>
    one.height === prepare.height && one.index === prepare.index
  const { future: waiting } = draft.state
  if (waiting.some((one) => isRival(one) && one.view >= prepare.view)) return
  const future = [...waiting.filter((one) => !isRival(one)), prepare]
    .toSorted((a, b) => a.height - b.height || a.view - b.view)
    .slice(0, FUTURE_PREPARES_MAX)
  update(draft, { future })
}

function takeUp(draft: Draft, prepare: Prepare): void {
  const { proposal } = prepare
  if (isEmpty(proposal)) return passTurn(draft)
  startRound(draft, prepare)
  if (proposal.block === undefined) requestTransactions(draft)
  else execute(draft, { ...proposal, block: proposal.block })
}

function startRound(draft: Draft, prepare: Pick<Prepare, 'view' | 'index' | 'proposal'>): void {
  const { view, index, proposal } = prepare
  const { nowMs } = draft
  update(draft, {
    round: {
      view,
      index,
      proposal,
      stage: proposal.block === undefined ? 'fetching' : 'executing',
      execution: undefined,
      isCommitSent: false,
      arrivedAtMs: nowMs,
      executedAtMs: nowMs,
      requests: 0,
      requestedAtMs: nowMs,
    },
  })
}

function updateRound(draft: Draft, change: Partial<Round>): void {
  const { round } = draft.state
  if (round !== undefined) update(draft, { round: { ...round, ...change } })
}

function execute(draft: Draft, proposal: CompleteProposal): void {
  const { state } = draft
  draft.effects.push({
    type: 'execute',
    height: consensusHeight(state),
    view: state.view,
    proposal,
  })
}

/** Requests the missing transactions from the proposer first, then from the other sealers in turn (protocol/pbft §6). */
export function requestTransactions(draft: Draft): void {
  const { round, committee } = draft.state
  if (round === undefined || round.stage !== 'fetching') return
  const others = committee.working.filter(
    (index) => index !== committee.self && index !== round.index,
  )
  const sources = [round.index, ...others]
  updateRound(draft, { requests: round.requests + 1, requestedAtMs: draft.nowMs })
  draft.effects.push({
    type: 'requestTransactions',
    to: sources[round.requests % sources.length] ?? round.index,
    height: consensusHeight(draft.state),
    hash: round.proposal.hash,
  })
}

export function onFilled(draft: Draft, event: FilledEvent): void {
  const { round } = draft.state
  if (round?.stage !== 'fetching' || round.proposal.hash !== event.proposal.hash) return
  updateRound(draft, {
    proposal: event.proposal,
    stage: 'executing',
    arrivedAtMs: draft.nowMs,
  })
  execute(draft, event.proposal)
}

/** Whether this node may seal a block now (protocol/pbft §4). */
export function isTurnToSeal(state: PbftState): boolean {
  return state.lock === undefined && isTurnToPropose(state)
}

/**
 * Whether only absent or passed-over leaders have had a turn at this height, as far as this node knows. No sealer then has a lock, so the
 * leader need not wait for its proof. If this node is wrong, that costs a view.
 */
export function isFirstTurn(state: PbftState): boolean {
  const { committee, head, view, links, hanging, voted } = state
  if (view >= committee.working.length || (view > 0 && voted !== undefined)) return false
  for (let earlier = 0; earlier < view; earlier++) {
    const leader = leaderOf(committee, earlier, head.number)
    const isAbsent = links.get(leader)?.isUp === false || hanging.has(leader)
    if (!isAbsent && !isPassedOver(state, leader)) return false
  }
  return true
}

/** Whether other sealers wait for a new block of this node. */
export function isAwaitedLeader(state: PbftState): boolean {
  return state.committee.quorum > 1 && isTurnToSeal(state)
}

function isTurnToPropose(state: PbftState): boolean {
  const { committee, round, voted, view, isLeaderFailed } = state
  if (isLeaderFailed || round !== undefined) return false
  // After a crash during its own view, a node no longer knows what it proposed, and must not propose another block
  // there.
  if (voted?.view === view && voted.hash !== state.lock?.proposal.hash) return false
  return currentLeader(state) === committee.self
}

export function onProposed(draft: Draft, event: ProposedEvent): void {
  const { state } = draft
  const { proposal, view } = event
  if (proposal.header.number > consensusHeight(state)) return proposeEarly(draft, proposal)
  const isCurrent = view === state.view && proposal.header.number === consensusHeight(state)
  if (!isCurrent || !isTurnToSeal(state)) return
  propose(draft, proposal, false)
  if (isEmpty(proposal)) passTurn(draft)
}

/** Whether this node has voted on the present block, and leads the first view after it. */
export function isTurnToSealEarly({ committee, head, round, early }: PbftState): boolean {
  const isNext = leaderOf(committee, 0, head.number + 1) === committee.self
  return isNext && committee.quorum > 1 && round?.stage === 'executed' && early === undefined
}

/**
 * Proposes the next block before its parent is committed. Safety needs no rule for this: the others judge the proposal when they have its
 * parent, as they do with any other.
 */
function proposeEarly(draft: Draft, proposal: CompleteProposal): void {
  const { state } = draft
  const { number: height, parentHash } = proposal.header
  if (!isTurnToSealEarly(state) || toHex(parentHash) !== state.round?.execution?.hash) return
  update(draft, { early: proposal })
  draft.effects.push({ type: 'propose', height, view: 0, proposal, isAgain: false, to: undefined })
}

/** Begins the round of the early proposal at a new height, if its parent is the committed block. */
export function takeUpEarly(draft: Draft, proposal: CompleteProposal | undefined): void {
  const { head, committee } = draft.state
  if (proposal === undefined || toHex(proposal.header.parentHash) !== head.hash) return
  startRound(draft, { view: 0, index: committee.self, proposal })
  execute(draft, proposal)
}

/** A leader with a lock proposes the locked block and no other (protocol/pbft §4). Returns `true` when it did. */
export function reproposeLock(draft: Draft): boolean {
  const { lock } = draft.state
  if (lock === undefined || !isTurnToPropose(draft.state)) return false
  // Without the proof, a sealer refuses the author and the time of a block from an earlier view.
  for (const to of draft.state.committee.working) offerLock(draft, to)
  propose(draft, lock.proposal, true)
  return true
}

function propose(draft: Draft, proposal: CompleteProposal, isAgain: boolean): void {
  const { view, committee } = draft.state
  const height = consensusHeight(draft.state)
  draft.effects.push({ type: 'propose', height, view, proposal, isAgain, to: undefined })
  if (isEmpty(proposal)) return
  startRound(draft, { view, index: committee.self, proposal })
  execute(draft, proposal)
}

/** Votes for the execution result. The vote is persisted before it is sent. */
export function onExecuted(draft: Draft, event: ExecutedEvent): void {
  const { round, lock, view } = draft.state
  const { execution, proposalHash } = event
  if (round?.stage !== 'executing' || event.view !== view) return
  if (round.proposal.hash !== proposalHash) return
  const isForbidden = lock !== undefined && lock.proposal.hash !== proposalHash
  if (execution === undefined || isForbidden) return updateRound(draft, { stage: 'failed' })
  updateRound(draft, { stage: 'executed', execution, executedAtMs: draft.nowMs })
  update(draft, {
    voted: { view, hash: proposalHash },
    votes: withVote(draft.state, 'sign', execution.sign),
  })
  persistVotes(draft)
  draft.effects.push({ type: 'sendSign', vote: execution.sign, isAgain: false, to: undefined })
}

/** Locks and commits when there are enough votes. Called after every change, so the order of votes does not matter. */
export function concludeVotes(draft: Draft): void {
  const { round } = draft.state
  if (round?.stage !== 'executed') return
  if (!round.isCommitSent) lockRound(draft, round)
  commitRound(draft)
}

function lockRound(draft: Draft, round: Round): void {
  const { state, nowMs } = draft
  const made = lockOf(state, round)
  const { execution } = round
  if (made === undefined || execution === undefined) return
  const isLater = state.lock === undefined || made.view > state.lock.view
  // A lock that was taken over from a C++ node has no sign votes and no execution result. A quorum for the same proposal supplies them,
  // even if it is not of a later view.
  const completes =
    state.lock?.signs.length === 0 && state.lock.proposal.hash === made.proposal.hash
  const lock = isLater || completes ? made : state.lock
  // Proof of a later quorum for another proposal has arrived. This proposal must not be committed.
  if (lock?.proposal.hash !== made.proposal.hash) return
  const { sign, bonds } = execution
  const own = { ...sign, bond: sign.bond && bonds.commit }
  update(draft, { lock, lastQuorumMs: nowMs, votes: withVote(state, 'commit', own) })
  updateRound(draft, { isCommitSent: true })
  persistVotes(draft)
  draft.effects.push({
    type: 'sendCommit',
    isAgain: false,
    to: undefined,
    height: consensusHeight(state),
    view: round.view,
    executedHash: execution.hash,
    bond: execution.bonds.commit,
    signature: sign.signature,
  })
}

function commitRound(draft: Draft): void {
  const { state } = draft
  const { round, lock, committee } = state
  if (round === undefined || !round.isCommitSent || lock === undefined) return
  const commits = votesForRound(state, 'commit')
  if (commits.length < committee.quorum) return
  updateRound(draft, { stage: 'committing' })
  draft.effects.push({
    type: 'commit',
    height: consensusHeight(state),
    proposal: lock.proposal,
    executedHash: lock.executedHash,
    commits,
  })
}
