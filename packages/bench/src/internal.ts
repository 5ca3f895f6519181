/**
 * `@bcos-ts/bench`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export type { BenchInit, BenchResult } from './bench.ts'
export type { ChannelSenderInit, ReceiptSender } from './channel-sender.ts'
export type { Measurement } from './measurement.ts'
export type { LoadPlan } from './run.ts'
export type { BenchChain } from './target.ts'
