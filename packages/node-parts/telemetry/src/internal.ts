/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export * from './index.ts'
export { healthProbes } from './health-probes.ts'
export { type Machine, samplesOfMachine } from './metrics/machine-samples.ts'
export { samplesOfHealth } from './metrics/samples.ts'
export { StallWatch } from './stall-watch.ts'
export type { KeptFiles } from './log/old-files.ts'
export type { Span } from './spans.ts'
