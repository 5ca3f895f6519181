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
export * from '@bcos-ts/test-core/internal'
