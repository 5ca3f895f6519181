/**
 * Locks, and the proofs that let a node replace a lock (README, "Locks that can be proven").
 * @module
 */
import { refusesLockProof } from './checks.ts'
import { type Draft, update } from './draft.ts'
import {
  consensusHeight,
  type Lock,
  type LockProofEvent,
  type PbftState,
  type Round,
} from './state.ts'
import { votesForRound } from './votes.ts'

/** The lock that results from a quorum of sign votes for the executed round. */
export function lockOf(state: PbftState, round: Round): Lock | undefined {
  const { execution, proposal } = round
  if (execution === undefined || proposal.block === undefined) return undefined
  const counted = votesForRound(state, 'sign')
  const { quorum } = state.committee
  if (counted.length < quorum) return undefined
  const bound = counted.filter((vote) => vote.bond !== undefined)
  const isProvable = bound.length >= quorum
  return {
    view: round.view,
    proposal: { ...proposal, block: proposal.block },
    executedHash: execution.hash,
    signs: (isProvable ? bound : counted).slice(0, quorum),
    isProvable,
  }
}

/** Adds the effect that persists the votes of the current state. */
export function persistVotes(draft: Draft): void {
  const { view, voted, lock } = draft.state
  const height = consensusHeight(draft.state)
  const signed = voted?.view === view ? voted.hash : undefined
  draft.effects.push({ type: 'persist', votes: { height, view, signed, lock } })
}

/** Sends this node's lock to a sealer that may not have it. */
export function offerLock(draft: Draft, to: number): void {
  const { lock, committee } = draft.state
  if (lock === undefined || !lock.isProvable || to === committee.self) return
  draft.effects.push({ type: 'sendLockProof', to, height: consensusHeight(draft.state), lock })
}

/**
 * Handles a lock proof. That of a later quorum replaces this node's lock, and that of an earlier one is answered with this node's lock.
 * Returns `true` when the lock changed.
 */
export function onLockProof(draft: Draft, event: LockProofEvent): boolean {
  const { state } = draft
  const { lock, from } = event
  const place = { height: lock.proposal.header.number, view: lock.view }
  if (refusesLockProof(state, place) !== undefined) return false
  if (state.lock !== undefined && lock.view < state.lock.view) {
    offerLock(draft, from)
    return false
  }
  update(draft, { lock, round: roundUnder(lock, state.round) })
  persistVotes(draft)
  return true
}

/**
 * The round after a new lock. A later quorum for another proposal proves that this node's proposal was never committed, so this node leaves
 * its round.
 */
function roundUnder(lock: Lock, round: Round | undefined): Round | undefined {
  const isOvertaken = round?.isCommitSent === true && round.proposal.hash !== lock.proposal.hash
  return isOvertaken ? { ...round, stage: 'failed', isCommitSent: false } : round
}
