import { createLogger, sleep, utf8 } from '@bcos-ts/common/internal'
import { Group, type Init } from '@bcos-ts/fixtures/consensus/orderer/group'
import { describe, expect, it } from 'vitest'

const slowDeliver = ({ deliver, timers }: Init, ms: number): Partial<Init> => ({
  deliver: (...value): unknown => sleep(timers!, ms).then(() => deliver(...value)),
})

describe.each(['pbft', 'raft'] as const)('a slow application with %s', (protocol) => {
  it('stalls no batch, and position counts what it has', async () => {
    const group = new Group({ protocol, change: (init) => slowDeliver(init, 20_000) })
    await group.pass(3000)
    const { orderer } = group.machine(0)
    const orders: Promise<number>[] = []
    for (const value of 'abc') {
      orders.push(orderer.order(utf8(value), { timeoutMs: Infinity }))
      await group.pass(2000)
    }
    expect([group.keysOn(1, 'batch/').length, orderer.status().position]).toEqual([3, 0])
    const second = orders[1]!.then(() => [group.machine(0).count, orderer.status().position])
    expect(await group.outcome(second, 60_000)).toEqual([2, 2])
  })

  it.each([0, 1, 2, 3])(
    'does not stop the others if it hangs on member %i',
    { tags: 'long' },
    async (hung) => {
      const change = (init: Init, machine: number) =>
        machine === hung ? slowDeliver(init, 3_600_000) : {}
      const group = new Group({ protocol, change })
      const { orderer } = group.machine((hung + 1) % 4)
      for (let position = 0; position < 40; position++)
        expect(await group.outcome(orderer.order(new Uint8Array(1 << 20)), 20_000)).toBe(position)
    },
  )

  it('signs snapshots with members of another speed', async () => {
    const change = (init: Init, machine: number) => slowDeliver(init, 500 * (machine + 1))
    const group = new Group({ protocol, every: 1, change })
    for (let i = 0; i < 40; i++) {
      group.machine(0).orderer.submit(utf8('x'))
      await group.pass(400)
    }
    const stored = () => group.cluster.nodes().map((one) => one.orderer.status().snapshotPosition)
    expect(Math.min(...stored())).toBeGreaterThan(0)
    await group.pass(90_000)
    expect([stored(), group.violations, group.failures]).toEqual([[40, 40, 40, 40], [], []])
  })
})

describe('a slow application', () => {
  it('causes no election at a snapshot', async () => {
    let roles = 0
    const write = ({ message }: { message: string }) => void (roles += Number(message === 'Role'))
    const group = new Group({
      protocol: 'raft',
      change: ({ snapshots, timers }) => ({
        logger: createLogger({ isOn: () => true, write }),
        snapshots: {
          ...snapshots!,
          save: () => sleep(timers!, 12_000).then(() => snapshots!.save()),
        },
      }),
    })
    await group.order(0, 1)
    await group.pass(1000)
    const before = roles
    await group.order(0, 15)
    expect([before > 0, roles]).toEqual([true, before])
  })

  it('holds the group back when 32 MiB wait for it, and a stop does not wait for those', async () => {
    const group = new Group({ founders: 1, change: (init) => slowDeliver(init, 100_000) })
    const { orderer } = group.machine(0)
    let accepted = 0
    for (let round = 0; round < 4; round++) {
      while (orderer.submit(new Uint8Array(1 << 20))) accepted++
      await group.pass(5000)
    }
    expect(accepted).toBeLessThan(70)
    await group.outcome(orderer.stop(), 400_000)
    expect(group.machine(0).count).toBe(3)
    void orderer.start()
    await group.pass(150_000)
    expect([group.machine(0).count, group.violations]).toEqual([4, []])
  })

  it('is awaited also if deliver returns a thenable', async () => {
    const group = new Group({
      change: (init) => ({
        deliver(...value): unknown {
          const promise = Promise.resolve(slowDeliver(init, 100).deliver!(value[0], value[1]))
          // oxlint-disable-next-line unicorn/no-thenable
          return { then: promise.then.bind(promise) }
        },
      }),
    })
    const own = group.machine(0)
    expect(await group.outcome(own.orderer.order(utf8('a')).then(() => own.count))).toBe(1)
  })
})
