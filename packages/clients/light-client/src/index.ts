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
export { isIncluded } from './inclusion.ts'
export {
  type HeadersEvent,
  type LightClientConfig,
  type LightClientState,
  type LightClientTransition,
  step,
} from './step.ts'
export { requireSignedBlocks, type TrustedBlock, trustedBlock } from './trusted-block.ts'
