/**
 * The PBFT of BCOS 2.x as a pure function (protocol/pbft §5, §7): the same state and event give the same result on every
 * node and in every replay. Invalid messages of peers leave the state unchanged.
 * @module
 */
import { unreachable } from '@bcos-ts/common/internal'
import { type Committee, isSameCommittee, isSealer } from '../committee.ts'
import { refusesVote } from './checks.ts'
import { noteBinding } from './cpp-sealers.ts'
import { type Draft, update } from './draft.ts'
import { offerLock, onLockProof } from './lock.ts'
import { onPeers, repeatPosition } from './position.ts'
import {
  concludeVotes,
  onExecuted,
  onFilled,
  onPrepare,
  onProposed,
  reproposeLock,
  requestTransactions,
  retryFuture,
  takeUpEarly,
} from './round.ts'
import { handOver, passOverDeadlineMs, recordsAfterBlock } from './slow-leaders.ts'
import {
  consensusHeight,
  type DurableVotes,
  type Head,
  type HeadEvent,
  type LateEvent,
  type PbftEvent,
  type PbftState,
  type Transition,
  type VoteEvent,
} from './state.ts'
import {
  fetchDeadlineMs,
  FIRST_TIMEOUTS,
  HEARD_EVERY_MS,
  repeatDeadlineMs,
  viewDeadlineMs,
} from './timing.ts'
import { newTurn, onLateCommit, onStored, parentFrom, watchTurn } from './turn.ts'
import {
  concludeViewChanges,
  currentLeader,
  onViewChange,
  passOver,
  timeOut,
} from './view-change.ts'
import { votesAbove, withVote } from './votes.ts'

/** What a node knows at its start, from which the first state is made. */
export interface PbftInit {
  readonly committee: Committee
  readonly head: Head
  readonly consensusTimeoutMs: number
  readonly nowMs: number
  /** Votes on disk when the node started. */
  readonly restored: DurableVotes | undefined
  /** Whether C++ sealers are expected, so that votes without a binding count. @default false */
  readonly hasCppMembers?: boolean
}

/** The initial state after a start. It includes every persisted vote. */
export function startPbft(init: PbftInit): Transition {
  const { restored, head } = init
  const kept = restored?.height === head.number + 1 ? restored : undefined
  const view = kept?.view ?? 0
  const state: PbftState = {
    committee: init.committee,
    head,
    consensusTimeoutMs: init.consensusTimeoutMs,
    hasCppMembers: init.hasCppMembers ?? false,
    cppSealers: new Set(),
    view,
    toView: view,
    isLeaderFailed: false,
    viewTimeouts: 0,
    ...FIRST_TIMEOUTS,
    collectMs: undefined,
    collectEachMs: 0,
    turn: newTurn(init.nowMs),
    parent: undefined,
    endedTurns: new Map(),
    leaders: new Map(),
    lastConsensusMs: init.nowMs,
    lastQuorumMs: 0,
    round: undefined,
    lock: kept?.lock,
    voted: kept?.signed === undefined ? undefined : { view, hash: kept.signed },
    votes: new Map(),
    viewChanges: new Map(),
    future: [],
    peerViews: new Map(),
    heardAtMs: new Map(),
    hanging: new Set(),
    links: new Map(),
    toldAtMs: new Map(),
    repeatedAtMs: init.nowMs,
  }
  const draft: Draft = { state, effects: [], nowMs: init.nowMs }
  if (isSealer(state.committee)) {
    offerLock(draft, currentLeader(state))
    settle(draft)
  }
  return { state: draft.state, effects: draft.effects }
}

/** Applies one event to a state of PBFT, and returns the next state with its effects. This is the complete protocol. */
export function step(state: PbftState, event: PbftEvent): Transition {
  const draft: Draft = { state, effects: [], nowMs: event.nowMs }
  if (event.type === 'head') onHead(draft, event)
  else if (event.type === 'pool')
    update(draft, { collectMs: event.collectMs, collectEachMs: event.collectEachMs })
  else if (isSealer(state.committee)) apply(draft, event)
  if (isSealer(draft.state.committee) && draft.state !== state) settle(draft)
  return { state: draft.state, effects: draft.effects }
}

function apply(draft: Draft, event: Exclude<PbftEvent, { type: 'head' | 'pool' }>): void {
  switch (event.type) {
    case 'prepare': {
      const { prepare, deferUpTo } = event
      if (prepare.height <= deferUpTo) return
      hear(draft, prepare)
      return onPrepare(draft, prepare)
    }
    case 'vote':
      return onVote(draft, event)
    case 'viewChange':
      hear(draft, { index: event.index, ...event.change, height: event.change.height + 1 })
      noteBinding(draft, event.index, event.isBound ?? true)
      return onViewChange(draft, event)
    case 'lockProof':
      return void onLockProof(draft, event)
    case 'proposed':
      return onProposed(draft, event)
    case 'filled':
      return onFilled(draft, event)
    case 'executed':
      return onExecuted(draft, event)
    case 'peers':
      return onPeers(draft, event)
    case 'late':
      return onLate(draft, event)
    case 'stored':
      return onStored(draft)
    case 'excused':
      return update(draft, { turn: { ...draft.state.turn, handOver: 'failed' } })
    case 'timer':
      return onTimer(draft)
    default:
      return unreachable(event)
  }
}

