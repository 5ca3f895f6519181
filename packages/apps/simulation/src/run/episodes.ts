/**
 * Single events at a site, each with a deadline for the next value: a restart after an idle time, large values,
 * disks that stall, and slow members.
 * @module
 */
import {
  SEALED_BYTES_MAX,
  type Transaction,
  TRANSACTION_BYTES_MAX,
} from '@bcos-ts/protocol/internal'
import {
  CopyCounter,
  drawIdleMs,
  progressBoundMs,
  transferMs,
  trySlowMembers,
} from '@bcos-ts/testing/simulator'
import { hasBlocks, kindOf } from '../model/trace.ts'
import { runDefects } from './defect-episode.ts'
import type { EpisodesInit } from './episodes-init.ts'
import type { GroupMessage } from './machine.ts'

const SMALL_BYTES = 64
/** Room for the other fields of a transaction. */
const FIELDS_BYTES = 256
const COPIES_MAX = 2
/** A later view repeats a locked block of this size whole, which saves a request. */
const UNCOUNTED_BYTES_MAX = 65_536
/** A node waits only so long for a slow peer that a dishonest one cannot stop it. Then it asks another. */
const COUNTED_TRANSFER_MS = 20_000
/** With writes or round trips of this length, a view can time out in the middle of its votes. */
const SLOW_STEP_MS = 1000
/** Time for a node that lags to notice it, and to get the blocks. */
const CATCH_UP_MS = 60_000

export class Episodes {
  readonly #init: EpisodesInit
  readonly #copies = new CopyCounter()

  constructor(init: EpisodesInit) {
    this.#init = init
    const countsDownloads = !missesDecisions(init)
    init.cluster.network.watch(({ to, message: { message } }) => {
      const isCounted = message.kind === 'p2p' && (countsDownloads || !hasBlocks(message))
      if (isCounted) this.#copies.note(to, message.payload)
    })
  }

  /** Runs one episode. All machines run and have all blocks before it, and after it. */
  async run(): Promise<void> {
    const { prng, clients } = this.#init
    await this.#catchUp([])
    clients.isPaused = prng.chance(0.5)
    const kind = prng.pick(['restart', 'restart', 'transfer', 'stall'])
    if (kind === 'restart') await this.#restart()
    else if (kind === 'transfer') await this.#transfer()
    else await this.#stallDisks()
    clients.isPaused = false
  }

  /** Transactions with differing results, with or without other load. */
  async runDefects(): Promise<void> {
    const { prng, clients } = this.#init
    await this.#catchUp([])
    await this.#drainLinks()
    clients.isPaused = prng.chance(0.5)
    await runDefects(this.#init)
    clients.isPaused = false
  }

  /** A slow disk, a late leader, or leaders that pass their turns. Such a member counts among those that may fail. */
  async runSlowMembers(): Promise<void> {
    const { cluster, site, prng, clients, checker, spare, liarsMs, engine, onFault } = this.#init
    if (liarsMs > 0 || spare === 0) return
    await this.#catchUp([])
    const statuses = cluster.nodes().map(({ groups }) => groups[0]?.engine.status())
    const leader = statuses.findIndex((one) => one && one.leader === one.sealers[one.index])
    if (checker.violation === undefined && (engine !== 'raft' || leader >= 0)) {
      const problem = await trySlowMembers<GroupMessage>({
        cluster,
        site,
        prng,
        spare,
        soleLeader: engine === 'raft' ? leader : undefined,
        isRotating: engine === 'rpbft',
        kindOf: ({ message }) => kindOf(message),
        answerMs: (machine, limitMs) => this.#answerMs(machine, limitMs),
        onFault(kind, details) {
          onFault(kind)
          cluster.trace(`${kind}: ${details}`)
        },
      })
      if (problem !== undefined) checker.fail(0, problem)
      await this.#catchUp([])
    }
    clients.isPaused = false
  }

  async #answerMs(machine: number, limitMs: number): Promise<number> {
    const { cluster, clients, checker } = this.#init
    const fromMs = cluster.world.nowMs()
    const { hashText } = clients.sendValue(machine, new Uint8Array(SMALL_BYTES))
    const isMined = (): boolean => checker.isMined(hashText, this.#heightOf(machine))
    return (await this.#until(isMined, limitMs)) ? cluster.world.nowMs() - fromMs : Infinity
  }

  /** Any subset of an idle group loses its power. Only a quorum needs to run again. */
  async #restart(): Promise<void> {
    const { cluster, prng, clients, honest, onFault } = this.#init
    onFault('restart after an idle time')
    clients.isPaused = true
    await this.#pass(drawIdleMs(prng))
    if (prng.chance(0.4)) {
      // Some members have voted in a late view when the power fails.
      this.#submit([SMALL_BYTES])
      await this.#pass(prng.between(0, 1200))
    }
    const crashed = prng.shuffled(honest).slice(0, 1 + prng.below(honest.length))
    for (const machine of crashed) cluster.crash(machine)
    await this.#pass(prng.between(50, 40_000))
    for (const machine of crashed.slice(this.#drawAbsent())) {
      await this.#pass(prng.between(0, 1500))
      cluster.start(machine)
    }
    const sizes = prng.chance(0.2) ? this.#drawSizes() : [SMALL_BYTES]
    await this.#commitInTime(sizes, 'a restart')
    await this.#catchUp(sizes)
  }

  /** Large values, while all connections last. Members that were down get them afterwards. */
  async #transfer(): Promise<void> {
    const { cluster, site, prng, checker, honest, engine, liarsMs, onFault } = this.#init
    onFault('large values')
    for (const machine of prng.shuffled(honest).slice(0, this.#drawAbsent())) cluster.crash(machine)
    await this.#commitInTime([SMALL_BYTES], 'a crash')
    this.#copies.takeExcess(Infinity)
    const sizes = this.#drawSizes()
    await this.#commitInTime(sizes, 'large values were sent')
    // A sealer downloads a block at once if a peer connects that has it, so the absent ones return after the last votes.
    const running = honest.filter((one) => cluster.isUp(one))
    const height = checker.height()
    await this.#until(() => running.every((one) => this.#heightOf(one) >= height), CATCH_UP_MS)
    await this.#catchUp(sizes)
    // When the working sealers of rPBFT change during a transfer, the old and the new tree both bring the value.
    const excess = this.#copies.takeExcess(COPIES_MAX + Number(engine === 'rpbft'))
    const isCounted = liarsMs === 0 && transferMs(site, sum(sizes)) <= COUNTED_TRANSFER_MS
    if (excess !== undefined && isCounted) checker.fail(0, `copies: ${excess}`)
  }

  async #stallDisks(): Promise<void> {
    const { cluster, prng, honest, onFault } = this.#init
    onFault('stalled disks')
    const forMs = prng.between(1000, 20_000)
    for (const machine of prng.shuffled(honest).slice(0, 1 + prng.below(honest.length)))
      cluster.disk(machine).stall(forMs)
    this.#submit([SMALL_BYTES])
    await this.#pass(forMs)
    await this.#commitInTime([SMALL_BYTES], 'the disks work again')
    await this.#catchUp([])
  }

  #drawAbsent(): number {
    const { prng, spare } = this.#init
    return prng.chance(0.6) ? spare : 0
  }

  /** One transaction or a whole block of them, up to their limits. */
  #drawSizes(): number[] {
    const { prng } = this.#init
    const count = prng.pick([1, 1, 1, 4, 40])
    const limit = count === 1 ? TRANSACTION_BYTES_MAX : SEALED_BYTES_MAX
    const bytes = prng.chance(0.15) ? limit : prng.between(200_000, 2_500_000)
    return Array.from({ length: count }, () => Math.floor(bytes / count) - FIELDS_BYTES)
  }

