/**
 * Snapshots and changes of the members under crashes, partitions, losses and, with PBFT, a cheating member.
 * `ORDERER_SEEDS=1-500` runs other seeds.
 */
import { utf8 } from '@bcos-ts/common'
import { Group, type Init, keyOf, seedsOf, typeOf } from '@bcos-ts/fixtures/consensus/orderer/group'
import {
  faultsEndMs,
  injectFaults,
  MIXED_FAULTS,
  type Prng,
} from '@bcos-ts/testing/internal/simulator'
import { describe, expect, it } from 'vitest'
import { OrdererMessage } from '../../src/ordering/messages.ts'
import { PART_BYTES } from '../../src/ordering/snapshot.ts'

const CHEATER = 3
/** Member 4 is added, member 0 is removed, and member 5 is added. Four members or more always remain. */
const PLAN = [
  { member: 4, change: 'addMember' },
  { member: 0, change: 'removeMember' },
  { member: 5, change: 'addMember' },
] as const
const FINAL_MEMBERS = [1, 2, 3, 4, 5]
const FAULTS = { untilMs: 40_000, profile: { ...MIXED_FAULTS, everyMs: 2000 } }

/** The cheater also runs twice with one key, so it proposes, votes and submits in two ways. */
function cheat({ send, snapshots }: Init, prng: Prng): Partial<Init> {
  const earlier: Uint8Array[] = []
  return {
    send(to, message) {
      const forged = message.slice()
      const isOfOrderer = typeOf(message) >= OrdererMessage.value
      if (isOfOrderer && prng.chance(0.4))
        forged[1 + prng.below(forged.length - 1)]! ^= 1 << prng.below(8)
      if (isOfOrderer && prng.chance(0.1)) earlier.push(message)
      if (earlier.length > 0 && prng.chance(0.1)) send(to, earlier[prng.below(earlier.length)]!)
      if (prng.chance(0.9)) send(to, forged)
    },
    snapshots: {
      ...snapshots!,
      save: () => (prng.chance(0.1) ? utf8('forged') : snapshots!.save()),
    },
    onFailure: () => {},
  }
}

/** Every running member submits a value, and the founders vote for the next change of the plan. */
function act(group: Group, round: number, confirmed: Map<string, number>): void {
  for (const index of group.cluster.up()) {
    const { orderer } = group.machine(index)
    const value = `${index}:${round}`
    if (!orderer.status().isMember) continue
    orderer.order(utf8(value)).then(
      (position) => confirmed.set(value, position),
      () => {},
    )
    const members = group.membersAt(index)
    const next = PLAN.find(
      ({ member, change }) => members.includes(member) !== (change === 'addMember'),
    )
    // A newcomer knows only the founders. If the cheater has stopped, member 4 must vote without hearing member 5.
    const force = round > 100
    if (next !== undefined && round % 4 === 0)
      orderer[next.change](keyOf(next.member), { force }).catch(() => {})
    if (index !== CHEATER || group.options.twinOf === undefined) continue
    orderer.addMember(keyOf(8)).catch(() => {})
    orderer.removeMember(keyOf(1)).catch(() => {})
  }
}

async function simulate(protocol: 'pbft' | 'raft', seed: number): Promise<void> {
  const isCheater = (machine: number) => protocol === 'pbft' && [CHEATER, 6].includes(machine)
  const group: Group = new Group({
    protocol,
    seed,
    size: 6,
    every: [3, 10, 25][seed % 3]!,
    padding: seed % 6 === 2 ? PART_BYTES : 0,
    ...(protocol === 'pbft' && { twinOf: CHEATER }),
    change: (init, machine) => (isCheater(machine) ? cheat(init, init.random as Prng) : {}),
  })
  const { cluster } = group
  const confirmed = new Map<string, number>()
  cluster.startAll()
  injectFaults(cluster, { ...FAULTS, prng: cluster.prng.fork() })
  const honest = FINAL_MEMBERS.filter((member) => !isCheater(member))
  // A newcomer votes when it has caught up, so member 5 can become a voter before member 4.
  const membersAt = (member: number) => group.membersAt(member).toSorted((a, b) => a - b)
  const isDone = () =>
    cluster.world.nowMs() > faultsEndMs(FAULTS) &&
    honest.every((member) => membersAt(member).join() === FINAL_MEMBERS.join())
  for (let round = 0; round < 300 && !isDone(); round++) {
    act(group, round, confirmed)
    await group.pass(600)
  }
  for (const member of honest) await group.order(member, 1)
  await group.pass(10_000)

  expect([group.violations, group.failures]).toEqual([[], []])
  expect(honest.map(membersAt)).toEqual(honest.map(() => FINAL_MEMBERS))
  expect(honest.map((member) => group.machine(member).count)).toEqual(
    honest.map(() => group.log.length),
  )
  for (const [value, position] of confirmed) {
    if (!isCheater(Number.parseInt(value))) expect(group.log[position]).toBe(value)
  }
  // The values of each member are ordered once, and in the order of their submission.
  for (const member of [0, ...honest]) {
    const rounds = group.log
      .filter((value) => value.startsWith(`${member}:`))
      .map((value) => Number(value.slice(2)))
    expect(rounds).toEqual([...new Set(rounds)].toSorted((a, b) => a - b))
  }
  expect(group.machine(5).orderer.status().snapshotPosition).toBeGreaterThan(0)
}

describe.each(['pbft', 'raft'] as const)('an orderer with %s', (protocol) => {
  it.each(seedsOf(process.env['ORDERER_SEEDS'] ?? '1-3'))('keeps its promises, seed %i', (seed) =>
    simulate(protocol, seed),
  )

  it.each(seedsOf('4-40'))('keeps its promises, seed %i', { tags: 'long' }, (seed) =>
    simulate(protocol, seed),
  )
})
