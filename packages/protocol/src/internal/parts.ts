/**
 * The parts of a node as its own packages use them. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { InvalidOptionError } from '../errors.ts'
export { answerByText, localEntrance } from '../complete/local-entrance.ts'
export {
  type CompleteTables,
  completeTables,
  type CompleteTable,
  completeTable,
  type CompleteMeter,
  completeMeter,
  type CompleteAccounts,
  completeAccounts,
  type CompleteSession,
  completeSession,
  type CompletePrecompiled,
  completePrecompiled,
  type CompleteTracer,
  completeTracer,
} from '../complete/execution-parts.ts'
export {
  type CompletePool,
  completePool,
  checksProposals,
  dropsForWork,
  type CompleteSync,
  completeSync,
  type CompleteNetwork,
  completeNetwork,
  type CompleteChain,
  completeChain,
  type CompleteBlockCheck,
  completeBlockCheck,
  type CompleteExecutor,
  completeExecutor,
} from '../complete/group-parts.ts'
export {
  type CompleteInspector,
  completeInspector,
  type CompleteGroup,
  completeGroup,
  type CompleteNode,
  type MonitoredNode,
  completeNode,
} from '../complete/services.ts'
export {
  type CompleteSnapshot,
  completeSnapshot,
  type CompleteReports,
  completeReports,
} from '../complete/storage-parts.ts'
export type { StandaloneContract, StandaloneHost } from '../ports/standalone-contracts.ts'
export { forwarding } from '../complete/with-defaults.ts'
export { namesTransaction } from '../work-errors.ts'
export { cppSealersOf, dropUnsent, isHeadInDoubt } from '../complete/cpp-sealers.ts'
export { TransferWait } from '../transfer-wait.ts'