  /** One client sends the values to one honest node. */
  #submit(sizes: readonly number[]): Transaction[] {
    const { cluster, prng, clients, honest } = this.#init
    const [machine = 0] = prng.shuffled(honest.filter((one) => cluster.isUp(one)))
    cluster.trace(`n${machine} gets ${sizes.length} values with ${sum(sizes)} bytes`)
    const valueOf = (bytes: number): Uint8Array =>
      bytes <= UNCOUNTED_BYTES_MAX ? new Uint8Array(bytes) : this.#copies.value(bytes)
    return sizes.map((bytes) => clients.sendValue(machine, valueOf(bytes)))
  }

  async #commitInTime(sizes: readonly number[], after: string): Promise<void> {
    const { cluster, site, checker, liarsMs } = this.#init
    // A node accepts transactions when it has started.
    await this.#pass(1)
    const values = this.#submit(sizes)
    const boundMs = progressBoundMs(site, sum(sizes)) + liarsMs
    const isMined = ({ hashText }: Transaction): boolean => checker.isMined(hashText, Infinity)
    if (await this.#until(() => values.every(isMined), boundMs)) return
    const running = `${cluster.up().length} of ${cluster.size} nodes run`
    const seconds = (boundMs / 1000).toFixed(1)
    checker.fail(0, `progress: ${running}, and commit no value within ${seconds} s after ${after}`)
  }

  async #catchUp(sizes: readonly number[]): Promise<void> {
    const { cluster, site, checker, clients, honest, liarsMs } = this.#init
    // A node whose disk is slower than the load would never catch up.
    clients.isPaused = true
    cluster.startAll()
    const lagging = (): number | undefined =>
      honest.find((one) => this.#heightOf(one) < checker.height())
    const missed = checker.height() - Math.min(...honest.map((one) => this.#heightOf(one)))
    const boundMs = CATCH_UP_MS + liarsMs + progressBoundMs(site, sum(sizes)) * (1 + missed / 8)
    if (await this.#until(() => lagging() === undefined, boundMs)) return
    checker.fail(lagging() ?? 0, `progress: it does not catch up with block ${checker.height()}`)
  }

  /** Late copies of large values can hold a narrow link after their block, which is no part of the next deadline. */
  async #drainLinks(): Promise<void> {
    const { cluster, site, honest } = this.#init
    const isBusy = (from: number): boolean =>
      honest.some((to) => cluster.network.isArriving(from, to))
    await this.#until(() => !honest.some(isBusy), progressBoundMs(site, SEALED_BYTES_MAX))
  }

  #heightOf(machine: number): number {
    return this.#init.cluster.node(machine)?.groups[0]?.chain.height() ?? 0
  }

  async #pass(ms: number): Promise<void> {
    const { cluster, checker } = this.#init
    if (checker.violation === undefined) await cluster.world.pass(ms)
  }

  #until(isDone: () => boolean, withinMs: number): Promise<boolean> {
    const { cluster, checker } = this.#init
    const isOver = (): boolean => checker.violation !== undefined || isDone()
    return cluster.world.runUntil(isOver, cluster.world.nowMs() + withinMs)
  }
}

/**
 * Whether sealers download whole blocks although they have the transactions. Those of rPBFT do when they begin to rest.
 * Those of PBFT do when they have left a view before its last votes came, which takes very slow links or disks.
 */
function missesDecisions({ engine, site }: EpisodesInit): boolean {
  const writesMs = site.disks.map(({ latencyMs }) => latencyMs.max)
  const isSlow = Math.max(...writesMs, 4 * Math.max(...site.delayMs)) >= SLOW_STEP_MS
  return engine === 'rpbft' || (engine === 'pbft' && isSlow)
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((a, b) => a + b, 0)
}
