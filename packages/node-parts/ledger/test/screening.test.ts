/** Screening at a node that lacks a block or a contract (protocol/shares §8). */
import { assert, fromHex } from '@bcos-ts/common'
import { executeWithinLimit } from '@bcos-ts/consensus/internal'
import {
  GROUP_ID,
  membershipChange,
  propose,
  testNodes,
  transaction,
} from '@bcos-ts/fixtures/ledger/chain-kit'
import { SimHub } from '@bcos-ts/fixtures/ledger/sim-network'
import {
  heightOf,
  SimGroup,
  type SimNode,
  type SimNodeInit,
} from '@bcos-ts/fixtures/ledger/sim-node'
import { decodeSyncPacket, encodeSyncPacket, type SyncPacket } from '@bcos-ts/ledger/internal'
import type { NodeId, Transaction } from '@bcos-ts/protocol'
import { type P2pMessage, protocolIdOf } from '@bcos-ts/protocol/ports'
import { describe, expect, it } from 'vitest'
import { World } from './world.ts'

/** Calls a native contract without data. */
const FATAL = '6000 6000 6000 6000 6000 611003 5a f1 00'
const HARMLESS = '00'
/** Calls the address in its data. */
const FORWARDER = '6000 6000 6004 6000 6000 6000 35 5a f1 00'
/** The same after the check that Solidity makes. */
const CHECKING_FORWARDER = `6000 35 3b 6008 57 00 5b ${FORWARDER}`
/** A call with five bytes sets a flag. Other calls are fatal if the instruction `test` makes the flag true. */
const switched = (test: string): string =>
  `36 6004 14 600d 57 6001 6000 55 00 5b 6000 54 ${test} 6016 57 00 5b ${FATAL}`
const [FATAL_AFTER_SETTING, FATAL_BEFORE_SETTING] = [switched('5b'), switched('15')]
const NO_CONTRACT = 'aa'.repeat(20)

const call = (to: string, data: Uint8Array = new Uint8Array(4)): Transaction =>
  transaction({ to, data })
const setting = (to: string): Transaction => call(to, new Uint8Array(5))
const forwarded = (by: string, to: string): Transaction => call(by, fromHex(to.padStart(64, '0')))

function creation(spaced: string): Transaction {
  const code = spaced.replaceAll(' ', '')
  const length = (code.length / 2).toString(16).padStart(2, '0')
  return transaction({ to: undefined, data: fromHex(`60${length}80600b6000396000f3${code}`) })
}

type Change = (packet: SyncPacket, from: NodeId) => SyncPacket | undefined

/** Four sealers and a fifth node. The test watches one of them, whose incoming messages it can hold up or change. */
class Scene {
  readonly world = new World(5)
  readonly hub = new SimHub(this.world)
  readonly group = new SimGroup(this.hub, testNodes(5), 4)
  readonly cppIds = new Set([2, 3].map((index) => this.group.identity(index).id))
  node!: SimNode
  others: SimNode[] = []
  change: Change = (packet) => packet
  #heldUp: [P2pMessage, NodeId][] | undefined

  static async start({ watched = 0, hasCpp = true } = {}): Promise<Scene> {
    const scene = new Scene()
    const { group, hub, world } = scene
    if (!hasCpp) scene.cppIds.clear()
    hub.tamper = (message, from, to) => scene.#carry(message, from, to)
    scene.node = await group.start(watched)
    for (const index of [0, 1, 2, 3].filter((one) => one !== watched))
      scene.others.push(await group.start(index, scene.#initOf(index)))
    if (watched === 4) await scene.mineAll(membershipChange(scene.node.id, 'observer'))
    await world.pass(4000)
    hub.log.length = 0
    return scene
  }

  /** The stand-ins for C++ nodes screen nothing. */
  #initOf(index: number): SimNodeInit {
    return this.cppIds.has(this.group.identity(index).id)
      ? { options: { hasCppMembers: false } }
      : {}
  }

  #carry(message: P2pMessage, from: NodeId, to: NodeId): P2pMessage | undefined {
    const sent = decodeSyncPacket(message.payload)
    const asCpp = this.cppIds.has(from) ? this.#asCpp(sent) : sent
    const isWatched = to === this.node?.id
    const packet = isWatched ? this.change(asCpp, from) : asCpp
    const carried = packet && { ...message, payload: encodeSyncPacket(packet) }
    if (carried === undefined || !isWatched || this.#heldUp === undefined) return carried
    return void this.#heldUp.push([carried, from])
  }

  /** A C++ node does not mark its status, and sends block 0 when it is asked for it. */
  #asCpp(packet: SyncPacket): SyncPacket {
    if (packet.type === 'status')
      return { ...packet, status: { ...packet.status, timeMs: packet.status.timeMs + 1 } }
    if (packet.type !== 'blocks' || packet.blocks.length > 0) return packet
    return { ...packet, blocks: [this.node.chain.store.encodedBlock(0)!] }
  }

