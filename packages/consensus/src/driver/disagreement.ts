/**
 * Tells the pool of a proposal for which sealers have signed different results (protocol/defective-transactions §3).
 * @module
 */
import { voteBinding } from '../pbft/binding.ts'
import { differingVotes, largestAgreement } from '../pbft/split-votes.ts'
import type { PbftState } from '../pbft/state.ts'
import type { PbftHost } from './host.ts'
import type { CommitteeRotation } from './variant.ts'

/** Call this with the last state of a view that has ended without a commit. */
export function reportDisagreement(
  state: PbftState,
  { pool, suite }: Pick<PbftHost, 'pool' | 'suite'>,
  rotation: CommitteeRotation | undefined,
): void {
  const { round, committee } = state
  const block = round?.proposal.block
  if (round === undefined || block === undefined) return
  // Only the binding shows that a vote is for the same proposal. A leader may have sent each sealer another one.
  const differing = differingVotes(state).filter(
    ({ hash, bond }) =>
      bond === voteBinding('sign', { proposal: round.proposal.hash, executed: hash }, suite),
  )
  // If a quorum agrees on another result, this node is the one that differs.
  if (differing.length === 0 || largestAgreement(state) >= committee.quorum) return
  // A due rotation is in every proposal, so no transaction would ever be alone with it counted.
  const suspects = block.transactions.filter(
    (one, at) => at > 0 || rotation?.isOfSealer?.(one) !== true,
  )
  if (suspects.length > 0)
    pool.suspects?.noteDisagreement(suspects, differing.length > committee.maxFaulty)
}
