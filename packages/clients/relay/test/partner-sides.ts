/** Two members with a chain each, whose agents and backups are stand-ins. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { systemClock, systemTimers, type Timers } from '@bcos-ts/common'
import { plainHttp } from '@bcos-ts/fixtures/sdk/plain-http'
import { startDevNode } from '@bcos-ts/node'
import { Client } from '@bcos-ts/sdk'
import { transactionOf } from '@bcos-ts/sdk/internal'
import { expect, onTestFinished } from 'vitest'
import { Relay } from '../src/index.ts'
import {
  acceptInvitation,
  balancesOf,
  connectEnds,
  decodeInvitation,
  type Member,
  openManagedRelays,
  Partner,
  type WaitOptions,
  prepareEnd,
  type Repair,
  repairChannel,
  sendTokens,
  shareToken,
  type TokenTerms,
  type TransferReport,
} from '../src/partners/index.ts'

const timers: Timers = {
  ...systemTimers,
  after: (ms, run) => systemTimers.after(Math.min(ms, 200), run),
}
export const LONG_WAIT: WaitOptions = {
  seconds: Infinity,
  clock: systemClock,
  timers,
  onStatus: () => {},
}
export const NO_WAIT: WaitOptions = { ...LONG_WAIT, seconds: 0 }

/** One member, with its name for the other one. */
export class Side {
  readonly member: Member
  readonly partner: string
  onBackUp: () => void = () => {}

  constructor(root: string, name: string, nodeUrl: string, partner: string) {
    this.partner = partner
    this.member = {
      folder: mkdtempSync(join(root, name)),
      name,
      nodeUrl,
      register: () => Promise.resolve({}),
      backUp: () => Promise.resolve(this.onBackUp()),
      revoke: () => {},
      accessToken: ({ purpose }) => purpose,
    }
  }

  use<T>(work: (partner: Partner) => Promise<T>): Promise<T> {
    return Partner.use(this.member, this.partner, work)
  }

  line(): Promise<string> {
    return this.use((one) =>
      prepareEnd(one, { url: this.member.nodeUrl, defaultGroup: () => Promise.resolve(1) }),
    )
  }

  connect(waiting = LONG_WAIT): Promise<boolean> {
    return this.use((one) => connectEnds(one, {}, waiting))
  }

  token(terms: TokenTerms, waiting = LONG_WAIT): Promise<boolean> {
    return this.use((one) => shareToken(one, terms, waiting))
  }

  async send(
    amount: bigint,
    waiting = LONG_WAIT,
    choices: { readonly token?: string; readonly to?: string } = {},
  ): Promise<TransferReport | undefined> {
    let report: TransferReport | undefined
    await this.use((one) =>
      sendTokens(
        one,
        { token: 'points', amount, ...choices },
        waiting,
        (found) => (report = found),
      ),
    )
    return report
  }

  repair(waiting = LONG_WAIT): Promise<Repair> {
    return this.use((one) => repairChannel(one, waiting))
  }

  async balance(): Promise<bigint | undefined> {
    return (await this.use(balancesOf))[0]?.own
  }

  async relayDuringTest(clock = systemClock): Promise<void> {
    const end = new AbortController()
    const inits = await openManagedRelays(this.member, (_, error) =>
      expect.unreachable(String(error)),
    )
    const running = inits.map((init) => new Relay({ ...init, timers, clock }).run(end.signal))
    onTestFinished(async () => {
      end.abort()
      await Promise.all(running)
    })
  }
}

/** Every account adds versions to a name of the CNS, as every member does in the closed groups of an alliance. */
const RULES = { hasCppMembers: true }

/** Two chains, and a folder for their members. */
export class TwoChains {
  readonly root: string = mkdtempSync(join(tmpdir(), 'bcos-ts-partners-'))
  #nodes: readonly Awaited<ReturnType<typeof startDevNode>>[] = []

  async start(): Promise<void> {
    this.#nodes = await Promise.all([startDevNode(RULES), startDevNode(RULES)])
  }

  async stop(): Promise<void> {
    for (const node of this.#nodes) await node.stop()
    rmSync(this.root, { recursive: true })
  }

  /** Remembers the transactions of the first chain. The result replaces it by a chain that has only those. */
  async backUpFirst(): Promise<() => Promise<void>> {
    const { url } = this.#nodes[0]!
    const open = () => new Client({ transport: plainHttp(url) })
    const [client, raws] = [open(), [] as Uint8Array[]]
    for (let number = 1; number <= (await client.getBlockNumber()); number++) {
      for (const one of (await client.getFullBlock(number)).transactions)
        raws.push(transactionOf(one, one.hash, await client.suite())!.raw)
    }
    return async () => {
      await this.#nodes[0]!.stop()
      this.#nodes = this.#nodes.with(
        0,
        await startDevNode({ ...RULES, port: Number(new URL(url).port) }),
      )
      for (const raw of raws) await open().transactRaw(raw)
    }
  }

  /** A new member on each chain, each with the line of the other. */
  async exchangeLines(): Promise<readonly [Side, Side]> {
    const one = new Side(this.root, 'bank', this.#nodes[0]!.url, 'shop')
    const other = new Side(this.root, 'shop', this.#nodes[1]!.url, 'bank')
    const [first, second] = await Promise.all([one.line(), other.line()])
    await one.use((partner) => acceptInvitation(partner, decodeInvitation(second)))
    await other.use((partner) => acceptInvitation(partner, decodeInvitation(first)))
    return [one, other]
  }
}
