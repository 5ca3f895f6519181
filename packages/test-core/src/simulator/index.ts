/**
 * What `@bcos-ts/testing/simulator` exports.
 * @module
 */
export {
  type ClusterInit,
  type NodeDisk,
  type NodeEnvironment,
  SimulatedCluster,
  type SimulatedNode,
} from './cluster.ts'
export { CopyCounter } from './copies.ts'
export { type DiskOptions, SimulatedDisk } from './disk.ts'
export {
  type FaultKind,
  type FaultPlan,
  type FaultProfile,
  faultsEndMs,
  type FaultyCluster,
  injectFaults,
  MIXED_FAULTS,
} from './faults.ts'
export {
  type Delivery,
  HEALTHY_LINKS,
  type LinkFaults,
  type Links,
  type Sent,
  SimulatedNetwork,
} from './network.ts'
export { Prng } from './prng.ts'
export { runSeeds, type SeedFailure, type SeedReport, type SeedRun } from './run-seeds.ts'
export { drawIdleMs, drawSite, progressBoundMs, type Site, transferMs } from './site.ts'
export { createSimulatedSuite, simulatedHash } from './suite.ts'
export { NO_SKEW, type Skew, SkewedClock, World, type WorldInit } from './world.ts'
