/**
 * The quorum of a group, the sealer and signers of a block, and the votes that prove its commit. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { NO_SEALER } from '../block.ts'
export { maxFaulty, quorumOf } from '../quorum.ts'
export {
  boundedSignatures,
  byIndex,
  byRecoveredKey,
  bySearch,
  countSigners,
  toleratingCpp,
} from '../signers.ts'
export {
  bindingFor,
  bindingOf,
  boundTimestamp,
  type VoteBinding,
  voteBinding,
} from '../votes/binding.ts'
export { type CommitProof, isCommitProof } from '../votes/commit-proof.ts'
export {
  BODY_ITEMS,
  encodeSignedFields,
  readBody,
  SEALERS_MAX,
  type SignedBody,
  verifiesBody,
  VIEW_BYTES,
} from '../votes/signed-body.ts'
export { safeInteger, unwrap } from '../votes/unwrap.ts'