  holdUp(): void {
    this.#heldUp = []
  }

  deliver(): void {
    const messages = this.#heldUp ?? []
    this.#heldUp = undefined
    for (const [message, from] of messages) this.node.network.deliver(message, from)
  }

  /** A block that the watched node must download. */
  mine(...transactions: readonly Transaction[]): Promise<void> {
    return this.group.mine(this.others, transactions)
  }

  mineAll(...transactions: readonly Transaction[]): Promise<void> {
    return this.group.mine([...this.others, this.node], transactions)
  }

  /** The address that a creation gets in the next block. */
  addressOf(one: Transaction): string {
    const { executor, store } = this.others[0]!.chain
    return executor.execute(propose(store, [one])).block.receipts[0]!.contractAddress
  }

  async deploy(code: string, { isMissed = false } = {}): Promise<string> {
    const one = creation(code)
    const address = this.addressOf(one)
    await (isMissed ? this.mine(one) : this.mineAll(one))
    return address
  }

  submit(one: Transaction): Transaction {
    const { status, reason } = this.node.pool.submit(one)
    assert(status === 0, reason)
    return one
  }

  hasLeft({ hashText }: Transaction): boolean {
    return this.others.some(({ pool }) => pool.has(hashText))
  }

  /** What has become of a transaction after this time. */
  async fateOf(one: Transaction, afterMs: number): Promise<string> {
    await this.world.pass(afterMs)
    if (this.hasLeft(one)) return 'passed on'
    return this.node.pool.workRefusalOf(one.hashText)?.hazard ?? 'held'
  }

  /** As the watched node does when it leads. Returns what it has taken from its pool. */
  tryOwnBlock(): readonly Transaction[] {
    const { pool, chain } = this.node
    const taken = pool.fetch(9, new Set())
    const parts = { executor: chain.executor, pool }
    executeWithinLimit(propose(chain.store, taken), parts, {})
    return taken
  }
}

/** Each makes a call whose effect depends on a block that the watched node misses. */
const MISSED: Record<string, (scene: Scene) => Promise<Transaction>> = {
  'a new contract': async (scene) => call(await scene.deploy(FATAL, { isMissed: true })),
  'a new contract, by an inner call': async (scene) =>
    forwarded(await scene.deploy(FORWARDER), await scene.deploy(FATAL, { isMissed: true })),
  'a contract whose state has changed': async (scene) => {
    const address = await scene.deploy(FATAL_AFTER_SETTING)
    await scene.mine(setting(address))
    return call(address)
  },
  'a contract that is 15 blocks ahead': async (scene) => {
    for (let count = 0; count < 14; count++) await scene.mine()
    return call(await scene.deploy(FATAL, { isMissed: true }))
  },
}

