import { fromUtf8, silentLogger, utf8 } from '@bcos-ts/common/internal'
import {
  Group,
  type GroupOptions,
  keyOf,
  memberOf,
  messageLike,
  typeOf,
} from '@bcos-ts/fixtures/consensus/orderer/group'
import { describe, expect, it } from 'vitest'
import { decodeHeartbeat, encodeHeartbeat } from '../../src/ordering/heartbeat.ts'
import { OrdererMessage } from '../../src/ordering/messages.ts'
import { decodeResultMessage, encodeResultMessage } from '../../src/ordering/result-messages.ts'

const ALL = [0, 1, 2, 3]
const payloadOf = (message: Uint8Array): Uint8Array => message.subarray(9)
const isAboutResults = (message: Uint8Array): boolean =>
  [OrdererMessage.resultQuestion, OrdererMessage.resultAnswer].some(
    (one) => one === typeOf(message),
  )

type ResultOf = (machine: number, position: number) => unknown

/** The results of a program that is wrong at these positions of these machines. */
const wrongAt =
  (positions: Record<number, readonly number[]>): ResultOf =>
  (machine, position) =>
    positions[machine]?.includes(position) ? `wrong at ${machine}` : position

/** A group whose `deliver` returns `resultOf`. With `keepsResults`, the results are its state, so the snapshots differ too. */
function start(resultOf: ResultOf, options: GroupOptions & { keepsResults?: boolean } = {}) {
  const warnings: string[][] = []
  const errors: Error[] = []
  const group = new Group({
    every: 100_000,
    ...options,
    change(init, machine) {
      let state: unknown[] = []
      // PBFT also warns of each view change, which a stopped member causes.
      const warn = (text: string): unknown =>
        text.startsWith('ViewChangeWarning') || warnings[machine]!.push(text)
      warnings[machine] = []
      return {
        logger: Object.assign(Object.create(silentLogger), { warn }),
        onFailure: (error) => void (errors[machine] = error),
        deliver(_, position) {
          const result = resultOf(machine, position)
          if (options.keepsResults) state.push(result)
          return result
        },
        snapshots: {
          ...init.snapshots!,
          save: () => utf8(JSON.stringify(state)),
          load: (bytes) => void (state = JSON.parse(fromUtf8(bytes))),
        },
        ...options.change?.(init, machine),
      }
    },
  })
  /** The status of a machine as `{ position: members }`. */
  const named = (machine: number): Record<number, number[]> => {
    const { differingResults } = group.machine(machine).orderer.status()
    return Object.fromEntries(
      differingResults.map((one) => [one.position, one.members.map(memberOf)]),
    )
  }
  const submit = async (count: number): Promise<void> => {
    for (let i = 0; i < count; i++) group.machine(0).orderer.submit(utf8('a'))
    await group.pass(6000)
  }
  const restart = (machine: number): void => {
    group.cluster.crash(machine)
    group.cluster.start(machine)
  }
  return { group, warnings, errors, named, submit, restart }
}

