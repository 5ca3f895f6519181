import { concatBytes, fromUtf8, utf8 } from '@bcos-ts/common/internal'
import { messageLike, typeOf } from '@bcos-ts/fixtures/consensus/orderer/group'
import { decodeList, encodeBytes, encodeList } from '@bcos-ts/protocol/internal'
import {
  createSimulatedSuite,
  injectFaults,
  type NodeEnvironment,
  SimulatedCluster,
} from '@bcos-ts/testing/simulator'
import { describe, expect, it } from 'vitest'
import { createOrderer, type OrdererInit, type OrdererStore } from '../../src/index.ts'
import { OrdererMessage } from '../../src/ordering/messages.ts'
import {
  boundTimestamp,
  decodeBody,
  decodeEnvelope,
  encodeBody,
  encodeEnvelope,
  encodeSignedFields,
  PacketId,
} from '../../src/pbft/index.ts'

const suite = createSimulatedSuite()
const KEYS = [1, 2, 3, 4].map((byte) => suite.keyPair(new Uint8Array(32).fill(byte)))

const initOf = (self: number): OrdererInit => ({
  members: KEYS.map(({ publicKey }) => publicKey),
  self,
  store: 'memory',
  hash: suite.hash,
  sign: (digest) => suite.sign(digest, KEYS[self]!),
  verify: (...claim) => suite.verify(...claim),
  send: () => {},
  deliver: () => {},
})

type WithStore = OrdererInit & { readonly store: OrdererStore }
type Change = (init: WithStore) => Partial<OrdererInit>

function createMember(environment: NodeEnvironment<Uint8Array>, change: Change, disk: Disk) {
  const { index, clock, timers, prng, network } = environment
  const log: string[] = []
  const failures: Error[] = []
  const init: WithStore = {
    ...initOf(index),
    send: (to, message) => network.send(to, message),
    deliver: (value, position) => void (log[position] = fromUtf8(value)),
    store: {
      get: (key) => disk.get(key),
      // A crashed member's timers never fire.
      put: (key, value) =>
        new Promise((resolve) => timers.after(2, () => resolve(void disk.set(key, value)))),
    },
    clock,
    timers,
    random: prng,
    onFailure: (error) => failures.push(error),
  }
  const orderer = createOrderer({ ...init, ...change(init) })
  network.onMessage((message, from) => orderer.receive(message, from))
  return { orderer, log, failures, start: () => orderer.start() }
}

type Disk = Map<string, Uint8Array>

function startGroup(change: Change = () => ({}), seed = 1) {
  const disks = KEYS.map((): Disk => new Map())
  const cluster = new SimulatedCluster({
    seed,
    size: KEYS.length,
    createNode: (environment: NodeEnvironment<Uint8Array>) =>
      createMember(environment, change, disks[environment.index]!),
  })
  cluster.startAll()
  const submit = (member: number, text: string) => cluster.node(member)?.orderer.submit(utf8(text))
  const logs = () => cluster.nodes().map(({ log }) => log)
  /** Submits values one after the other, so that each has a batch of its own. */
  const order = async (member: number, ...texts: string[]): Promise<void> => {
    for (const text of texts) {
      submit(member, text)
      await cluster.world.pass(5000)
    }
  }
  return { cluster, disks, submit, logs, order }
}

