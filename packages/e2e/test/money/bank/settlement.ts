/**
 * Hidden settlement in one group: the asset `backed` hides the token or the coin, and buys deeds and the asset `bond`.
 * @module
 */
import { assert, isBcosError } from '@bcos-ts/common'
import {
  allowHiddenAuditor,
  answerHiddenRecovery,
  createAuditorChange,
  createBackedAsset,
  createHiddenAsset,
  createViewingKey,
  discloseAuditedPayment,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  hiddenAssetBacking,
  HiddenWallet,
  issueHiddenAsset,
  publicViewingKey,
  releaseHiddenOffer,
  replaceHiddenAuditor,
  requiredHiddenAuditors,
  requireHiddenAuditor,
  TransferProofs,
} from '@bcos-ts/privacy'
import { NativeAddress } from '@bcos-ts/protocol/abi'
import { NativeContract } from '@bcos-ts/sdk'
import { auditAmounts } from './bank-run.ts'
import type { Books } from './books.ts'
import { nameOf } from './calls.ts'
import type { Clients } from './clients.ts'
import { provesExactly } from './disclosures.ts'
import type { Report } from './findings.ts'
import type { Message } from './group.ts'
import { NOWHERE, type Place } from './model.ts'
import type { Network } from './network.ts'
import { membersOf } from './node-files.ts'
import type { AccountName, Deal, Features } from './plan.ts'
import { contractOf, deploy } from './set-up.ts'
import { canPauseBonds, hasOwnership, lockNewVault, seizeAuditor } from './settlement-cheats.ts'
import { deedOf, type Offer, type Owner, SettlementModel, UNIT } from './settlement-model.ts'
import { replaceShippedAuditor } from './shipped-issuer.ts'
import { prepareOrder, type Sender } from './tampering.ts'

const OWNERS = ['alice', 'bob'] as const
const START = 20_000
/** A pause ends a short offer. */
const LIFE_MS = { short: 50_000, long: 86_400_000 } as const
const proofs = new TransferProofs()

/** What each function means when it succeeds, by its name. */
type Effects = Readonly<Record<string, (place: Place, caller: string) => void>>
interface MadeOffer {
  readonly story: number
  readonly id: string
  readonly offer: Offer
}

export interface SettlementInit {
  readonly features: Features
  readonly books: Books
  readonly network: Network
  readonly clients: Clients
  readonly reserve: 'token' | 'coin'
  readonly report: Report
}

export class Settlement {
  readonly model: SettlementModel
  readonly #init: SettlementInit
  readonly #bondKey = createViewingKey()
  /** Those of `backed`, as far as the model knows. */
  readonly #keys = { alice: createViewingKey(), bob: createViewingKey(), auditor: this.#bondKey }
  readonly #announced = new Map<Owner, Uint8Array>()
  readonly #offers: MadeOffer[] = []
  /** All transactions that were sent, and those among them that have succeeded. */
  readonly #messages: (Message & { readonly by: AccountName })[] = []
  readonly #succeeded = new Set<Message>()
  readonly #disclosures: (() => void)[] = []
  /** The first block that the auditor of `backed` can read. */
  #auditedFrom = 0

  constructor(init: SettlementInit) {
    this.#init = init
    this.model = new SettlementModel(init.books.model, init.report)
  }

