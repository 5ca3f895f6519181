/**
 * Reads, retries and learners under crashes, partitions, losses and, with PBFT, a cheating member.
 * `ORDERER_SEEDS=1-500` runs other seeds. `npm run test:mistakes -- orderer` plants a mistake in each of the three.
 */
import { concatBytes, isBcosError, sleep, utf8 } from '@bcos-ts/common'
import { decodeList, encodeInteger, encodeList } from '@bcos-ts/protocol'
import { faultsEndMs, injectFaults, MIXED_FAULTS, type Prng } from '@bcos-ts/testing/simulator'
import { describe, expect, it } from 'vitest'
import { OrdererMessage } from '../../src/ordering/messages.ts'
import { type Init, keyOf, seedsOf, typeOf } from './group.ts'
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
  /** The results that the attempts of each call have got. */
  readonly results = new Map<string, unknown[]>()
  reads = 0
  readonly #isCheater: (machine: number) => boolean
  readonly #prng: Prng
  /** The most values that an honest member has delivered. */
  #longest = 0

  constructor(protocol: 'pbft' | 'raft', seed: number) {
    this.#isCheater = (machine) => protocol === 'pbft' && [CHEATER, TWIN].includes(machine)
    this.ledgers = new Ledgers({
      protocol,
      seed,
      size: 6,
      every: [3, 10, 25][seed % 3]!,
      ...(protocol === 'pbft' && { twinOf: CHEATER }),
      change: (init, machine) => (this.#isCheater(machine) ? cheat(init) : {}),
    })
    this.#prng = this.ledgers.group.cluster.prng.fork()
    // The hardest moment for a read is the first one in which a value is confirmed anywhere.
    this.ledgers.onValue = (machine, length) => {
      if (this.#isCheater(machine) || length <= this.#longest) return
      this.#longest = length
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

  /** A client tries one member after the other with a short timeout, and twice more after its first result. */
  async call(value: string): Promise<void> {
    const { world } = this.ledgers.group.cluster
    const answers: unknown[] = []
    this.results.set(value, answers)
    for (; answers.length < 3; await sleep(world, this.#prng.pick([20, 400, 3000]))) {
      const machines = this.honest()
      if (machines.length === 0) continue
      const options = { key: value, timeoutMs: this.#prng.pick([30, 2000]) }
      this.ledgers
        .at(machines[this.#prng.below(machines.length)]!)
        .call(utf8(value), options)
        .then(
          (result) => answers.push(result),
          (error: unknown) =>
            isBcosError(error, 'CONSENSUS_OUTCOME_UNKNOWN') ||
            isBcosError(error, 'CONSENSUS_VALUE_REFUSED') ||
            this.faults.push(String(error)),
        )
    }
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
    if (round < 60) calls.push(run.call(`call ${round}`))
    if (round % 4 === 0) run.vote()
    await group.pass(600)
  }
  await group.outcome(Promise.all(calls), 120_000)

  expect([run.faults, group.failures]).toEqual([[], []])
  const list = (await run.ledgers.read(REPLICA)) as string[]
  expect(list.toSorted()).toEqual([...run.results.keys()].toSorted())
  for (const [value, results] of run.results)
    expect([...new Set(results)]).toEqual([list.indexOf(value) + 1])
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
