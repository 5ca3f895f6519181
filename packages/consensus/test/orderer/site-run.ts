/**
 * One run of a group at a drawn site: narrow links, distances, slow disks and a slow application. Each episode causes a
 * fault or a load, and then checks the time to the next value and how often values were sent.
 * @module
 */
import { every as repeat, sleep } from '@bcos-ts/common/internal'
import {
  Group,
  type GroupOptions,
  type Init,
  memberOf,
} from '@bcos-ts/fixtures/consensus/orderer/group'
import {
  CopyCounter,
  drawIdleMs,
  drawSite,
  Prng,
  progressBoundMs,
  type Site,
  trySlowMembers,
} from '@bcos-ts/testing/simulator'
import { VALUE_BYTES_MAX } from '../../src/ordering/bundle.ts'
import { PROTOCOLS } from '../../src/ordering/protocols.ts'
import { kindOf } from './packets.ts'

const SHORT = 32
const COPIES_MAX = 2
const EPISODES = 3
/** Only ends a run that hangs. */
const SETTLE_MS = 600_000

/** The time of each call of the application. */
interface Pace {
  readonly deliverMs: number
  readonly saveMs: number
  readonly loadMs: number
}

const QUICK: Pace = { deliverMs: 0, saveMs: 0, loadMs: 0 }

function slowed({ deliver, snapshots, timers }: Init, pace: Pace): Partial<Init> {
  const after = <T>(ms: number, run: () => T) => (ms === 0 ? run() : sleep(timers!, ms).then(run))
  return {
    deliver: (...value): unknown => after(pace.deliverMs, () => deliver(...value)),
    snapshots: {
      ...snapshots!,
      save: async () => after(pace.saveMs, () => snapshots!.save()),
      load: async (data) => after(pace.loadMs, () => snapshots!.load(data)),
    },
  }
}

export class SiteRun {
  readonly group: Group
  readonly #prng: Prng
  readonly #site: Site
  readonly #pace: Pace
  readonly #members: number[]
  readonly #quorum: number
  readonly #copies = new CopyCounter()
  readonly #story: string[]

