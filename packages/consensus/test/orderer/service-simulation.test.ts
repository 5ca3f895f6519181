/**
 * Reads, retries and learners under crashes, partitions, losses, wrong clocks, suspensions of hours or days and, with PBFT,
 * a cheating member.
 * `ORDERER_SEEDS=1-500` runs other seeds. `npm run test:mistakes -- orderer` plants a mistake in each of the three.
 */
import { concatBytes, isBcosError, sleep, utf8 } from '@bcos-ts/common/internal'
import { type Init, keyOf, oneOf, seedsOf, typeOf } from '@bcos-ts/fixtures/consensus/orderer/group'
import { decodeList, encodeInteger, encodeList } from '@bcos-ts/protocol/internal'
import {
  faultsEndMs,
  injectFaults,
  MIXED_FAULTS,
  type Prng,
} from '@bcos-ts/testing/internal/simulator'
import { describe, expect, it } from 'vitest'
import { OrdererMessage } from '../../src/ordering/messages.ts'
import { Ledgers } from './ledger.ts'

const [CHEATER, NEWCOMER, REPLICA, TWIN, ABSENT] = [3, 4, 5, 6, 7]
/** All votes are cast at once. The absent key never runs, so it must never get a vote. */
const VOTES = [
  ['addMember', ABSENT, ['joining']],
  ['addMember', NEWCOMER, ['joining', 'voter']],
  ['addLearner', REPLICA, ['learner']],
] as const
const FINAL_ROLES = { 1: 'voter', 2: 'voter', 3: 'voter', 4: 'voter', 5: 'learner', 7: 'joining' }
const FAULTS = { untilMs: 30_000, profile: { ...MIXED_FAULTS, everyMs: 2000 } }
/** The type and the tag of a message. */
const HEAD_BYTES = 9
const HOUR_MS = 3_600_000
const LEAPS_MS = [0.1, 2, 30, 1000, 100_000].map((hours) => hours * HOUR_MS)
/** The results of calls expire within a run only with the short one. */
const KEY_MS = [HOUR_MS, 8000]
const CALLS = 60

interface Call {
  readonly key: string
  readonly deadlineMs: number
  /** When its first attempt began, without the suspensions. */
  readonly startMs: number
  /** What its attempts have got: results, and the codes of final refusals. */
  readonly answers: unknown[]
}

/** The cheater runs twice with one key, and tells every reader that nothing has been committed. */
function cheat({ send }: Init): Partial<Init> {
  return {
    send(to, message) {
      if (typeOf(message) !== OrdererMessage.readAnswer) return send(to, message)
      const round = decodeList(message.subarray(HEAD_BYTES)).number(0)
      const lie = encodeList([round, 0, 0].map(encodeInteger))
      return send(to, concatBytes(message.subarray(0, HEAD_BYTES), lie))
    },
    onFailure: () => {},
  }
}

class Run {
  readonly ledgers: Ledgers
  readonly faults: string[] = []
  readonly calls = new Map<string, Call>()
  reads = 0
  readonly #isCheater: (machine: number) => boolean
  readonly #prng: Prng
  /** The most values that an honest member has delivered. */
  #longest = 0
  readonly #keyMs: number
  /** The honest machine whose clock is set, and how wrong that clock is. */
  readonly #wrongClock: { readonly machine: number; aheadMs: number }
  /** The true time of day minus the time of the simulator. */
  #epochMs = 1_700_000_000_000

