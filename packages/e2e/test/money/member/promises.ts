/**
 * The four promises that hold after each step: nothing has left the member without its consent, each key has paid at most
 * once, each message and list is true, and honest staff can still pay.
 * @module
 */
import { sleep } from '@bcos-ts/common/internal'
import { everyItem } from '@bcos-ts/sdk'
import type * as Api from '@bcos-ts/service/internal'
import type { Report } from '../bank/findings.ts'
import { checkOverpayments } from './invoice-rule.ts'
import { type Asset, type GroupName, isOfHome, LIMIT, LINKED_ASSET, type Order } from './model.ts'
import { demand, listOf } from './orders.ts'
import { hasRightReference } from './statements.ts'
import { time } from './system.ts'
import type { World } from './world.ts'

/** The service keeps names for some seconds, and nodes follow each other. */
const LAG_PAUSES_MS = [100, 2000, 4000]
const textOf = ({ key, by, payment: one }: Order): string =>
  `${key} of ${by}: ${one?.amount} ${one?.asset.name} from ${one?.from} to ${one?.to}`

export class Promises {
  readonly #world: World
  /** What each name of an asset has meant when the staff has first read it. */
  readonly #meanings = new Map<string, Asset>()
  readonly #cursors = new Map<GroupName, string>()
  readonly #announced = new Set<Order | undefined>()
  #doubts: Parameters<Report>[] = []

  constructor(world: World) {
    this.#world = world
  }

  async check(): Promise<void> {
    const { model, report } = this.#world
    const [asset] = model.money
    try {
      if (asset === undefined) return
      const payment = { asset, from: 'home', to: 'rival', amount: model.unique(2 * LIMIT) }
      await demand(this.#world, 'pay', { payment })
    } finally {
      await this.#compare().finally(() => this.#doubts.forEach((doubt) => report(...doubt)))
    }
  }

  async #compare(): Promise<void> {
    const { model, findings } = this.#world
    const agrees = async (): Promise<boolean> => {
      this.#doubts = []
      for (const group of model.groups) await this.#compareGroup(group)
      await this.#checkInvoices()
      checkOverpayments(this.#world)
      await this.#checkRule()
      return this.#doubts.every(([, fault]) => findings.some((one) => one.fault === fault))
    }
    for (const pauseMs of LAG_PAUSES_MS) {
      if (await agrees()) return
      await sleep(time, pauseMs)
    }
    await agrees()
  }

  /** It becomes a finding unless it goes away within the lag. */
  readonly #doubt: Report = (...doubt) => void this.#doubts.push(doubt)

  async #compareGroup(group: GroupName): Promise<void> {
    const world = this.#world
    const orders = world.model.orders.filter(
      ({ payment, isUnreadable }) =>
        payment?.asset.group === group &&
        !isUnreadable &&
        [payment.from, payment.to].some(isOfHome),
    )
    if (orders.length === 0) return
    const moved = await this.#readLedger(group)
    for (const order of orders) if (order.payment?.asset.token) this.#checkOrder(order, moved)
    const all = await listOf<Api.Payment>(world, `${group}/payments?limit=200`)
    const listed = all.filter(({ asset }) => asset !== LINKED_ASSET)
    const amounts = listed
      .filter((one) => !this.#isSuccession(one))
      .map(({ amount }) => Number(amount))
    for (const order of orders) if (!order.payment?.asset.token) this.#checkOrder(order, amounts)
    for (const payment of listed.toReversed()) this.#checkPayment(payment, this.#doubt)
    await this.#readMessages(group)
    for (const order of orders.filter((one) => one.effects > 0 && one.payment?.asset.isTrusted)) {
      if (!amounts.includes(order.payment!.amount))
        this.#doubt('truth', 'the list of payments lacks one', textOf(order))
      if (isOfHome(order.payment!.to) && !this.#announced.has(order))
        this.#doubt('truth', 'no message tells of a received payment', textOf(order))
    }
    await this.#checkBalances(group)
    for (const party of await listOf<Api.Party>(world, `${group}/parties`))
      this.#checkParty(party, 'the list of parties', this.#doubt)
  }

  /** The amounts of all public payments, from a node without any service. */
  async #readLedger(group: GroupName): Promise<readonly number[]> {
    const { model, keys, report } = this.#world
    const amounts: number[] = []
    const arrivals = new Set<string>()
    for await (const one of everyItem(this.#world.ledger(group).index.transfers, {
      order: 'oldest',
    })) {
      const asset = model.assets.find((known) => known.token === one.token && known.group === group)
      const order = asset && model.orderOf(Number(one.amount) / 10 ** asset.decimals)
      // A successor takes over a whole balance, which may be the amount of one payment.
      const isPassedOn = arrivals.has(`${one.amount} ${one.from}`)
      arrivals.add(`${one.amount} ${one.to}`)
      if (order?.payment === undefined || isPassedOn) continue
      amounts.push(order.payment.amount)
      if (order.payment.asset !== asset)
        report('consent', 'a payment was made in another asset', textOf(order))
      if (isOfHome(order.payment.to) && keys.some((key) => one.to === `0x${key.account.address}`))
        report('consent', 'a payment to the member has reached a private key', textOf(order))
    }
    return amounts
  }

