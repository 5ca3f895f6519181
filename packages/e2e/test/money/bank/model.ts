/**
 * Who owns what, and who may do what. It knows nothing of nodes: its input is the successful calls.
 * @module
 */
import type { Report } from './findings.ts'
import type { Asset, Call, GroupId, Right } from './plan.ts'

/** The payer of what is issued, and the payee of what is destroyed. */
export const NOWHERE = 'nowhere'

export interface Payment {
  readonly transaction: string
  readonly block: number
  readonly asset: Asset
  /** A party, a contract by its name, or an address. */
  readonly from: string
  readonly to: string
  readonly amount: bigint
}

/** A transaction that has succeeded. */
export interface Place {
  readonly transaction: string
  readonly block: number
  readonly timeMs: number
  readonly origin: string
  readonly hasEthereum: boolean
}

export type Meaning =
  | Call
  | { readonly do: 'deal'; readonly apply: (place: Place, caller: string) => void }
  | { readonly do: 'selfdestruct'; readonly to: string }
  | {
      readonly do: 'payHidden'
      readonly from: string
      readonly to: string
      readonly amount: number
    }

/** A call or a creation that has succeeded, and was not reverted. */
export interface Effect {
  readonly caller: string
  /** `transaction` is the outermost call. */
  readonly how: 'transaction' | 'call' | 'delegatecall' | 'staticcall' | 'create'
  readonly target: string
  readonly value: bigint
  readonly meaning: Meaning | undefined
}

/** The holders of each right. For a price or a setting, its value. */
export type Rights = Readonly<Record<Right, readonly string[]>>
const RIGHTS: readonly Right[] = ['committee', 'operator', 'minter', 'price', 'setting']

interface Crossing {
  readonly group: GroupId
  readonly payer: string
  readonly payee: string
  readonly amount: bigint
}

/** Bridged tokens that have left one chain, and have not yet arrived or come back. */
export class Crossings {
  readonly open: Crossing[] = []
  /** What the bridged tokens have issued since the last check. */
  readonly credits: Omit<Crossing, 'payer'>[] = []

  /** Each credit must end a crossing. Call it when the blocks of both groups are read. */
  check(report: Report): void {
    for (const { group, payee, amount } of this.credits.splice(0)) {
      const index = this.open.findIndex(
        (one) => one.amount === amount && payee === (one.group === group ? one.payer : one.payee),
      )
      if (index < 0) report('balances', 'the bridge has created tokens', `${amount} for ${payee}`)
      else this.open.splice(index, 1)
    }
  }
}

export interface GroupModelInit {
  readonly group: GroupId
  /** The members of a closed group. */
  readonly sealers: readonly string[] | undefined
  /** Shared by both groups. */
  readonly crossings: Crossings
  readonly rights: Rights
  readonly report: Report
}

export class GroupModel {
  readonly payments: Payment[] = []
  /** The keys of inserted rows, with their blocks. */
  readonly rows: { readonly key: string; readonly block: number }[] = []
  /** How often a right has changed. */
  decisions = 0
  readonly #init: GroupModelInit
  readonly #balances = new Map<string, bigint>()
  readonly #votes = new Map<string, Set<string>>()
  #minting: string[] = []
  #rights: Rights
  #sealers: readonly string[] | undefined

  constructor(init: GroupModelInit) {
    this.#init = init
    this.#rights = init.rights
    this.#sealers = init.sealers
  }

  /** A member has a new root key. */
  replaceSealer(former: string, next: string): void {
    this.#sealers = this.#sealers?.map((one) => (one === former ? next : one))
  }

  balance(asset: Asset, owner: string): bigint {
    return this.#balances.get(`${asset} ${owner}`) ?? 0n
  }

  /** Changes two balances without a payment: for the genesis, and for fees. */
  move(asset: Asset, from: string, to: string, amount: bigint): void {
    this.#balances.set(`${asset} ${from}`, this.balance(asset, from) - amount)
    this.#balances.set(`${asset} ${to}`, this.balance(asset, to) + amount)
  }

  pay(
    { transaction, block }: Pick<Place, 'transaction' | 'block'>,
    payment: Omit<Payment, 'transaction' | 'block'>,
  ): void {
    this.move(payment.asset, payment.from, payment.to, payment.amount)
    this.payments.push({ transaction, block, ...payment })
  }

