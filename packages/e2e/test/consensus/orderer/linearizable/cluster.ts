import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { until } from '@bcos-ts/common/internal/testing'
import { createAuthority, type Identity, issueIdentity } from '@bcos-ts/network/peer'
import { reservePorts } from '@bcos-ts/testing/servers'
import { FaultProxy } from '../../chaos/fault-proxy.ts'
import { LinkFaults } from '../../chaos/link-faults.ts'
import { installProgram } from '../install-program.ts'
import { type Change, FETCHED_SNAPSHOT, type Protocol } from './messages.ts'
import { PROCESS_ENDED, ServiceProcess } from './service-process.ts'

const FOUNDERS = [0, 1, 2, 3]
/** The founders, and those that may join. */
export const MACHINES: readonly number[] = [...FOUNDERS, 4, 5, 6]

const ROLE_AFTER = { addMember: 'voter', addLearner: 'learner', removeMember: undefined } as const

/** After these errors, the README lets a client try again. */
const RETRIABLE = new Set([
  PROCESS_ENDED,
  'CONSENSUS_OUTCOME_UNKNOWN',
  'CONSENSUS_READ_FAILED',
  'CONSENSUS_VALUE_REFUSED',
])

/** The processes of a key-value service. Each reaches each other one through a proxy of its own. */
export class Cluster {
  readonly folder: string = mkdtempSync(join(tmpdir(), 'bcos-ts-linearizable-'))
  readonly links = new LinkFaults()
  readonly voters = new Set(FOUNDERS)
  readonly learners = new Set<number>()
  /** The processes that have started, also paused ones. */
  readonly running = new Map<number, ServiceProcess>()
  readonly #protocol: Protocol
  readonly #firstPort: number
  readonly #identities: readonly Identity[]
  readonly #proxies: FaultProxy[] = []
  readonly #peers: string[][] = MACHINES.map(() => [])
  readonly #processes: ServiceProcess[] = []
  #failure: Error | undefined
  #isClosed = false

  private constructor(protocol: Protocol, firstPort: number) {
    const authority = createAuthority()
    this.#identities = MACHINES.map(() => issueIdentity(authority))
    this.#protocol = protocol
    this.#firstPort = firstPort
    installProgram(new URL('service.ts', import.meta.url), this.folder)
  }

  /** Runs `use` with a new cluster. After a failure, the folder stays with the logs and stores. */
  static async run(protocol: Protocol, use: (cluster: Cluster) => Promise<void>): Promise<void> {
    const cluster = new Cluster(protocol, await reservePorts(MACHINES.length))
    try {
      await cluster.#openProxies()
      await Promise.all(FOUNDERS.map((member) => cluster.start(member)))
      await use(cluster)
      if (cluster.#failure !== undefined) throw cluster.#failure
    } finally {
      cluster.#isClosed = true
      await Promise.all(cluster.#processes.map((one) => one.kill()))
      for (const proxy of cluster.#proxies) proxy.close()
    }
    rmSync(cluster.folder, { recursive: true })
  }

  get isClosed(): boolean {
    return this.#isClosed
  }

  get fetchedSnapshots(): number {
    const logs = readdirSync(this.folder).filter((name) => name.endsWith('.log'))
    const lines = logs.flatMap((name) => readFileSync(join(this.folder, name), 'utf8').split('\n'))
    return lines.filter((line) => line === FETCHED_SNAPSHOT).length
  }

  /** Fails the run with this error, unless a client may try again after it. */
  readonly noteError = (error: NodeJS.ErrnoException): undefined => {
    if (!RETRIABLE.has(error.code ?? '')) this.#failure ??= error
  }

  /** Waits for a condition. A crash or an unexpected error ends the wait. */
  until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    return until(what, () => {
      if (this.#failure !== undefined) throw this.#failure
      return holds()
    })
  }

  async start(self: number): Promise<void> {
    if (this.#isClosed) return
    const settings = {
      protocol: this.#protocol,
      identities: this.#identities,
      founders: FOUNDERS.length,
      self,
      listen: `127.0.0.1:${this.#firstPort + self}`,
      peers: this.#peers[self]!,
    }
    const process = new ServiceProcess(this.folder, settings, this.noteError)
    this.#processes.push(process)
    await process.started.catch((error: unknown) => Promise.reject(this.#failure ?? error))
    this.running.set(self, process)
  }

  async kill(member: number): Promise<void> {
    const process = this.running.get(member)
    this.running.delete(member)
    await process?.kill()
  }

  async stop(member: number): Promise<void> {
    await this.running.get(member)!.ask('stop')
    await this.kill(member)
  }

  /** The leader that some voter names. With PBFT, it changes with each batch. */
  async leader(): Promise<number> {
    let leader = -1
    await this.until('a voter names the leader', async () => {
      const views = [...this.voters].map((voter) => this.running.get(voter)!.ask('view'))
      leader = (await Promise.any(views)).leader ?? -1
      return this.voters.has(leader)
    })
    return leader
  }

  /** Lets the voters vote until one hears `isDone`, and kills a removed member at that moment. */
  async change(change: Change, member: number): Promise<void> {
    const { voters, learners, running } = this
    let isDone = false
    let tries = 0
    const vote = async (voter: number): Promise<void> => {
      const result = await running.get(voter)?.ask('vote', change, member).catch(this.noteError)
      isDone ||= result?.isDone === true
      if (isDone && change === 'removeMember') await this.kill(member)
    }
    await this.until(`${change}(${member}) is done`, async () => {
      // With Raft one vote decides. A member that leaves tries first, because that is the hardest case.
      const turns = [member, ...voters].filter((one) => voters.has(one))
      const deciding = this.#protocol === 'raft' ? [turns[tries++ % turns.length]!] : [...voters]
      await Promise.all(deciding.map(vote))
      return isDone
    })
    voters.delete(member)
    learners.delete(member)
    if (change !== 'removeMember') (change === 'addMember' ? voters : learners).add(member)
  }

  /** Waits until each running member shows the result of a change. */
  untilKnown(change: Change, member: number): Promise<void> {
    return this.until(`all members know of ${change}(${member})`, async () => {
      const views = await Promise.all([...this.running.values()].map((one) => one.ask('view')))
      return views.every(({ roles }) => roles[member] === ROLE_AFTER[change])
    })
  }

  async #openProxies(): Promise<void> {
    for (const from of MACHINES) {
      for (const to of MACHINES.filter((other) => other !== from)) {
        const targetPort = this.#firstPort + to
        const proxy = new FaultProxy({ flow: [from, to], targetPort, linkFaults: this.links })
        this.#proxies.push(proxy)
        this.#peers[from]!.push(`127.0.0.1:${await proxy.listen()}`)
      }
    }
  }
}
