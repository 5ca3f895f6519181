/**
 * `@bcos-ts/bench`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export type { BenchInit, BenchResult } from './bench.ts'
export type { ChannelSenderInit, ReceiptSender } from './channel-sender.ts'
export type { Measurement } from './measurement.ts'
export { type LoadPlan, runBench } from './run.ts'
export type { BenchChain, OwnChainInit } from './target.ts'
export { BENCH_SOURCE } from './contracts.ts'
export { HttpConnection } from './http-connection.ts'
export { type MemoryChainProcess, startMemoryChainProcess } from './memory-chain-process.ts'
export { useOf } from './processes.ts'
export type { BatchOutcome } from './rpc-sender.ts'
export { threadsOf, type ThreadUse } from './threads.ts'
export type { SignedCall } from './transaction-source.ts'