  apply(place: Place, effect: Effect): void {
    const { caller, how, target, value, meaning } = effect
    if (meaning?.do === 'grant' || meaning?.do === 'revoke') {
      // Only the rules of 2.x let a contract vote for the signer.
      const goesByOrigin = !place.hasEthereum && this.#sealers === undefined
      if (how === 'transaction' || goesByOrigin)
        this.#vote(place.origin, `${meaning.do} ${meaning.right} ${meaning.value}`)
    }
    if (how === 'delegatecall' || how === 'staticcall') return
    if (place.hasEthereum && value > 0n)
      this.pay(place, { asset: 'coin', from: caller, to: target, amount: value })
    if (meaning?.do === 'deal') meaning.apply(place, caller)
    else if (meaning !== undefined) this.#applyMeaning(place, effect, meaning)
  }

  #applyMeaning(place: Place, { caller, target, value }: Effect, meaning: Meaning): void {
    const amount = 'amount' in meaning ? BigInt(meaning.amount) : value
    const pay = (asset: Asset, from: string, to: string): void =>
      this.pay(place, { asset, from, to, amount })
    switch (meaning.do) {
      case 'pay':
        return meaning.asset === 'coin' ? undefined : pay(meaning.asset, caller, meaning.to)
      case 'cross':
        this.#init.crossings.open.push({
          group: this.#init.group,
          payer: caller,
          payee: meaning.to,
          amount,
        })
        return pay('bridged', caller, NOWHERE)
      case 'mint':
        this.#minting.push(caller)
        return pay('coin', NOWHERE, meaning.to)
      case 'burn':
        return pay('coin', caller, NOWHERE)
      case 'wrap':
        return pay('wrapped', NOWHERE, caller)
      case 'unwrap':
        pay('wrapped', caller, NOWHERE)
        return pay('coin', target, caller)
      case 'selfdestruct':
        return place.hasEthereum && amount > 0n ? pay('coin', target, meaning.to) : undefined
      case 'payHidden':
        if (caller !== meaning.from)
          this.#init.report('rights', 'a contract has spent the hidden money of its caller')
        return pay('hidden', meaning.from, meaning.to)
      case 'insert':
        return void this.rows.push({ key: String(amount), block: place.block })
      default:
    }
  }

  /** The bridged token has issued an amount. */
  credit(place: Place, to: string, amount: bigint): void {
    this.#init.crossings.credits.push({ group: this.#init.group, payee: to, amount })
    this.pay(place, { asset: 'bridged', from: NOWHERE, to, amount })
  }

  /** Takes the rights that the chain has now. Each change needs its votes. */
  adopt(rights: Rights): void {
    const before = this.#rights
    for (const right of RIGHTS) {
      const granted = rights[right].filter((one) => !before[right].includes(one))
      const isValue = right === 'price' || right === 'setting'
      const revoked = isValue ? [] : before[right].filter((one) => !rights[right].includes(one))
      for (const one of granted) this.#decide(right, `grant ${right} ${one}`, rights)
      for (const one of revoked) this.#decide(right, `revoke ${right} ${one}`, rights)
    }
    const stranger = this.#minting.find(
      (one) => ![...before.minter, ...rights.minter].includes(one),
    )
    if (stranger !== undefined)
      this.#init.report('rights', 'an account that is no minter has minted', stranger)
    this.#minting = []
    this.#rights = rights
  }

  #vote(voter: string, proposal: string): void {
    this.#votes.set(proposal, (this.#votes.get(proposal) ?? new Set()).add(voter))
  }

  #decide(right: Right, proposal: string, after: Rights): void {
    const { report } = this.#init
    const [sealers, before] = [this.#sealers, this.#rights]
    const voters = sealers ?? [...before.committee, ...after.committee]
    const count = sealers?.length ?? Math.min(before.committee.length, after.committee.length)
    const isForOne = sealers === undefined && (right === 'operator' || right === 'setting')
    const votes = [...(this.#votes.get(proposal) ?? [])].filter((one) => voters.includes(one))
    this.decisions += 1
    if (votes.length > (isForOne ? 0 : count / 2)) return
    report(
      'rights',
      'a right has changed without its votes',
      `${proposal}, with the votes of [${votes.join()}]`,
    )
  }
}
