/** A call with an idempotency key takes effect at most once, whatever clocks and members do. */
import { utf8 } from '@bcos-ts/common'
import { type GroupOptions, keyOf } from '@bcos-ts/fixtures/consensus/orderer/group'
import { describe, expect, it } from 'vitest'
import { Ledgers } from './ledger.ts'

const HOUR_MS = 3_600_000
const YEAR_MS = 8760 * HOUR_MS
/** The time of day at which the simulator starts. */
const EPOCH_MS = 1_700_000_000_000
const ALL = [0, 1, 2, 3]
const KEY_MS = 10_000
const code = (name: string) => ({ code: `CONSENSUS_${name}` })
const SHORT: GroupOptions = { change: () => ({ timeouts: { keyMs: KEY_MS } }) }

/** To the members, a suspension of all machines is a leap of all clocks. */
function suspend({ group }: Ledgers, ms: number): void {
  for (let machine = 0; machine < group.cluster.size; machine++)
    group.cluster.shiftClock(machine, ms)
}

/** Makes one call with a new key every second. */
async function work(ledgers: Ledgers, seconds: number, machines = ALL): Promise<void> {
  for (let i = 0; i < seconds; i++) {
    await ledgers.group.pass(1000)
    const key = `other ${ledgers.lists[machines[i % machines.length]!]!.length} ${i}`
    expect(await ledgers.call(machines[i % machines.length]!, 'other', key)).toBeTypeOf('number')
  }
}

async function expectPayments(ledgers: Ledgers, count: number): Promise<void> {
  const list = (await ledgers.read(1)) as string[]
  expect([list.filter((one) => one === 'pay').length, ledgers.group.failures]).toEqual([count, []])
}

async function backupOf(ledgers: Ledgers): Promise<Uint8Array> {
  await ledgers.read(1)
  return (await ledgers.group.outcome(ledgers.at(1).backup())) as Uint8Array
}

