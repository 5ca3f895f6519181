import { concatBytes, utf8 } from '@bcos-ts/common'
import {
  Group,
  type Init,
  keyOf,
  memberOf,
  messageLike,
  typeOf,
} from '@bcos-ts/fixtures/consensus/orderer/group'
import { decodeList, encodeBytes, encodeList } from '@bcos-ts/protocol/internal'
import { describe, expect, it } from 'vitest'
import { createOrderer } from '../../src/index.ts'
import { OrdererMessage } from '../../src/ordering/messages.ts'
import { PART_BYTES } from '../../src/ordering/snapshot.ts'

const THREE_PARTS = 2 * PART_BYTES + 100

describe.each(['pbft', 'raft'] as const)('snapshots with %s', (protocol) => {
  it('replace the log before them, and a start begins at the newest', async () => {
    const group = new Group({ protocol })
    await group.order(0, 22)
    await group.pass(2000)
    expect(group.keysOn(1, 'batch/')).toEqual(['batch/21', 'batch/22'])
    expect(group.keysOn(1, 'snapshot/')).toEqual(['snapshot/20/0'])
    group.cluster.crash(1)
    group.cluster.start(1)
    await group.pass(1)
    expect(group.machine(1)).toMatchObject({ loaded: 1, delivered: 2, count: 22 })
    expect(group.machine(1).orderer.status()).toMatchObject({ position: 22, snapshotPosition: 20 })
    expect([group.violations, group.failures]).toEqual([[], []])
  })

  it('bring back a member that lags, in parts and with progress', async () => {
    const group = new Group({ protocol, padding: THREE_PARTS })
    await group.order(0, 2)
    for (let ms = 0; ms < 5000 && group.machine(3).count < 2; ms += 50) await group.pass(50)
    expect(group.keysOn(3, 'batch/')).toEqual(['batch/1', 'batch/2'])
    group.cluster.crash(3)
    await group.order(0, 9)
    await group.pass(4000)
    const progress = new Set<string>()
    group.cluster.network.watch(({ to, message }) => {
      if (to !== 3 || typeOf(message) !== OrdererMessage.fragment) return
      progress.add(JSON.stringify(group.machine(3).orderer.status().download))
    })
    group.cluster.start(3)
    // Its own value waits for the snapshot, although it was signed for an old state.
    expect(await group.outcome(group.machine(3).orderer.order(utf8('late')))).toBe(11)
    expect(progress).toContain('{"parts":0,"totalParts":3}')
    expect(group.machine(3)).toMatchObject({ loaded: 1, delivered: 2 + 2 })
    await group.pass(2000)
    expect(group.keysOn(3, 'batch/')).toEqual(['batch/11', 'batch/12'])
    expect([group.violations, group.failures]).toEqual([[], []])
  })

  it('tell a member the position of a value that was ordered while it heard nothing', async () => {
    const group = new Group({ protocol })
    // So that another member leads.
    group.cluster.crash(3)
    await group.order(0, 1)
    group.cluster.start(3)
    await group.pass(2000)
    group.cluster.network.drop(({ to, from, message }) =>
      from === 3 ? typeOf(message) !== OrdererMessage.value : to === 3,
    )
    const waiting = group.machine(3).orderer.order(utf8('own'), { timeoutMs: Infinity })
    await group.pass(8000)
    await group.order(0, 10)
    await group.pass(4000)
    group.cluster.restoreNetwork()
    expect(await group.outcome(waiting)).toBe(1)
    await group.order(3, 1)
    expect(group.log.filter((value) => value === 'own')).toEqual(['own'])
    expect(group.machine(3).loaded).toBe(1)
  })

  it('reach a member with a slow link while newer ones replace them', async () => {
    let isSlow = false
    const group = new Group({
      protocol,
      every: 2,
      padding: THREE_PARTS,
      change: ({ send, timers }) => ({
        send(to, message) {
          const isLate = isSlow && typeOf(message) === OrdererMessage.partRequest
          if (isLate) timers!.after(2500, () => send(to, message))
          else send(to, message)
        },
      }),
    })
    group.cluster.crash(3)
    await group.order(0, 4)
    await group.pass(4000)
    isSlow = true
    group.cluster.start(3)
    while (group.machine(3).count < group.log.length && group.log.length < 60) {
      await group.order(0, 1)
      await group.pass(300)
    }
    expect(group.machine(3)).toMatchObject({ loaded: 1, count: group.log.length })
    await group.pass(3000)
    expect(group.keysOn(0, 'snapshot/')).toHaveLength(3)
  })

  it('reach a member that is silent for long while it loads one', async () => {
    let isLoading = false
    const group = new Group({
      protocol,
      every: 2,
      change: ({ snapshots, timers }, machine) => ({
        snapshots: {
          ...snapshots!,
          async load(data) {
            isLoading = machine === 3
            await new Promise<void>((resolve) => timers!.after(60_000, resolve))
            isLoading = false
            return snapshots!.load(data)
          },
        },
      }),
    })
    group.cluster.network.drop(({ from }) => from === 3 && isLoading)
    group.cluster.crash(3)
    await group.order(0, 4)
    await group.pass(4000)
    group.cluster.start(3)
    await group.pass(8000)
    await group.order(0, 6)
    await group.pass(60_000)
    expect(group.machine(3)).toMatchObject({ loaded: 1, count: 10 })
  })

  it('stop a member whose state differs, which recovers when its program is repaired', async () => {
    let isRepaired = false
    const group = new Group({
      protocol,
      change: ({ snapshots }, machine) =>
        machine === 2 && !isRepaired ? { snapshots: { ...snapshots!, save: () => utf8('?') } } : {},
    })
    await group.order(0, 7)
    expect(group.failures).toMatchObject([
      { code: 'CONSENSUS_STATE_DIFFERS', details: { position: 5 } },
    ])
    isRepaired = true
    group.cluster.crash(2)
    group.cluster.start(2)
    await group.order(2, 1)
    expect([group.machine(2).count, group.violations]).toEqual([8, []])
  })
})

