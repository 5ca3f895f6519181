/**
 * Decides which messages are relevant. Each check returns a reason to refuse. The driver runs the checks before it
 * verifies signatures, and the protocol step runs them again.
 * @module
 */
import { toHex } from '@bcos-ts/common'
import { leaderOf } from '../committee.ts'
import type { SignedBody, VoteKind } from './messages.ts'
import { isEmpty, type PbftState, type Prepare, type ViewChange } from './state.ts'
import { CATCH_UP_AFTER_MS, TELL_EVERY_MS } from './timing.ts'
import { voteOf } from './votes.ts'

/** Messages up to this many heights ahead are kept, because this node may be one commit late. */
export const HEIGHTS_AHEAD = 2
/** Prepares for views up to this many rounds of all leaders ahead are kept. */
const VIEW_ROUNDS_AHEAD = 2

/** The result of checking a message. With `later`, it may become valid when view, height or lock change. */
export type Verdict =
  | { readonly type: 'good' }
  | { readonly type: 'later' }
  | { readonly type: 'bad'; readonly reason: string }

const GOOD: Verdict = { type: 'good' }
const LATER: Verdict = { type: 'later' }
const bad = (reason: string): Verdict => ({ type: 'bad', reason })

function isWorking(state: PbftState, index: number): boolean {
  return state.committee.working.includes(index)
}

/** Checks a prepare by its numbers alone, without lock and signatures (protocol/pbft §5 step 1). */
export function judgePlace(
  state: PbftState,
  prepare: Pick<Prepare, 'height' | 'view' | 'index'> & { readonly hash: string },
  deferUpTo: number,
): Verdict {
  const { committee, head, round } = state
  const { height, view, index, hash } = prepare
  if (round?.proposal.hash === hash && round.view >= view) return bad('known')
  if (height <= deferUpTo) return bad('synchronisation delivers this block')
  if (height <= head.number) return bad('committed height')
  const isNextHeight = height === head.number + 1
  if (isNextHeight && view < state.view) return bad('earlier view')
  if (index === committee.self) return bad('own prepare')
  if (index !== leaderOf(committee, view, height - 1)) return bad('not from the leader')
  if (!isNextHeight || view > state.view) return judgeFuture(state, prepare)
  if (round !== undefined) return bad('second proposal of a view')
  return GOOD
}

/**
 * Checks a prepare of a later view or height. One is kept per sealer and height, because each must be decoded and
 * verified.
 */
function judgeFuture(
  state: PbftState,
  { height, view, index }: Pick<Prepare, 'height' | 'view' | 'index'>,
): Verdict {
  const { head, committee, future } = state
  const isNextHeight = height === head.number + 1
  const viewMax = (isNextHeight ? state.view : 0) + VIEW_ROUNDS_AHEAD * committee.working.length
  if (height > head.number + 1 + HEIGHTS_AHEAD || view > viewMax) return bad('too far ahead')
  const kept = future.find((one) => one.height === height && one.index === index)
  return kept !== undefined && kept.view >= view ? bad('known') : LATER
}

/** Checks a prepare with valid signatures against the current state. */
export function judgePrepare(state: PbftState, prepare: Prepare): Verdict {
  const { committee, head, lock, voted } = state
  const { height, view, index, signer, proposal } = prepare
  if (committee.sealers[index] !== signer) return bad('the committee has changed')
  const place = judgePlace(
    { ...state, future: [] },
    { height, view, index, hash: proposal.hash },
    -1,
  )
  if (place.type !== 'good') return place
  const { header } = proposal
  if (header.number !== height) return bad('block of another height')
  if (toHex(header.parentHash) !== head.hash) return bad('does not extend this chain')
  // An empty proposal gets no votes, so the lock does not apply to it. Only an empty proposal is refused during a view
  // change: one with transactions is accepted until the view ends.
  if (isEmpty(proposal)) return state.isLeaderFailed ? bad('a view change is in progress') : GOOD
  if (!isSealerList(state, header.sealerList)) return bad('different list of sealers')
  if (!isWorking(state, Number(header.sealer))) return bad('its sealer is unknown')
  if (voted?.view === view && voted.hash !== proposal.hash) return bad('voted for another')
  return lock !== undefined && lock.proposal.hash !== proposal.hash ? LATER : GOOD
}

