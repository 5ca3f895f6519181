/**
 * Leaves a view and enters another (protocol/pbft §7).
 * @module
 */
import { isSealer, leaderOf } from '../committee.ts'
import { hasMissedRequest, isBehind, refusesViewChange } from './checks.ts'
import { viewOfCppSealers } from './cpp-sealers.ts'
import { type Draft, update } from './draft.ts'
import { offerLock, persistVotes } from './lock.ts'
import { tellPosition } from './position.ts'
import { withEndedTurn } from './slow-leaders.ts'
import type { PbftState, ViewChange, ViewChangeEvent } from './state.ts'
import { CHANGE_CYCLE_MAX, FIRST_TIMEOUTS, isLeaderSilent, isTimeUsedUp } from './timing.ts'
import { newTurn } from './turn.ts'
import { votesFromView } from './votes.ts'

/**
 * Asks for the next view after a timeout. Without a quorum, further timeouts repeat that request and do not raise it. A request for a far
 * view would stay valid after the outage, and a malicious sealer could pair it with its own request to choose each view up to that one.
 */
export function timeOut(draft: Draft): void {
  const { round, view, changeCycle, viewTimeouts, emptyViews, collectMs } = draft.state
  const toView = Math.max(view + 1, draft.state.toView, viewOfCppSealers(draft.state))
  const wasExecuted = round?.stage === 'executed'
  draft.effects.push({
    type: 'timedOut',
    view,
    toView,
    txCount: wasExecuted ? round?.proposal.transactionHashes.length : undefined,
  })
  if (isTimeUsedUp(draft.state, draft.nowMs)) {
    const isEmptyView = viewTimeouts === 0 && round === undefined && collectMs !== undefined
    update(draft, {
      changeCycle: Math.min(changeCycle + 1, CHANGE_CYCLE_MAX),
      emptyViews: emptyViews + Number(isEmptyView),
    })
  }
  noteHangingLeader(draft)
  update(draft, { viewTimeouts: viewTimeouts + 1 })
  askForView(draft, toView)
}

function noteHangingLeader(draft: Draft): void {
  const { state, nowMs } = draft
  const leader = currentLeader(state)
  if (isLeaderSilent(state, nowMs) && !state.hanging.has(leader))
    update(draft, { hanging: new Set(state.hanging).add(leader) })
}

/**
 * The leader of an idle group gives up its turn. All sealers follow at once. Only a node that knows of no work itself shortens its timeouts,
 * because any leader can claim to be idle.
 */
export function passTurn(draft: Draft): void {
  const { collectMs, voted, lock, turn, toView } = draft.state
  const isIdle = collectMs === undefined && voted === undefined && lock === undefined
  update(draft, { ...(isIdle && FIRST_TIMEOUTS), turn: { ...turn, isPassed: true } })
  askForView(draft, toView + 1)
}

/** Gives up the turn of a slow leader. That is no failed view, so timeouts and the size of blocks stay as they are. */
export function passOver(draft: Draft): void {
  const { view, passOvers, turn } = draft.state
  if (turn.busySinceMs !== undefined) update(draft, { passOvers: passOvers + 1 })
  askForView(draft, view + 1)
}

/**
 * Sends a view change request. It is not binding: the node may still lock and commit in its current view, or enter a lower view than it
 * asked for. So it does not have to be persisted.
 */
function askForView(draft: Draft, toView: number): void {
  const { state, nowMs } = draft
  const change = { height: state.head.number, view: toView, hash: state.head.hash }
  update(draft, {
    toView,
    isLeaderFailed: true,
    lastConsensusMs: nowMs,
    viewChanges: new Map(state.viewChanges).set(state.committee.self, change),
  })
  // The lock proof is sent before the request. A leader with a quorum of requests therefore knows all relevant locks
  // and does not have to wait. C++ nodes ignore the proof.
  offerLock(draft, leaderOf(state.committee, toView, state.head.number))
  draft.effects.push({ type: 'sendViewChange', change, to: undefined })
}

export function onViewChange(draft: Draft, event: ViewChangeEvent): void {
  const { index, change, from } = event
  if (index === from && isBehind(draft.state, { from, change }, draft.nowMs))
    tellPosition(draft, from, change.view)
  else if (index === from && hasMissedRequest(draft.state, change))
    draft.effects.push({
      type: 'sendViewChange',
      change: { ...change, view: draft.state.toView },
      to: from,
    })
  if (refusesViewChange(draft.state, index, change) !== undefined) return
  update(draft, { viewChanges: new Map(draft.state.viewChanges).set(index, change) })
}

/**
 * Applies the known view changes. Returns `true` when this node entered a view.
 *
 * C++ nodes count requests for exactly one view. Here a request also supports all lower views, so that nodes whose
 * requests have diverged meet at once.
 */
export function concludeViewChanges(draft: Draft): boolean {
  if (!isSealer(draft.state.committee)) return false
  while (followMinority(draft)) {
    // Terminates: every iteration raises `toView`, and the number of requests above it is finite.
  }
  const { state } = draft
  const asked = requestsAtHead(state).map((change) => change.view)
  const supported = asked.toSorted((a, b) => b - a)[state.committee.quorum - 1] ?? 0
  if (supported <= state.view) return false
  enterView(draft, supported)
  return true
}

function requestsAtHead({ head, viewChanges }: PbftState): ViewChange[] {
  return [...viewChanges.values()].filter(
    (change) => change.height === head.number && change.hash === head.hash,
  )
}

/** Joins the view change when more than f sealers ask for higher views, because at least one of them is honest (the f + 1 rule). */
function followMinority(draft: Draft): boolean {
  const { state } = draft
  const above = requestsAtHead(state)
    .map((change) => change.view)
    .filter((view) => view > state.toView)
  if (above.length <= state.committee.maxFaulty) return false
  askForView(draft, Math.min(...above))
  return true
}

function enterView(draft: Draft, view: number): void {
  const { state } = draft
  const { self } = state.committee
  const kept = [...state.viewChanges].filter(
    ([index, change]) =>
      index !== self && (change.height > state.head.number || change.view > view),
  )
  update(draft, {
    view,
    toView: view,
    isLeaderFailed: false,
    viewTimeouts: 0,
    lastConsensusMs: draft.nowMs,
    round: undefined,
    turn: newTurn(draft.nowMs),
    endedTurns: withEndedTurn(state, draft.nowMs),
    votes: votesFromView(state, view),
    viewChanges: new Map(kept),
  })
  if (isNewRoundOfLeaders(state, view)) persistVotes(draft)
}

/**
 * Whether the next view begins a new round of all leaders. A node stores its view once in each such round, also when it has not voted.
 * After a restart, old requests can then move it only within one round. Without that, a malicious sealer could repeat those of a long idle
 * time, and skip every honest leader.
 */
function isNewRoundOfLeaders({ committee, view }: PbftState, nextView: number): boolean {
  const leaders = committee.working.length
  return committee.maxFaulty > 0 && Math.floor(nextView / leaders) > Math.floor(view / leaders)
}

/** Index of the leader of the current view. */
export function currentLeader(state: PbftState): number {
  return leaderOf(state.committee, state.view, state.head.number)
}
