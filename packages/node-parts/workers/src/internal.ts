/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export * from './index.ts'
export { type BatchingExecutor, withProofBatches } from './proofs/block-proofs.ts'
export type { ClaimsOf, ProofClaim, ProofVerifier } from './proofs/claims.ts'
export { createProofThread } from './proofs/proof-thread.ts'
export type { CallsInit, CallsParts, InspectedChain } from './calls/open-calls.ts'
export { workersErrorGuide } from './error-guide.ts'
export type { AboutNode, GroupOwner, GroupThread } from './group/messages.ts'
export type { GroupHost, GroupThreadData, OpenedGroup } from './group/serve-group.ts'
export { serviceOfGroups } from './group/service-of-groups.ts'
export { laneClocks } from './lanes/lane-clocks.ts'
export type { InspectingLane, LaneThreadData } from './lanes/lane.ts'
export type { ThreadLanesInit } from './lanes/thread-lanes.ts'
export type { OldRows } from './lanes/inspected-state.ts'
