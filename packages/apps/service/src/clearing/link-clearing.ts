/**
 * Carries the transfers over one *link*, a contract by which this member, as an issuer, connects an asset to another
 * group. It finds the payers' payments (*orders*), and works on each until the receiver is paid (*delivery*) or the
 * payer is refunded (*return*), and the result is reported in the link contract. `decision.ts` has the rules.
 * @module
 */
import { assert, Backoff, messageOf } from '@bcos-ts/common/internal'
import type { IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import type { ReturnReason, Terms } from '../api/types.ts'
import { amountText } from '../chain/amounts.ts'
import { assetIdOf } from '../chain/asset-claims.ts'
import {
  OTHER_ACCOUNT,
  type Link,
  type LinkState,
  readReport,
  type Report,
  reportCall,
  reportIdOf,
  reportOf,
  stateOf,
} from '../chain/links.ts'
import { actingFor } from '../chain/money.ts'
import { positionOf } from '../chain/position.ts'
import { fail, refuse } from '../errors.ts'
import type { GroupContext } from '../group-context.ts'
import { LINK_ACCOUNT } from '../host.ts'
import { dayCountOf } from '../operations/approval.ts'
import { mayTakeEffect, type OperationRecord } from '../operations/record.ts'
import { hasForeignEnding } from '../operations/step.ts'
import { assetIdIn, PaymentReader, receiptOf } from '../payments/payment-reader.ts'
import { sealedNoteOf } from '../payments/transfer-notes.ts'
import { below, padded } from '../store/journal.ts'
import {
  decisionKey,
  deliveryKey,
  deliveryOf,
  isUnpayable,
  returnKey,
  returnTermsOf,
} from '../transfers/payouts.ts'
import {
  checkReport,
  indexedPaymentsOf,
  OVERDUE_MS,
  type PartPayment,
} from '../transfers/status.ts'
import { type LostHalf, succeeded } from './comparison.ts'
import { type NextStep, nextStep } from './decision.ts'
import { inTurns, type OpenOrder, type OwedOrder } from './open-order.ts'
import type { LinkParts } from './parts.ts'

/** The most transfers between groups that one call of `advance` works on. Those that pause after a failure do not count. */
const ACTIVE_MAX = 200
const AT_ONCE = 16
const BACKOFF = { firstMs: 1000, maxMs: 60_000 }

/** The state that all transfers share during one call of `advance`. */
interface Round {
  readonly state: LinkState
  readonly there: GroupContext
  readonly writesThere: boolean
  readonly reader: PaymentReader
  readonly ended: (readonly [OpenOrder, Report])[]
}

export class LinkClearing {
  readonly link: Link
  /** False once `advance` has found that this link between groups is closed. */
  isOpen = true
  /** The error message of the last call of `advance`, if it has failed. */
  problem: string | undefined
  readonly #parts: LinkParts
  readonly #here: GroupContext
  readonly #open = new Map<string, OpenOrder>()
  readonly #prefix: string
  readonly #cursor: string

  private constructor(parts: LinkParts, here: GroupContext, link: Link) {
    this.#parts = parts
    this.#here = here
    this.link = link
    this.#prefix = `openOrder/${here.group.number}/${link.address}/`
    this.#cursor = `orders/${link.address}`
  }

  static async open(parts: LinkParts, here: GroupContext, link: Link): Promise<LinkClearing> {
    const clearing = new LinkClearing(parts, here, link)
    for await (const [key, text] of here.journal.entries(below(clearing.#prefix))) {
      // An older journal has `isLost` in place of the first loss.
      const { isLost, ...stored } = JSON.parse(text)
      const losses = isLost === true ? 1 : undefined
      const order: OpenOrder = { timeMs: here.group.nowMs(), losses, ...stored, key }
      clearing.#open.set(order.id, order)
    }
    return clearing
  }

  get hasOrders(): boolean {
    return this.#open.size > 0
  }

  problemOf(id: string): string | undefined {
    const order = this.#open.get(id)
    return order && (this.problem ?? order.problem)
  }

  /** Returns the ids of the transfers between groups that have waited longer than a working issuer needs to end them. */
  overdueOrders(): readonly string[] {
    const dueMs = this.#here.group.nowMs() - OVERDUE_MS
    return [...this.#open.values()]
      .filter(({ isUnreported, timeMs }) => isUnreported === true && timeMs < dueMs)
      .map(({ id }) => id)
  }

  /**
   * Returns the transfers ordered up to this block that are neither paid out nor refunded. Works even while the other
   * group is down.
   */
  async owedOrders(toBlock: number): Promise<readonly OwedOrder[]> {
    const there = await this.#parts.contextOf(this.link.otherGroup).catch(() => {})
    const reader = new PaymentReader(this.#here)
    const owed: OwedOrder[] = []
    const add = async (order: OpenOrder): Promise<void> => {
      const { id } = order
      const delivery = there?.store.get(this.#deliveryId({ there }, id))
      if (delivery?.state === 'succeeded' || this.#endingOf(id)?.state === 'succeeded') return
      if (!(await this.#isUnreported(order))) return
      // Read the transfer's amount only if the chain still has the payer's payment. If a restored chain has lost it, the
      // issuer no longer has that money either.
      if (order.units === undefined && (await this.#here.group.client.getTransactionReceipt(id)))
        if ((await this.#read(order, { reader })) === undefined) return this.#drop(order)
      const isBeingReturned = () => ['sent', 'succeeded'].includes(this.#endingOf(id)?.state ?? '')
      // Reserve nothing for a transfer whose hidden amount cannot be decrypted, because the service can neither pay out nor
      // refund it.
      owed.push({ units: order.units ?? 0n, isBeingReturned })
    }
    const orders = [...this.#open.values()].filter(({ block }) => block <= toBlock)
    for (let at = 0; at < orders.length; at += AT_ONCE)
      await Promise.all(orders.slice(at, at + AT_ONCE).map(add))
    return owed
  }

  /**
   * Looks for transfers of which the other group has lost a transaction, and closes the link between the groups if
   * there are any. Reopens those on which the issuer's people have decided. Resolves with all of them.
   */
  async compare(): Promise<readonly LostHalf[]> {
    const lost = await this.#parts.lostHalvesOf(this.#here, this.link)
    if (lost.length > 0 && this.isOpen) await this.#close()
    for (const { transfer: id } of lost) {
      const { count } = await reportOf(this.#here.group, this.link, id)
      if (!this.#open.has(id) && succeeded(this.#here, decisionKey(id, count)))
        for (const one of (await indexedPaymentsOf(this.#here, id)) ?? []) this.#add(one, count)
    }
    return lost
  }

  /**
   * Finds the payments that the issuer's account `transfers` has received up to this block, and stores them as
   * transfers to carry out.
   */
  async scan(toBlock: number): Promise<void> {
    const { group, store } = this.#here
    const { account: to, asset, creation } = this.link
    const fromBlock = Math.max(creation.blockNumber, Number(store.counter(this.#cursor)) + 1)
    if (fromBlock > toBlock) return
    const filter = { to, fromBlock, toBlock, order: 'oldest', limit: 1000 } as const
    const mayBeOrder = (one: IndexedTransfer): boolean =>
      one.sender === one.from && assetIdIn(one) === assetIdOf(asset)
    let cursor: string | undefined
    do {
      const page = await group.client.index.transfers({ ...filter, cursor })
      if (page.indexedBlock < toBlock) fail('SERVICE_UNAVAILABLE', 'the index is being built again')
      for (const one of page.items.filter(mayBeOrder)) this.#add(one)
      cursor = page.next ?? undefined
    } while (cursor !== undefined)
    store.setCounter(this.#cursor, toBlock)
  }

  #add(order: IndexedTransfer, losses?: number): void {
    const { transactionHash: id, blockNumber: block, from: payer, time: timeMs } = order
    const key = `${this.#prefix}${padded(block)}${id}`
    void this.#here.journal.write([[key, JSON.stringify({ id, block, payer, timeMs, losses })]])
    this.#open.set(id, { id, key, block, payer, timeMs, losses })
  }

  /**
   * Takes the next step of each open transfer between groups, and reports the ended ones in the link contract. If the
   * service can no longer pay out in the other group, it closes the link instead.
   */
  async advance(): Promise<void> {
    const nowMs = this.#here.group.clock.nowMs()
    const due = [...this.#open.values()].filter(({ dueMs = 0 }) => dueMs <= nowMs)
    if (due.length === 0 && this.hasOrders) return
    const round = await this.#beginRound(due.length > 0)
    for (const active = inTurns(due).slice(0, ACTIVE_MAX); active.length > 0;)
      await Promise.all(active.splice(0, AT_ONCE).map((order) => this.#advanceOne(order, round)))
    if (round.ended.length === 0) return
    await this.#report(round.ended).catch((error: unknown) => {
      for (const [order] of round.ended) this.#pause(order, `its report fails: ${messageOf(error)}`)
    })
  }

  /** Whether the other group has lost this delivery, and the service can end its transfer again. */
  async canEndAgain(hash: string): Promise<boolean> {
    const lost = await this.compare()
    return this.#knowsKeys() && lost.some((one) => one.hash === hash && one.lost === 'delivery')
  }

  /**
   * Stops sending the payout of a transfer between groups, so that the issuer's people can end it by hand. Throws
   * `SERVICE_REFUSED` if the service can end the transfer itself.
   */
  async handOver(id: string, deliveredBy: string | undefined): Promise<void> {
    const order = this.#open.get(id) ?? refuse('forOperator', { message: 'the transfer has ended' })
    const round = await this.#beginRound(true)
    if (this.#nextStep(order, round).is !== 'askPeople')
      refuse('forOperator', { message: 'the service ends this transfer itself' })
    if (deliveredBy !== undefined) await this.#assertDeliveredBy(deliveredBy, order, round)
    const { operations } = round.there
    await operations.withdraw(this.#deliveryId(round, id), 'people decide on this transfer')
  }

  /**
   * Throws if the transaction `payment`, which a person has named, cannot be the payout of this transfer. The report in
   * the link contract cannot be corrected later. If the other group is unreadable, the hash is compared with the
   * payouts that this journal has signed.
   */
  async #assertDeliveredBy(payment: string, order: OpenOrder, round: Round): Promise<void> {
    const here = this.#here
    const deny = (why: string): never =>
      refuse('forOperator', { message: `${payment} is not the delivery of this transfer: ${why}` })
    const found = (await this.#read(order, round)) ?? deny('that is no order')
    const { state, isVerified } = await checkReport(here, found, { state: 'delivered', payment }, 0)
    const { otherGroupName } = this.link
    if (state === 'waiting') deny(`${otherGroupName} has no such payment to its receiver`)
    if (isVerified === true) return
    if (BigInt(payment) === 0n || (await here.group.client.getTransactionReceipt(payment)))
      deny(`it is no transaction of ${otherGroupName}`)
    const signed = round.there.store.signedTransactionsOf(this.#deliveryId(round, order.id))
    const knowsAllSigned = this.#knowsKeys() && !here.store.mayLackAnswerTo(order.block)
    if (knowsAllSigned && !signed.includes(payment))
      deny(
        `the service has not signed it. Ask the receiver for the member "payment" of this transfer in "bcos-ts transfers --json"`,
      )
  }

  async #beginRound(hasWork: boolean): Promise<Round> {
    const here = this.#here
    const { otherGroup } = this.link
    await this.#parts.assertCurrent(here)
    const state = await stateOf(here.group, this.link)
    this.isOpen = state.isOpen
    const writesThere = await this.#parts.writesIn(otherGroup)
    const there = await this.#parts.contextOf(otherGroup)
    if (state.isOpen && !(writesThere && this.#knowsKeys())) {
      await this.#close()
      const name = this.link.otherGroupName
      refuse('linkNotReady', { message: `the link with ${name} cannot work, and is being closed` })
    }
    if (hasWork && (await here.otherScope(String(otherGroup))))
      await this.#parts.assertCurrent(there)
    return { state, there, writesThere, reader: new PaymentReader(here), ended: [] }
  }

  /**
   * Starts an operation that closes the link between the two groups, without waiting for its block. Payers' services
   * then refuse new transfers, and no later copy of this service pays out the open ones.
   */
  async #close(): Promise<void> {
    const { address, asset, otherGroup: group, otherGroupName: toGroup } = this.link
    const { operations, store } = this.#here
    const key = `close ${address}`
    const known = store.get(operations.idOf(key))
    const hasPaused = (known?.timeMs ?? 0) + BACKOFF.maxMs <= this.#here.group.nowMs()
    if (!mayTakeEffect(known) && hasPaused) {
      const limit = amountText(0n, asset)
      const terms = { account: LINK_ACCOUNT, asset: asset.name, limit, toGroup }
      if (await this.#parts.writesIn(this.#here.group.number))
        await operations.order({
          key,
          kind: 'linkAsset',
          terms: { ...terms, transfer: { group, link: address } },
        })
    }
  }

  /**
   * Whether the service still has the secret that it had when it created the link contract. Operation ids are derived
   * from the secret, so only then can it find the earlier payouts and refunds of transfers.
   */
  #knowsKeys(): boolean {
    const { store, operations } = this.#here
    const record = store.committedAt(positionOf(this.link.creation))
    return record !== undefined && operations.idOf(record.key) === record.id
  }

  #deliveryId({ there }: Pick<Round, 'there'>, id: string): string {
    return there.operations.idOf(deliveryKey(this.#here.group.number, id))
  }

  #endingOf(id: string): OperationRecord | undefined {
    const { store, operations } = this.#here
    return store.get(operations.idOf(returnKey(id)))
  }

  #nextStep({ id, block }: OpenOrder, round: Round): NextStep {
    const { store } = round.there
    const delivery = store.get(this.#deliveryId(round, id))
    const wasClosed = (round.state.closedInBlock ?? Infinity) < block
    return nextStep({
      delivery,
      ending: this.#endingOf(id),
      knowsKeys: this.#knowsKeys(),
      writesInOtherGroup: round.writesThere,
      mayLackDelivery:
        delivery === undefined
          ? !wasClosed && this.#here.store.mayLackAnswerTo(block)
          : store.isCopy && hasForeignEnding(delivery, store.journalId),
    })
  }

  /** Takes the next step of one transfer between groups. If that fails, the transfer pauses, so that it delays no other. */
  async #advanceOne(order: OpenOrder, round: Round): Promise<void> {
    try {
      if (await this.#isUnreported(order))
        await this.#take(this.#nextStep(order, round), order, round)
    } catch (error) {
      this.#pause(order, messageOf(error))
    }
  }

  /**
   * Whether the link contract has no report yet that this transfer was delivered or refunded. If it has one, the
   * transfer is removed from the open ones.
   */
  async #isUnreported(order: OpenOrder): Promise<boolean> {
    if (order.isUnreported === true) return true
    const id = reportIdOf(order.id, order.losses)
    const { state } = await readReport(this.#here.group, this.link, id)
    if (state === 'waiting') order.isUnreported = true
    else this.#drop(order)
    return state === 'waiting'
  }

  #pause(order: OpenOrder, problem: string | undefined): void {
    order.problem = problem
    order.backoff ??= new Backoff(BACKOFF)
    order.dueMs = this.#here.group.clock.nowMs() + order.backoff.next()
  }

  async #take(next: NextStep, order: OpenOrder, round: Round): Promise<void> {
    if (next.is === 'report') return void round.ended.push([order, next])
    if (next.is === 'wait') {
      const { problem, state } = next.on
      if (state === 'awaitingApproval') return this.#pause(order, 'it awaits a second person')
      order.problem = problem?.message ?? order.problem
      return undefined
    }
    const found = await this.#read(order, round)
    if (found === undefined) return this.#drop(order)
    if (next.is === 'askPeople')
      return this.#pause(order, `${next.why}. People decide it with "bcos-ts transfers end"`)
    if (next.is === 'deliver' && order.losses) return this.#deliverAgain(found, round, order.losses)
    if (next.is === 'deliver') return this.#deliver(found, round)
    if (next.is === 'return') return this.#return(found, next.reason, round)
    if (next.is === 'repeatEnding') return this.#repeatEnding(order, found)
    const id = this.#deliveryId(round, order.id)
    const reopened = await round.there.operations.checkEndings([id], 'all')
    // If no cancellation of the payout was needed, every retry that a lost journal may have signed has expired. The receiver
    // can then no longer be paid, so refund the payer.
    return reopened.has(id) ? undefined : this.#return(found, 'unpaid', round)
  }

  /**
   * Reads the payer's payment for a transfer from the chain again, because a restored chain can have lost it. Returns
   * `undefined` only if the payment certainly orders no transfer, because the caller then forgets it for good. If it
   * cannot be read now, this throws.
   */
  async #read(
    order: OpenOrder,
    { reader }: Pick<Round, 'reader'>,
  ): Promise<PartPayment | undefined> {
    const [indexed] = (await indexedPaymentsOf(this.#here, order.id)) ?? []
    if (indexed === undefined) fail('SERVICE_UNAVAILABLE', 'the node lacks the order')
    const { link } = this
    if ((await sealedNoteOf(this.#here.group, indexed))?.link !== link.address) return undefined
    // A payment from the issuer's account `transfers` to itself never orders a transfer.
    if (indexed.from === indexed.to) return undefined
    const payment = await reader.show(indexed)
    if (payment?.smallestUnits === '0') return undefined
    const part = payment?.transfer
    if (payment === undefined || part === undefined)
      fail('SERVICE_UNAVAILABLE', 'the order cannot be read now')
    if (part.role !== 'order') return undefined
    if (payment.smallestUnits !== undefined) order.units = BigInt(payment.smallestUnits)
    return { link, part, payment }
  }

  async #deliver(order: PartPayment, { there, state }: Round): Promise<void> {
    const delivery = await deliveryOf(this.#here, there, order, state)
    const { back } = delivery
    const lost = [
      ...(await this.#parts.lostHalvesOf(this.#here, this.link)),
      ...(back === undefined ? [] : await this.#parts.lostHalvesOf(there, back)),
    ]
    return this.#orderDelivery(order, there, delivery, lost.length > 0 ? 'closed' : undefined)
  }

  /**
   * Repeats a lost delivery with its first nonce, although the link is closed. To return the transfer, it cancels that nonce
   * instead, so that a copy of the lost transaction cannot pay the receiver too.
   */
  async #deliverAgain(order: PartPayment, { there }: Round, losses: number): Promise<void> {
    const decision = succeeded(this.#here, decisionKey(order.part.id, losses))
    assert(decision !== undefined, 'a transfer is reopened only after a decision')
    const state = { isOpen: true, limit: BigInt(order.payment.smallestUnits ?? 0) }
    const delivery = await deliveryOf(this.#here, there, order, state)
    return this.#orderDelivery(order, there, delivery, decision.terms.transfer?.reason)
  }

  async #orderDelivery(
    order: PartPayment,
    there: GroupContext,
    { terms, back }: Awaited<ReturnType<typeof deliveryOf>>,
    stop: ReturnReason | undefined,
  ): Promise<void> {
    // Before paying the receiver, remember the block with the payer's payment. If a restored chain later lacks that block,
    // the service notices and stops, as it does when the chain has lost one of its own operations.
    this.#here.operations.scanner.seenBlocks.note(await receiptOf(this.#here.group, order.part.id))
    const key = deliveryKey(this.#here.group.number, order.part.id)
    const timeMs = there.group.nowMs()
    // Nothing is awaited until the payout is stored, so that two transfers cannot both take the rest of the daily limit.
    const counted = back && dayCountOf({ terms, timeMs }, back.asset)
    const isAbove =
      counted !== undefined &&
      there.store.counter(counted.counter) + BigInt(counted.units) > (back?.limit ?? 0n)
    const reason = stop ?? terms.transfer.reason ?? (isAbove ? 'limit' : undefined)
    assert(
      reason !== undefined || counted !== undefined,
      'a paid delivery counts towards the daily limit of its link',
    )
    await there.operations.order({
      key,
      kind: 'pay',
      terms: { ...terms, transfer: { ...terms.transfer, reason } },
      counted: reason === undefined ? counted : undefined,
    })
  }

  async #return(order: PartPayment, reason: ReturnReason, round: Round): Promise<void> {
    const isOfReceiver =
      reason === 'unpaid' && round.writesThere && (await isUnpayable(round.there, order))
    const terms = await returnTermsOf(this.#here, order, isOfReceiver ? 'receiver' : reason)
    await this.#here.operations.order({ key: returnKey(order.part.id), kind: 'pay', terms })
  }

  /**
   * Retries the failed refund of a transfer between groups, with the payment built anew. The issuer may have had too
   * little money, or the payer may have a new key by now.
   */
  async #repeatEnding(order: OpenOrder, found: PartPayment): Promise<void> {
    const ending = this.#endingOf(order.id)
    const { reason = 'unpaid', payment } = ending?.terms.transfer ?? {}
    const fresh = await returnTermsOf(this.#here, found, reason)
    const terms: Terms = { ...fresh, transfer: { ...fresh.transfer, payment } }
    const kind = ending?.kind === 'endTransfer' ? 'endTransfer' : 'pay'
    await this.#here.operations.order({ key: returnKey(order.id), kind, terms })
    this.#pause(order, `its return fails: ${ending?.problem?.message}`)
  }

  /**
   * Records in the link contract which transfers were delivered or refunded. Repeating that is harmless, so it needs no
   * operation in the journal.
   */
  async #report(ended: Round['ended']): Promise<void> {
    const { group } = this.#here
    const { address, account } = this.link
    const call = reportCall(
      ended.map(([{ id, losses, payer }, end]) => ({ ...end, id: reportIdOf(id, losses), payer })),
    )
    const own = await group.inTurn(LINK_ACCOUNT, () => group.writer(LINK_ACCOUNT))
    const signer = await actingFor(group, own, account, OTHER_ACCOUNT)
    await group.contract(signer, address).write(call)
    for (const [order] of ended) this.#drop(order)
  }

  #drop({ id, key }: OpenOrder): void {
    this.#open.delete(id)
    void this.#here.journal.write([[key, undefined]])
  }
}
