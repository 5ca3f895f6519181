/**
 * Trials of a group in which some members are slow, late or idle. Each simulator supplies its own group and messages.
 * @module
 */
import type { SimulatedDisk } from './disk.ts'
import type { SimulatedNetwork } from './network.ts'
import type { Prng } from './prng.ts'
import { progressBoundMs, type Site } from './site.ts'

/** What a message carries, as far as these trials care. `value` brings or offers a transaction outside a proposal. */
export type MessageKind = 'value' | 'proposal' | 'sign' | 'commit'

/** A group whose members all run, are honest, and have all blocks. At least one of them may fail. */
export interface TriedGroup<TMessage> {
  readonly cluster: {
    readonly size: number
    readonly network: SimulatedNetwork<TMessage>
    disk(member: number): SimulatedDisk
    crash(member: number): void
    start(member: number): void
    restoreNetwork(): void
  }
  readonly site: Site
  readonly prng: Prng
  /** The number of members that may fail. */
  readonly spare: number
  /** The member that proposes all blocks, or `undefined` where the members take turns. */
  readonly soleLeader: number | undefined
  /** Whether only changing subsets of the members vote. Each member then sees about half of the turns of another. @default false */
  readonly isRotating?: boolean
  kindOf(message: TMessage): MessageKind | undefined
  /** Gives a member a small value. Returns the time until that member has committed it, or `Infinity` after the limit. */
  answerMs(member: number, limitMs: number): Promise<number>
  /** Is told the kind of each fault, and its details. */
  onFault(kind: string, details: string): void
}

/** A group with a slow member may need this many times as long for an answer as with that member dead. */
const RATIO_MAX = 1.5
/** Answers for each member: those in which the group may find the slow one, and those that are measured. */
const FINDING_ANSWERS = 16
const MEASURED_ANSWERS = 8
/** No member stands out at a site whose writes take this long. */
const OVERLOADED_MS = 1000
/** Three timeouts that begin at their shortest are shorter than these votes take. */
const SLOW_VOTES_MS = { min: 7000, max: 14_000 }
const GROWTH_MS = 240_000
const ANSWER_MS_MAX = 60_000

/** Draws a trial and runs it, or none. Returns the broken promise, if any. All members run afterwards. */
export async function trySlowMembers<TMessage>(
  group: TriedGroup<TMessage>,
): Promise<string | undefined> {
  const { prng, site, soleLeader, cluster } = group
  if (site.disks.some(({ latencyMs }) => latencyMs.max >= OVERLOADED_MS)) return undefined
  const kinds: readonly (Slowness | 'slow votes')[] =
    soleLeader === undefined
      ? ['slow disk', 'late leader', 'passing leader', 'slow votes']
      : ['slow disk']
  const kind = kinds[prng.below(2 * kinds.length)]
  if (kind === undefined) return undefined
  const problem = await (kind === 'slow votes' ? slowVotes(group) : comparePace(group, kind))
  cluster.restoreNetwork()
  return problem
}

type Slowness = 'slow disk' | 'late leader' | 'passing leader'

/** Compares the answers of a client beside a slow member with those beside the same member when it is dead. */
async function comparePace<TMessage>(
  group: TriedGroup<TMessage>,
  kind: Slowness,
): Promise<string | undefined> {
  const { cluster, prng } = group
  const member = group.soleLeader ?? prng.below(cluster.size)
  const client = (member + 1 + prng.below(cluster.size - 1)) % cluster.size
  const delayMs = Math.round(100 * 28 ** Math.sqrt(prng.next()))
  const details = `n${member}${kind === 'passing leader' ? '' : `, by ${delayMs} ms`}`
  group.onFault(kind, details)
  const meanMs = async (answers: number): Promise<number> => {
    const count = answers * cluster.size
    let sumMs = 0
    for (let i = 0; i < count && sumMs < Infinity; i++)
      sumMs += await group.answerMs(client, ANSWER_MS_MAX)
    return sumMs / count
  }
  if (kind === 'slow disk') cluster.disk(member).slowDown(delayMs)
  else if (kind === 'passing leader')
    cluster.network.drop(({ to, message }) => to === member && group.kindOf(message) === 'value')
  else
    cluster.network.hold(({ from, message }) =>
      from === member && group.kindOf(message) === 'proposal' ? delayMs : 0,
    )
  await meanMs(FINDING_ANSWERS * (group.isRotating === true ? 2 : 1))
  const slowMs = await meanMs(MEASURED_ANSWERS)
  cluster.disk(member).slowDown(0)
  cluster.restoreNetwork()
  cluster.crash(member)
  await meanMs(MEASURED_ANSWERS)
  const deadMs = await meanMs(MEASURED_ANSWERS)
  cluster.start(member)
  if (deadMs < Infinity && slowMs <= RATIO_MAX * deadMs) return undefined
  return `pace: an answer takes ${Math.round(slowMs)} ms with a ${kind} (${details}), and ${Math.round(deadMs)} ms with that member dead`
}

/** Votes take longer than the first timeouts. Members that get no value and no proposal pass their turns meanwhile. */
async function slowVotes<TMessage>(group: TriedGroup<TMessage>): Promise<string | undefined> {
  const { cluster, prng, site, spare } = group
  const first = prng.below(cluster.size)
  const passing = Array.from({ length: spare }, (_, i) => (first + 3 * i) % cluster.size)
  const slowKind = prng.pick(['sign', 'sign', 'commit'])
  const delayMs = Math.round(prng.between(SLOW_VOTES_MS.min, SLOW_VOTES_MS.max))
  const details = `${slowKind} votes take ${delayMs} ms, and n${passing.join(', n')} passes its turns`
  group.onFault('slow votes', details)
  cluster.network.drop(({ to, message }) => {
    const kind = passing.includes(to) ? group.kindOf(message) : undefined
    return kind === 'value' || kind === 'proposal'
  })
  cluster.network.hold(({ message }) => (group.kindOf(message) === slowKind ? delayMs : 0))
  const limitMs = GROWTH_MS + progressBoundMs(site, 0)
  if ((await group.answerMs((first + 1) % cluster.size, limitMs)) < Infinity) return undefined
  return `progress: no value within ${Math.round(limitMs / 1000)} s while ${details}`
}
