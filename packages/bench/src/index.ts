/**
 * Sends load to a new or a running chain, and measures it.
 * @module
 */
export { bench, type BenchInit, type BenchResult } from './bench.ts'
export type { ChannelSenderInit, ChannelTarget, ReceiptSender } from './channel-sender.ts'
export { HIDDEN_WORKLOAD } from './hidden-workload.ts'
export type { Measurement, ThreadTime } from './measurement.ts'
export { printResult } from './print-result.ts'
export type { LoadPlan } from './run.ts'
export { type BenchChain, ownChain, runningChain } from './target.ts'
export { WORKLOADS } from './workload.ts'
export type { Workload } from './workload-types.ts'