describe('a cheating member', () => {
  /** The certificate and the part of a group with the same keys, in which member 0 has ordered other values. */
  async function foreignSnapshot(name?: string) {
    const other = new Group({ seed: 2, change: () => (name === undefined ? {} : { name }) })
    await other.order(1, 10)
    await other.pass(1000)
    const certificate = decodeList(other.disks[0]!.get('snapshot')!).list(1)
    return { certificate, part: other.disks[0]!.get('snapshot/10/0')! }
  }

  async function offer(certificate: Uint8Array, part: Uint8Array): Promise<number> {
    const sent: Uint8Array[] = []
    const group = new Group({ change: () => ({ send: (_, message) => void sent.push(message) }) })
    const { orderer } = group.machine(3)
    const say = (type: number, payload: Uint8Array): void =>
      orderer.receive(messageLike(sent[0]!, type, payload), keyOf(0))
    await group.pass(100)
    say(OrdererMessage.snapshotOffer, certificate)
    await group.pass(600)
    say(
      OrdererMessage.part,
      encodeList([Uint8Array.of(10), encodeBytes(utf8('')), encodeBytes(part)]),
    )
    await group.pass(600)
    return group.machine(3).count
  }

  it('cannot pass off a snapshot without a quorum, of another log, or with a changed part', async () => {
    const { certificate, part } = await foreignSnapshot()
    const signatures = certificate.list(1)
    const signedBy = (...rows: number[]): Uint8Array =>
      encodeList([certificate.raw(0), encodeList(rows.map((row) => signatures.raw(row)))])
    const changed = certificate.raw(0).slice()
    changed[changed.length - 1]! ^= 1
    const named = await foreignSnapshot('other')
    expect([
      await offer(signedBy(0, 1), part),
      await offer(signedBy(0, 0, 1), part),
      await offer(encodeList([changed, certificate.raw(1)]), part),
      await offer(encodeList([0, 1].map((i) => named.certificate.raw(i))), named.part),
      await offer(signedBy(0, 1, 2), concatBytes(part.subarray(0, -1), Uint8Array.of(0))),
      await offer(signedBy(0, 1, 2), part),
    ]).toEqual([0, 0, 0, 0, 0, 10])
  })

  it('keeps the log from being dropped for twenty minutes at most', async () => {
    let first: Uint8Array | undefined
    const group = new Group({
      change: ({ send }, machine) =>
        machine === 3
          ? {
              send: (to, message) =>
                typeOf(message) === OrdererMessage.heartbeat && send(to, (first ??= message)),
            }
          : {},
    })
    // Its answers and the idle leaders would only slow the simulation down.
    group.cluster.network.drop(({ to }) => to === 3)
    await group.order(0, 11)
    await group.pass(5000)
    expect(group.keysOn(0, 'batch/')).toHaveLength(11)
    group.cluster.crash(1)
    group.cluster.crash(2)
    await group.pass(20 * 60_000)
    expect(group.keysOn(0, 'batch/')).toEqual(['batch/11'])
  })
})

