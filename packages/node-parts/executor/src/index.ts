/**
 * Executes blocks of a BCOS chain. The caller chooses virtual machine, storage and native contracts.
 * @module
 */
/** Re-exported from `protocol`, which computes all roots of a block. */
export { receiptsRoot } from '@bcos-ts/protocol'
export { createBlockExecutor } from './execute-block.ts'
export type { LanePool } from './parallel/lane-pool.ts'
export { runLaneJob } from './parallel/lane-runner.ts'
export { leastGas } from './ethereum/least-gas.ts'
export { inspect } from './inspect/inspect.ts'
export { createInspector } from './inspect/inspector.ts'
export type { EthereumParameters } from './world.ts'
