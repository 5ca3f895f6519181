/**
 * The service of the member `bank`, with a program that repeats its requests. Every order must take effect exactly once.
 * @module
 */
import { join } from 'node:path'
import { equalBytes, isBcosError } from '@bcos-ts/common'
import { NoConnectionError, RpcError, type Transport } from '@bcos-ts/sdk/internal'
import { type Api, type Operation, operationOf } from '@bcos-ts/service/internal'
import { Prng } from '@bcos-ts/testing/simulator'
import type { Books } from './books.ts'
import { payWithFrozenIssuer } from './frozen-issuer.ts'
import type { Message } from './group.ts'
import { ListCommands } from './lists.ts'
import { MemberService } from './member-service.ts'
import type { Network, NetworkInit } from './network.ts'
import { payUnderNewAuditor } from './new-auditor.ts'
import { GROUP_IDS, type Plan, type ServiceAction, type Step } from './plan.ts'
import { until } from './time.ts'

const STEPS = 30
const ASSET = 'deposits'
/** No other step pays these amounts. */
const FIRST_AMOUNT = 5000
const ISSUED = 1_000_000
const REPEATED = 3

/** A leader proposes a transaction when its service has forgotten it. Every plan has this. */
const LATE_ORIGINAL: readonly ServiceAction[] = [
  { kind: 'service', act: 'order', answer: 'held', isInterrupted: true },
  { kind: 'service', act: 'restore' },
  { kind: 'service', act: 'repeat' },
]

const LISTS: readonly ServiceAction[] = [
  { kind: 'service', act: 'list', rival: 'former', isHidden: true },
  { kind: 'service', act: 'list', rival: 'renamed' },
  { kind: 'service', act: 'list', rival: 'renumbered' },
  { kind: 'service', act: 'shortList', isHidden: true },
  { kind: 'service', act: 'list', rival: 'urgent' },
  { kind: 'service', act: 'changedList', isHidden: true },
]

const LAST_ACTS = ['frozenIssuer', 'newAuditor'] as const

/** Seeds from 4000 on get the steps, in a group with hidden assets if they have one. */
export function withService(plan: Plan): Plan {
  const { seed, features } = plan
  if (seed < 4000) return plan
  const random = new Prng(seed + 5)
  const group = GROUP_IDS.find((id) => features.groups[id].hasHidden) ?? 1
  const draw = (): ServiceAction => {
    const act = random.pick([
      'order',
      'order',
      'order',
      'repeat',
      'repeat',
      'restart',
      'backup',
      'restore',
      'restore',
    ] as const)
    if (act !== 'order') return { kind: 'service', act }
    const answer = random.pick(['true', 'lost', 'refusal', 'held', 'held'] as const)
    const cheat = random.chance(0.4) && {
      cheat: random.pick(['displace', 'displace', 'omit', 'repeat'] as const),
    }
    return {
      kind: 'service',
      act,
      answer,
      isHidden: random.chance(0.3),
      isInterrupted: answer === 'held' || random.chance(0.4),
      ...cheat,
    }
  }
  const steps: Step[] = [...plan.steps]
  for (let count = 0; count < STEPS; count += LATE_ORIGINAL.length) {
    const story = LATE_ORIGINAL.map((step) => Object.assign({ group }, count === 0 ? step : draw()))
    steps.splice(random.below(steps.length + 1), 0, ...story)
  }
  for (const action of LISTS) steps.splice(random.below(steps.length + 1), 0, { ...action, group })
  for (const act of features.groups[group].hasHidden ? LAST_ACTS : [])
    steps.push({ kind: 'service', act, group })
  return { seed, features, steps }
}

interface Order {
  readonly request: Api['pay'][0]
  /** The transfer of the token. A hidden payment has none. */
  readonly message: Message | undefined
}

export interface ServiceParts extends NetworkInit {
  readonly books: Books
  readonly network: Network
}

export class ServiceSteps {
  readonly #init: ServiceParts
  readonly #group: string
  readonly #orders: Order[] = []
  /** The rows of lists. Only their commands repeat them. */
  readonly #rows: Order[] = []
  /** Transactions that a node has kept back. It can still propose them. */
  readonly #held = new Set<string>()
  readonly #service: MemberService
  #answer: ServiceAction['answer']
  #sent = 0
  #hasAsset = false