describe.each(['pbft', 'raft'] as const)('a key with %s', (protocol) => {
  const start = async (options: GroupOptions = {}): Promise<Ledgers> => {
    const ledgers = new Ledgers({ protocol, ...options })
    await ledgers.group.pass(2000)
    return ledgers
  }

  it('stops a call that has waited behind a partition for longer than its result is kept', async () => {
    const ledgers = await start(SHORT)
    const { network } = ledgers.group.cluster
    network.partition((from, to) => from === 3 || to === 3)
    const first = ledgers.at(3).call(utf8('pay'), { key: 'k', timeoutMs: Infinity })
    const outcome = first.catch((error: unknown) => error)
    expect(await ledgers.call(0, 'pay', 'k')).toBe(1)
    suspend(ledgers, 48 * HOUR_MS)
    await work(ledgers, 25, [0, 1, 2])
    network.heal()
    expect(await ledgers.group.outcome(outcome)).toMatchObject(code('RETRY_TOO_LATE'))
    await expectPayments(ledgers, 1)
  })

  it('keeps its result after the removal of its member', async () => {
    const ledgers = await start({ size: 5 })
    const { group } = ledgers
    await ledgers.call(1, 'open', 'open')
    suspend(ledgers, 5 * HOUR_MS)
    expect(await ledgers.call(3, 'pay', 'k')).toBe(2)
    group.cluster.crash(3)
    group.cluster.start(4)
    for (const voter of [0, 1, 2]) await group.vote(voter, 'addMember', 4)
    await group.outcome(
      Promise.all([0, 1, 2, 4].map((one) => ledgers.at(one).removeMember(keyOf(3)))),
    )
    expect(group.membersAt(1)).not.toContain(3)
    await work(ledgers, 4, [0, 1, 2, 4])
    expect(await ledgers.call(0, 'pay', 'k')).toBe(2)
  })

  it.each([-2 * HOUR_MS, 10 * YEAR_MS, -100 * YEAR_MS])(
    'keeps its result when all clocks are set by %d ms and corrected',
    async (leapMs) => {
      const ledgers = await start()
      expect(await ledgers.call(0, 'pay', 'k')).toBe(1)
      for (const ms of [leapMs, -leapMs]) {
        suspend(ledgers, ms)
        ledgers.group.cluster.crash(0)
        ledgers.group.cluster.start(0)
        await work(ledgers, 4)
      }
      expect(await ledgers.call(1, 'pay', 'k')).toBe(1)
    },
  )

  it('keeps its result in a new group of which one founder has never run', async () => {
    const ledgers = new Ledgers({ protocol, ...SHORT })
    ledgers.group.cluster.crash(3)
    expect(await ledgers.call(0, 'pay', 'k')).toBe(1)
    suspend(ledgers, YEAR_MS)
    await work(ledgers, 3, [0, 1, 2])
    expect(await ledgers.call(1, 'pay', 'k')).toBe(1)
  })

  it(
    'is taken beyond 256 MiB of results, although one founder has never run',
    { tags: 'long' },
    async () => {
      const result = new Uint8Array(60_000)
      const ledgers = new Ledgers({
        protocol,
        isPlain: true,
        change: () => ({ deliver: () => result }),
      })
      ledgers.group.cluster.crash(3)
      for (let round = 0; round < 50; round++) {
        const keys = Array.from({ length: 100 }, (_, i) => `${round} ${i}`)
        const calls = keys.map((key) => ledgers.at(0).call(utf8('pay'), { key }))
        expect(await ledgers.group.outcome(Promise.all(calls))).toHaveLength(keys.length)
      }
      expect(await ledgers.call(1, 'pay', '0 0')).toMatchObject(code('RETRY_TOO_LATE'))
      expect(await ledgers.call(1, 'pay', '40 0')).toHaveLength(result.length)
    },
  )

  it('has its result for keyMs after a long pause, and is refused for good afterwards', async () => {
    const ledgers = await start(SHORT)
    await work(ledgers, 1)
    await ledgers.group.pass(3 * KEY_MS)
    expect(await ledgers.call(0, 'pay', 'k')).toBe(2)
    await work(ledgers, 7)
    expect(await ledgers.call(1, 'pay', 'k')).toBe(2)
    await work(ledgers, 14)
    expect(await ledgers.call(2, 'pay', 'k')).toMatchObject(code('RETRY_TOO_LATE'))
    const backup = await backupOf(ledgers)
    const restored = await start({ founders: 3, change: () => ({ name: 'restored', backup }) })
    suspend(restored, YEAR_MS)
    await work(restored, 3, [0, 1, 2])
    expect(await restored.call(2, 'pay', 'k')).toMatchObject(code('RETRY_TOO_LATE'))
    await expectPayments(restored, 1)
  })

  it('causes no write while the group is idle', async () => {
    const ledgers = await start({ ...SHORT, every: 1000 })
    await work(ledgers, 5)
    await ledgers.group.pass(3000)
    const batches = ledgers.group.keysOn(0, 'batch/')
    await ledgers.group.pass(3 * KEY_MS)
    expect(ledgers.group.keysOn(0, 'batch/')).toEqual(batches)
  })

  it('with a deadline is refused after it, also when all clocks go back', async () => {
    const ledgers = await start(SHORT)
    const [used, unused] = ['a', 'b'].map((id) => `valid-until:${EPOCH_MS + HOUR_MS}:${id}`)
    expect([await ledgers.call(0, 'pay', used), await ledgers.call(1, 'pay', used)]).toEqual([1, 1])
    await ledgers.group.pass(2000)
    suspend(ledgers, 2 * HOUR_MS)
    expect(await ledgers.call(0, 'pay', unused)).toMatchObject(code('VALUE_REFUSED'))
    await ledgers.group.pass(5000)
    expect(await ledgers.call(0, 'pay', unused)).toMatchObject(code('KEY_EXPIRED'))
    await work(ledgers, 25)
    suspend(ledgers, -2 * HOUR_MS)
    await work(ledgers, 8)
    for (const key of [used, unused])
      expect(await ledgers.call(2, 'pay', key)).toMatchObject(code('KEY_EXPIRED'))
    await expectPayments(ledgers, 1)
  })

  it('with a deadline does not expire by one wrong clock', async () => {
    const ledgers = await start(SHORT)
    const key = `valid-until:${EPOCH_MS + HOUR_MS}:k`
    ledgers.group.cluster.shiftClock(3, YEAR_MS)
    await work(ledgers, 8)
    expect(await ledgers.call(3, 'pay', key)).toMatchObject(code('VALUE_REFUSED'))
    expect(await ledgers.call(0, 'pay', key)).toBe(9)
  })

  it.each([
    ['12 bytes without a deadline', false, 12],
    ['nothing after its deadline', true, 0],
  ])('needs %s, once its result has expired', async (_, hasDeadline, bytes) => {
    const change = () => ({ timeouts: { keyMs: KEY_MS }, deliver: () => 0 })
    const ledgers = await start({ change, every: 10_000 })
    const count = 4000
    const calls = Array.from({ length: count }, (__, i) => {
      const key = hasDeadline ? `valid-until:${EPOCH_MS + HOUR_MS}:${i}` : `${i}`
      return ledgers.at(i % 4).call(utf8('pay'), { key })
    })
    expect(await ledgers.group.outcome(Promise.all(calls))).toHaveLength(count)
    suspend(ledgers, 2 * HOUR_MS)
    await work(ledgers, 25)
    expect(Math.floor((await backupOf(ledgers)).length / count)).toBe(bytes)
  })
})
