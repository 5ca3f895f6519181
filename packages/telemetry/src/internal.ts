/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export { healthProbes } from './health-probes.ts'
export { type Machine, samplesOfMachine } from './metrics/machine-samples.ts'
export { samplesOfHealth } from './metrics/samples.ts'
export { StallWatch } from './stall-watch.ts'
