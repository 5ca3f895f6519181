/**
 * The bridge between both groups: the shipping relay, and the proofs that any relay can bring.
 * @module
 */
import { silentLogger, sleep } from '@bcos-ts/common/internal'
import {
  ChainPort,
  compiledContract,
  connectChains,
  type ConnectedChain,
  encodeContents,
  findRoutes,
  followUpTo,
  Relay,
} from '@bcos-ts/relay/internal'
import type { Report } from './findings.ts'
import type { Group } from './group.ts'
import type { Network } from './network.ts'
import type { GroupId } from './plan.ts'
import { deploy, SUPPLY } from './set-up.ts'
import type { Time } from './time.ts'

/** A message that no transaction can run waits a minute, and so does its answer. */
const WAIT_MS = 61_000
/** Rounds of the relay in which nothing moves, after which the bridge has stopped. */
const IDLE_ROUNDS_MAX = 4
const ROUND_MS = 1500

type Pair<T> = readonly [T, T]

/** A plan can let the relay's account do too much work. Nodes then pause it for longer than the SDK waits. */
function noneWhilePaused(error: unknown): Uint8Array {
  if (String(error).includes('SenderPaused')) return new Uint8Array()
  throw error
}

export class Bridge {
  readonly #ends: Pair<ConnectedChain>
  readonly #others: ConnectedChain[] = []
  readonly #ports: Pair<ChainPort>
  readonly #time: Time
  /** Of the relay. */
  readonly #log: string[] = []

  private constructor(ends: Pair<ConnectedChain>, time: Time) {
    this.#ends = ends
    this.#ports = [new ChainPort(ends[0]), new ChainPort(ends[1])]
    this.#time = time
  }

  static async connect(groups: Pair<Group>, network: Network, time: Time): Promise<Bridge> {
    const [account, deployer] = [network.account('relay'), network.account('bank')]
    const chainOf = ({ id, client }: Group) => ({ name: `group${id}`, client, account, deployer })
    const ends = await connectChains(chainOf(groups[0]), chainOf(groups[1]))
    const bridge = new Bridge(ends, time)
    const contract = await compiledContract('BridgedToken', network.suite.name)
    for (const [index, group] of groups.entries()) {
      const { messenger, channel } = ends[index]!
      group.name('messenger', messenger)
      group.inbox = (isAnswers) => bridge.#proveInbox(index, isAnswers).catch(noneWhilePaused)
      await deploy(group, network, { name: 'bridged', contract }, [
        'Bridged',
        SUPPLY,
        messenger,
        channel,
      ])
    }
    for (const [index, group] of groups.entries()) {
      const peer = groups[1 - index]!.address('bridged')
      await group.client.send(
        deployer,
        group.message(group.address('bridged'), 'setPeer(address)', peer),
      )
    }
    return bridge
  }

  endOf(group: GroupId): ConnectedChain {
    return this.#ends[group - 1]!
  }

  /** The relay serves this chain too. */
  add(chain: ConnectedChain): void {
    this.#others.push(chain)
  }

  /** Runs the relay until nothing moves for a while. Returns whether anything has moved. */
  async relay(): Promise<boolean> {
    const start = await this.#progress()
    await this.relayUntilIdle(
      () => this.#progress(),
      () => this.#isSettled(),
    )
    return start !== (await this.#progress())
  }

  /** Runs the relay until a channel is settled, or its progress stays the same for a while. */
  async relayUntilIdle(
    progress: () => Promise<string>,
    isSettled: () => Promise<boolean>,
  ): Promise<void> {
    if (await isSettled()) return
    const time = this.#time
    const note = (text: string, fields?: object): void => {
      this.#log.push(`${text} ${JSON.stringify(fields)}`)
    }
    const logger = { ...silentLogger, info: note, warn: note, error: note }
    const stopping = new AbortController()
    const running = new Relay({
      chains: [...this.#ends, ...this.#others],
      timers: time,
      clock: time,
      logger,
    }).run(stopping.signal)
    for (let before = await progress(); !(await isSettled());) {
      await sleep(time, ROUND_MS)
      const now = await progress()
      if (now === before) break
      before = now
    }
    stopping.abort()
    await running
  }

  /** An honest relay must bring every message and every answer to its end. */
  async settle(report: Report): Promise<void> {
    for (let idle = 0; !(await this.#isSettled());) {
      idle = (await this.relay()) ? 0 : idle + 1
      if (idle > IDLE_ROUNDS_MAX)
        return report(
          'progress',
          'the bridge has stopped',
          `${await this.#progress()}. ${this.#log.slice(-3).join('; ')}`,
        )
      this.#time.leap(WAIT_MS)
    }
  }

  /** Whether a sender has not accepted an answer. Its refund then waits for `settle`. */
  async hasUnsettledAnswers(): Promise<boolean> {
    for (const port of this.#ports) {
      const { answered } = await port.progress(0)
      for (let sequence = 0; sequence < answered; sequence++) {
        if ((await port.messenger.call('isUnsettled', 0, sequence))[0]) return true
      }
    }
    return false
  }

  /** No end takes more than the other one has sent. */
  async check(report: Report): Promise<void> {
    const [one, other] = await Promise.all([this.#ports[0].progress(0), this.#ports[1].progress(0)])
    const pairs = [
      [one, other],
      [other, one],
    ] as const
    if (
      pairs.some(([here, there]) => here.received > there.sent || here.answered > there.received)
    ) {
      report('once', 'a message was taken twice', await this.#progress())
    }
  }

  async #isSettled(): Promise<boolean> {
    const all = await Promise.all(this.#ports.map((port) => port.progress(0)))
    return all.every(({ sent, answered }) => sent === answered)
  }

  async #progress(): Promise<string> {
    const all = await Promise.all(this.#ports.map((port) => port.progress(0)))
    return all
      .map((one) => `${one.sent} sent, ${one.received} received, ${one.answered} answered`)
      .join('; ')
  }

  async #proveInbox(index: number, isAnswers: boolean): Promise<Uint8Array> {
    const [source, target] = [this.#ports[1 - index]!, this.#ports[index]!]
    const [there, here] = [await source.progress(0), await target.progress(0)]
    const first = isAnswers ? here.answered : here.received
    const count = (isAnswers ? there.received : there.sent) - first
    if (count <= 0) return new Uint8Array()
    const [proven] = await target.messenger.call('provenNext', 0, isAnswers, count)
    if (Number(proven) < count) {
      const route = (await findRoutes(this.#ports)).find((one) => one.source.port === source)!
      const { receipt } = await source.messenger.send('publish', 0)
      const update = await followUpTo(route, receipt.blockNumber)
      const calls = 'calls' in update ? update.calls : []
      const proof = await source.provenReceipt(receipt.transactionHash)
      await target.run([...calls, target.messengerCall('prove', 0, ...proof)])
    }
    return encodeContents(await source.contents(0, { isAnswers, first, count }))
  }
}
