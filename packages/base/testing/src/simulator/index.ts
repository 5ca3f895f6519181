/**
 * A world with a seed: virtual time, a bad network, disks that lose power, nodes that crash and come back.
 *
 * @example
 * ```ts
 * import { injectFaults, SimulatedCluster } from '@bcos-ts/testing/simulator'
 *
 * const cluster = new SimulatedCluster({ seed: 7, size: 4, createNode: (environment) => new MyNode(environment) })
 * cluster.startAll()
 * injectFaults(cluster, { prng: cluster.prng.fork(), untilMs: 30_000 })
 * await cluster.world.run(120_000)
 * ```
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
export { type FaultPlan, type FaultyCluster, injectFaults } from './faults.ts'
export { SimulatedNetwork } from './network.ts'
export { Prng } from './prng.ts'
export { runSeeds, type SeedFailure, type SeedReport, type SeedRun } from './run-seeds.ts'
export { drawIdleMs, drawSite, progressBoundMs, type Site, transferMs } from './site.ts'
export { type MessageKind, type TriedGroup, trySlowMembers } from './slow-member.ts'
export { createSimulatedSuite } from './suite.ts'
export { World } from './world.ts'
