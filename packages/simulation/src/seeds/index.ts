/**
 * Runs many seeds, in one process or several, and prints progress and results: the work of `bcos-ts simulate`.
 * @module
 */
export { printSummary } from './print-summary.ts'
export { runSeeds } from './run-seeds.ts'
export { serveSeeds } from './serve-seeds.ts'
export { jobsOf, seedOf, seedsOf, settingOf, type SimulateOptions } from './setting.ts'
export { traceSeed } from './trace-seed.ts'
