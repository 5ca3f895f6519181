/**
 * Follows a chain of 2.x from a trusted block, without trusting the nodes that are asked, and verifies that
 * transactions and receipts are in its blocks. For Node and browsers.
 * @module
 */
export {
  ChainFollower,
  type ChainFollowerInit,
  type HeaderSource,
  type HeaderWish,
  type SignedHeader,
} from './chain-follower.ts'
export { lightErrorGuide } from './error-guide.ts'
export {
  InvalidTrustError,
  LightClientError,
  type LightErrorCode,
  NotFinalError,
  NotLinkedError,
  OldHeaderError,
  SealersReplacedError,
  type SignatureCount,
  TooFewSignaturesError,
} from './errors.ts'
export { isIncluded } from './inclusion.ts'
export {
  type HeadersEvent,
  type LightClientConfig,
  type LightClientEffect,
  type LightClientState,
  type LightClientTransition,
  step,
} from './step.ts'
export { signersOf, type TrustLevel } from './signers.ts'
export { requireSignedBlocks, type TrustedBlock, trustedBlock } from './trusted-block.ts'