/** Records that a sealer is alive and in which view, for operators and to detect an absent leader. */
function hear(
  draft: Draft,
  message: { readonly index: number; readonly height: number; readonly view: number },
): void {
  const { peerViews, heardAtMs } = draft.state
  const { index, height, view } = message
  noteRunning(draft, index)
  if (draft.nowMs - (heardAtMs.get(index) ?? -Infinity) >= HEARD_EVERY_MS) {
    update(draft, { heardAtMs: new Map(heardAtMs).set(index, draft.nowMs) })
  }
  if (height !== consensusHeight(draft.state) || peerViews.get(index) === view) return
  update(draft, { peerViews: new Map(peerViews).set(index, view) })
}

function onLate(draft: Draft, { index, commitHeight, isNear }: LateEvent): void {
  if (commitHeight !== undefined) onLateCommit(draft, index, commitHeight)
  if (isNear) noteRunning(draft, index)
}

function noteRunning(draft: Draft, index: number): void {
  const { hanging } = draft.state
  if (hanging.has(index))
    update(draft, { hanging: new Set([...hanging].filter((one) => one !== index)) })
}

function onVote(draft: Draft, event: VoteEvent): void {
  const { kind, vote, deferUpTo } = event
  if (refusesVote(draft.state, kind, vote, deferUpTo) !== undefined) return
  hear(draft, vote)
  noteBinding(draft, vote.index, vote.bond !== undefined)
  update(draft, { votes: withVote(draft.state, kind, vote) })
}

function onTimer(draft: Draft): void {
  const { nowMs, state } = draft
  if (nowMs >= viewDeadlineMs(state)) return timeOut(draft)
  if (nowMs >= passOverDeadlineMs(state)) return passOver(draft)
  if (nowMs >= fetchDeadlineMs(state)) requestTransactions(draft)
  if (nowMs >= repeatDeadlineMs(state)) repeatPosition(draft)
}

/** Starts a new height: view 0, no lock, no old votes (protocol/pbft §5 step 8). */
function onHead(draft: Draft, event: HeadEvent): void {
  const { state, nowMs } = draft
  const { head, committee, consensusTimeoutMs } = event
  if (head.number <= state.head.number) return
  const isSame = isSameCommittee(committee, state.committee)
  const isNext = head.number === consensusHeight(state)
  const hasSameIndices = isSame || committee.sealers.join() === state.committee.sealers.join()
  const changes = [...state.viewChanges].filter(
    ([index, { height }]) => height >= head.number && index !== committee.self,
  )
  update(draft, {
    head,
    committee,
    consensusTimeoutMs,
    view: 0,
    toView: 0,
    isLeaderFailed: false,
    viewTimeouts: 0,
    ...FIRST_TIMEOUTS,
    turn: newTurn(nowMs),
    parent: isSame && isNext ? parentFrom(state, nowMs) : undefined,
    endedTurns: new Map(),
    // The sealers of rPBFT keep their indices, and so their records, when other ones begin to work.
    leaders: hasSameIndices ? recordsAfterBlock(state, nowMs) : new Map(),
    lastConsensusMs: nowMs,
    lastQuorumMs: 0,
    round: undefined,
    lock: undefined,
    voted: undefined,
    early: undefined,
    // When the list of sealers changes, an index refers to another sealer. Everything counted by index is discarded.
    votes: isSame ? votesAbove(state, head.number) : new Map(),
    viewChanges: new Map(isSame ? changes : []),
    future: isSame ? state.future.filter(({ height }) => height > head.number) : [],
    peerViews: isSame ? state.peerViews : new Map(),
    heardAtMs: isSame ? state.heardAtMs : new Map(),
    hanging: isSame ? state.hanging : new Set(),
    cppSealers: isSame ? state.cppSealers : new Set(),
    links: isSame ? state.links : new Map(),
    toldAtMs: new Map(),
  })
  if (isSame) takeUpEarly(draft, state.early)
}

/** Applies every rule that the current state allows. */
function settle(draft: Draft): void {
  for (let isMoving = true; isMoving;) {
    const isViewEntered = concludeViewChanges(draft)
    if (isViewEntered) offerLock(draft, currentLeader(draft.state))
    const isReproposed = reproposeLock(draft)
    const isRetried = retryFuture(draft)
    isMoving = isViewEntered || isReproposed || isRetried
  }
  concludeVotes(draft)
  watchTurn(draft)
  handOver(draft)
}