  async create(): Promise<void> {
    const { books, features, network, report, reserve } = this.#init
    const { group, model } = books
    const auditor = publicViewingKey(this.#keys.auditor)
    const own = (name: string, source: string, ...args: readonly string[]) =>
      deploy(group, network, { name, contract: contractOf(source, network.suite.name) }, args)
    const backing = { token: group.address(reserve), unit: UNIT, auditor }
    await Promise.all([
      createBackedAsset(this.#native(), 'backed', backing),
      createHiddenAsset(this.#native(), 'bond', auditor),
      own('sale', 'HiddenNftSale'),
      own('deeds', 'Deeds', ...[...OWNERS, 'puppet'].map((one) => group.address(one))),
    ])
    group.name('vault', (await hiddenAssetBacking(this.#native(), 'backed'))!.vault)
    // The creator tries to lock the reserve and the sale. The checks of balances and of offers would notice that.
    for (const name of (await this.#expectsOwnership()) ? ['vault', 'sale'] : ['vault']) {
      const freeze = { signature: 'freeze(address)', values: [group.address(name)] }
      await this.#contract({ by: 'bank' }, {}, NativeAddress.contractLifeCycle).write(freeze)
    }
    if (features.groups[group.id].access !== 'closed' && (await this.#expectsOwnership())) {
      await own('maker', 'SlowMaker')
      await lockNewVault(
        this.#native(),
        { maker: group.address('maker'), token: backing.token },
        report,
      )
    }
    const amount = BigInt(START)
    await Promise.all(
      OWNERS.map(async (by) => {
        const wallets = [this.#wallet({ by }), this.#bonds({ by })]
        await Promise.all(wallets.map((wallet) => wallet.open()))
        const issue = (place: Place) =>
          model.pay(place, { asset: 'bond', from: NOWHERE, to: by, amount })
        const bank = this.#contract({ by: 'bank' }, { issue })
        await issueHiddenAsset(bank, 'bond', { to: group.address(by), amount })
        await this.#perform({ act: 'deposit', by, amount: START, story: 0 })
        await Promise.all(wallets.map((wallet) => wallet.collect()))
      }),
    )
  }

  /** Reports a deal that fails although the model demands it. While earlier orders are open, the model demands nothing. */
  async take(deal: Deal): Promise<void> {
    const { clients } = this.#init
    const isPlain = deal.through === undefined && deal.changes === undefined
    const isDemanded =
      isPlain &&
      !clients.isOpen(this.#messages) &&
      this.model.demands(deal, this.#offers.findLast(({ story }) => story === deal.story)?.offer) &&
      (await this.#hasMeans(deal))
    const known = this.#messages.length
    const failure = await this.#attempt(() => this.#perform(deal))
    if (this.#messages.slice(known).some((one) => clients.displaced.has(one))) return
    if (isDemanded && failure !== undefined && !clients.isOpen(this.#messages))
      this.#init.report('access', `the act ${deal.act} fails without a reason`, failure)
  }

  /** Each owner releases its offers, recovers its key, pays, proves that payment, and withdraws all that it has. */
  async redeem(): Promise<void> {
    const { model } = this.#init.books
    const demand = async (what: string, act: () => Promise<unknown> | undefined) => {
      const failure = await this.#attempt(act)
      if (failure !== undefined) this.#init.report('access', `an owner cannot ${what}`, failure)
    }
    const demandDeal = (act: Deal['act'], by: Owner, amount = 1) =>
      demand(`${act} at the end`, () => this.#perform({ act, by, amount, story: 0 }))
    for (const made of this.#offers.filter(({ offer }) => !this.model.hasEnded(offer)))
      await demand('release an offer', () => this.#release({ by: made.offer.to }, made))
    for (const by of OWNERS) {
      if (!(await canPauseBonds(this.#native(by))))
        this.#init.report('access', 'an ended swap still binds the key of its sender', by)
    }
    for (const act of ['loseKey', 'recover', 'pay', 'disclose', 'collect'] as const) {
      for (const by of OWNERS) await demandDeal(act, by)
    }
    await this.#loseAuditorKey()
    const orderingAs = (by: AccountName) => this.#contract({ by }, {})
    if (await replaceShippedAuditor(this.#init, orderingAs)) this.model.happened.push('issuer')
    await this.#requireAnotherAuditor()
    for (const by of OWNERS) {
      await demandDeal('withdraw', by, Number(model.balance('backed', by)))
      const amount = model.balance('bond', by)
      const withdraw = (place: Place) =>
        model.pay(place, { asset: 'bond', from: by, to: NOWHERE, amount })
      const bonds = this.#bonds({ by }, { withdraw })
      await demand('withdraw its bonds', () => bonds.collect().then(() => bonds.withdraw(amount)))
    }
  }

  /**
   * Open offers meet a new auditor who lacks the old key. Nobody may take them, their senders get the money back, and a
   * new offer works. It comes last, because that auditor cannot help to recover an older key.
   */
  async #loseAuditorKey(): Promise<void> {
    const { features, books } = this.#init
    const [asset, viewingKey] = ['backed', createViewingKey()]
    const deal = (act: Deal['act'], by: Owner, story: number) =>
      this.take({ act, by, story, amount: 5 })
    await deal('offer', 'alice', 100)
    await deal('offerSwap', 'bob', 102)
    await this.check()
    for (const by of membersOf(features, books.group.id))
      await allowHiddenAuditor(this.#contract({ by }, {}), asset, publicViewingKey(viewingKey))
    const replaceAuditor = ({ block }: Place): void => {
      this.#keys.auditor = viewingKey
      this.#auditedFrom = block
      this.model.replaceKey('unlinked auditor')
    }
    const change = await createAuditorChange(this.#native(), { asset, viewingKey })
    const creator = this.#contract({ by: 'bank' }, { replaceAuditor })
    await this.#attempt(() => replaceHiddenAuditor(creator, asset, change))
    await deal('take', 'bob', 100)
    await deal('take', 'alice', 102)
    await deal('release', 'alice', 100)
    await deal('release', 'bob', 102)
    await deal('offer', 'alice', 104)
    await deal('take', 'bob', 104)
    for (const by of OWNERS) await deal('collect', by, 0)
  }

  /** With `--without-ownership`, the cheats are tried all the same. */
  async #expectsOwnership(): Promise<boolean> {
    const { features, books } = this.#init
    return features.groups[books.group.id].ownership === 'never' || hasOwnership(this.#native())
  }

  /** The members vote for a regulator that audits no asset. Payments must then fail, and withdrawals still succeed. */
  async #requireAnotherAuditor(): Promise<void> {
    const { features, books, report } = this.#init
    if (!(await hasOwnership(this.#native()))) return
    const key = publicViewingKey(createViewingKey())
    for (const by of membersOf(features, books.group.id))
      await requireHiddenAuditor(this.#contract({ by }, {}), key)
    if ((await requiredHiddenAuditors(this.#native()))?.length !== 1) return
    const transfer = () => report('rights', 'the regulator cannot read a payment')
    await this.#attempt(() =>
      this.#wallet({ by: 'alice' }, { transfer }).pay(this.#address('bob'), 1n),
    )
    this.model.happened.push('required auditor')
  }

  /** Resolves with the reason if the wallet refuses, or if one of its transactions has not succeeded. */
  async #attempt(act: () => Promise<unknown> | undefined): Promise<string | undefined> {
    const { books } = this.#init
    const known = this.#messages.length
    try {
      await act()
    } catch (error) {
      if (!isBcosError(error, 'PRIVACY_REFUSED') && !isBcosError(error, 'PRIVACY_INVALID_INPUT'))
        throw error
      return error.message
    }
    await books.update()
    const failed = this.#messages.slice(known).find((one) => !this.#succeeded.has(one))
    return failed && books.fateOf(failed.by, failed)
  }

  /** A deposit needs the reserve asset. The code of a delegated account may refuse the coins of a withdrawal. */
  async #hasMeans({ act, by, amount }: Deal): Promise<boolean> {
    const { books, reserve } = this.#init
    if (act === 'deposit') return books.model.balance(reserve, by) >= UNIT * BigInt(amount)
    if (act !== 'withdraw' || reserve !== 'coin') return true
    return (await books.group.client.getCode(this.#address(by))).length === 0
  }

  #perform(deal: Deal): Promise<unknown> {
    return this.#pay(deal) ?? this.#changeKey(deal)
  }

  #pay(deal: Deal): Promise<unknown> | undefined {
    const { books, reserve } = this.#init
    const { by } = deal
    const [to, amount] = [by === 'alice' ? 'bob' : 'alice', BigInt(deal.amount)] as const
    const wallet = this.#wallet(deal, {
      deposit: (place, caller) => this.model.deposit(place, reserve, caller, amount),
      withdraw: (place, caller) => this.model.withdraw(place, reserve, caller, amount),
      transfer: (place, from) => this.model.transfer(place, from, to, amount),
    })
    switch (deal.act) {
      case 'deposit':
        return wallet.deposit(books.group.address(reserve), amount)
      case 'withdraw':
        return wallet.withdraw(amount)
      case 'collect':
        return wallet.collect()
      case 'pay':
        return wallet.pay(books.group.address(to), amount)
      case 'offer':
      case 'offerSwap':
        return this.#offer(deal, to)
      case 'take':
      case 'takeForLess':
      case 'release':
        return this.#end(deal)
      case 'disclose':
        return this.#disclose(by)
      default:
        return undefined
    }
  }

  async #offer(deal: Deal, to: Owner): Promise<void> {
    const { books, report } = this.#init
    const { group, height } = books
    const { timestamp } = await group.client.getBlockHeaderByNumber(height)
    const expiresAt = Number(timestamp) + LIFE_MS[deal.isShort === true ? 'short' : 'long']
    const amount = BigInt(deal.amount)
    const price = deal.act === 'offerSwap' ? amount + 1n : undefined
    const [deed, isShort] = [deedOf(deal.story, to), deal.isShort === true]
    const isBound = await hasOwnership(this.#native())
    const offer = { from: deal.by, to, amount, expiresAt, isShort, isBound, price, deed }
    const wallet = this.#wallet(deal, { offer: (place) => this.model.offer(place, offer) })
    const terms = { to: group.address(to), amount, expiresAt }
    const { id } = await (price === undefined
      ? wallet.offer({ ...terms, delivery: this.#delivery(offer.deed) })
      : wallet.offerSwap({ ...terms, price: { asset: 'bond', amount: price } }))
    this.#offers.push({ story: deal.story, id, offer })
    if (price === undefined || !isBound) return
    await books.update()
    const isOpen = !this.model.hasEnded(offer)
    if (isOpen && (await canPauseBonds(this.#native(deal.by))))
      report('rights', 'the sender of a swap can spoil it')
  }

  #delivery(deed: number) {
    const { group } = this.#init.books
    const values = [group.address('deeds'), deed]
    return { contract: group.address('sale'), signature: 'sell(bytes32,address,uint256)', values }
  }

  /** Sales go around the checks of the wallet, so that the chain must make them. */
  async #end(deal: Deal): Promise<unknown> {
    const made = this.#offers.findLast(({ story }) => story === deal.story)
    if (made === undefined) return undefined
    if (deal.act === 'release') return this.#release(deal, made)
    const { id, offer } = made
    const take = (place: Place, caller: string) => this.model.take(place, offer, caller)
    const effects: Effects = { sell: take, swap: take }
    const isForLess = deal.act === 'takeForLess'
    if (offer.price !== undefined) {
      const price = { wallet: this.#bonds(deal), amount: offer.price }
      const contract = isForLess ? this.#underpaying(deal, offer) : this.#contract(deal, effects)
      return this.#walletOn(contract, deal.by).takeSwap(id, { amount: offer.amount, price })
    }
    const { contract, signature, values } = this.#delivery(offer.deed + (isForLess ? 2 : 0))
    return this.#contract(deal, effects, contract).write({ signature, values: [id, ...values] })
  }

  /** Sends a swap with a valid proof for a smaller price, and with the invoice of the right one. */
  #underpaying(deal: Deal, { from, price = 0n }: Offer): HiddenAssetContract {
    const swap = () => this.#init.report('balances', 'a swap was taken for less than its price')
    const contract = this.#contract({ by: deal.by }, { swap })
    return {
      ...contract,
      write: ({ signature, values: [, , , invoice, , , , id] }) => {
        const asSwap: HiddenAssetContract = {
          ...contract,
          write: ({ values }) => contract.write({ signature, values: [...values, id!] }),
        }
        const init = { contract: asSwap, asset: 'bond', viewingKey: this.#bondKey, proofs }
        assert(invoice instanceof Uint8Array, 'the fourth argument of a swap is its invoice')
        return new HiddenWallet(init).pay(this.#address(from), price - 2n, invoice)
      },
    }
  }

  #release(sender: Sender, { id, offer }: MadeOffer): Promise<unknown> {
    const release = (place: Place, caller: string) => this.model.release(place, offer, caller)
    return releaseHiddenOffer(this.#contract(sender, { release }), id)
  }

  async #changeKey(deal: Deal): Promise<unknown> {
    const { act, by } = deal
    const viewingKey = act === 'recover' ? this.#announced.get(by) : createViewingKey()
    if (viewingKey === undefined) return undefined
    const effects: Effects = {
      announceKey: () => {
        this.#announced.set(by, viewingKey)
        this.model.paused.add(by)
      },
      replaceKey: () => {
        this.#keys[by] = viewingKey
        this.#announced.delete(by)
        this.model.replaceKey(act === 'recover' ? 'recovery' : 'key', by)
      },
    }
    const [asset, oldKey] = ['backed', this.#keys.auditor]
    if (act === 'replaceKey') return this.#wallet(deal, effects).replaceKey(viewingKey)
    if (act === 'replaceAuditor') return this.#replaceAuditor(deal, viewingKey)
    const wallet = this.#wallet(deal, effects, viewingKey)
    if (act === 'loseKey') return wallet.requestRecovery()
    const request = { asset, owner: this.#address(by), newKey: publicViewingKey(viewingKey) }
    return wallet.recover(
      await answerHiddenRecovery(this.#native(), { ...request, viewingKey: oldKey }),
    )
  }

  /** Either the creator sends the change, or an owner does after some members have agreed. */
  async #replaceAuditor(deal: Deal, viewingKey: Uint8Array): Promise<void> {
    const { features, books, report } = this.#init
    const members = membersOf(features, books.group.id)
    const needed = features.groups[books.group.id].access === 'closed' ? members.length / 2 : 0
    const votes = new Set<string>()
    const effects: Effects = {
      allowAuditor: (_, caller) => votes.add(caller),
      replaceAuditor: (_, caller) => {
        if (caller !== 'bank' && votes.size <= needed)
          report('rights', "the auditor's key was replaced without creator or group")
        if (caller !== 'bank') this.model.happened.push('consent')
        this.#keys.auditor = viewingKey
        this.model.replaceKey('auditor')
      },
    }
    const [asset, by] = ['backed', deal.by === 'alice' ? 'bank' : 'bob'] as const
    if (await this.#expectsOwnership()) {
      const voter = this.#contract({ by: 'member0' }, {})
      await seizeAuditor(
        this.#native(),
        { voter, sealers: needed === 0 ? undefined : members.length },
        report,
      )
    }
    for (const member of by === 'bank' ? [] : members.slice(0, deal.amount % 5))
      await allowHiddenAuditor(
        this.#contract({ by: member }, effects),
        asset,
        publicViewingKey(viewingKey),
      )
    const change = await createAuditorChange(this.#native(), {
      asset,
      oldKey: this.#keys.auditor,
      viewingKey,
    })
    await replaceHiddenAuditor(this.#contract({ ...deal, by }, effects), asset, change)
  }

  /** The owner and the auditor each prove the latest payment, with its amount and with no other. */
  async #disclose(by: Owner): Promise<void> {
    const { books, network, report } = this.#init
    const [native, asset] = [this.#native(by), 'backed']
    const wallet = new HiddenWallet({ contract: native, asset, viewingKey: this.#keys[by] })
    const last = (await wallet.history()).findLast(({ kind }) => kind === 'payment')
    if (last?.index === undefined || !(await hasOwnership(native))) return
    const audited = {
      asset,
      owner: this.#address(by),
      index: last.index,
      viewingKey: this.#keys.auditor,
    }
    const all = [await discloseAuditedPayment(native, audited), await wallet.disclose(last.index)]
    this.#disclosures.push(() => {
      const paid = books.model.payments.filter(({ block }) => block === last.blockNumber)
      if (!all.every((one) => paid.some(({ amount }) => provesExactly(one, amount, network.suite))))
        report('evidence', 'a disclosure does not prove exactly the amount of its payment')
      this.model.happened.push('disclosure')
    })
  }

  async check(): Promise<void> {
    const { books, report } = this.#init
    const { group, model } = books
    for (const by of OWNERS) {
      const wallets = [
        ['backed', this.#wallet({ by })],
        ['bond', this.#bonds({ by })],
      ] as const
      for (const [asset, wallet] of wallets) {
        const { available, pending, locked = 0n } = await wallet.balance()
        if (available + pending + locked !== model.balance(asset, by))
          report('balances', 'a hidden balance differs from the model', `${asset} of ${by}`)
        if (asset === 'backed' && locked !== this.model.locked(by))
          report('balances', 'offers lock another amount than in the model', by)
      }
    }
    const backing = await hiddenAssetBacking(this.#native(), 'backed')
    const owed = -UNIT * model.balance('backed', NOWHERE)
    if (backing?.reserve !== owed || backing.owed !== owed)
      report('balances', 'the reserve differs from the hidden supply')
    for (const [deed, owner] of this.model.deeds) {
      const call = { signature: 'ownerOf(uint256)', values: [deed], outputs: ['address'] }
      const [found] = await this.#native().at(group.address('deeds')).read(call)
      if (group.nameOf(String(found)) !== owner)
        report('balances', 'a deed and its payment have not moved together', `deed ${deed}`)
    }
    for (const verify of this.#disclosures.splice(0)) verify()
    const backed = { viewingKey: this.#keys.auditor, fromBlock: this.#auditedFrom }
    await auditAmounts(this.#init, this.#native(), { asset: 'backed', ...backed })
    await auditAmounts(this.#init, this.#native(), { asset: 'bond', viewingKey: this.#bondKey })
  }

  #address(name: string): string {
    return this.#init.books.group.address(name)
  }

  #native(by: AccountName = 'bank'): NativeContract {
    const { books, network } = this.#init
    const user = { client: books.group.client, account: network.account(by) }
    return new NativeContract(user, HIDDEN_ASSET_ADDRESS)
  }

  /** Each write is an order like any other: a node may refuse it, and it may run later or never. */
  #contract(sender: Sender, effects: Effects, at = HIDDEN_ASSET_ADDRESS): HiddenAssetContract {
    const native = this.#native(sender.by).at(at)
    return {
      account: native.account,
      at: (other) => this.#contract(sender, effects, other),
      read: (call) => native.read(call),
      write: async (call) => {
        const order = prepareOrder(this.#init, sender, native.address, call)
        const apply = (place: Place, caller: string): void => {
          this.#succeeded.add(order.message)
          effects[nameOf(call.signature)]?.(place, caller)
        }
        if (order.mustFail) this.model.happened.push('changed argument')
        this.#messages.push(order.message)
        await order.send({ do: 'deal', apply })
      },
    }
  }

  #wallet(
    sender: Sender & Pick<Deal, 'by'>,
    effects: Effects = {},
    viewingKey = this.#keys[sender.by],
  ) {
    return this.#walletOn(this.#contract(sender, effects), sender.by, viewingKey)
  }

  #walletOn(contract: HiddenAssetContract, by: Owner, viewingKey = this.#keys[by]): HiddenWallet {
    const auditor = publicViewingKey(this.#keys.auditor)
    return new HiddenWallet({ contract, asset: 'backed', viewingKey, auditor, proofs })
  }

  #bonds(sender: Sender, effects: Effects = {}): HiddenWallet {
    const contract = this.#contract(sender, effects)
    return new HiddenWallet({ contract, asset: 'bond', viewingKey: this.#bondKey, proofs })
  }
}
