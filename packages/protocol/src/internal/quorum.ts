/**
 * The quorum of a group, and the signers of a block. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { maxFaulty, quorumOf } from '../quorum.ts'
export {
  boundedSignatures,
  byIndex,
  byRecoveredKey,
  bySearch,
  countSigners,
  toleratingCpp,
} from '../signers.ts'