describe.each(['pbft', 'raft'] as const)('members with %s whose results differ', (protocol) => {
  it('name the first position in one warning and in the status, and go on', async () => {
    const { group, warnings, errors, named, submit } = start(
      wrongAt({ 2: [2500, 2501, 4000, 5005] }),
      { protocol },
    )
    await submit(5000)
    await submit(10)
    expect(ALL.map(named)).toEqual([
      { 2500: [2] },
      { 2500: [2] },
      { 2500: [0, 1, 3] },
      { 2500: [2] },
    ])
    expect(warnings[0]).toEqual([
      expect.stringContaining('first at position 2500 from those of member 2.'),
    ])
    expect(warnings[2]).toEqual([
      expect.stringContaining('2500 from those of member 0 and member 1 and member 3.'),
    ])
    expect(await group.outcome(group.machine(2).orderer.call(utf8('a')))).toBe(5010)
    expect(errors).toEqual([])
  })

  it('name the first position of each member', async () => {
    const { named, submit } = start(wrongAt({ 1: [7, 9], 3: [1024, 1500] }), { protocol })
    await submit(2000)
    expect([0, 1, 3].map(named)).toEqual([
      { 7: [1], 1024: [3] },
      { 7: [0, 2, 3] },
      { 7: [1], 1024: [0, 2] },
    ])
  })

  it('name it in the error of a member whose snapshot differs, and at the others', async () => {
    const { group, errors, named } = start(wrongAt({ 2: [4] }), {
      protocol,
      every: 5,
      keepsResults: true,
    })
    await group.order(0, 5)
    await group.pass(1000)
    expect(Object.keys(errors)).toEqual(['2'])
    expect(errors[2]).toMatchObject({
      code: 'CONSENSUS_STATE_DIFFERS',
      message: expect.stringContaining('first at position 4 from those of member 0 and member 1'),
      details: { position: 5, resultPosition: 4, resultMembers: '0,1,3' },
    })
    expect([0, 1, 3].map(named)).toEqual([{ 4: [2] }, { 4: [2] }, { 4: [2] }])
  })

  it('name it when all stop, also at a slow member that comes there last', async () => {
    const slow = Promise.withResolvers<number>()
    const resultOf: ResultOf = (machine, position) =>
      machine === 3 && position === 0 ? slow.promise : position + (position < 3 ? 0 : machine / 10)
    const { group, errors, submit } = start(resultOf, { protocol, every: 5, keepsResults: true })
    await submit(5)
    await group.pass(5000)
    expect(Object.keys(errors)).toEqual(['0', '1', '2'])
    slow.resolve(0)
    await group.pass(3000)
    expect(errors).toMatchObject(ALL.map(() => ({ details: { resultPosition: 3 } })))
  })

  it('name no position if only the snapshots differ', async () => {
    const { errors, warnings, submit } = start(wrongAt({}), {
      protocol,
      change: (_, machine) => ({
        snapshots: { every: 5, save: () => utf8(`${machine === 2}`), load() {} },
      }),
    })
    await submit(5)
    expect(errors[2]).toMatchObject({
      details: { position: 5, resultPosition: null, resultMembers: '' },
    })
    expect(warnings.flat()).toEqual([])
  })

  it('are compared after a lag, which adds no warning for the same position', async () => {
    const { group, warnings, named, submit } = start(wrongAt({ 1: [3] }), { protocol })
    group.cluster.crash(3)
    await submit(3000)
    await group.pass(10_000)
    group.cluster.start(3)
    await group.pass(8000)
    expect([1, 3].map(named)).toEqual([{ 3: [0, 2, 3] }, { 3: [1] }])
    expect(warnings.map(({ length }) => length)).toEqual([1, 1, 1, 1])
  })

  it('are compared again after a restart, which can bring a difference or a repair', async () => {
    const wrong: Record<number, number[]> = {}
    const { group, named, submit, restart } = start(wrongAt(wrong), { protocol })
    await submit(10)
    wrong[2] = [6]
    restart(2)
    await group.pass(2000)
    expect([0, 2].map(named)).toEqual([{ 6: [2] }, { 6: [0, 1, 3] }])
    wrong[2] = []
    restart(2)
    await group.pass(2000)
    expect(ALL.map(named)).toEqual([{}, {}, {}, {}])
  })

  it('are compared from the snapshot with which a learner begins', async () => {
    const { group, warnings, named, submit } = start(wrongAt({ 4: [3, 2100] }), {
      protocol,
      size: 5,
      every: 1500,
    })
    await submit(1500)
    for (const voter of [0, 1, 2]) await group.vote(voter, 'addLearner', 4)
    group.cluster.start(4)
    await group.pass(5000)
    await submit(10)
    expect(warnings.flat()).toEqual([])
    await submit(1000)
    expect([0, 4].map(named)).toEqual([{ 2100: [4] }, { 2100: ALL }])
  })

  it('are compared although messages are lost', async () => {
    const { group, named, submit } = start(wrongAt({ 2: [1100] }), { protocol })
    let count = 0
    group.cluster.network.drop(({ message }) => isAboutResults(message) && count++ % 5 < 2)
    await submit(2000)
    await group.pass(5000)
    expect([0, 2].map(named)).toEqual([{ 1100: [2] }, { 1100: [0, 1, 3] }])
  })
})