describe.each([
  ['a sealer', 0],
  ['an observer', 4],
])('%s that lacks a block', (_, watched) => {
  it.each(Object.keys(MISSED))('and has not heard of it refuses the call of %s', async (name) => {
    const scene = await Scene.start({ watched })
    scene.holdUp()
    const fatal = scene.submit(await MISSED[name]!(scene))
    expect(await scene.fateOf(fatal, 4000)).toBe('held')
    scene.deliver()
    expect(await scene.fateOf(fatal, 3000)).toBe('endsCppNodes')
  })

  it('and knows it waits for as long as the download takes', async () => {
    const scene = await Scene.start({ watched })
    const address = await scene.deploy(FATAL_AFTER_SETTING)
    const { length } = scene.node.chain.store.encodedBlock(0)!
    scene.change = (packet) =>
      packet.type === 'blocks' && packet.blocks.some((one) => one.length > length)
        ? undefined
        : packet
    await scene.mine(setting(address))
    const fatal = scene.submit(call(address))
    expect(await scene.fateOf(fatal, 31_000)).toBe('held')
    expect(
      scene.node.log.filter(({ message }) => message.startsWith('Transactions wait')),
    ).toHaveLength(1)
    scene.change = (packet) => packet
    await scene.world.passUntil(() => heightOf(scene.node) === heightOf(scene.others[0]!), 200_000)
    expect(await scene.fateOf(fatal, 1000)).toBe('endsCppNodes')
  })

  it('does not refuse a call that the block has made safe', async () => {
    const scene = await Scene.start({ watched })
    const address = await scene.deploy(FATAL_BEFORE_SETTING)
    await scene.mine(setting(address))
    expect(await scene.fateOf(scene.submit(call(address)), 3000)).toBe('passed on')
  })
})

describe('a sealer that lacks a block', () => {
  it('waits for it when only one peer has it', async () => {
    const scene = await Scene.start()
    const address = await scene.deploy(FATAL_AFTER_SETTING)
    await scene.group.mine(scene.others.slice(-1), [setting(address)])
    expect(await scene.fateOf(scene.submit(call(address)), 3000)).toBe('endsCppNodes')
  })

  it('leaves a call that fails in its own proposal out, and does not cancel it', async () => {
    const scene = await Scene.start()
    const address = await scene.deploy(FATAL_BEFORE_SETTING)
    scene.holdUp()
    await scene.mine(setting(address))
    const safe = scene.submit(call(address))
    expect([scene.tryOwnBlock(), scene.tryOwnBlock()]).toEqual([[safe], []])
    scene.deliver()
    expect(await scene.fateOf(safe, 3000)).toBe('passed on')
    expect(scene.tryOwnBlock()).toEqual([safe])
  })

  it('does not send a held call to a peer that asks for it', async () => {
    const scene = await Scene.start()
    const fatal = scene.submit(call(await scene.deploy(FATAL, { isMissed: true })))
    const payload = encodeSyncPacket({ type: 'transactionsRequest', hashes: [fatal.hashText] })
    const request = { protocolId: protocolIdOf(GROUP_ID, 9), packetType: 0, payload }
    scene.node.network.deliver(request, scene.others[2]!.id)
    expect(await scene.fateOf(fatal, 3000)).toBe('endsCppNodes')
  })

  it('screens a call of a failed proposal before it announces it', async () => {
    const scene = await Scene.start()
    const [fatal, harmless] = [call(await scene.deploy(FATAL)), call(await scene.deploy(HARMLESS))]
    for (const one of [fatal, harmless]) scene.node.pool.import(one, scene.others[0]!.id)
    expect([await scene.fateOf(fatal, 20_000), await scene.fateOf(harmless, 0)]).toEqual([
      'endsCppNodes',
      'passed on',
    ])
  })

  it.each([{ hasCppMembers: true }, {}])('has just started with %o', async (options) => {
    const scene = await Scene.start()
    const address = await scene.deploy(FATAL_AFTER_SETTING)
    await scene.node.stop()
    await scene.mine(setting(address))
    scene.hub.partition((id) => id === scene.node.id)
    scene.node = await scene.group.start(0, { storage: scene.node.chain.storage, options })
    const fatal = scene.submit(call(address))
    expect(await scene.fateOf(fatal, 20_000)).toBe('held')
    scene.hub.partition(() => false)
    expect(await scene.fateOf(fatal, 3000)).toBe('endsCppNodes')
  })
})

