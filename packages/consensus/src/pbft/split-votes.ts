/**
 * Recognises a round whose sign votes are for different results (protocol/defective-transactions §3).
 * @module
 */
import type { HashText } from '@bcos-ts/protocol'
import { consensusHeight, type PbftState, type Vote } from './state.ts'

function signsOfView(state: PbftState): readonly Vote[] {
  const signs = state.votes.get(consensusHeight(state))?.sign.values() ?? []
  return [...signs].filter(({ view }) => view === state.view)
}

/** The sign votes of this view for another result than that of this node, while this node has no quorum for its own. */
export function differingVotes(state: PbftState): readonly Vote[] {
  const { round } = state
  if (round?.stage !== 'executed' || round.isCommitSent) return []
  return signsOfView(state).filter(({ hash }) => hash !== round.execution?.hash)
}

/** The most sign votes that one result has in this view. */
export function largestAgreement(state: PbftState): number {
  const counts = new Map<HashText, number>()
  for (const { hash } of signsOfView(state)) counts.set(hash, (counts.get(hash) ?? 0) + 1)
  return Math.max(0, ...counts.values())
}

/**
 * Whether sign votes differ, and no result gets a quorum even with all connected sealers that have not voted yet. Such a view need not
 * wait for its timeout.
 */
export function isSplit(state: PbftState): boolean {
  if (differingVotes(state).length === 0) return false
  const { committee, links } = state
  const voters = new Set(signsOfView(state).map(({ index }) => index))
  const awaited = committee.working.filter(
    (index) => !voters.has(index) && links.get(index)?.isUp !== false,
  )
  return largestAgreement(state) + awaited.length < committee.quorum
}
