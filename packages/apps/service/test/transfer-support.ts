/**
 * Two groups with an issuer in both: `shop` and `spy` are only in the first, and `mill` gets money in the second.
 * @module
 */
import { rmSync } from 'node:fs'
import { recordOf, systemClock, systemTimers } from '@bcos-ts/common/internal'
import { GROUP, type Members, SECOND_GROUP, startMembers } from '@bcos-ts/fixtures/service/members'
import { runCommand } from '@bcos-ts/fixtures/service/run-command'
import { HoldingLink, type quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { INDEX_METHODS } from '@bcos-ts/protocol/internal/ports'
import { memberPath } from '@bcos-ts/shell/internal'
import type {
  Api,
  MemberContext,
  Kind,
  Operation,
  ServiceClient,
  Transfer,
} from '../src/internal.ts'

export type Name = 'bank' | 'shop' | 'mill' | 'spy'

/** Pauses pass quickly. No result depends on them. */
const time: typeof quickTime = {
  nowMs: () => systemClock.nowMs(),
  after: (delayMs, run) => systemTimers.after([250, 1000].includes(delayMs) ? 20 : delayMs, run),
}

/** Keeps back the transactions of one group. */
class GroupHold extends HoldingLink {
  heldGroup: number | undefined

  /** As a busy node, it ends the first request of each search before any item. */
  isBusy = false

  /** Further groups whose transactions it keeps back. */
  holds: readonly number[] = []

  /** A transaction that the index and the receipts of a group lack, as after a restore. */
  lacks: readonly [group: number, hash: string] | undefined

  override async request(method: string, params: readonly unknown[]): Promise<unknown> {
    const [group, hash] = this.lacks ?? []
    if (hash === undefined || params[0] !== group) return this.#request(method, params)
    if (method === 'getTransactionReceipt' && params[1] === hash) return null
    const answer = await this.#request(method, params)
    const { items } = recordOf(answer)
    return Array.isArray(items)
      ? { ...recordOf(answer), items: items.filter((one) => one.transactionHash !== hash) }
      : answer
  }

  async #request(method: string, params: readonly unknown[]): Promise<unknown> {
    this.isHolding = [this.heldGroup, ...this.holds].some((one) => one === params[0])
    const { cursor, ...filter } = recordOf(params[1])
    if (this.isBusy && method === INDEX_METHODS.transfers) {
      const isFirst = cursor === undefined
      const page = await super.request(method, [params[0], cursor === '0' ? filter : params[1]])
      return isFirst ? { ...recordOf(page), items: [], next: '0' } : page
    }
    return super.request(method, params)
  }
}

export class TwoGroups {
  readonly members: Members
  readonly of: Record<Name, ServiceClient>
  /** The link of the issuer to its node. */
  link: GroupHold
  #assets = 0

  constructor(members: Members) {
    const open = (name: Name) => members.open(name, { parts: { time } })
    this.members = members
    this.link = new GroupHold(members.nodeUrl)
    this.of = { bank: this.#openBank(), shop: open('shop'), mill: open('mill'), spy: open('spy') }
  }

  static async start(isGuomi = false): Promise<TwoGroups> {
    const second = ['bank', 'mill']
    const all = new TwoGroups(
      await startMembers(['bank', 'shop', 'mill', 'spy'], { second, isGuomi }),
    )
    await all.showKeys()
    return all
  }

  /** An account shows its key with its first transaction. */
  async showKeys(): Promise<void> {
    const first = { name: 'first', decimals: 0, isPublic: true }
    await this.inSecond('mill', 'createAsset', first)
    await write(this.of.shop, 'createAsset', first)
  }

  #openBank(): ServiceClient {
    return this.members.open('bank', { parts: { time, transport: this.link } })
  }

  stopBank(): Promise<void> {
    return this.of.bank.gateway.close()
  }

  async startBank({
    losesJournal = false,
    ...faults
  }: { losesJournal?: boolean } & Partial<Pick<GroupHold, 'holds' | 'lacks'>> = {}): Promise<void> {
    await this.stopBank()
    const { folder } = this.members.initOf('bank')
    if (losesJournal) rmSync(memberPath(folder, 'journal'), { recursive: true })
    this.link = Object.assign(new GroupHold(this.members.nodeUrl), faults)
    this.of.bank = this.#openBank()
    await this.of.bank.call('getMember', {})
  }

  inSecond<TKind extends Kind>(
    name: Name,
    kind: TKind,
    request: Omit<Api[TKind][0], 'group'>,
  ): Promise<Operation> {
    return write(this.of[name], kind, { ...request, group: SECOND_GROUP })
  }

  /** A new asset in both groups, of which `shop` has 1,000. */
  async createAsset({ isPublic = true } = {}): Promise<string> {
    const name = `coin${++this.#assets}`
    await write(this.of.bank, 'createAsset', { name, decimals: 0, isPublic })
    await this.inSecond('bank', 'createAsset', { name, decimals: 0, isPublic })
    await write(this.of.shop, 'openAccount', { name: 'main', asset: name })
    await this.inSecond('mill', 'openAccount', { name: 'main', asset: name })
    await write(this.of.bank, 'issue', { asset: name, amount: '1000', to: 'shop' })
    return name
  }

  /** The same, linked with a limit of 500. The link has `funds` in the second group. */
  async linkedAsset(funds: number, { isPublic = true } = {}): Promise<string> {
    const asset = await this.createAsset({ isPublic })
    await this.linkBoth(asset)
    if (funds > 0) await this.fund(asset, funds)
    return asset
  }

  async linkBoth(asset: string, isCorrected?: true): Promise<void> {
    await write(this.of.bank, 'linkAsset', {
      asset,
      toGroup: SECOND_GROUP,
      limit: '500',
      isCorrected,
    })
    await this.inSecond('bank', 'linkAsset', { asset, toGroup: GROUP, limit: '500', isCorrected })
  }

  async fund(asset: string, amount: number): Promise<void> {
    await this.inSecond('bank', 'issue', { asset, amount: String(amount), to: 'bank/transfers' })
  }

  /** Resolves with the id of a transfer of `shop`. */
  async order(asset: string, amount: number, to = 'mill'): Promise<string> {
    const request = { to, toGroup: SECOND_GROUP, asset, amount: String(amount) }
    return (await write(this.of.shop, 'transfer', request)).result?.transfer ?? ''
  }

  show(name: Name, id: string, wait = 0): Promise<Transfer> {
    return this.of[name].call('getTransfer', { group: GROUP, id, wait })
  }

  async end(id: string): Promise<Transfer> {
    for (;;) {
      const transfer = await this.show('shop', id, 30)
      if (transfer.state !== 'waiting') return transfer
    }
  }

  /** Those of `shop` in the first group, and of `mill` in the second. */
  balances(asset: string): Promise<readonly number[]> {
    const read = async (name: Name, group: string): Promise<number> => {
      const { items } = await this.of[name].call('listBalances', { group, asset })
      return Number(items[0]?.amount ?? 0)
    }
    return Promise.all([read('shop', GROUP), read('mill', SECOND_GROUP)])
  }

  run(
    name: Name,
    command: Parameters<typeof runCommand>[0],
    options: Partial<MemberContext> = {},
  ): ReturnType<typeof runCommand> {
    const { folder } = this.members.initOf(name)
    return runCommand(command, { client: this.of[name], folder, group: GROUP, ...options })
  }
}
