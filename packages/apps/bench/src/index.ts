/**
 * Sends load to a new or a running chain, and measures it.
 * @module
 */
export { bench } from './bench.ts'
export type { ChannelTarget } from './channel-sender.ts'
export { HIDDEN_WORKLOAD } from './hidden-workload.ts'
export { printResult } from './print-result.ts'
export { ownChain, runningChain } from './target.ts'
export { WORKLOADS } from './workload.ts'
export type { Workload } from './workload-types.ts'
