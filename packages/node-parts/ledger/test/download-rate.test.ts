// @module-tag long
import { sleep } from '@bcos-ts/common/internal'
import { testNodes, transaction } from '@bcos-ts/fixtures/ledger/chain-kit'
import { SimHub, type Wires } from '@bcos-ts/fixtures/ledger/sim-network'
import { heightOf, SimGroup, type SimNode } from '@bcos-ts/fixtures/ledger/sim-node'
import { decodeSyncPacket, encodeSyncPacket } from '@bcos-ts/ledger/internal'
import type { NodeId } from '@bcos-ts/protocol'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import { describe, expect, it } from 'vitest'
import { World } from './world.ts'

const BYTES_PER_MS_AT_10_MBIT = 1250
const DELAY_MS = 50
const STEP_MS = 5
/** The late node adds blocks three times as fast as its link brings them. */
const ADDED_BYTES_PER_MS = 3 * BYTES_PER_MS_AT_10_MBIT
/** As with TLS, a receiver notices a message only when its first record is complete. */
const RECORD_BYTES = 16_384

interface Scene {
  /** The sizes of the missed blocks. */
  readonly blocks: readonly number[]
  /** The rate at which each peer can send. */
  readonly uplinks: readonly number[]
  /** Whether the peers answer a request with one packet, as C++ nodes do. */
  readonly isCpp?: boolean
}

interface Transfer {
  readonly bytes: number
  arrived: number
  readonly arrive: () => void
}

/** The peers share the link of the late node equally, as far as their own links allow. */
function wiresTo(late: NodeId, uplinks: ReadonlyMap<NodeId, number>, world: World): Wires {
  const queues = new Map([...uplinks.keys()].map((peer) => [peer, [] as Transfer[]]))
  const slowestFirst = [...uplinks].toSorted((a, b) => a[1] - b[1])
  const step = (): void => {
    let free = BYTES_PER_MS_AT_10_MBIT * STEP_MS
    const busy = slowestFirst.filter(([peer]) => queues.get(peer)!.length > 0)
    for (const [index, [peer, rate]] of busy.entries()) {
      const queue = queues.get(peer)!
      const share = Math.min(rate * STEP_MS, free / (busy.length - index))
      free -= share
      if ((queue[0]!.arrived += share) >= queue[0]!.bytes) queue.shift()!.arrive()
    }
    world.after(STEP_MS, step)
  }
  step()
  return {
    carry({ from, to, message: { payload } }, arrive) {
      const transfer = { bytes: payload.length, arrived: 0, arrive }
      world.after(DELAY_MS, to === late ? () => queues.get(from)!.push(transfer) : arrive)
    },
    isArriving: (from, to) => to === late && (queues.get(from)?.[0]?.arrived ?? 0) >= RECORD_BYTES,
  }
}

/** Lets the peers answer each request at once with one packet. */
function answerLikeCpp(hub: SimHub, peers: readonly SimNode[]): void {
  hub.tamper = (message, from, to) => {
    const packet = decodeSyncPacket(message.payload)
    if (packet.type !== 'blocksRequest') return message
    const { store } = peers.find(({ id }) => id === to)!.chain
    const blocks = Array.from({ length: packet.count }, (_, i) =>
      store.encodedBlock(packet.from + i)!,
    )
    const payload = encodeSyncPacket({ type: 'blocks', blocks })
    hub.world.after(DELAY_MS, () => hub.send(to, from, { ...message, payload }))
    return undefined
  }
}

/** The share of its link that the missed blocks fill until the late node has them all, and how often they were sent. */
async function catchUp({ blocks, uplinks, isCpp = false }: Scene) {
  const world = new World(7)
  const hub = new SimHub(world)
  const group = new SimGroup(hub, testNodes(4))
  const peers: SimNode[] = []
  for (const index of uplinks.keys()) peers.push(await group.start(index))
  for (const size of blocks) await group.mine(peers, [transaction({ data: new Uint8Array(size) })])
  await world.pass(1000)
  const sizeOf = (number: number): number => peers[0]!.chain.store.encodedBlock(number)!.length
  const missed = blocks.reduce((sum, _, index) => sum + sizeOf(index + 1), 0)

  const rates = new Map(peers.map(({ id }, index) => [id, uplinks[index]!]))
  hub.wires = wiresTo(group.identity(3).id, rates, world)
  if (isCpp) answerLikeCpp(hub, peers)
  const storage: TableStorage = createMemoryStorage()
  const commit = storage.commit.bind(storage)
  storage.commit = async (batch) => {
    const last = storage.committedBlock()
    if (last !== undefined) await sleep(world, sizeOf(last + 1) / ADDED_BYTES_PER_MS)
    return commit(batch)
  }
  const startMs = world.nowMs()
  const late = await group.start(3, { storage })
  await world.passUntil(() => heightOf(late) === blocks.length, 120_000)
  const ms = world.nowMs() - startMs
  await world.pass(10_000)
  const got = hub.log.filter(({ to }) => to === late.id)
  const copies = got.reduce((sum, { message }) => sum + message.payload.length, 0) / missed
  return { share: missed / ms / BYTES_PER_MS_AT_10_MBIT, copies }
}

const times = (count: number, value: number): number[] => Array.from({ length: count }, () => value)
const LARGE = times(24, 500_000)
const ONE = times(1, BYTES_PER_MS_AT_10_MBIT)
const THREE = times(3, BYTES_PER_MS_AT_10_MBIT)

describe('a node that has missed 12 MB, on 10 Mbit/s and 100 ms', () => {
  it.each<[string, number, Scene]>([
    ['large blocks', 0.9, { blocks: LARGE, uplinks: THREE }],
    ['large blocks from C++ nodes', 0.9, { blocks: LARGE, uplinks: THREE, isCpp: true }],
    ['large blocks from one C++ node', 0.9, { blocks: LARGE, uplinks: ONE, isCpp: true }],
    ['small blocks from one peer', 0.9, { blocks: times(600, 20_000), uplinks: ONE }],
    ['small, then large blocks', 0.85, { blocks: [...times(40, 100), ...LARGE], uplinks: THREE }],
    ['with a slow peer', 0.8, { blocks: times(120, 100_000), uplinks: THREE.with(2, 40) }],
  ])('%s: uses more than %d of the link, and gets each block once', async (_, least, scene) => {
    const { share, copies } = await catchUp(scene)
    expect(share).toBeGreaterThan(least)
    expect(copies).toBeLessThan(1.05)
  })
})