describe('a call of an address without a contract', () => {
  it.each([
    ['directly', undefined],
    ['by an inner call', FORWARDER],
    ['after a check for code', CHECKING_FORWARDER],
  ])('%s waits for a creation that is under way', async (_, forwarder) => {
    const scene = await Scene.start()
    const by = forwarder && (await scene.deploy(forwarder))
    const pending = creation(FATAL)
    const address = scene.addressOf(pending)
    const fatal = scene.submit(by === undefined ? call(address) : forwarded(by, address))
    await scene.world.pass(100)
    scene.others[2]!.pool.submit(pending)
    expect(await scene.fateOf(fatal, 8000)).toBe('held')
    await scene.mineAll(pending)
    expect(await scene.fateOf(fatal, 100)).toBe('endsCppNodes')
  })

  it.each([
    ['a sealer', 0, 1200],
    ['an observer', 4, 2800],
  ])('is passed on by %s when none comes', async (_, watched, withinMs) => {
    const scene = await Scene.start({ watched })
    const calls = Array.from({ length: 20 }, () => scene.submit(call(NO_CONTRACT)))
    await scene.world.pass(withinMs)
    expect(calls.filter((one) => !scene.hasLeft(one))).toEqual([])
  })

  it('is passed on although an earlier transaction gets no block', async () => {
    const scene = await Scene.start()
    scene.others[2]!.pool.submit(creation(HARMLESS))
    expect(await scene.fateOf(scene.submit(call(NO_CONTRACT)), 12_000)).toBe('passed on')
  })
})

describe('honest calls', () => {
  /** Sends a call every 100 ms, and returns the time that each has needed to leave the node. */
  async function delaysOf(scene: Scene, count: number, between = async () => {}) {
    const address = await scene.deploy(HARMLESS)
    const delays: number[] = []
    const waiting = new Map<Transaction, number>()
    for (let step = 0; delays.length < count && step < 10 * count; step++) {
      await between()
      if (step < count) waiting.set(scene.submit(call(address)), scene.world.nowMs())
      await scene.world.pass(100)
      for (const [one, sinceMs] of waiting)
        if (scene.hasLeft(one) && waiting.delete(one)) delays.push(scene.world.nowMs() - sinceMs)
    }
    expect(delays).toHaveLength(count)
    return delays
  }

  it('leave a node that is always behind', async () => {
    const scene = await Scene.start()
    const delays = await delaysOf(scene, 30, async () => {
      await scene.mine()
      expect(heightOf(scene.node)).toBeLessThan(heightOf(scene.others[0]!))
    })
    expect(Math.max(...delays)).toBeLessThanOrEqual(500)
  })

  const inflated = (packet: SyncPacket): SyncPacket =>
    packet.type === 'status' ? { ...packet, status: { ...packet.status, number: 1e9 } } : packet

  it.each([
    ['lies about its height', inflated, 3200],
    ['is connected, but silent', () => undefined, 1200],
  ])('are delayed only once by a sealer that %s', async (_, change, firstMs) => {
    const scene = await Scene.start()
    scene.change = (packet, from) => (from === scene.others[0]!.id ? change(packet) : packet)
    const delays = await delaysOf(scene, 60)
    expect(Math.max(...delays)).toBeLessThanOrEqual(firstMs)
    expect(Math.max(...delays.slice(35))).toBe(100)
  })

  it('leave a node whose peers do not answer its question, as older releases do', async () => {
    const scene = await Scene.start()
    scene.change = (packet) => (packet.type === 'blocks' ? undefined : packet)
    expect(Math.max(...(await delaysOf(scene, 10)))).toBeLessThanOrEqual(5000)
  })

  it('leave at once, and no peer is asked, in a group without C++ members', async () => {
    const scene = await Scene.start({ hasCpp: false })
    await scene.world.pass(20_000)
    expect(await scene.fateOf(scene.submit(call(NO_CONTRACT)), 20)).toBe('passed on')
    const types = scene.hub.log.map(({ message }) => decodeSyncPacket(message.payload).type)
    expect(types).not.toContain('blocksRequest')
  })
})