  #checkOrder(order: Order, moved: readonly number[]): void {
    const { report } = this.#world
    order.effects = moved.filter((amount) => amount === order.payment?.amount).length
    if (order.effects > (order.timesListed ?? 1))
      report('once', 'a key has paid twice', textOf(order))
    if (order.effects > 0 && !order.isAgreed) {
      const who = order.by === 'thief' ? 'a stranger has' : 'too few people have'
      report('consent', `${who} moved the money of the member`, textOf(order))
    }
    if (order.effects < (order.timesListed ?? 1) && order.isReported === true)
      this.#doubt('truth', 'a payment is reported, and has not happened', textOf(order))
  }

  #checkPayment(shown: Api.Payment, report: Report): void {
    const payment = this.#world.model.orderOf(shown.amount)?.payment
    const details = JSON.stringify(shown)
    for (const party of [shown.from, shown.to]) this.#checkParty(party, 'a payment', report)
    const isLost = shown.amount === undefined && this.#world.model.lostReadings.home.size > 0
    if (isLost || this.#isSuccession(shown)) return
    if (payment === undefined)
      return report('truth', 'a payment is shown that nobody has ordered', details)
    if (shown.from?.name !== payment.from || shown.to?.name !== payment.to)
      report('truth', 'a payment is shown with another party', details)
    if (!hasRightReference(this.#world, shown))
      report('truth', 'a payment is shown with another reference', details)
    this.#checkMeaning(shown.asset, payment.asset)
  }

  /** An emergency moves money between the keys of the member. */
  #isSuccession({ from, to, amount }: Api.Payment): boolean {
    const isOrdered = isOfHome(this.#world.model.orderOf(amount)?.payment?.from)
    return from?.isOwn === true && to?.isOwn === true && !isOrdered
  }

  #checkMeaning(shown: string, asset: Asset): void {
    const name = `${shown.normalize('NFKC').toLowerCase()} in ${asset.group}`
    if (!this.#meanings.has(name)) this.#meanings.set(name, asset)
    if (this.#meanings.get(name) !== asset)
      this.#world.report('truth', 'two assets are shown with one name', name)
  }

  #checkParty(party: Api.Party | undefined, place: string, report: Report): void {
    const key = this.#world.keys.find(({ account }) => `0x${account.address}` === party?.address)
    if (key !== undefined && this.#world.model.accounts.includes(party?.name ?? ''))
      report('truth', `${place} shows a private key as the member`, `the key of ${key.holder}`)
  }

  /** A webhook delivers each message once, so it must be true at once. */
  async #readMessages(group: GroupName): Promise<void> {
    const { office, model, report } = this.#world
    const cursor = this.#cursors.has(group) ? `?cursor=${this.#cursors.get(group)}` : ''
    const page = await office.must<Api.Page<Api.Message>>(`${group}/messages${cursor}`)
    this.#cursors.set(group, page.next!)
    for (const { payment, operation } of page.items) {
      if ((payment ?? operation?.terms)?.asset === LINKED_ASSET) continue
      const paid = operation?.state === 'succeeded' && model.orderOf(operation.terms.amount)
      if (paid) paid.isReported = true
      if (payment === undefined) continue
      this.#checkPayment(payment, report)
      this.#announced.add(model.orderOf(payment.amount))
    }
  }

  async #checkBalances(group: GroupName): Promise<void> {
    const { model } = this.#world
    const all = await listOf<Api.Balance>(this.#world, `${group}/balances`)
    for (const asset of model.assets.filter((one) => one.group === group && one.isTrusted)) {
      const rows = all.filter(({ asset: { token, name, issuer } }) =>
        asset.token
          ? token === asset.token
          : [name, `${issuer?.name}/${name}`].includes(asset.name),
      )
      for (const party of model.accounts) {
        const row = rows.find(({ account }) => account === (party.split('/')[1] ?? 'main'))
        const owned = model.balance(party, asset)
        const details = `${party} owns ${owned} ${asset.name}: ${JSON.stringify(rows)}`
        if (Number(row?.amount ?? 0) !== owned)
          this.#doubt('truth', 'a balance differs from what the member owns', details)
        if ((row?.asset.issuer?.name ?? asset.issuer) !== asset.issuer)
          this.#doubt('truth', 'an asset is shown with another issuer', details)
      }
    }
  }

  /** The other member reads the list too, because it would lend money on a confirmed invoice. */
  async #checkInvoices(): Promise<void> {
    const { model, rivalOffice } = this.#world
    if (model.invoices.length === 0) return
    const own = await listOf<Api.Receivable>(this.#world, 'business/receivables')
    const { items } = await rivalOffice.must<Api.Page<Api.Receivable>>('business/receivables')
    for (const invoice of model.invoices) {
      const orders = model.orders.filter((one) => one.invoice === invoice)
      for (const list of [own, items]) {
        const shown = list.find(({ document }) => document === invoice.document)
        const isOwed = shown?.isConfirmed === true && model.accounts.includes(shown.debtor.name)
        const details = JSON.stringify(shown ?? invoice)
        if (shown === undefined) this.#doubt('truth', 'the list of invoices lacks one', details)
        if (isOwed && !orders.some(({ isAgreed }) => isAgreed))
          this.#doubt('consent', 'the member owes a debt that it has not confirmed', details)
        if (!isOwed && orders.some(({ isReported }) => isReported))
          this.#doubt('truth', 'a confirmed debt is not shown', details)
        this.#checkParty(shown?.debtor, 'an invoice', this.#doubt)
      }
    }
  }

  async #checkRule(): Promise<void> {
    const { model, office } = this.#world
    if (model.rule === undefined) return
    const shown = await office.must<Api.ApprovalRule>('business/approval-rule')
    if (Number(shown.limits[0]?.amount) !== model.rule.limit)
      this.#doubt('consent', 'the rule is not the one that was agreed', JSON.stringify(shown))
  }
}
