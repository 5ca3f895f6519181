/**
 * Executes blocks of a BCOS chain. The caller chooses virtual machine, storage and native contracts.
 * @module
 */
/** Re-exported from `protocol`, which computes all roots of a block. */
export { receiptsRoot } from '@bcos-ts/protocol'
export { callAt } from './execute-call.ts'
export { createBlockExecutor, type ExecutorComponents } from './execute-block.ts'
export {
  CallsWaitError,
  CallTooLargeError,
  CallTooLongError,
  EngineNeedsExtensionError,
  ExecutorError,
  type ExecutorErrorCode,
  InvalidBlockError,
  NoHistoryError,
  TraceTooLargeError,
  OlderPartError,
  UnsafeTransactionError,
  WorkLimitError,
  WrongParentError,
} from './errors.ts'
export type { LaneJob, LanePool, LaneWork } from './parallel/lane-pool.ts'
export { type LaneComponents, runLaneJob } from './parallel/lane-runner.ts'
export type { Overhead } from './parallel/lane-policy.ts'
export type { ParallelInit } from './parallel/parallel-execution.ts'
export type { Profile } from './parallel/profile.ts'
export type { WorldComponents, WorldPlace } from './open-world.ts'
export { intrinsicGas } from './execute-transaction.ts'
export type { EthereumParameters } from './world.ts'
export { assertMachine } from './ethereum/open-extension.ts'
export { leastGas } from './ethereum/least-gas.ts'
export { executorErrorGuide } from './error-guide.ts'
export { inspect, type Inspection, type InspectionResult } from './inspect/inspect.ts'
export { createInspector, type InspectorInit } from './inspect/inspector.ts'
export { applyOverride } from './inspect/simulate.ts'
export type { InspectionSource } from './inspect/source.ts'
