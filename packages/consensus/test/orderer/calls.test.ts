import { fromUtf8, utf8 } from '@bcos-ts/common/internal'
import { type Init, memberOf, type Options } from '@bcos-ts/fixtures/consensus/orderer/group'
import { describe, expect, it } from 'vitest'
import { Ledgers } from './ledger.ts'

const code = (name: string) => ({ code: `CONSENSUS_${name}` })

describe.each(['pbft', 'raft'] as const)('a call with %s', (protocol) => {
  it('has the result of deliver, which learns the author', async () => {
    const authors: number[] = []
    const change = ({ deliver }: Init, machine: number): Partial<Options> => ({
      deliver(value, position, author) {
        if (machine === 0) authors.push(memberOf(author!))
        return deliver(value, position)
      },
    })
    const ledgers = new Ledgers({ protocol, change })
    expect([await ledgers.call(2, 'a'), await ledgers.call(1, 'a')]).toEqual([1, 2])
    await ledgers.read(0)
    expect(authors).toEqual([2, 1])
  })

  it('takes effect once, also at all members at once, and after a restart of all', async () => {
    const ledgers = new Ledgers({ protocol })
    const { group } = ledgers
    const all = [0, 1, 2, 3]
    const calls = all.map((machine) => ledgers.at(machine).call(utf8('pay'), { key: 'k' }))
    expect(await group.outcome(Promise.all(calls))).toEqual([1, 1, 1, 1])
    for (let i = 0; i < 8; i++) await ledgers.call(0, `other ${i}`)
    await group.pass(2000)
    expect(group.keysOn(1, 'batch/')).not.toContain('batch/1')
    for (const machine of all) group.cluster.crash(machine)
    for (const machine of all) group.cluster.start(machine)
    expect(await ledgers.call(1, 'pay', 'k')).toBe(1)
    expect(await ledgers.call(1, 'pay twice', 'k')).toMatchObject(code('KEY_REUSED'))
    expect(await ledgers.read(2)).toHaveLength(9)
  })

  it('of a member that gets it within a snapshot has its result only with a key', async () => {
    let deaf: number | undefined
    const change = ({ send }: Init): Partial<Options> => ({
      send: (to, message) => (memberOf(to) === deaf ? undefined : send(to, message)),
    })
    const ledgers = new Ledgers({ protocol, change, seed: 2 })
    await ledgers.call(3, 'first')
    // A deaf leader would order nothing.
    const leader = memberOf(ledgers.at(3).status().leader!)
    const caller = protocol === 'raft' && leader === 3 ? 2 : 3
    deaf = caller
    const options = { timeoutMs: Infinity }
    const orderer = ledgers.at(caller)
    const calls = [
      orderer.call(utf8('a'), options),
      orderer.call(utf8('b'), { ...options, key: 'b' }),
    ]
    const results = Promise.all(calls.map((call) => call.catch((error: unknown) => error)))
    await ledgers.group.pass(5000)
    for (let i = 0; i < 8; i++) await ledgers.call(0, `other ${i}`)
    // The others drop the log only for a member that they do not hear.
    ledgers.group.cluster.network.partition((from, to) => from === caller || to === caller)
    await ledgers.group.pass(5000)
    ledgers.group.cluster.network.heal()
    deaf = undefined
    expect(await ledgers.group.outcome(results)).toMatchObject([code('RESULT_LOST'), 3])
  })
})

describe('the result of a repeated call', () => {
  const circle: unknown[] = []
  circle.push(circle)
  const KEPT = [
    undefined,
    null,
    -1.5,
    Number.NaN,
    2n ** 80n,
    '余额 \ud800',
    [true, [Uint8Array.of(1)]],
    Object(globalThis).Buffer.from('text'),
    JSON.parse('{ "__proto__": { "a": [] }, "b": {} }'),
  ]
  const LOST = [
    new Map(),
    new Date(0),
    () => {},
    'x'.repeat(70_000),
    circle,
    { a: new Error('no') },
  ]

  it.each([false, true])('equals the first, or is refused; async: %s', async (isAsync) => {
    const all = [...KEPT, ...LOST]
    const resultOf = (value: Uint8Array): unknown => all[Number(fromUtf8(value))]
    const change = (): Partial<Options> => ({
      deliver: (value) => (isAsync ? Promise.resolve(resultOf(value)) : resultOf(value)),
    })
    const ledgers = new Ledgers({ founders: 1, isPlain: true, change })
    for (const [i, result] of all.entries()) {
      const first = await ledgers.call(0, `${i}`, `${i}`)
      expect(first).toStrictEqual(result)
      // A later change of the state must not reach the caller.
      if (i < KEPT.length && Object(result) === result) expect(first).not.toBe(result)
      const lost = expect.objectContaining(code('RESULT_LOST'))
      expect(await ledgers.call(0, `${i}`, `${i}`)).toStrictEqual(i < KEPT.length ? result : lost)
    }
  })
})

it.each([
  { key: '' },
  { key: 'k'.repeat(257) },
  { key: 7 },
  { key: 'valid-until:tomorrow:1' },
  { idempotencyKey: 'k' },
])('a call with the options %j is refused', async (options) => {
  const ledgers = new Ledgers({ founders: 1 })
  const call = ledgers.at(0).call(utf8('a'), options as never)
  expect(await ledgers.group.outcome(call)).toMatchObject({ code: 'COMMON_INVALID_ARGUMENT' })
})