describe('an orderer', () => {
  it('delivers the values of all members once, equal ones too, in one order', async () => {
    const { cluster, submit, logs } = startGroup()
    const texts = ['a', 'a', '', 'b', 'c', 'd']
    for (const [i, text] of texts.entries()) submit(i % 4, text)
    await cluster.world.pass(5000)
    const [first = []] = logs()
    expect(first.toSorted()).toEqual(texts.toSorted())
    expect(logs()).toEqual([first, first, first, first])
  })

  it('continues without one member, which catches up later, and not without two', async () => {
    const { cluster, order, logs } = startGroup()
    await order(0, 'a')
    cluster.crash(1)
    await order(0, 'b', 'c', 'd', 'e')
    cluster.crash(2)
    await order(0, 'f')
    expect(logs().map((log) => log.join(''))).toEqual(['abcde', 'abcde'])
    cluster.start(1)
    await cluster.world.pass(15_000)
    expect(logs().map((log) => log.join(''))).toEqual(['abcdef', 'abcdef', 'abcdef'])
  })

  it.each([1, 2])('agrees despite losses, partitions and crashes, seed %i', async (seed) => {
    const seen: string[] = []
    const conflicts: number[] = []
    const { cluster, submit, order, logs } = startGroup(
      (init) => ({
        deliver: (value, position) => {
          if ((seen[position] ??= fromUtf8(value)) !== fromUtf8(value)) conflicts.push(position)
          init.deliver(value, position)
        },
      }),
      seed,
    )
    injectFaults(cluster, { prng: cluster.prng.fork(), untilMs: 20_000 })
    for (let i = 0; i < 40; i++) {
      submit(i % 4, `v${i}`)
      await cluster.world.pass(500)
    }
    await cluster.world.pass(30_000)
    await order(0, 'last')
    expect(conflicts).toEqual([])
    expect(seen).toContain('last')
    expect(new Set(seen).size).toBe(seen.length)
    expect(logs()).toEqual([seen, seen, seen, seen])
  })

  it('orders no invalid value, whoever proposes it', async () => {
    const { submit, order, logs } = startGroup(({ self }) => ({
      isValid: (value) => self === 3 || fromUtf8(value) !== 'bad',
    }))
    expect([submit(0, 'bad'), submit(3, 'bad')]).toEqual([false, true])
    await order(0, 'a', 'b', 'c', 'd', 'e')
    expect(logs()[0]?.join('')).toBe('abcde')
  })

  it('limits the length of a value and the values that wait', () => {
    const orderer = createOrderer(initOf(0))
    expect(orderer.submit(new Uint8Array(2 ** 20 + 1))).toBe(false)
    const answers = Array.from({ length: 32 }, () => orderer.submit(new Uint8Array(2 ** 20)))
    expect(answers.indexOf(false)).toBe(31)
  })

  it('takes a batch of a peer only with the commit votes for it in this log', async () => {
    const [ours, other] = [startGroup(), startGroup(() => ({ name: 'other' }))]
    await ours.order(0, 'value')
    await other.order(0, 'value')
    const record = ours.disks[0]!.get('batch/1')!
    const items = decodeList(record)
    const changed = record.slice()
    changed[new TextDecoder('latin1').decode(record).indexOf('value')]! ^= 1
    const sent: Uint8Array[] = []
    const late = startGroup(() => ({ send: (_, message) => void sent.push(message) }))
    await late.cluster.world.pass(100)
    const offer = async (bytes: Uint8Array) => {
      late.cluster.node(0)?.orderer.receive(messageLike(sent[0]!, OrdererMessage.batch, bytes), 1)
      await late.cluster.world.pass(100)
      return late.logs()[0]
    }
    const unproven = encodeList([items.raw(0), items.raw(1), encodeBytes(new Uint8Array())])
    for (const bad of [unproven, changed, other.disks[0]!.get('batch/1')!]) {
      expect(await offer(bad)).toEqual([])
    }
    // The sender of another history is ignored while it stays connected.
    await late.cluster.world.pass(3000)
    expect(await offer(record)).toEqual(['value'])
  })

  it('counts no vote without a binding, which would spoil the proof of its batch', async () => {
    const unbind = (message: Uint8Array): Uint8Array => {
      const envelope = typeOf(message) === 0 ? decodeEnvelope(message.subarray(9)) : undefined
      if (envelope?.packetId !== PacketId.commit) return message
      const body = { ...decodeBody(envelope.data), timestamp: boundTimestamp(1, undefined) }
      const signature2 = suite.sign(suite.hash(encodeSignedFields(body)), KEYS[0]!)
      const data = encodeBody({ ...body, signature2 })
      return concatBytes(message.subarray(0, 9), encodeEnvelope({ ...envelope, data }))
    }
    const { cluster, order, logs } = startGroup((init) =>
      init.self === 0
        ? {
            send: (to, bytes) =>
              typeOf(bytes) !== OrdererMessage.range && init.send(to, unbind(bytes)),
          }
        : {},
    )
    cluster.crash(3)
    await order(1, 'a')
    expect(logs().slice(1)).toEqual([[], []])
  })

  it('drops malformed messages and those of strangers', async () => {
    const { cluster, order, logs } = startGroup()
    await order(0, 'a')
    for (let i = 0; i < 400; i++) {
      const message = concatBytes(Uint8Array.of(i % 20), cluster.prng.bytes(i % 70))
      cluster.node(0)?.orderer.receive(message.subarray(0, i), (i % 7) - 1)
    }
    await order(0, 'b')
    expect(logs()[0]).toEqual(['a', 'b'])
  })

  it.each([
    ['deliver', { deliver: () => JSON.parse('{') }],
    [
      'the store',
      { store: { get: () => undefined, put: () => Promise.reject(new Error('full')) } },
    ],
  ])('stops when %s fails', async (_, broken) => {
    const { cluster, order, logs } = startGroup(({ self }) => (self === 0 ? broken : {}))
    await order(1, 'a', 'b')
    expect(cluster.node(0)?.failures).toMatchObject([{ code: 'CONSENSUS_HOST_FAILED' }])
    expect(logs().map((log) => log.join(''))).toEqual(['', 'ab', 'ab', 'ab'])
    await expect(cluster.node(0)?.start()).rejects.toBe(cluster.node(0)?.failures[0])
  })

  it('refuses to run without a store, and names both choices', () => {
    const init = { ...initOf(0), store: undefined as never }
    expect(() => createOrderer(init)).toThrow(/openRecordStore.*'memory'/)
  })

  it('refuses a wrong position, equal keys, a short hash and the store of another log', async () => {
    const refusal = expect.objectContaining({ code: 'CONSENSUS_INVALID_ORDERER' })
    const { publicKey } = KEYS[0]!
    const changes = [{ self: 4 }, { members: [publicKey, publicKey] }, { hash: () => utf8('x') }]
    for (const change of changes) {
      expect(() => createOrderer({ ...initOf(0), ...change })).toThrow(refusal)
    }
    const { disks, order } = startGroup()
    await order(0, 'a')
    const store = { get: (key: string) => disks[0]?.get(key), put: async () => {} }
    await expect(createOrderer({ ...initOf(0), name: 'x', store }).start()).rejects.toEqual(refusal)
  })
})

