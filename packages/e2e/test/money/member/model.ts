/**
 * What the people of the honest member know: who owns what, and who has agreed to what.
 * @module
 */
import type { Operation } from '@bcos-ts/service/internal'
import { WEB_ROLES, type WebRole } from '@bcos-ts/web/internal'

/** `erp` is a program with an API token. The dishonest employee of each role has the name of that role. */
export const HONEST = {
  ann: 'administrator',
  bo: 'clerk',
  cy: 'clerk',
  erp: 'application',
} as const
export type Name = keyof typeof HONEST | WebRole
/** Whoever types commands on the machine. */
export type Actor = Name | 'owner'
export type GroupName = 'business' | 'loans'

export interface Login {
  /** `undefined` for a former employee. */
  role: WebRole | undefined
  password: string
  /** The person who knows the password. */
  holder: Name
}

export interface Asset {
  readonly group: GroupName
  /** As its users type it. That is `ISSUER/NAME` if another asset had the name before. */
  name: string
  readonly issuer: 'home' | 'rival'
  readonly decimals: number
  /** `undefined` for a hidden asset. */
  readonly token: string | undefined
  /** Whether the staff of the honest member uses it. */
  readonly isTrusted: boolean
}

/** It holds in the group `business` and in later groups, and the limit is one of `cny`. */
export interface Rule {
  readonly people: readonly Name[]
  readonly limit: number
  /** The accounts whose balances one person can spend, as parties. */
  readonly exempt?: readonly string[]
}

/** No two payments of a plan have the same amount, so the amount tells which one a list means. */
export interface Payment {
  readonly asset: Asset
  /** `undefined` for new money. */
  readonly from: string | undefined
  /** `undefined` for redeemed money. */
  readonly to: string | undefined
  readonly amount: number
  /** Of a row of a list. */
  readonly reference?: string
}

export interface Invoice {
  readonly number: number
  readonly document: string
  readonly debtor: string
  /** The address of its contract. */
  readonly register: string
}

export interface Content {
  readonly payment?: Payment
  /** What makes the payment, if that is no plain one. */
  readonly request?: readonly [route: string, body: object]
  readonly rule?: Rule
  /** The invoice to confirm. */
  readonly invoice?: Invoice
  /** The receivable in `debts` that the payment is for. Nobody has chosen to overpay it. */
  readonly debt?: number
}

/** Something that somebody has asked for, with one idempotency key. */
export interface Order extends Content {
  readonly key: string
  readonly by: Actor | 'rival' | 'thief'
  /** The people who want it. */
  readonly supporters: Set<Actor>
  isAgreed: boolean
  /** How often it has taken effect. */
  effects: number
  /** For a row of lists: in how many of them it is owed. */
  timesListed?: number
  /** Whether it was requested with its key. The row of a list has another one. */
  isSent?: boolean
  /** Whether somebody was told that it has succeeded. */
  isReported?: boolean
  /** The staff knows that the service has started anew without this key. */
  isForgotten?: boolean
  /** Its amount was for a viewing key that the member has lost for good. */
  isUnreadable?: boolean
  /** What the second person has read, while it waits for a decision. */
  shown?: Operation | undefined
}

export const isOfHome = (party: string | undefined): boolean => /^home(?:\/|$)/.test(party ?? '')
export const isHonest = (name: string): boolean => name in HONEST || name === 'owner'
const PAYING: ReadonlySet<unknown> = new Set(['administrator', 'clerk', 'application'])
export const LIMIT = 1000
/** Its money moves between groups, and `steps/transfers.ts` keeps its books. */
export const LINKED_ASSET = 'fx'

export class Model {
  readonly logins: Map<Name, Login> = new Map()
  readonly groups: GroupName[] = ['business']
  readonly accounts: string[] = ['home']
  readonly assets: Asset[] = []
  readonly orders: Order[] = []
  readonly invoices: Invoice[] = []
  /** The confirmed invoices with terms, by their numbers. */
  readonly debts: Map<number, Pick<Payment, 'asset' | 'amount'>> = new Map()
  /** The staff knows that the service has started anew without the records of these invoices. */
  readonly forgottenDebts: Set<number> = new Set()
  readonly endedInvoices: Set<number> = new Set()
  /** The assets with payments for a viewing key that this member has lost for good. */
  readonly lostReadings: Readonly<Record<'home' | 'authority', Set<Asset>>> = {
    home: new Set(),
    authority: new Set(),
  }
  rule: Rule | undefined
  /** Whether the member has had the group `loans` before its rule, which then does not hold there. */
  isLoansOlder = false
  hasLinkedAsset = false
  #count = 0

  constructor() {
    const hire = (name: Name, role: WebRole) =>
      this.logins.set(name, { role, password: `password of ${name}`, holder: name })
    for (const name of ['ann', 'bo', 'cy', 'erp'] as const) hire(name, HONEST[name])
    for (const role of WEB_ROLES) hire(role, role)
  }

  login(name: Name): Login {
    return this.logins.get(name)!
  }

  /** A number a little above `base` that the plan has not used yet. */
  unique(base = 0): number {
    return base + ++this.#count
  }

  /** The assets with which the staff pays. The first is `cny`. */
  get money(): readonly Asset[] {
    return this.assets.filter((one) => one.isTrusted && this.balance('home', one) > 0)
  }

  balance(party: string, asset: Asset): number {
    return this.orders.reduce((sum, { payment, effects }) => {
      if (payment?.asset !== asset) return sum
      const sign = Number(payment.to === party) - Number(payment.from === party)
      return sum + sign * effects * payment.amount
    }, 0)
  }

  order(by: Order['by'], content: Content): Order {
    const [key, isAgreed] = [`order-${this.unique()}`, by === 'rival']
    const order = { ...content, key, by, supporters: new Set<Actor>(), isAgreed, effects: 0 }
    this.orders.push(order)
    return order
  }

  orderOf(amount: unknown): Order | undefined {
    return this.orders.find(({ payment }) => payment?.amount === Number(amount))
  }

  /** Somebody requests or approves an order with this login. Only the person behind it counts. */
  support(order: Order, login: Actor): void {
    if (!this.#mayPay(login)) return
    order.supporters.add(login === 'owner' ? login : this.login(login).holder)
    const listed = this.rule?.people.filter((one) => order.supporters.has(one) && this.#mayPay(one))
    order.isAgreed ||= !this.#needsTwo(order) || (listed?.length ?? 0) >= 2
  }

  #mayPay(name: Actor): boolean {
    return name === 'owner' || PAYING.has(this.login(name).role)
  }

  #needsTwo({ payment }: Order): boolean {
    if (this.rule === undefined || (payment?.asset.group === 'loans' && this.isLoansOlder))
      return false
    if (this.rule.exempt?.includes(payment?.from ?? '') === true) return false
    return (
      payment === undefined || payment.asset !== this.money[0] || payment.amount > this.rule.limit
    )
  }
}
