/** Programs in the style of earlier releases. The type check is part of each test. */
import {
  createBlockCommitter,
  createPeerClock,
  createSynchronizer,
  createTxPool,
  type PeerClock,
} from '@bcos-ts/ledger'
import type { NodeId } from '@bcos-ts/protocol'
import { expect, it } from 'vitest'
import { CHAIN_ID, GROUP_ID, openTestChain, suite, testEngine, testNodes } from './chain-kit.ts'
import { SimHub } from './sim-network.ts'
import { SimGroup } from './sim-node.ts'
import { World } from './world.ts'

it('gives the synchronizer a peer clock without `offsetMs`', async () => {
  const world = new World()
  const group = new SimGroup(new SimHub(world), testNodes(2))
  const heard = new Set<NodeId>()
  const peerClock: PeerClock = {
    nowMs: () => world.nowMs(),
    observe: (peer) => void heard.add(peer),
    forget: (peer) => void heard.delete(peer),
  }
  const { store, executor } = await openTestChain(group.sealers)
  const shared = { suite, chain: store, clock: world, timers: world }
  const pool = createTxPool({ chainId: CHAIN_ID, groupId: GROUP_ID }, shared)
  const sync = createSynchronizer(
    { groupId: GROUP_ID },
    {
      ...shared,
      executor,
      pool,
      committer: createBlockCommitter({ chain: store, pool, onCommitted: () => {} }),
      consensus: testEngine(store),
      network: group.hub.join(group.identity(0).id),
      peerClock,
    },
  )
  await sync.start()
  const peer = await group.start(1)
  await world.pass(1000)
  expect([...heard]).toEqual([peer.id])
  await peer.stop()
  await sync.stop()
})

it('reads `offsetMs` of the peer clock that it gets', () => {
  const clock = createPeerClock({ nowMs: () => 1000 })
  clock.observe('a', 1250)
  expect(clock.offsetMs()).toBe(250)
})
