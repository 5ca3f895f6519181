/** The faults and the changes of members. Each lasts for a number of operations, not for a time. */
import type { Flow, LinkFault } from '../../chaos/plan.ts'
import type { SeededRandom } from '../../chaos/seeded-random.ts'
import type { Clients } from './clients.ts'
import { type Cluster, MACHINES } from './cluster.ts'
import type { Change } from './messages.ts'

/** More than the values between two snapshots, so a member that misses them needs a snapshot. */
const WRITES_IN_FAULT = 30
const ATTEMPTS_WITHOUT_QUORUM = 32
const WRITES_BETWEEN_STEPS = 5

export interface Run {
  readonly cluster: Cluster
  readonly clients: Clients
  readonly random: SeededRandom
}

type Step = (run: Run) => Promise<void>
type Target = (run: Run) => number | Promise<number>

const leader: Target = ({ cluster }) => cluster.leader()
const voter: Target = ({ cluster, random }) => random.pick([...cluster.voters])
const learner: Target = ({ cluster, random }) => random.pick([...cluster.learners])

/** The flows from these members to all others. */
const flowsFrom = (side: readonly number[]): Flow[] =>
  side.flatMap((from) => MACHINES.filter((to) => !side.includes(to)).map((to): Flow => [from, to]))
const flowsTo = (side: readonly number[]): Flow[] => flowsFrom(side).map(([from, to]) => [to, from])
export const flowsAround = (side: readonly number[]): Flow[] =>
  flowsFrom(side).concat(flowsTo(side))

const restart =
  (end: 'kill' | 'stop', target: Target): Step =>
  async (run) => {
    const member = await target(run)
    await run.cluster[end](member)
    await run.clients.untilWrites(WRITES_IN_FAULT)
    await run.cluster.start(member)
  }

const pause =
  (target: Target): Step =>
  async (run) => {
    const process = run.cluster.running.get(await target(run))!
    process.signal('SIGSTOP')
    await run.clients.untilWrites(WRITES_IN_FAULT)
    process.signal('SIGCONT')
  }

/** `cut` resets the connections. `stall` keeps their bytes, and delivers them when the fault ends. */
const isolate =
  (kind: LinkFault, target: Target, flowsOf = flowsAround): Step =>
  async (run) => {
    const flows = flowsOf([await target(run)])
    run.cluster.links.begin(kind, flows)
    await run.clients.untilWrites(WRITES_IN_FAULT)
    run.cluster.links.end(kind, flows)
  }

const narrow: Step = async ({ cluster, clients }) => {
  cluster.links.isNarrow = true
  await clients.untilWrites(WRITES_IN_FAULT)
  cluster.links.isNarrow = false
}

const split: Step = async ({ cluster, clients, random }) => {
  const flows = flowsAround(random.some([...cluster.voters], 2))
  cluster.links.begin('stall', flows)
  await clients.untilAttempts(ATTEMPTS_WITHOUT_QUORUM)
  cluster.links.end('stall', flows)
}

const killAll: Step = async ({ cluster }) => {
  const members = [...cluster.running.keys()]
  await Promise.all(members.map((member) => cluster.kill(member)))
  await Promise.all(members.map((member) => cluster.start(member)))
}

const FAULTS: Readonly<Record<string, Step>> = {
  'kill the leader': restart('kill', leader),
  'kill a voter': restart('kill', voter),
  'kill all': killAll,
  'stop the leader': restart('stop', leader),
  'pause the leader': pause(leader),
  'pause a voter': pause(voter),
  'cut off the leader': isolate('cut', leader),
  'stall the links of the leader': isolate('stall', leader),
  'stall all bytes to the leader': isolate('stall', leader, flowsTo),
  'split the voters': split,
  'narrow all links': narrow,
}

/** The faults that accompany a change. Each leaves a quorum. */
const FAULTS_IN_CHANGE = ['kill a voter', 'stop the leader', 'pause the leader', 'narrow all links']

/** Changes the role of a member while a fault goes on. A newcomer starts after the votes. */
const change =
  (kind: Change, target: Target, faults = FAULTS_IN_CHANGE): Step =>
  async (run) => {
    const { cluster, random } = run
    const member = await target(run)
    const isNew = !cluster.voters.has(member) && !cluster.learners.has(member)
    await Promise.all([
      FAULTS[random.pick(faults)]!(run),
      cluster.change(kind, member).then(() => (isNew ? cluster.start(member) : undefined)),
    ])
    await cluster.untilKnown(kind, member)
  }

const removeDead: Step = async (run) => {
  const member = await voter(run)
  await run.cluster.kill(member)
  await change('removeMember', () => member, ['narrow all links'])(run)
}

/** In this order, the group always has four or five voters. */
const CHANGES: Readonly<Record<string, Step>> = {
  'add a learner': change('addLearner', () => 4),
  'cut off the learner': isolate('cut', learner),
  'add a voter': change('addMember', () => 5),
  'remove the leader': change('removeMember', leader, ['narrow all links']),
  'kill the learner': restart('kill', learner),
  'promote the learner': change('addMember', learner),
  'make the leader a learner': change('addLearner', leader, ['narrow all links']),
  'add another voter': change('addMember', () => 6),
  'remove a dead voter': removeDead,
}

/** Runs each change once, and each fault at a random place among them. Returns the number of steps. */
export async function runFaults(run: Run): Promise<number> {
  const steps = Object.entries(CHANGES)
  for (const fault of Object.entries(FAULTS)) {
    steps.splice(1 + run.random.below(steps.length), 0, fault)
  }
  for (const [name, step] of steps) {
    try {
      await run.clients.untilWrites(WRITES_BETWEEN_STEPS)
      await step(run)
    } catch (cause) {
      throw new Error(`the step "${name}" has failed; see ${run.cluster.folder}`, { cause })
    }
  }
  return steps.length
}
