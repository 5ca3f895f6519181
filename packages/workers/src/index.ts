/**
 * Work of a node on other threads: lanes of parallel execution, long calls, and whole groups. The node provides the
 * program of the threads, and decides which parts run there.
 * @module
 */
export {
  type CallsInit,
  type CallsParts,
  type InspectedChain,
  type Inspecting,
  openCalls,
  openInspector,
} from './calls/open-calls.ts'
export type { InspectedState, OldRows } from './lanes/inspected-state.ts'
export { workersErrorGuide } from './error-guide.ts'
export type { AboutNode, GroupOwner, GroupThread } from './group/messages.ts'
export {
  type GroupHost,
  type GroupThreadData,
  type OpenedGroup,
  serveGroup,
  type ServeGroupInit,
} from './group/serve-group.ts'
export { serviceOfGroups } from './group/service-of-groups.ts'
export {
  WorkerGroup,
  type WorkerGroupComponents,
  type WorkerGroupInit,
} from './group/worker-group.ts'
export { laneClocks } from './lanes/lane-clocks.ts'
export type { Lane, LaneThreadData } from './lanes/lane.ts'
export { type LaneInit, openLane } from './lanes/open-lane.ts'
export { createThreadLanes, type ThreadLanesInit } from './lanes/thread-lanes.ts'
export { type BatchingExecutor, withProofBatches } from './proofs/block-proofs.ts'
export type { ClaimSource, ProofClaim, ProofVerifier } from './proofs/claims.ts'
export { createProofThread, type ProofThreadInit } from './proofs/proof-thread.ts'
