/**
 * The quorum of a group, and the sealer and signers of a block. For the other packages of bcos-ts; it can change in any release.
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