describe('a program with snapshots', () => {
  it('leaves no key behind, wherever a crash interrupts the writes of a snapshot', async () => {
    for (let crashAt = 1; crashAt <= 7; crashAt++) {
      let writes = 0
      const group: Group = new Group({
        founders: 1,
        padding: PART_BYTES,
        change: ({ store }) => {
          const count = <T>(write: Promise<T>, isOfSnapshot: boolean): Promise<T> => {
            if (isOfSnapshot && group.log.length === 10 && ++writes === crashAt)
              group.cluster.crash(0)
            return write
          }
          return {
            store: {
              get: (key) => store.get(key),
              put: (key, value) => count(store.put(key, value), key.startsWith('snapshot')),
              remove: (keys) => count(store.remove!(keys), true),
            },
          }
        },
      })
      await group.order(0, 9)
      group.machine(0).orderer.submit(utf8('tenth'))
      await group.pass(2000)
      expect(group.cluster.isUp(0), `write ${crashAt}`).toBe(false)
      group.cluster.start(0)
      await group.pass(2000)
      expect([...group.disks[0]!.keys()].toSorted()).toEqual([
        'snapshot',
        'snapshot/10/0',
        'snapshot/10/1',
        'voters',
        'votes',
      ])
      expect([group.machine(0).count, group.violations, group.failures]).toEqual([10, [], []])
    }
  })

  it('may deliver, save and load asynchronously', async () => {
    const group = new Group({
      change: ({ deliver, snapshots, timers, random }) => {
        const later = <T>(run: () => T): Promise<Awaited<T>> =>
          new Promise((resolve) =>
            timers!.after(random!.bytes(1)[0]! % 20, () => resolve(Promise.resolve(run()))),
          )
        return {
          deliver: (value, position): unknown => later(() => deliver(value, position)),
          snapshots: {
            every: 5,
            save: () => later(() => snapshots!.save()),
            load: (data) => later(() => snapshots!.load(data)),
          },
        }
      },
    })
    for (let i = 0; i < 2; i++) {
      for (const text of 'abcdef') group.machine(0).orderer.submit(utf8(text))
      await group.pass(2000)
    }
    group.cluster.crash(1)
    group.cluster.start(1)
    await group.pass(100)
    expect(group.machine(1)).toMatchObject({ loaded: 1, delivered: 0, count: 12 })
    const own = group.machine(1)
    expect(await group.outcome(own.orderer.order(utf8('g')).then(() => own.count))).toBe(13)
    expect(group.violations).toEqual([])
  })

  it('takes them by default, and less often for a large state', async () => {
    const savesOf = async (padding: number): Promise<number> => {
      let saves = 0
      const group = new Group({
        founders: 1,
        padding,
        change: ({ snapshots }) => ({
          deliver: () => {},
          snapshots: { load: () => {}, save: () => (saves++, snapshots!.save()) },
        }),
      })
      for (let round = 0; round < 5; round++) {
        for (let i = 0; i < 26_000; i++) group.machine(0).orderer.submit(utf8('short'))
        await group.pass(1000)
      }
      return saves
    }
    expect([await savesOf(0), await savesOf(9 << 20)]).toEqual([4, 2])
  })

  it('is told of a missing option, a store that cannot remove, and a foreign store', async () => {
    const inits: Init[] = []
    const group = new Group({ change: (init) => (inits.push(init), {}) })
    await group.order(0, 6)
    await group.pass(1000)
    const { snapshots: _, ...without } = inits[0]!
    const store = { ...without.store }
    delete store.remove
    const start = (init: Init) => group.outcome(createOrderer(init).start())
    const refusal = (text: string) => ({
      code: 'CONSENSUS_INVALID_ORDERER',
      message: expect.stringContaining(text),
    })
    expect(await start(without)).toMatchObject(refusal('needs the option snapshots'))
    expect(await start({ ...inits[0]!, protocol: 'raft' })).toMatchObject(
      refusal('belongs to other'),
    )
    expect(() => createOrderer({ ...inits[0]!, store })).toThrow('function remove')
  })

  it('stops when it lags behind a dropped log without the option', async () => {
    const group = new Group({
      change: (_, machine) => (machine === 3 ? { snapshots: undefined as never } : {}),
    })
    group.cluster.crash(3)
    await group.order(0, 6)
    await group.pass(4000)
    group.cluster.start(3)
    await group.pass(2000)
    expect(group.failures).toMatchObject([{ code: 'CONSENSUS_INVALID_ORDERER' }])
  })

  it('cannot use the key of another member', () => {
    expect(
      () => new Group({ change: ({ self }) => ({ self: keyOf((memberOf(self) + 1) % 4) }) }),
    ).toThrow('verify refuses a signature of sign')
  })
})