describe('the comparison of results', () => {
  const long = (last: number): Uint8Array => new Uint8Array(1 << 16).fill(last, -1)

  it.each<[string, unknown, unknown]>([
    ['a result and none', 0, undefined],
    ['a number and its text', 1, '1'],
    ['fractions', 0.1 + 0.2, 0.3],
    ['large integers', 2n ** 80n, 2n ** 80n + 1n],
    ['nested values', { a: [{ b: true }] }, { a: [{ b: false }] }],
    ['exchanged values', { a: 1, b: 2 }, { a: 2, b: 1 }],
    ['orders of items', [1, 2], [2, 1]],
    ['the ends of 64 KiB', long(1), long(2)],
    ['awaited promises', Promise.resolve(1), Promise.resolve(2)],
  ])('tells apart %s', async (_, usual, other) => {
    const { named, submit } = start((machine) => (machine === 1 ? other : usual))
    await submit(1)
    expect(named(0)).toEqual({ 0: [1] })
  })

  it('gives a healthy program no warning, and runs none of its getters', async () => {
    const circle: Record<string, unknown> = {}
    circle['self'] = circle
    const revoked = Proxy.revocable({}, {})
    revoked.revoke()
    let reads = 0
    const pairs: [unknown, unknown][] = [
      [
        { a: 1, b: 2 },
        { b: 2, a: 1, c: undefined },
      ],
      [Object(globalThis).Buffer.from('ab'), utf8('ab')],
      [
        [0, NaN],
        [-0, NaN],
      ],
      [new Date(1), new Date(2)],
      [{ at: new Map() }, { at: {} }],
      [Symbol('a'), () => {}],
      [circle, [revoked.proxy]],
      [
        {
          get count() {
            return ++reads
          },
        },
        { count: 0 },
      ],
      ['a'.repeat(200_000), 'b'.repeat(200_000)],
      // Without snapshots, no promise is awaited.
      [Promise.resolve(1), 1],
      [Promise.resolve(1), Promise.resolve(2)],
    ]
    const resultOf: ResultOf = (machine, position) => pairs[position % pairs.length]![machine % 2]
    const { group, warnings, errors, submit } = start(resultOf, { isPlain: true })
    await submit(100)
    expect([warnings.flat(), errors, reads]).toEqual([[], [], 0])
    expect(group.machine(1).orderer.status().position).toBe(100)
  })

  it('finds a difference behind many results that only one member can compare', async () => {
    const { named, submit } = start((machine, position) =>
      machine === 1 && position % 100 === 0 ? new Map() : wrongAt({ 1: [9001] })(machine, position),
    )
    await submit(10_000)
    expect(named(0)).toEqual({ 9001: [1] })
  })

  it('lists the keys of a large state once, although deliver returns it each time', async () => {
    let lists = 0
    const entries = Array.from({ length: 5000 }, (_, i) => [`key ${i}`, i])
    const state = new Proxy(Object.fromEntries(entries), {
      ownKeys: (target) => (lists++, Reflect.ownKeys(target)),
    })
    await start(() => ({ state })).submit(100)
    expect(lists).toBe(ALL.length)
  })

  it('sends a few bytes for thousands of equal results, and none in an idle group', async () => {
    const { group, submit } = start(wrongAt({}))
    let bytes = 0
    group.cluster.network.watch(({ from, to, message }) => {
      if (from === 1 && to === 2 && isAboutResults(message)) bytes += message.length
    })
    await submit(10_000)
    expect(bytes).toBeGreaterThan(0)
    expect(bytes).toBeLessThan(300)
    bytes = 0
    await group.pass(5000)
    expect(bytes).toBe(0)
  })

  it('leaves out a member whose heartbeats show a release without it', async () => {
    const { group, warnings, errors, named } = start(wrongAt({ 2: [1] }), {
      every: 5,
      keepsResults: true,
      change: ({ send }, machine) => ({
        send(to, message) {
          if (machine !== 3 || typeOf(message) !== OrdererMessage.heartbeat)
            return send(to, message)
          const heartbeat = encodeHeartbeat({ ...decodeHeartbeat(payloadOf(message)), life: 0 })
          send(to, messageLike(message, OrdererMessage.heartbeat, heartbeat))
        },
      }),
    })
    group.cluster.network.drop(({ from, message }) => from === 3 && isAboutResults(message))
    await group.order(0, 5)
    await group.pass(300)
    expect(errors[2]).toMatchObject({ details: { resultPosition: 1, resultMembers: '0,1' } })
    expect([named(0), warnings[3]]).toEqual([{ 1: [2] }, []])
  })

  it('answers no removed member, and no longer names it', async () => {
    const { group, named, submit } = start(wrongAt({ 3: [1] }))
    let [question, count]: [Uint8Array | undefined, number] = [undefined, 0]
    group.cluster.network.watch(({ from, to, message }) => {
      if (from === 3 && to === 0 && typeOf(message) === OrdererMessage.resultQuestion)
        question = message
      if (to === 3 && isAboutResults(message)) count++
    })
    await submit(3)
    expect(named(0)).toEqual({ 1: [3] })
    for (const voter of [0, 1, 2]) await group.vote(voter, 'removeMember', 3)
    await group.pass(2000)
    count = 0
    for (const sender of [3, 7]) group.machine(0).orderer.receive(question!, keyOf(sender))
    await submit(3)
    expect([named(0), count]).toEqual([{}, 0])
  })
})

