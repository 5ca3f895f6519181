/**
 * Counts votes by their signer, not by their bytes (protocol/pbft §13, W4).
 * @module
 */
import { isBesideCpp } from './cpp-sealers.ts'
import type { VoteKind } from './messages.ts'
import type { Execution, HeightVotes, PbftState, Vote } from './state.ts'

const NO_VOTES: HeightVotes = { sign: new Map(), commit: new Map() }

function votesAt(state: PbftState, height: number): HeightVotes {
  return state.votes.get(height) ?? NO_VOTES
}

/** The stored vote of a sealer, if any. */
export function voteOf(
  state: PbftState,
  kind: VoteKind,
  vote: { readonly height: number; readonly index: number },
): Vote | undefined {
  return votesAt(state, vote.height)[kind].get(vote.index)
}

/** Stores one vote per kind, sealer and height, so that the number of sealers limits memory. */
export function withVote(state: PbftState, kind: VoteKind, vote: Vote): PbftState['votes'] {
  const ofHeight = votesAt(state, vote.height)
  const ofKind = new Map(ofHeight[kind]).set(vote.index, vote)
  return new Map(state.votes).set(vote.height, { ...ofHeight, [kind]: ofKind })
}

/** Whether a vote counts for this execution. A bound vote counts only for the kind and the proposal that it was bound to. */
export function isForExecution(vote: Vote, kind: VoteKind, execution: Execution): boolean {
  const isBoundElsewhere = vote.bond !== undefined && vote.bond !== execution.bonds[kind]
  return vote.hash === execution.hash && !isBoundElsewhere
}

/** The votes that count for the executed proposal of the current view, ascending by index. */
export function votesForRound(state: PbftState, kind: VoteKind): Vote[] {
  const { round } = state
  const { self } = state.committee
  const execution = round?.execution
  if (round === undefined || execution === undefined) return []
  const counted: Vote[] = []
  for (const vote of votesAt(state, state.head.number + 1)[kind].values()) {
    if (vote.view !== round.view || !isForExecution(vote, kind, execution)) continue
    if (vote.bond !== undefined || vote.index === self || isBesideCpp(state)) counted.push(vote)
  }
  return counted.toSorted((a, b) => a.index - b.index)
}

/** Removes votes of lower views at the current height. */
export function votesFromView(state: PbftState, view: number): PbftState['votes'] {
  const height = state.head.number + 1
  const { sign, commit } = votesAt(state, height)
  const current = (votes: ReadonlyMap<number, Vote>) =>
    new Map([...votes].filter(([, vote]) => vote.view >= view))
  return new Map(state.votes).set(height, { sign: current(sign), commit: current(commit) })
}

/** Removes committed heights. */
export function votesAbove(state: PbftState, committed: number): PbftState['votes'] {
  return new Map([...state.votes].filter(([height]) => height > committed))
}