  constructor(protocol: 'pbft' | 'raft', seed: number, options: GroupOptions = {}) {
    const prng = (this.#prng = new Prng(seed))
    const founders = prng.pick(protocol === 'pbft' ? [4, 4, 4, 5] : [3, 3, 4, 5])
    const site = (this.#site = drawSite(founders, prng))
    const isPlain = prng.chance(0.15)
    const paces: [Partial<Pace>, ...Partial<Pace>[]] = [
      {},
      {},
      {},
      { deliverMs: 1500 },
      { saveMs: 4000 },
      { saveMs: 1500, loadMs: 4000 },
    ]
    const pace = (this.#pace = { ...QUICK, ...(!isPlain && prng.pick(paces)) })
    const every = prng.pick([5, 20, 1000])
    this.#members = Array.from({ length: founders }, (_, member) => member)
    this.#quorum = PROTOCOLS[protocol].quorum(founders)
    const share = prng.pick([1, 0.4])
    const slow = this.#members.filter(() => prng.chance(share))
    const change = (init: Init, machine: number): Partial<Init> =>
      slowed(init, slow.includes(machine) ? pace : QUICK)
    this.group = new Group({ protocol, seed, founders, site, every, isPlain, change, ...options })
    const disks = site.disks.map(({ latencyMs }) => latencyMs.max)
    this.#story = [JSON.stringify({ ...site, disks, ...pace, slow, every, isPlain })]
    const { network } = this.group.cluster
    network.watch(({ from, to, message }) => {
      if (network.isConnected(from, to) && this.group.machine(to).hasStarted)
        this.#copies.note(to, message)
    })
  }

  /** Throws at the first broken promise, with the story of the run. */
  async run(): Promise<void> {
    const episodes = [
      () => this.#restartAfterIdleTime(),
      () => this.#orderLargeValues(),
      () => this.#returnUnderLoad(),
      () => this.#stallDisks(),
      () => this.#loseMessages(),
    ]
    await this.#expectProgress([[0, SHORT]])
    for (let i = 0; i < EPISODES; i++) {
      await this.#settle()
      await this.#one([...episodes, ...episodes.slice(0, 3)])()
    }
    await this.#settle()
    // A slow application would hide the pace of the group.
    if (Object.values(this.#pace).every((ms) => ms === 0)) await this.#slowMembers()
  }

  async #slowMembers(): Promise<void> {
    const { group } = this
    const { leader } = group.machine(0).orderer.status()
    const isRaft = group.options.protocol === 'raft'
    if (isRaft && leader === undefined) return
    const problem = await trySlowMembers({
      cluster: group.cluster,
      site: this.#site,
      prng: this.#prng,
      spare: this.#members.length - this.#quorum,
      soleLeader: isRaft ? memberOf(leader!) : undefined,
      kindOf,
      answerMs: (member, limitMs) => group.answerMs(member, limitMs),
      onFault: (kind, details) => this.#tell(`${kind}: ${details}`),
    })
    if (problem !== undefined) this.#fail(problem)
    await this.#settle()
  }

  async #restartAfterIdleTime(): Promise<void> {
    const { cluster } = this.group
    const idleMs = drawIdleMs(this.#prng)
    await this.group.pass(idleMs)
    const crashed = this.#some(1 + this.#prng.below(this.#members.length))
    const spare = this.#members.length - this.#quorum
    const returning = crashed.slice(this.#prng.pick([spare, spare, 0]))
    this.#tell(
      `idle for ${Math.round(idleMs)} ms, crash of ${crashed.join()}, return of ${returning.join()}`,
    )
    for (const member of crashed) cluster.crash(member)
    await this.group.pass(this.#prng.between(0, 8000))
    for (const member of returning) cluster.start(member)
    const bytes = this.#prng.pick([SHORT, SHORT, VALUE_BYTES_MAX])
    await this.#expectProgress([[this.#one(cluster.up()), bytes]], this.group.log.length)
    cluster.startAll()
  }

  /** One value, a full bundle, or more than a full batch. */
  async #orderLargeValues(): Promise<void> {
    const [authors, count] = this.#prng.pick([
      [1, 1],
      [1, 1],
      [1, 3],
      [3, 3],
    ] as const)
    const values = this.#some(authors).flatMap((member) =>
      Array.from({ length: count }, () => [member, VALUE_BYTES_MAX] as const),
    )
    await this.#expectProgress(values)
  }

  async #returnUnderLoad(): Promise<void> {
    const { group } = this
    const [away = 0, author = 0] = this.#some(2)
    const [count, bytes] = this.#one([
      [4, VALUE_BYTES_MAX],
      [12, 100_000],
      [30, SHORT],
    ] as const)
    this.#tell(`n${away} misses ${count} values of ${bytes} bytes from n${author}`)
    group.cluster.crash(away)
    for (let i = 0; i < count; i++) await this.#order([[author, bytes]], SETTLE_MS)
    this.#copies.takeExcess(Infinity)
    group.cluster.start(away)
    // The load must be one that the disk and the application of every member can follow.
    const writeMs = this.#site.disks[away]!.latencyMs.max
    const { deliverMs, saveMs } = this.#pace
    const pauseMs = 40 + 4 * (writeMs + deliverMs + saveMs / 5)
    const stopLoad = repeat(group.cluster.world, pauseMs, () =>
      group.machine(author).orderer.submit(this.#valueOf(SHORT)),
    )
    const catchUpMs = progressBoundMs(this.#site, count * bytes) + 2 * count * writeMs
    await this.#order([[away, SHORT]], 2 * (catchUpMs + this.#applicationMs(group.log.length)))
    stopLoad()
  }

  async #stallDisks(): Promise<void> {
    const stalled = this.#some(1 + this.#prng.below(this.#members.length))
    const stallMs = this.#prng.between(1000, 8000)
    this.#tell(`disks of ${stalled.join()} stall for ${Math.round(stallMs)} ms`)
    for (const member of stalled) this.group.cluster.disk(member).stall(stallMs)
    this.group.machine(0).orderer.submit(this.#valueOf(SHORT))
    await this.group.pass(stallMs)
    await this.#expectProgress([[this.#one(this.#members), SHORT]], 1)
  }

  async #loseMessages(): Promise<void> {
    const { cluster } = this.group
    const lossProbability = this.#prng.pick([0.02, 0.2])
    const delayMs = { min: 1, max: 300 }
    this.#tell(`links lose ${lossProbability} of the messages`)
    cluster.network.setFaults({ delayMs, lossProbability, duplicateProbability: 0.05 })
    await this.#order([[this.#one(this.#members), 300_000]], SETTLE_MS)
    cluster.restoreNetwork()
    await this.#settle({ copiesMax: Infinity })
    await this.#expectProgress([[this.#one(this.#members), SHORT]])
  }

  /** `backlog` is the number of earlier values that the application of an author may still have to get. */
  async #expectProgress(values: readonly (readonly [number, number])[], backlog = 0) {
    const bytes = values.reduce((sum, [, size]) => sum + size, 0)
    this.#tell(`orders ${values.map(([member, size]) => `${size} bytes at n${member}`).join(', ')}`)
    const boundMs = progressBoundMs(this.#site, bytes)
    await this.#order(values, boundMs + this.#applicationMs(backlog + values.length))
  }

  #applicationMs(values: number): number {
    const { deliverMs, saveMs, loadMs } = this.#pace
    return loadMs + values * deliverMs + Math.ceil(values / this.group.options.every!) * saveMs
  }

  async #order(values: readonly (readonly [number, number])[], limitMs: number): Promise<void> {
    const calls = values.map(([member, bytes]) =>
      this.group.machine(member).orderer.order(this.#valueOf(bytes), { timeoutMs: Infinity }),
    )
    const result = await this.group.outcome(Promise.all(calls), limitMs)
    if (!Array.isArray(result)) this.#fail(`not ordered within ${Math.round(limitMs)} ms`)
  }

  /** Waits until all members have all values, and the links are empty. */
  async #settle({ copiesMax = COPIES_MAX } = {}): Promise<void> {
    const { group } = this
    const { world, network } = group.cluster
    const untilMs = world.nowMs() + SETTLE_MS
    const isLevel = (): boolean => group.counts().every((count) => count === group.log.length)
    const isBusy = (from: number) => this.#members.some((to) => network.isArriving(from, to))
    for (let calm = 0; calm < 8; calm = isLevel() && !this.#members.some(isBusy) ? calm + 1 : 0) {
      if (world.nowMs() > untilMs) this.#fail(`the members stay at ${group.counts().join()}`)
      await group.pass(this.#prng.between(400, 600))
    }
    const problem = group.violations[0] ?? group.failures[0] ?? this.#copies.takeExcess(copiesMax)
    if (problem !== undefined) this.#fail(String(problem))
  }

  /** PBFT repeats a short batch with its votes, so only the copies of longer values count. */
  #valueOf(bytes: number): Uint8Array {
    return bytes === SHORT ? new Uint8Array(SHORT) : this.#copies.value(bytes)
  }

  #one<T>(items: readonly T[]): T {
    return items[this.#prng.below(items.length)]!
  }

  #some(count: number): number[] {
    const rest = [...this.#members]
    return Array.from({ length: count }, () => rest.splice(this.#prng.below(rest.length), 1)[0]!)
  }

  #tell(line: string): void {
    this.group.cluster.trace(line)
    this.#story.push(`${(this.group.cluster.world.nowMs() / 1000).toFixed(1)} s: ${line}`)
  }

  #fail(problem: string): never {
    this.#tell(problem)
    throw new Error([problem, ...this.#story].join('\n'))
  }
}