describe('a member that lies about its results', () => {
  /** Member 3 claims a new life with each message, and other results from position 0 on. */
  const change: GroupOptions['change'] = ({ send }, machine) => {
    let senderLife = 1
    return {
      send(to, message) {
        if (machine !== 3 || !isAboutResults(message)) return send(to, message)
        const claim = { senderLife: senderLife++, start: 0, end: 0, checksums: Int32Array.of(7) }
        const lie = encodeResultMessage({ ...decodeResultMessage(payloadOf(message)), ...claim })
        send(to, messageLike(message, OrdererMessage.resultAnswer, lie))
      },
    }
  }

  it('is named once, and hides no real difference', async () => {
    const { warnings, errors, named, submit } = start(wrongAt({ 2: [15] }), { change })
    await submit(10)
    expect(warnings[0]).toEqual([expect.stringContaining('position 0 from those of member 3.')])
    for (let i = 0; i < 3; i++) await submit(10)
    expect(warnings[0]!.slice(1)).toEqual([
      expect.stringContaining('position 15 from those of member 2.'),
    ])
    expect([named(0)[15], named(2)[15], errors]).toEqual([[2], [0, 1], []])
  })

  it('hides no real difference in the error', async () => {
    const { errors, submit } = start(wrongAt({ 2: [3] }), { change, every: 5, keepsResults: true })
    await submit(5)
    expect(Object.keys(errors)).toEqual(['2'])
    expect(errors[2]).toMatchObject({
      message: expect.stringContaining('position 3 from those of member 0 and member 1'),
      details: { differingResults: expect.stringContaining('3:0,1') },
    })
  })

  it('delays a stop by two seconds at most with its silence', async () => {
    const { group, errors } = start(wrongAt({ 2: [3] }), { every: 5, keepsResults: true })
    group.cluster.network.drop(({ from, message }) => from === 3 && isAboutResults(message))
    await group.order(0, 7)
    await group.pass(2000)
    expect(errors[2]).toMatchObject({ details: { resultPosition: 3, resultMembers: '0,1' } })
    expect(group.machine(2).orderer.status().position).toBe(5)
  })

  it('gets few answers to a flood of questions', async () => {
    const { group, submit } = start(wrongAt({}))
    let [question, answers]: [Uint8Array | undefined, number] = [undefined, 0]
    group.cluster.network.watch(({ from, to, message }) => {
      if (from === 3 && to === 0 && typeOf(message) === OrdererMessage.resultQuestion)
        question = message
      if (from === 0 && to === 3 && typeOf(message) === OrdererMessage.resultAnswer) answers++
    })
    await submit(10)
    answers = 0
    for (let i = 0; i < 1000; i++) group.machine(0).orderer.receive(question!, keyOf(3))
    await group.pass(100)
    expect(answers).toBe(4)
  })
})