  constructor(protocol: 'pbft' | 'raft', seed: number) {
    const keyMs = (this.#keyMs = KEY_MS[seed % 2]!)
    this.#isCheater = (machine) => protocol === 'pbft' && [CHEATER, TWIN].includes(machine)
    this.ledgers = new Ledgers({
      protocol,
      seed,
      size: 6,
      every: [3, 10, 25][seed % 3]!,
      ...(protocol === 'pbft' && { twinOf: CHEATER }),
      change: (init, machine) => ({
        timeouts: { keyMs },
        ...(this.#isCheater(machine) && cheat(init)),
      }),
    })
    this.#prng = this.ledgers.group.cluster.prng.fork()
    this.#wrongClock = { machine: this.#prng.pick([0, 1, 2, NEWCOMER]), aheadMs: 0 }
    // The hardest moment for a read is the first one in which a value is confirmed anywhere.
    this.ledgers.onValue = (machine, length) => {
      if (this.#isCheater(machine) || length <= this.#longest) return
      this.#longest = length
      const list = this.ledgers.lists[machine]!
      if (list.indexOf(list.at(-1)!) < length - 1)
        this.faults.push(`${list.at(-1)} takes effect twice`)
      for (const reader of this.honest()) if (reader !== machine) this.read(reader)
    }
  }

  honest(): number[] {
    return this.ledgers.group.cluster.up().filter((machine) => !this.#isCheater(machine))
  }

  read(machine: number): void {
    const confirmed = this.#longest
    const query = (): void => {
      const { length } = this.ledgers.lists[machine]!
      this.reads++
      if (length < confirmed)
        this.faults.push(`machine ${machine} reads ${length} of ${confirmed} values`)
    }
    this.ledgers
      .at(machine)
      .read(query, { timeoutMs: 3000 })
      .catch(() => {})
  }

  /** A client tries one member after the other with a short timeout, and twice more after its first answer. */
  async call(value: string): Promise<void> {
    const { world } = this.ledgers.group.cluster
    const startMs = world.nowMs()
    const deadlineMs = this.#prng.chance(0.3)
      ? Math.ceil(this.#epochMs + startMs + oneOf(this.#prng, LEAPS_MS))
      : Infinity
    const key = deadlineMs === Infinity ? value : `valid-until:${deadlineMs}:${value}`
    const answers: unknown[] = []
    this.calls.set(value, { key, deadlineMs, startMs, answers })
    for (; answers.length < 3; await sleep(world, this.#prng.pick([20, 400, 3000])))
      void this.attempt(value, this.#prng.pick([30, 2000]))
  }

  async attempt(value: string, timeoutMs: number): Promise<void> {
    const { key, deadlineMs, startMs, answers } = this.calls.get(value)!
    const machines = this.honest()
    if (machines.length === 0) return
    try {
      const orderer = this.ledgers.at(oneOf(this.#prng, machines))
      answers.push(await orderer.call(utf8(value), { key, timeoutMs }))
    } catch (error) {
      const code = isBcosError(error) ? error.code : String(error)
      if (code === 'CONSENSUS_OUTCOME_UNKNOWN' || code === 'CONSENSUS_VALUE_REFUSED') return
      const nowMs = this.ledgers.group.cluster.world.nowMs()
      const isLate =
        code === 'CONSENSUS_KEY_EXPIRED'
          ? this.#epochMs + nowMs >= deadlineMs
          : code === 'CONSENSUS_RETRY_TOO_LATE' && nowMs - startMs >= this.#keyMs
      answers.push(code)
      if (!isLate) this.faults.push(`${value} gets ${code}`)
    }
  }

  /** Sometimes repeats an old call, suspends all machines, or sets a clock. What waits behind a partition goes on waiting. */
  disturbTime(): void {
    const { cluster } = this.ledgers.group
    const prng = this.#prng
    const machines = Array.from({ length: cluster.size }, (_, machine) => machine)
    if (prng.chance(0.3)) void this.attempt(oneOf(prng, [...this.calls.keys()]), 2000)
    if (prng.chance(0.04)) {
      const leapMs = oneOf(prng, LEAPS_MS.slice(0, -1))
      this.#epochMs += leapMs
      for (const machine of machines) cluster.shiftClock(machine, leapMs)
    }
    if (prng.chance(0.1)) {
      const clock = this.#wrongClock
      const aheadMs = prng.pick([-1, 0, 1]) * oneOf(prng, LEAPS_MS)
      cluster.shiftClock(clock.machine, aheadMs - clock.aheadMs)
      clock.aheadMs = aheadMs
    }
    for (const machine of machines.filter(this.#isCheater))
      if (prng.chance(0.1)) cluster.shiftClock(machine, prng.pick([-1, 1]) * oneOf(prng, LEAPS_MS))
  }

  /** Each voter repeats the votes that it does not see decided. Member 0 leaves when the newcomer has its vote. */
  vote(): void {
    const { group } = this.ledgers
    for (const machine of group.cluster.up()) {
      const roles = group.rolesAt(machine)
      const orderer = this.ledgers.at(machine)
      if (roles[ABSENT] === 'voter' || roles[REPLICA] === 'voter')
        this.faults.push(`machine ${machine} has the roles ${JSON.stringify(roles)}`)
      for (const [change, member, done] of VOTES) {
        if (!done.some((role) => role === roles[member]))
          orderer[change](keyOf(member)).catch(() => {})
      }
      if (roles[NEWCOMER] === 'voter' && roles[0] === 'voter')
        orderer.removeMember(keyOf(0)).catch(() => {})
    }
  }
}

async function simulate(protocol: 'pbft' | 'raft', seed: number): Promise<void> {
  const run = new Run(protocol, seed)
  const { group, lists } = run.ledgers
  const { cluster } = group
  cluster.startAll()
  injectFaults(cluster, { ...FAULTS, prng: cluster.prng.fork() })
  const members = (): number[] => run.honest().filter((machine) => machine !== 0)
  const isDone = (): boolean =>
    cluster.world.nowMs() > faultsEndMs(FAULTS) &&
    members().every(
      (machine) => JSON.stringify(group.rolesAt(machine)) === JSON.stringify(FINAL_ROLES),
    )
  const calls: Promise<void>[] = []
  for (let round = 0; round < 200 && !isDone() && run.faults.length === 0; round++) {
    if (round < CALLS) calls.push(run.call(`call ${round}`))
    run.disturbTime()
    if (round % 4 === 0) run.vote()
    await group.pass(600)
  }
  await group.outcome(Promise.all(calls), 120_000)
  for (const value of run.calls.keys()) await group.outcome(run.attempt(value, 10_000))

  expect([run.faults, group.failures]).toEqual([[], []])
  const list = (await run.ledgers.read(REPLICA)) as string[]
  expect(list.filter((value) => run.calls.has(value))).toEqual([...new Set(list)])
  for (const [value, { answers }] of run.calls) {
    const possible = list.includes(value)
      ? [list.indexOf(value) + 1, 'CONSENSUS_RETRY_TOO_LATE', 'CONSENSUS_KEY_EXPIRED']
      : ['CONSENSUS_KEY_EXPIRED']
    expect(answers.length, value).toBeGreaterThan(0)
    expect(possible, value).toEqual(expect.arrayContaining(answers))
  }
  for (const machine of members()) {
    await run.ledgers.read(machine)
    expect([group.rolesAt(machine), lists[machine]]).toEqual([FINAL_ROLES, list])
  }
  expect(run.reads).toBeGreaterThan(0)
}

describe.each(['pbft', 'raft'] as const)('a service with %s', (protocol) => {
  it.each(seedsOf(process.env['ORDERER_SEEDS'] ?? '1-3'))('keeps its promises, seed %i', (seed) =>
    simulate(protocol, seed),
  )

  it.each(seedsOf('4-30'))('keeps its promises, seed %i', { tags: 'long' }, (seed) =>
    simulate(protocol, seed),
  )
})
