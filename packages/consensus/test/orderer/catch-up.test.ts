import { utf8 } from '@bcos-ts/common'
import {
  Group,
  type GroupOptions,
  type Init,
  memberOf,
  typeOf,
} from '@bcos-ts/fixtures/consensus/orderer/group'
import { CopyCounter, type Site } from '@bcos-ts/testing/simulator'
import { describe, expect, it } from 'vitest'
import { OrdererMessage } from '../../src/ordering/messages.ts'
import { PART_BYTES } from '../../src/ordering/snapshot.ts'

const LATE = 3
const BYTES_PER_MS_AT_10_MBIT = 1250

function siteOf(bytesPerMs: number): Site {
  return {
    bytesPerMs: [bytesPerMs, bytesPerMs, bytesPerMs, bytesPerMs],
    delayMs: [0, 0, 0, 50],
    disks: Array.from({ length: 4 }, () => ({ latencyMs: { min: 1, max: 3 } })),
  }
}

/**
 * Member 3 starts after the others have ordered these values, and cannot reach those that are `away`. Returns its time
 * to catch up, and the bytes that it got.
 */
async function catchUp(options: GroupOptions, count: number, bytes: number, away: number[] = []) {
  const group = new Group({ every: 1000, site: siteOf(BYTES_PER_MS_AT_10_MBIT), ...options })
  const { world, network } = group.cluster
  group.cluster.crash(LATE)
  for (let i = 0; i < count; i++)
    await group.outcome(group.machine(0).orderer.order(new Uint8Array(bytes)))
  await group.pass(4000)
  for (const member of away) network.unlink(member, LATE)
  let got = 0
  network.watch(({ to, message }) => void (got += to === LATE ? message.length : 0))
  const startMs = world.nowMs()
  group.cluster.start(LATE)
  await world.runUntil(() => group.machine(LATE).count === count, startMs + 120_000)
  expect([group.machine(LATE).count, group.violations, group.failures]).toEqual([count, [], []])
  return { ms: world.nowMs() - startMs, got }
}

describe.each(['pbft', 'raft'] as const)('a member that lags with %s', (protocol) => {
  it('uses most of a narrow and distant link, and gets each batch once', async () => {
    const { ms, got } = await catchUp({ protocol }, 20, 600_000)
    expect(12e6 / BYTES_PER_MS_AT_10_MBIT / ms).toBeGreaterThan(0.9)
    expect(got).toBeLessThan(12.3e6)
  })

  it('uses most of that link for a snapshot from a single member', async () => {
    const { ms, got } = await catchUp({ protocol, every: 5, padding: 12e6 }, 5, 10, [1, 2])
    expect(12e6 / BYTES_PER_MS_AT_10_MBIT / ms).toBeGreaterThan(0.9)
    expect(got).toBeLessThan(12.3e6)
  })

  it('gets each batch once although its disk is slower than the link', async () => {
    const site = siteOf(125_000)
    const disks = site.disks.with(LATE, { latencyMs: { min: 300, max: 400 } })
    const { got } = await catchUp({ protocol, site: { ...site, disks } }, 12, 400_000)
    expect(got).toBeLessThan(5e6)
  })

  it('leaves a member with a slow link', async () => {
    const site = { ...siteOf(1250), bytesPerMs: [250, 250, 12_500, 12_500] }
    const { ms } = await catchUp({ protocol, site }, 20, 600_000)
    expect(ms).toBeLessThan(20_000)
  })

  it('gets each part of a snapshot about once on a very narrow link', async () => {
    const padding = 4 * PART_BYTES
    const { got } = await catchUp({ protocol, every: 5, padding, site: siteOf(100) }, 5, 10)
    expect(got).toBeLessThan(1.6 * padding)
  })

  it('keeps up at a distance under steady load', async () => {
    const group = new Group({ protocol, every: 10_000, site: siteOf(125_000) })
    const load = async (values: number): Promise<void> => {
      for (let i = 0; i < values; i++) {
        group.machine(0).orderer.submit(utf8('x'))
        await group.pass(40)
      }
    }
    group.cluster.crash(LATE)
    await load(250)
    group.cluster.start(LATE)
    await load(150)
    expect(group.log.length - group.machine(LATE).count).toBeLessThan(25)
  })
})

describe('a member that lags', () => {
  const isBulk = (message: Uint8Array): boolean => message.length > 1000
  it.each<[string, (init: Init) => Init['send']]>([
    [
      'is silent',
      ({ send }) =>
        (to, message) =>
          void (isBulk(message) || send(to, message)),
    ],
    [
      'lies',
      ({ send }) =>
        (to, message) =>
          send(to, isBulk(message) ? message.with(900, ~message[900]!) : message),
    ],
    [
      'sends slowly for ever',
      ({ send, timers }) => {
        let fragments = 0
        return (to, message) => {
          if (typeOf(message) !== OrdererMessage.fragment) return send(to, message)
          timers!.after(1500 * fragments++, () => send(to, message))
        }
      },
    ],
  ])('turns away from a member that %s', async (_, cheat) => {
    const change = (init: Init, machine: number): Partial<Init> => {
      const send = cheat(init)
      if (machine === 2 || machine === LATE) return {}
      return { send: (to, message) => (memberOf(to) === LATE ? send : init.send)(to, message) }
    }
    const { ms } = await catchUp({ change }, 20, 200_000)
    expect(ms).toBeLessThan(100_000)
  })

  it('gets no batch while the transport refuses messages', async () => {
    let isFull = true
    let longest = 0
    const change = ({ send, timers }: Init, machine: number): Partial<Init> => {
      if (machine === LATE) timers!.after(10_000, () => (isFull = false))
      return {
        send: (to, message): unknown => {
          if (memberOf(to) !== LATE) return send(to, message)
          const type = typeOf(message)
          if (isFull && type === OrdererMessage.range) longest = Math.max(longest, message.length)
          // As a stream does, it takes the message anyway.
          send(to, message)
          return !isFull
        },
      }
    }
    await catchUp({ protocol: 'raft', change }, 3, 1000)
    expect(longest).toBe(0)
  })
})

describe.each(['pbft', 'raft'] as const)('a long value with %s', (protocol) => {
  it('is ordered although each copy of it loses fragments', async () => {
    const group = new Group({ protocol })
    const delayMs = { min: 1, max: 50 }
    group.cluster.network.setFaults({ delayMs, lossProbability: 0.2, duplicateProbability: 0.1 })
    const value = new CopyCounter().value(1 << 20)
    const order = group.machine(1).orderer.order(value, { timeoutMs: Infinity })
    expect(await group.outcome(order, 120_000)).toBe(0)
  })
})
