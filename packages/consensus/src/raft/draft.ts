import type { Common } from './messages.ts'
import type { Chance, RaftEffect, RaftState } from './state.ts'
import { FAILED_TERMS_MAX } from './timing.ts'

/** A mutable state during one step. */
export interface RaftDraft extends Chance {
  state: RaftState
  readonly effects: RaftEffect[]
}

export function update(draft: RaftDraft, change: Partial<RaftState>): void {
  draft.state = { ...draft.state, ...change }
}

export function isMajority(
  { quorum, committee }: RaftState,
  members: ReadonlySet<number>,
): boolean {
  return [...members].filter((index) => committee.working.includes(index)).length >= quorum
}

/** Persists this term or a higher one, with the vote in it. */
export function enterTerm(draft: RaftDraft, term: number, votedFor: number | undefined): void {
  const { failedTerms = 0 } = draft.state
  const isNew = term > draft.state.term
  update(draft, { term, votedFor })
  if (isNew) update(draft, { beat: 0, failedTerms: Math.min(failedTerms + 1, FAILED_TERMS_MAX) })
  persist(draft)
}

/** Persists term and vote before anything is sent. */
export function persist(draft: RaftDraft): void {
  const { term, votedFor, entry } = draft.state
  draft.effects.push({ type: 'persist', record: { term, votedFor, entry } })
}

/** Common fields of all messages. */
export function common({ committee, term, head }: RaftState): Common {
  return { index: committee.self, term, height: head.number, blockHash: head.hash }
}
