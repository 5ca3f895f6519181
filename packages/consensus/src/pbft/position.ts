/**
 * Sends this node's state to others, so that a group continues immediately after connections or nodes return (README,
 * "After an outage"). Nothing here needs to be persisted: every message was sent before, or asks for a view.
 * @module
 */
import { type Draft, update } from './draft.ts'
import { offerLock } from './lock.ts'
import { consensusHeight, type Link, type PbftState, type PeersEvent } from './state.ts'
import { isQuorumReachable } from './timing.ts'
import { votesForRound } from './votes.ts'

/** Sends this node's lock, view, proposal and votes to a sealer that connects. When a quorum is connected again, timeouts start anew. */
export function onPeers(draft: Draft, event: PeersEvent): void {
  const { state } = draft
  for (const index of event.stopped ?? [])
    update(draft, { heardAtMs: new Map(draft.state.heardAtMs).set(index, -Infinity) })
  const links = linksAfter(state, event)
  if (links === undefined) return
  const isComplete = !isQuorumReachable(state) && isQuorumReachable({ ...state, links })
  update(draft, { links })
  if (isComplete && state.changeCycle > 0) shortenTimeouts(draft)
  for (const [index, { isUp }] of links) {
    if (isUp && state.links.get(index)?.isUp !== true) tellPosition(draft, index)
  }
}

/** Forgets the timeouts of an outage. Every second outage leaves one more, or a sealer could keep them short by coming and going. */
function shortenTimeouts(draft: Draft): void {
  const { changeCycle, reunions, turn } = draft.state
  const kept = Math.floor(reunions / 2)
  if (changeCycle <= kept) return
  update(draft, {
    changeCycle: kept,
    reunions: reunions + 1,
    lastConsensusMs: draft.nowMs,
    turn: { ...turn, owed: undefined, waitedMs: 0, ownMs: 0 },
  })
}

/** The connections to the sealers after this event, or `undefined` when nothing has changed. */
function linksAfter(
  { committee, links }: PbftState,
  { connected, nowMs }: PeersEvent,
): ReadonlyMap<number, Link> | undefined {
  const next = new Map(links)
  for (const index of committee.working) {
    const isUp = connected.includes(index)
    if (index === committee.self || next.get(index)?.isUp === isUp) continue
    next.set(index, { isUp, sinceMs: nowMs })
  }
  const isSame = next.size === links.size && [...next].every(([i, link]) => links.get(i) === link)
  return isSame ? undefined : next
}

/** Sends one sealer everything that it needs to continue: lock, view, proposal and votes of this node. */
export function tellPosition(draft: Draft, to: number, itsView = 0): void {
  const { head, toView } = draft.state
  update(draft, { toldAtMs: new Map(draft.state.toldAtMs).set(to, draft.nowMs) })
  offerLock(draft, to)
  const change = { height: head.number, view: toView, hash: head.hash }
  draft.effects.push({
    type: 'sendViewChange',
    change,
    to,
    ...(itsView < toView && { withProof: true }),
  })
  proposeAgain(draft, to)
  voteAgain(draft, to)
}

/** Repeats messages after a period without progress. They may have been lost while there was no connection. */
export function repeatPosition(draft: Draft): void {
  const { head, toView, isLeaderFailed, committee } = draft.state
  update(draft, { repeatedAtMs: draft.nowMs })
  if (isLeaderFailed) {
    const change = { height: head.number, view: toView, hash: head.hash }
    draft.effects.push({ type: 'sendViewChange', change, to: undefined })
  }
  const signed = new Set(votesForRound(draft.state, 'sign').map(({ index }) => index))
  for (const index of committee.working) {
    if (index !== committee.self && !signed.has(index)) proposeAgain(draft, index)
  }
  voteAgain(draft, undefined)
}

/** Sends the complete proposal, because the receiver may have lost its pool too. */
function proposeAgain(draft: Draft, to: number): void {
  const { round, committee, links, view } = draft.state
  const { proposal } = round ?? {}
  if (round?.index !== committee.self || links.get(to)?.isUp !== true) return
  if (proposal?.block === undefined) return
  const height = consensusHeight(draft.state)
  const whole = { ...proposal, block: proposal.block }
  draft.effects.push({ type: 'propose', height, view, proposal: whole, isAgain: true, to })
}

function voteAgain(draft: Draft, to: number | undefined): void {
  const { round } = draft.state
  const { execution } = round ?? {}
  if (round === undefined || execution === undefined || round.stage === 'failed') return
  draft.effects.push({ type: 'sendSign', vote: execution.sign, isAgain: true, to })
  if (!round.isCommitSent) return
  draft.effects.push({
    type: 'sendCommit',
    isAgain: true,
    to,
    height: consensusHeight(draft.state),
    view: round.view,
    executedHash: execution.hash,
    bond: execution.bonds.commit,
    signature: execution.sign.signature,
  })
}