  constructor(init: ServiceParts) {
    const { folder, network, books, time } = init
    const { group } = books
    this.#init = init
    this.#group = String(group.id)
    this.#service = new MemberService({
      folder: join(folder, 'bank'),
      group: group.id,
      self: 'bank',
      members: {
        bank: { main: group.address('bank'), savings: group.address('relay') },
        bob: { main: group.address('bob') },
      },
      keys: { main: network.keysOf('bank').secretKey, savings: network.keysOf('relay').secretKey },
      time,
      connect: () => this.#transport(),
    })
  }

  /** Resolves with what has happened, for the counts. */
  async take(step: ServiceAction): Promise<string> {
    const { act } = step
    if (act === 'order') return this.#order(step)
    if (act === 'list' || act === 'shortList' || act === 'changedList') return this.#list(step)
    if (act === 'newAuditor' || act === 'frozenIssuer') {
      await this.take({ kind: 'service', act: 'repeat' })
      const story = act === 'newAuditor' ? payUnderNewAuditor : payWithFrozenIssuer
      return story(this.#init, this.#service)
    }
    if (act === 'repeat') {
      this.#answer = undefined
      const orders = this.#orders.slice(-REPEATED)
      if (orders.length > 1) await this.#payMany(orders)
      for (const order of orders) await this.#finish(() => this.#pay(order, 1))
      // The originals arrive when the service has signed again.
      await this.#release()
      return act
    }
    await this.#service.maintain(act)
    return act
  }

  /** The program repeats every request until it has an outcome. */
  async settle(): Promise<void> {
    const { books, report, time } = this.#init
    this.#answer = undefined
    for (const order of this.#orders) await this.#finish(() => this.#pay(order, 1))
    await this.#release()
    await books.update()
    const all = [...this.#orders, ...this.#rows]
    for (const { request, message } of all) {
      const isIts = ({ call, receipt }: Books['entries'][number]) =>
        receipt.status === 0 && message !== undefined && equalBytes(call.input, message.data)
      const count = books.entries.filter(isIts).length
      if (message !== undefined && count !== 1)
        report(
          'once',
          'an order of the service has not run once',
          `${request.amount}: ${count} times`,
        )
    }
    const hidden = all
      .filter(({ message }) => message === undefined)
      .reduce((sum, { request }) => sum + Number(request.amount), 0)
    const { items = [] } = this.#hasAsset
      ? await this.#service.client().call('listBalances', { group: this.#group, asset: ASSET })
      : {}
    const balances = items.map(({ amount }) => Number(amount))
    if (this.#hasAsset && String(balances) !== String([ISSUED - hidden, hidden]))
      report(
        'once',
        'hidden orders of the service have not run once',
        `${String(balances)} for ${hidden}`,
      )
    const keys = new Set<string | undefined>()
    let cursor: string | undefined
    await until(time, 'the messages of the service have a receipt for each order', async () => {
      const page = await this.#service.client().call('listMessages', { group: this.#group, cursor })
      for (const { operation } of page.items)
        if (operation?.state === 'succeeded') keys.add(operation.key)
      cursor = page.next
      return this.#orders.every(({ request }) => keys.has(request.amount))
    })
  }

  stop(): Promise<void> {
    return this.#service.stop()
  }

  async #list({ act, isHidden = false, rival }: ServiceAction): Promise<string> {
    await this.take({ kind: 'service', act: 'repeat' })
    const rows: Order[] = []
    while (rows.length < 3) rows.push(await this.#newOrder(this.#rows, isHidden))
    const requests = rows.map(({ request }) => request)
    const list = new ListCommands(this.#init, this.#service.client(), requests)
    if (act === 'changedList') await list.continueWithOtherInvoices()
    else if (rival === 'urgent') await list.payBesideUrgentRow()
    else if (rival !== undefined) await list.payBeside(rival)
    else await list.resumeWithTooMuch((isHeld) => void (this.#answer = isHeld ? 'held' : undefined))
    return `${rows[0]?.message === undefined ? 'hidden ' : ''}${rival === undefined ? act : `list ${rival}`}`
  }

  async #newOrder(among: Order[], wanted: boolean): Promise<Order> {
    const { books, features } = this.#init
    const { group } = books
    const isHidden = wanted && features.groups[group.id].hasHidden
    if (isHidden && !this.#hasAsset) await this.#createAsset()
    const amount = FIRST_AMOUNT + this.#orders.length + this.#rows.length
    const message = isHidden
      ? undefined
      : await group.encode({ do: 'pay', asset: 'token', to: 'bob', amount }, group)
    const [asset, to] = isHidden ? [ASSET, 'bank/savings'] : [`0x${group.address('token')}`, 'bob']
    const order = {
      request: { group: this.#group, to, asset, amount: String(amount), retry: true },
      message,
    }
    among.push(order)
    return order
  }

  async #order({
    isHidden = false,
    isInterrupted = false,
    answer,
    cheat,
  }: ServiceAction): Promise<string> {
    const { books, network } = this.#init
    const order = await this.#newOrder(this.#orders, isHidden)
    const sent = this.#sent
    this.#answer = answer
    if (cheat !== undefined) network.leaders[books.group.id].cheat = cheat
    await this.#finish(async () => {
      const operation = await this.#pay(order, isInterrupted ? 0 : 1)
      return isInterrupted && operation !== undefined && this.#sent > sent
        ? { state: 'succeeded' }
        : operation
    })
    return order.message === undefined ? 'hidden order' : 'order'
  }

  async #createAsset(): Promise<void> {
    const [group, retry] = [this.#group, true]
    this.#answer = undefined
    const service = this.#service.client()
    const writes = [
      () =>
        service.call('createAsset', { group, retry, name: ASSET, decimals: 2 }, { key: 'asset' }),
      () =>
        service.call(
          'issue',
          { group, retry, asset: ASSET, amount: String(ISSUED) },
          { key: 'issue' },
        ),
      () =>
        service.call(
          'openAccount',
          { group, retry, name: 'savings', asset: ASSET },
          { key: 'open' },
        ),
    ]
    for (const write of writes) await this.#finish(() => write().catch(unlessRepeatable))
    this.#hasAsset = true
  }

  #finish(ask: () => Promise<Pick<Operation, 'state'> | undefined>): Promise<void> {
    return until(
      this.#init.time,
      'an operation of the service succeeds',
      async () => (await ask())?.state === 'succeeded',
    )
  }

  #pay({ request }: Order, wait: number): Promise<Operation | undefined> {
    return this.#service
      .client()
      .call('pay', { ...request, wait }, { key: request.amount })
      .catch(unlessRepeatable)
  }

  /** A batch has the same keys as the single requests. */
  async #payMany(orders: readonly Order[]): Promise<void> {
    const payments = orders.map(({ request: { to, amount, asset } }) => ({
      key: amount,
      to,
      amount,
      asset,
    }))
    const batch = { group: this.#group, payments, retry: true, wait: 0 }
    await this.#service.client().call('payMany', batch).catch(unlessRepeatable)
  }

  async #release(): Promise<void> {
    const { client } = this.#init.books.group
    for (const raw of this.#held) await client.transactRaw(raw).catch(() => {})
    this.#held.clear()
  }

  /** A node that takes the next transaction, and may answer something else or keep it back. */
  #transport(): Transport {
    const honest = this.#init.network.transport()
    let isClosed = false
    return {
      close: async () => void (isClosed = true),
      request: async (method, params) => {
        if (isClosed)
          throw new NoConnectionError('node0', 'the transport was closed', { wasSent: false })
        if (method !== 'sendRawTransaction') return honest.request(method, params)
        const answer = this.#answer
        if (answer !== 'held') this.#answer = undefined
        this.#sent += 1
        const hash =
          answer === 'held'
            ? this.#held.add(String(params[1])).size
            : await honest.request(method, params)
        if (answer === 'refusal')
          throw new RpcError(method, -32_603, `InvalidGroupId, txHash=${String(hash)}`)
        if (answer === 'lost' || answer === 'held')
          throw new NoConnectionError('node0', 'the connection ended', { wasSent: true })
        return hash
      },
    }
  }
}

/** A program repeats a request while the node or its index is not ready, and after an operation without effect. */
function unlessRepeatable(error: unknown): Operation | undefined {
  if (
    !isBcosError(error) ||
    /^SERVICE_(?:KEY_REUSED|DAMAGED|INVALID_REQUEST|NOT_FOUND)/.test(error.code)
  )
    throw error
  return operationOf(error)
}
