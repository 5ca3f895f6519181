/**
 * Handles blocks with signatures of a quorum that may never have been committed (`SyncedBlockEvidence` explains the
 * reason). Such a block waits for evidence: the blocks of other peers at this height, its successor, or a proof of a
 * node that committed it. After a time limit it is accepted anyway, because the only node that committed it may have
 * failed, and then no other block exists.
 * @module
 */
import type { HashText, NodeId } from '@bcos-ts/protocol'
import type { Moment } from '../group-view.ts'
import { newShard } from './download.ts'
import {
  type Applying,
  type BlockCandidate,
  type BlockSyncEffect,
  type BlockSyncState,
  type BlockSyncTransition,
  type CommitEvidence,
  type Shard,
  SHARDS_MAX,
  type Undecided,
} from './state.ts'
import { type Source, sources } from './trust.ts'

/**
 * Interval at which peers are asked for a proof that a block was committed. Only bcos-ts peers can
 * answer. The request is repeated, because some peers are recognised as bcos-ts only by their first
 * votes.
 */
const ASK_AGAIN_MS = 200
/** Maximum size of a proof, enough for commit votes of thousands of sealers. */
const PROOF_BYTES_MAX = 1_048_576

/**
 * Stores a peer's proof that the next block was committed. Only one proof per peer is kept, and
 * only for the block hash that this peer has announced.
 */
export function noteProof(
  state: BlockSyncState,
  {
    from,
    hash,
    proof,
  }: { readonly from: NodeId; readonly hash: HashText; readonly proof: Uint8Array },
): BlockSyncState {
  const { proofs, claims } = state
  const isWanted = claims.get(from) === hash && !proofs.has(from)
  if (!isWanted || proof.length > PROOF_BYTES_MAX) return state
  return { ...state, proofs: new Map(proofs).set(from, proof) }
}

// Deciding whether the next block has enough evidence that it was committed.

export function collectEvidence(
  { head, queue, claims, proofs }: BlockSyncState,
  { hash }: BlockCandidate,
): CommitEvidence {
  let latest: Uint8Array | undefined
  for (const [from, proof] of proofs) if (claims.get(from) === hash) latest = proof
  return { claims, next: queue.get(head.number + 2), proof: latest }
}

/**
 * Whether another attempt to import a block must wait. That is so if the last attempt lacked
 * evidence that the block was committed, no new evidence has arrived, and the time limit has not
 * passed.
 */
export function isHeldBack(
  state: BlockSyncState,
  candidate: BlockCandidate,
  moment: Moment,
): boolean {
  const { undecided } = state
  if (undecided?.hash !== candidate.hash) return false
  const { claims, next, proof } = collectEvidence(state, candidate)
  const { tried } = undecided
  const isNews = claims !== tried.claims || next !== tried.next || proof !== tried.proof
  return !isNews && !isOverdue(state, candidate, moment)
}

/**
 * Whether a signed block is now accepted without evidence that it was committed. Its time limit
 * must have passed, and every peer that is further ahead must have said which block it has at this
 * height.
 */
export function isOverdue(
  state: BlockSyncState,
  { hash, number }: BlockCandidate,
  { nowMs, needsEvidence }: Moment,
): boolean {
  const { undecided, claims, options } = state
  if (undecided?.hash !== hash || needsEvidence === true) return false
  if (nowMs < undecided.sinceMs + options.undecidedWaitMs) return false
  return sources(state, nowMs).every(
    ({ peer, latest }) => latest.number <= number || claims.has(peer),
  )
}

/** Puts a block back into the queue after its import has found too little evidence that it was committed. */
export function onUndecided(
  state: BlockSyncState,
  applying: Applying | undefined,
  { nowMs }: Moment,
): BlockSyncTransition {
  if (applying === undefined) return { state, effects: [] }
  const { candidate, evidence: tried } = applying
  const { number, hash, bytes } = candidate
  // The block is no longer needed, because consensus has committed one of this height in the
  // meantime.
  if (number !== state.head.number + 1) return { state, effects: [] }
  const isKnown = state.undecided?.hash === hash
  const undecided: Undecided =
    state.undecided !== undefined && isKnown
      ? { ...state.undecided, tried }
      : { hash, sinceMs: nowMs, tried, askedAtMs: Number.NEGATIVE_INFINITY }
  const effects = isKnown ? [] : [reportUndecided(candidate, false)]
  if (state.queue.has(number)) return { state: { ...state, undecided }, effects }
  const queue = new Map(state.queue).set(number, candidate)
  const queueBytes = state.queueBytes + bytes.length
  return { state: { ...state, undecided, queue, queueBytes }, effects }
}

export function reportUndecided(
  { number, hash, from }: BlockCandidate,
  late: boolean,
): BlockSyncEffect {
  const report = {
    type: 'undecided',
    point: { number, hash },
    peer: from,
    isOverdue: late,
  } as const
  return { type: 'report', report }
}

// Asking peers for evidence that the next block was committed.

/**
 * Requests a proof that the next block was committed from every peer that has announced that
 * block's hash.
 */
export function requestProofs(state: BlockSyncState, { nowMs }: Moment): BlockSyncTransition {
  const { undecided, claims, proofs } = state
  if (undecided === undefined || nowMs < undecided.askedAtMs + ASK_AGAIN_MS) {
    return { state, effects: [] }
  }
  const { hash } = undecided
  const to = [...claims.keys()].filter((id) => claims.get(id) === hash && !proofs.has(id))
  const asked: BlockSyncState = { ...state, undecided: { ...undecided, askedAtMs: nowMs } }
  return { state: asked, effects: to.length === 0 ? [] : [{ type: 'requestProof', to, hash }] }
}

/**
 * While it is uncertain whether the next block was committed, asks the peers that are ahead which
 * block they have at that height. This is needed when the following block does not settle the
 * question, for example after a large change of sealers, or when one of the blocks is malicious.
 */
export function requestOpinions(
  state: BlockSyncState,
  found: readonly Source[],
  moment: Moment,
): BlockSyncTransition {
  const { undecided, claims, head } = state
  if (undecided?.tried.next === undefined) return { state, effects: [] }
  const number = head.number + 1
  const busy = new Set(state.shards.map(({ peer }) => peer))
  const shards: Shard[] = [...state.shards]
  const effects: BlockSyncEffect[] = []
  for (const { peer, latest } of found) {
    if (shards.length >= SHARDS_MAX) break
    if (latest.number <= number || claims.has(peer) || busy.has(peer)) continue
    shards.push(newShard(state, { peer, first: number, last: number }, moment))
    effects.push({ type: 'requestBlocks', to: peer, from: number, count: 1 })
  }
  return { state: effects.length === 0 ? state : { ...state, shards }, effects }
}