const outcomeOf = (position: Promise<number>): Promise<unknown> =>
  position.catch((error: unknown) => error)
const unknown = (reason: string) => ({ code: 'CONSENSUS_OUTCOME_UNKNOWN', details: { reason } })

describe('order', () => {
  it('gives each caller the position of its own value, also among equal ones', async () => {
    const { cluster, logs } = startGroup()
    const texts = ['a', 'a', 'b', 'a', 'c']
    const waiting = texts.map((text, i) => cluster.node(i % 4)!.orderer.order(utf8(text)))
    await cluster.world.pass(5000)
    const positions = await Promise.all(waiting)
    expect(new Set(positions).size).toBe(texts.length)
    expect(positions.map((position) => logs()[0]![position])).toEqual(texts)
  })

  it('ends at its deadline, an abort or a stop, and tells a refusal from an unknown outcome', async () => {
    const { cluster } = startGroup(() => ({ send: () => {}, isValid: (value) => value.length > 0 }))
    const { orderer } = cluster.node(0)!
    const controller = new AbortController()
    const { signal } = controller
    const waiting = [{ timeoutMs: 1000 }, { signal }, { timeoutMs: Infinity }].map((options) =>
      outcomeOf(orderer.order(utf8('a'), options)),
    )
    await cluster.world.pass(1500)
    controller.abort()
    const refused = [orderer.order(utf8('')), orderer.order(utf8('a'), { signal })].map(outcomeOf)
    await orderer.stop()
    refused.push(outcomeOf(orderer.order(utf8('a'))))
    expect(await Promise.all(waiting)).toMatchObject(['timeout', 'abort', 'stop'].map(unknown))
    for (const one of refused) expect(await one).toMatchObject({ code: 'CONSENSUS_VALUE_REFUSED' })
  })

  it('ends when the member fails', async () => {
    const { cluster } = startGroup(() => ({ deliver: () => JSON.parse('{') }))
    const outcome = outcomeOf(cluster.node(0)!.orderer.order(utf8('a')))
    await cluster.world.pass(5000)
    expect(await outcome).toMatchObject({
      ...unknown('stop'),
      cause: { code: 'CONSENSUS_HOST_FAILED' },
    })
  })

  it('tells every caller where deliver threw, and a restart delivers from there on too', async () => {
    const bug = new Error('a bug of the application')
    let isRepaired = false
    const { cluster, logs } = startGroup((init) => ({
      deliver: (value, position) => {
        if (init.self === 0 && position === 1 && !isRepaired) throw bug
        init.deliver(value, position)
      },
    }))
    const order = (text: string) =>
      outcomeOf(cluster.node(0)!.orderer.order(utf8(text), { timeoutMs: Infinity }))
    const waiting = ['a', 'b', 'c', 'd'].map(order)
    await cluster.world.pass(5000)
    const cause = {
      code: 'CONSENSUS_HOST_FAILED',
      details: { action: 'delivering the value at position 1' },
      cause: bug,
    }
    const ended = { ...unknown('stop'), cause }
    expect(await Promise.all(waiting)).toMatchObject([0, ended, ended, ended])
    expect(await order('e')).toMatchObject({ code: 'CONSENSUS_VALUE_REFUSED', cause })
    expect(cluster.node(0)!.failures).toMatchObject([cause])
    expect(logs().map((log) => log.join(''))).toEqual(['a', 'abcd', 'abcd', 'abcd'])
    isRepaired = true
    cluster.crash(0)
    cluster.start(0)
    await cluster.world.pass(5000)
    expect(logs()[0]).toEqual(['a', 'b', 'c', 'd'])
  })

  it('stops a member whose async deliver is rejected, and tells onFailure', async () => {
    const bug = new Error('a bug of the application')
    const { cluster, order } = startGroup((init) =>
      init.self === 1 ? { deliver: (): unknown => Promise.reject(bug) } : {},
    )
    await order(0, 'a')
    await cluster.world.pass(5000)
    expect(cluster.node(1)!.failures).toMatchObject([{ code: 'CONSENSUS_HOST_FAILED', cause: bug }])
  })

  it('is refused after deliver threw for the stored log', async () => {
    const { disks, order } = startGroup()
    await order(0, 'a')
    const store = { get: (key: string) => disks[0]?.get(key), put: async () => {} }
    const orderer = createOrderer({ ...initOf(0), store, deliver: () => JSON.parse('{') })
    const cause = { details: { action: 'delivering the value at position 0' } }
    await expect(orderer.start()).rejects.toMatchObject(cause)
    await expect(orderer.order(utf8('b'))).rejects.toMatchObject({ cause })
  })
})

describe('a careless program', () => {
  it('may start a member that is still stopping, which reads its votes after their write', async () => {
    const events: string[] = []
    const { cluster, order, logs } = startGroup(({ self, store }) => ({
      store:
        self !== 0
          ? store
          : {
              get: (key) => {
                if (key === 'votes' && events.length > 0) events.push('read')
                return store.get(key)
              },
              put: async (key, value) => {
                if (events.length > 0) return store.put(key, value)
                events.push(`writes ${key}`)
                await Promise.resolve()
                void cluster.node(0)!.orderer.stop()
                void cluster.node(0)!.orderer.start()
                await store.put(key, value)
                events.push('written')
              },
            },
    }))
    await order(1, 'a', 'b')
    expect(events).toEqual(['writes votes', 'written', 'read'])
    expect(logs()[0]).toEqual(['a', 'b'])
  })

  it('cannot pass an async verify, whose promise would accept every signature', () => {
    const init = { ...initOf(0), verify: (async () => false) as never }
    expect(() => createOrderer(init)).toThrow('its function verify is async')
  })
})
