/**
 * Tells the model of a group what its blocks contain, and compares the model with the state.
 * @module
 */
import {
  bareHex,
  bytesToBigInt,
  bytesToText,
  equalBytes,
  fromHex,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import { type Address, GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import { SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import {
  Governance,
  type MinedTransaction,
  type ReceiptLog,
  type ReceiptSummary,
} from '@bcos-ts/sdk/internal'
import type { Report } from './findings.ts'
import { CALLS, type Group, type Message } from './group.ts'
import {
  type Crossings,
  type Effect,
  GroupModel,
  NOWHERE,
  type Place,
  type Rights,
} from './model.ts'
import type { Network } from './network.ts'
import { GENESIS_COINS, membersOf } from './node-files.ts'
import { ACCOUNTS, type Features, PARTIES, type PublicAsset, PUPPETS } from './plan.ts'
import { SUPPLY } from './set-up.ts'

/** A transaction in a block. */
export interface Entry {
  readonly transaction: MinedTransaction
  readonly receipt: ReceiptSummary
  /** The outermost call. That of a successor comes from the retired account. */
  readonly call: {
    readonly from: Address
    readonly to: Address
    readonly value: bigint
    readonly input: Uint8Array
  }
}

/** What the books of both groups share. */
export interface BooksInit {
  readonly network: Network
  readonly features: Features
  readonly crossings: Crossings
  /** The hashes of transactions and the names of orders that have taken effect. */
  readonly executed: Set<string>
  readonly report: Report
}

const HOLDERS: readonly string[] = [...PARTIES, 'wrapped']
const NO_RIGHTS: Rights = { committee: [], operator: [], minter: [], price: [], setting: [] }

function callOf(
  { from, to, value, input }: MinedTransaction,
  { logs }: ReceiptSummary,
): Entry['call'] {
  if (bareHex(to) !== SUCCESSORS_ADDRESS || logs.length === 0)
    return { from: bareHex(from), to: bareHex(to), value, input }
  const types = ['address', 'address', 'uint256', 'bytes']
  const [account, target, amount, data] = decodeAbi(types, input.subarray(4)).map(String)
  return {
    from: bareHex(account!),
    to: bareHex(target!),
    value: BigInt(amount!),
    input: fromHex(data!),
  }
}

export class Books {
  readonly group: Group
  readonly model: GroupModel
  readonly entries: Entry[] = []
  /** Transactions whose events do not say what they did, for certain or perhaps. Only lenient sealers accept them. */
  readonly undone: Map<string, 'certain' | 'perhaps'> = new Map()
  /** Hashes of the blocks, from block 1. */
  readonly blockHashes: string[] = []
  /** The last block of the set-up. */
  openedAt: number = Infinity
  readonly #init: BooksInit
  readonly #topics: { readonly done: string; readonly transfer: string }
  #hasEthereum: boolean

  constructor(group: Group, init: BooksInit) {
    const { features, network } = init
    const { access, hasEthereum } = features.groups[group.id]
    const topicOf = (event: string): string => toHex(network.suite.hash(utf8(event)))
    this.group = group
    this.#init = init
    this.#hasEthereum = hasEthereum
    this.#topics = {
      done: topicOf('Done(uint256,address,uint256,bytes)'),
      transfer: topicOf('Transfer(address,address,uint256)'),
    }
    const sealers = access === 'closed' ? membersOf(features, group.id) : undefined
    // Nothing is judged while the group is set up.
    const report: Report = (...finding) => (this.#isSetUp ? init.report(...finding) : undefined)
    this.model = new GroupModel({ ...init, group: group.id, sealers, rights: NO_RIGHTS, report })
    if (hasEthereum)
      for (const name of ACCOUNTS) this.model.move('coin', NOWHERE, name, GENESIS_COINS)
  }

  get #isSetUp(): boolean {
    return this.openedAt < Infinity
  }

  get height(): number {
    return this.blockHashes.length
  }

  get assets(): readonly PublicAsset[] {
    const { group } = this
    return [
      'token',
      'wrapped',
      ...(group.has('bridged') ? ['bridged' as const] : []),
      ...(this.#hasEthereum ? ['coin' as const] : []),
    ]
  }

  /** Reads the blocks of the set-up. */
  async open(): Promise<void> {
    await this.update()
    this.model.decisions = 0
    this.openedAt = this.height
  }

  /** Reads the new blocks, and compares. */
  async update(): Promise<void> {
    const known = this.entries.length
    let state: readonly [Rights, Map<string, bigint>] | undefined
    // A block can arrive while the state is read.
    for (let height; (height = await this.#init.network.agree(this.group.id)) > this.height;) {
      while (this.height < height) await this.#readBlock(this.height + 1)
      state = [await this.#rights(), await this.#balances()]
    }
    if (state === undefined) return
    this.model.adopt(state[0])
    this.#compare(state[1], this.entries.slice(known))
  }

  /** What has become of the latest transaction of an account with these bytes, for the details of a finding. */
  fateOf(by: string, { data }: Message): string {
    const entry = this.entries.findLast(
      ({ call: { from, input } }) => this.group.nameOf(from) === by && equalBytes(input, data),
    )
    if (entry === undefined) return 'it is in no block'
    const { status, output } = entry.receipt
    return `status ${status}: ${bytesToText(output)
      .replaceAll(/[^ -~]+/g, ' ')
      .trim()}`
  }

  /** The events of one kind that receipts contain. */
  logs(
    kind: 'done' | 'transfer',
    contract: string,
  ): readonly { readonly transaction: string; readonly index: number }[] {
    return this.entries.flatMap(({ receipt }) =>
      receipt.logs.flatMap((log, index) =>
        this.#is(log, kind) && this.group.nameOf(log.address) === contract
          ? [{ transaction: receipt.transactionHash, index }]
          : [],
      ),
    )
  }

  #is({ topics: [topic] }: ReceiptLog, kind: 'done' | 'transfer'): boolean {
    return topic !== undefined && toHex(topic) === this.#topics[kind]
  }

  async #readBlock(block: number): Promise<void> {
    const { group } = this
    const { hash, transactions, timestamp } = await group.client.getFullBlock(block)
    const { receipts } = await group.client.getBatchReceiptsByBlockNumberAndRange(block)
    const hasEthereum = this.#hasEthereum
    const header = hasEthereum
      ? await group.ethereum('eth_getBlockByNumber', `0x${block.toString(16)}`, false)
      : {}
    const price = BigInt(String(Reflect.get(Object(header), 'baseFeePerGas') ?? 0))
    for (const [index, transaction] of transactions.entries()) {
      const receipt = receipts[index]!
      const entry = { transaction, receipt, call: callOf(transaction, receipt) }
      const origin = group.nameOf(entry.call.from)
      this.entries.push(entry)
      this.model.move('coin', group.nameOf(transaction.from), 'fees', price * receipt.gasUsed)
      if (receipt.status === 0)
        this.#enter(entry, {
          transaction: transaction.hash,
          block,
          timeMs: Number(timestamp),
          origin,
          hasEthereum,
        })
    }
    this.blockHashes.push(hash)
  }

  #enter({ transaction, receipt, call }: Entry, place: Place): void {
    const { group, model } = this
    const { executed, report } = this.#init
    const { to, input, value } = call
    const order = /^order \d+$/.exec(new TextDecoder().decode(transaction.extraData))?.[0]
    if (executed.has(transaction.hash)) report('once', 'a signed transaction has run twice')
    else if (order !== undefined && executed.has(order))
      report('once', 'an order has run twice', order)
    executed.add(transaction.hash).add(order ?? transaction.hash)
    const effect = {
      caller: place.origin,
      target: group.nameOf(to),
      value,
      meaning: group.meaningOf(to, input),
    }
    model.apply(place, { ...effect, how: 'transaction' })
    if (to === GROUP_MEMBERS_ADDRESS && toHex(input).includes(toHex(utf8('ethereum='))))
      this.#hasEthereum = true
    for (const log of receipt.logs) {
      if (this.#is(log, 'done')) model.apply(place, this.#effectOf(log))
      else if (this.#is(log, 'transfer')) this.#noteIssue(log, place)
    }
  }

  #effectOf(log: ReceiptLog): Effect {
    const { group } = this
    const [op, target, value, data] = decodeAbi(
      ['uint256', 'address', 'uint256', 'bytes'],
      log.data,
    )
    const how = CALLS[Number(op)]!
    const to = bareHex(String(target))
    const meaning = group.meaningOf(how === 'create' ? undefined : to, fromHex(String(data)))
    return {
      caller: group.nameOf(log.address),
      how,
      target: group.nameOf(to),
      value: BigInt(String(value)),
      meaning,
    }
  }

  /** Only the constructors and the bridge issue tokens. */
  #noteIssue({ address, topics, data }: ReceiptLog, place: Place): void {
    const [from, to = ''] = topics
      .slice(1)
      .map((topic) => this.group.nameOf(toHex(topic.subarray(12))))
    const asset = this.group.nameOf(address)
    if (from !== NOWHERE || (asset !== 'token' && asset !== 'bridged')) return
    if (this.#isSetUp) this.model.credit(place, to, bytesToBigInt(data))
    else this.model.pay(place, { asset, from, to, amount: BigInt(SUPPLY) })
  }

  async #read(to: string, signature: string, ...values: readonly string[]): Promise<Uint8Array> {
    const { group } = this
    return group.client.read(
      group.address('bank'),
      to,
      group.message(to, signature, ...values).data,
    )
  }

  /** By asset and holder. The supply is the debt of `NOWHERE`. */
  async #balances(): Promise<Map<string, bigint>> {
    const { group } = this
    const found = new Map<string, bigint>()
    for (const asset of this.assets) {
      for (const holder of HOLDERS) {
        const address = group.address(holder)
        const balance =
          asset === 'coin'
            ? BigInt(String(await group.ethereum('eth_getBalance', `0x${address}`, 'latest')))
            : bytesToBigInt(await this.#read(group.address(asset), 'balanceOf(address)', address))
        found.set(`${asset} ${holder}`, balance)
      }
      if (asset !== 'wrapped')
        found.set(
          `${asset} ${NOWHERE}`,
          -bytesToBigInt(await this.#read(group.address(asset), 'totalSupply()')),
        )
    }
    return found
  }

  async #rights(): Promise<Rights> {
    const { group } = this
    const governance = new Governance({
      client: group.client,
      account: this.#init.network.account('bank'),
    })
    const namesOf = (all: readonly { readonly address: string }[]) =>
      all.map(({ address }) => group.nameOf(address))
    const rights = {
      ...NO_RIGHTS,
      committee: namesOf(await governance.listCommitteeMembers()),
      operator: namesOf(await governance.listOperators()),
      setting: [await group.client.getSystemConfigByKey('tx_count_limit')],
    }
    if (!this.#hasEthereum) return { ...rights, price: ['0'] }
    const [minters] = decodeAbi(['address[]'], await this.#read(BALANCES_ADDRESS, 'listMinters()'))
    const minter = String(minters)
      .split(',')
      .filter(Boolean)
      .map((one) => group.nameOf(one))
    return {
      ...rights,
      minter,
      price: [String(bytesToBigInt(await this.#read(BALANCES_ADDRESS, 'gasPrice()')))],
    }
  }

  #compare(balances: ReadonlyMap<string, bigint>, latest: readonly Entry[]): void {
    const { model, group } = this
    const { features, report } = this.#init
    const wrong = this.assets.flatMap((asset) =>
      [...HOLDERS, NOWHERE].flatMap((holder) => {
        const excess =
          (balances.get(`${asset} ${holder}`) ?? model.balance(asset, holder)) -
          model.balance(asset, holder)
        return excess === 0n ? [] : [{ asset, holder, excess }]
      }),
    )
    if (wrong.length === 0) return
    // The run continues with the balances of the chain.
    for (const { asset, holder, excess } of wrong) model.move(asset, 'unexplained', holder, excess)
    const suspects = latest.filter(
      ({ call, receipt }) =>
        receipt.status === 0 && PUPPETS.some((one) => one === group.nameOf(call.to)),
    )
    const isCreated = this.assets.some((asset) => model.balance(asset, 'unexplained') < 0n)
    for (const { transaction } of suspects)
      this.undone.set(transaction.hash, suspects.length === 1 ? 'certain' : 'perhaps')
    if (features.isLenient && !this.#hasEthereum && suspects.length > 0 && !isCreated) return
    const details = wrong
      .map(({ asset, holder, excess }) => `${holder} has ${excess} ${asset} more`)
      .join(', ')
    report('balances', 'balances differ from what the receipts say', details)
  }
}
