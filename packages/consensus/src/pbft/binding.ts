/**
 * The bindings of the messages of PBFT. `votes/binding.ts` of the package `protocol` explains them, and has those of votes.
 * @module
 */
import type { HashText } from '@bcos-ts/protocol'
import { bindingFor, type VoteBinding } from '@bcos-ts/protocol/internal/quorum'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'

export {
  bindingOf,
  boundTimestamp,
  type VoteBinding,
  voteBinding,
} from '@bcos-ts/protocol/internal/quorum'

/** The binding of a prepare for this proposal. */
export function prepareBinding(proposal: HashText, suite: CryptoSuite): VoteBinding {
  return bindingFor('prepare', [proposal], suite)
}

/** The binding of a view change on top of this block. */
export function viewChangeBinding(headHash: HashText, suite: CryptoSuite): VoteBinding {
  return bindingFor('view-change', [headHash], suite)
}
