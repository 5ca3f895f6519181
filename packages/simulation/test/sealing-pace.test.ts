import { type PbftOptions, PbftPacketType } from '@bcos-ts/consensus'
import { P2pModule, protocolIdOf } from '@bcos-ts/protocol/ports'
import { createSimulatedSuite, HEALTHY_LINKS, SimulatedCluster } from '@bcos-ts/testing/simulator'
import { describe, expect, it } from 'vitest'
import { identitiesOf } from '../src/model/identity.ts'
import type { ModelMessage } from '../src/model/message.ts'
import { ModelNode } from '../src/model/node.ts'
import { modelTransaction } from '../src/model/transaction.ts'

const SIZE = 4
const ONE_MS = { min: 1, max: 1 }

/** Four shipping nodes without faults, a millisecond apart. */
async function startGroup(options: Partial<PbftOptions>) {
  const suite = createSimulatedSuite()
  const identities = identitiesOf(SIZE, suite)
  const sealers = identities.map(({ nodeId }) => nodeId)
  const cluster = new SimulatedCluster<ModelMessage, ModelNode>({
    seed: 1,
    size: SIZE,
    disks: sealers.map(() => ({ latencyMs: ONE_MS })),
    createNode: (environment) =>
      new ModelNode({
        environment,
        identities,
        suite,
        options,
        membering: () => ({ sealers }),
        companion: 'shipping',
        onCommitted: () => {},
        onFailure: (error) => expect.unreachable(error.message),
      }),
  })
  const { world, network } = cluster
  network.setFaults({ ...HEALTHY_LINKS, delayMs: ONE_MS })
  const pass = (ms: number) => world.run(world.nowMs() + ms)
  cluster.startAll()
  await pass(2500)
  let nonce = 0
  const submit = (index: number) => {
    const transaction = modelTransaction(++nonce, suite)
    const node = cluster.node(index)!
    node.submit(transaction)
    return () => !node.companion.isWaiting(transaction)
  }
  /** Median time to the receipt for a client that sends one transaction after the other. */
  const latencyMs = async (): Promise<number> => {
    const times: number[] = []
    while (times.length < 9) {
      const fromMs = world.nowMs()
      await world.runUntil(submit(0), fromMs + 5000)
      times.push(world.nowMs() - fromMs)
    }
    return times.toSorted((a, b) => a - b)[4]!
  }
  return { network, pass, submit, latencyMs, height: () => cluster.node(0)!.chain.height() }
}

describe('the time between blocks', () => {
  it('is short in a quiet group, unless the operator has set it', async () => {
    expect(await (await startGroup({ isPaceAutomatic: true })).latencyMs()).toBeLessThan(50)
    expect(await (await startGroup({})).latencyMs()).toBeGreaterThan(500)
  })

  it('is the whole time at 100 transactions a second, and no proposal overtakes them', async () => {
    const group = await startGroup({ isPaceAutomatic: true })
    let requests = 0
    group.network.watch(({ message }) => {
      const isPbft =
        message.kind === 'p2p' && message.protocolId === protocolIdOf(1, P2pModule.pbft)
      if (isPbft && message.packetType === PbftPacketType.requestTransactions) requests++
    })
    for (let sent = 0; sent < 300; sent++) {
      group.submit(sent % SIZE)
      await group.pass(10)
    }
    expect(group.height()).toBeLessThanOrEqual(7)
    expect(requests).toBe(0)
  })
})
