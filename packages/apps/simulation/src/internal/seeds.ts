/**
 * `@bcos-ts/simulation/seeds`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../seeds/index.ts'
export { printSummary } from '../seeds/print-summary.ts'
export { serveSeeds } from '../seeds/serve-seeds.ts'
export { jobsOf, seedOf, seedsOf, settingOf, type SimulateOptions } from '../seeds/setting.ts'
export { traceSeed } from '../seeds/trace-seed.ts'
