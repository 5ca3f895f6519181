/**
 * Counts what a block costs the working sealers of an rPBFT group without faults, on the shipping engine, pool and
 * synchronisation.
 * @module
 */
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import { createSimulatedSuite, SimulatedCluster } from '@bcos-ts/testing/simulator'
import { workersAt } from '../src/model/epoch.ts'
import { identitiesOf } from '../src/model/identity.ts'
import type { ModelMessage } from '../src/model/message.ts'
import { ModelNode } from '../src/model/node.ts'
import { rpbftOn } from '../src/model/other-engines.ts'
import { modelTransaction } from '../src/model/transaction.ts'

const EPOCH = { workers: 4, blocks: 10 }
const BLOCKS = 20
const CLIENT_PAUSE_MS = 50
/** All nodes greet each other at their start. That is not counted. */
const START_MS = 1500

/** Means for one block and one working sealer. `steps` are messages and timers that the node handles. */
type Cost = Record<
  'messagesSent' | 'messagesReceived' | 'bytesSent' | 'bytesReceived' | 'signatureChecks' | 'steps',
  number
>

/** `medianLag` is the number of blocks that a node lacks when the first one has the last block. */
export async function committeeCost(size: number): Promise<{ cost: Cost; medianLag: number }> {
  const plain = createSimulatedSuite()
  const identities = identitiesOf(size, plain)
  const sealers = identities.map(({ nodeId }) => nodeId)
  const cost: Cost = {
    messagesSent: 0,
    messagesReceived: 0,
    bytesSent: 0,
    bytesReceived: 0,
    signatureChecks: 0,
    steps: 0,
  }
  let height = 0
  const count = (node: number, what: keyof Cost, amount = 1): void => {
    if (cluster.world.nowMs() < START_MS) return
    if (workersAt(height, sealers, EPOCH).includes(sealers[node]!))
      cost[what] += amount / BLOCKS / EPOCH.workers
  }
  const suiteOf = (node: number): CryptoSuite => ({
    ...plain,
    verify: (...args) => (count(node, 'signatureChecks'), plain.verify(...args)),
    recover: (...args) => (count(node, 'signatureChecks'), plain.recover(...args)),
  })
  const cluster = new SimulatedCluster<ModelMessage, ModelNode>({
    seed: 1,
    size,
    createNode: (environment) => {
      const { index, timers, prng } = environment
      const after: typeof timers.after = (delayMs, run) =>
        timers.after(delayMs, () => {
          count(index, 'steps')
          run()
        })
      return new ModelNode({
        environment: { ...environment, timers: { after } },
        identities,
        suite: suiteOf(index),
        epoch: EPOCH,
        membering: (at) => ({ sealers, workingSealers: workersAt(at, sealers, EPOCH) }),
        companion: 'shipping',
        createEngine: (host) => rpbftOn(host, prng, {}),
        onCommitted: ({ header }) => (height = Math.max(height, header.number)),
        onFailure: (error) => {
          throw error
        },
      })
    },
  })
  cluster.network.watch(({ from, to, message }) => {
    const bytes = message.kind === 'p2p' ? message.payload.length : 0
    count(from, 'messagesSent')
    count(from, 'bytesSent', bytes)
    count(to, 'messagesReceived')
    count(to, 'bytesReceived', bytes)
    count(to, 'steps')
  })
  cluster.startAll()
  await cluster.world.run(START_MS)
  const isDone = (): boolean => height >= BLOCKS
  for (let nonce = 1; !isDone(); nonce++) {
    if (nonce > 100 * BLOCKS) throw new Error(`the group stopped at block ${height}`)
    cluster.node(cluster.prng.between(0, size) | 0)?.submit(modelTransaction(nonce, plain))
    await cluster.world.runUntil(isDone, cluster.world.nowMs() + CLIENT_PAUSE_MS)
  }
  const lags = cluster.nodes().map(({ chain }) => height - chain.height())
  return { cost, medianLag: lags.toSorted((a, b) => a - b)[size >> 1]! }
}
