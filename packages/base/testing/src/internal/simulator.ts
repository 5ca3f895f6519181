/**
 * `@bcos-ts/testing/simulator`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../simulator/index.ts'
export type { DiskOptions } from '../simulator/disk.ts'
export { type FaultProfile, faultsEndMs, MIXED_FAULTS } from '../simulator/faults.ts'
export { HEALTHY_LINKS } from '../simulator/network.ts'
export type { SeedFailure } from '../simulator/run-seeds.ts'
export { NO_SKEW, type Skew, SkewedClock } from '../simulator/world.ts'