function isSealerList(state: PbftState, list: readonly string[]): boolean {
  const { workingIds } = state.committee
  return list.length === workingIds.length && list.every((id, i) => id === workingIds[i])
}

/** Reason to refuse a vote permanently, or `undefined` (protocol/pbft §5, incoming sign and commit). */
export function refusesVote(
  state: PbftState,
  kind: VoteKind,
  vote: Pick<SignedBody, 'height' | 'view' | 'index'>,
  deferUpTo: number,
): string | undefined {
  const { committee, head } = state
  const { height, view, index } = vote
  if (index === committee.self) return 'own vote'
  if (!isWorking(state, index)) return 'the sender is not a working sealer'
  if (height <= deferUpTo) return 'synchronisation delivers this block'
  if (height <= head.number) return 'committed height'
  if (height > head.number + 1 + HEIGHTS_AHEAD) return 'too far ahead'
  if (height === head.number + 1 && view < state.view) return 'earlier view'
  const kept = voteOf(state, kind, vote)
  return kept !== undefined && kept.view >= view ? 'known' : undefined
}

/**
 * Whether a sealer that asks for a view directly is late and needs an answer (protocol/pbft §7). The rate is limited:
 * otherwise two nodes that both consider the other late would answer each other forever.
 */
export function isBehind(
  state: PbftState,
  { from, change }: { readonly from: number; readonly change: ViewChange },
  nowMs: number,
): boolean {
  if (change.height !== state.head.number || change.hash !== state.head.hash) return false
  if (nowMs - (state.toldAtMs.get(from) ?? -Infinity) < TELL_EVERY_MS) return false
  if (change.view + 1 < state.toView || change.view < state.view) return true
  return change.view === state.view && nowMs - state.lastConsensusMs >= CATCH_UP_AFTER_MS
}

/**
 * Whether a sealer has only now reached this height, and may have missed this node's open request. No request is for view 0, so that one
 * tells a position, as a sealer does that begins to work in rPBFT. The answer has a higher view, so it causes no further one.
 */
export function hasMissedRequest({ head, view, toView }: PbftState, change: ViewChange): boolean {
  return (
    change.view === 0 && toView > view && change.height === head.number && change.hash === head.hash
  )
}

/** Reason to ignore a view change, or `undefined`. */
export function refusesViewChange(
  state: PbftState,
  index: number,
  change: ViewChange,
): string | undefined {
  const { committee, head } = state
  if (index === committee.self) return 'own view change'
  if (!isWorking(state, index)) return 'the sender is not a working sealer'
  if (change.height < head.number) return 'committed height'
  if (change.height > head.number + HEIGHTS_AHEAD) return 'too far ahead'
  if (change.height === head.number && change.hash !== head.hash) return 'another chain'
  if (change.height === head.number && change.view <= state.view) return 'earlier view'
  const kept = state.viewChanges.get(index)
  return kept !== undefined && !isNewer(change, kept) ? 'known' : undefined
}

function isNewer(one: ViewChange, other: ViewChange): boolean {
  return one.height > other.height || (one.height === other.height && one.view > other.view)
}

/**
 * Reason to ignore a lock proof, or `undefined`. A useful proof raises this node's lock, or shows that its sender needs
 * this node's newer proof.
 */
export function refusesLockProof(
  state: PbftState,
  proof: { readonly height: number; readonly view: number },
): string | undefined {
  if (proof.height !== state.head.number + 1) return 'another height'
  return proof.view === state.lock?.view ? 'known' : undefined
}
