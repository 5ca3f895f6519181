/**
 * Who may act for each holder. It predicts every step from the manual (protocol/ownership, protocol/permissions), and reads no chain.
 * A member is a name here, whatever its root key is.
 * @module
 */
import {
  type Decision,
  type Holder,
  HOLDERS,
  type Holding,
  homeOf,
  type Member,
  type Order,
  type Registration,
  RIVAL,
  type Spending,
} from './key-plan.ts'

/** It is paid, sponsors authorizations, and hands in permits. */
export const SHOP = 'shop'
export type Signer = Holder | Member | typeof SHOP | 'bank'

/** Why a step must be refused, or what its success changes. `undefined`: it changes nothing, so both outcomes are right. */
export type Verdict = string | (() => void) | undefined

interface Account {
  /** The members that have registered it, or ended their registration. */
  readonly rights: Map<Member, boolean>
  owner?: Member | undefined
  successor?: Holder | Member | undefined
  isRetired: boolean
  isFrozen: boolean
  isDelegated: boolean
  hasApproved: boolean
}

const NO_RULES = 'the group lacks the extension'
const NO_RIGHT = 'its sender lacks the right'
const OF_MANAGERS: ReadonlySet<Decision> = new Set([
  'freeze',
  'unfreeze',
  'grantWrite',
  'revokeWrite',
  'grantManager',
  'revokeManager',
])

const isHolder = (name: string): name is Holder => HOLDERS.some((one) => one === name)

/** Adds or removes a name, unless that changes nothing. */
function change(names: Set<string>, name: string, isIn: boolean): Verdict {
  if (names.has(name) === isIn) return undefined
  return () => void (isIn ? names.add(name) : names.delete(name))
}

export class KeyModel {
  /** Whether the rules of the extension `ownership` apply. */
  hasRules = false
  hasEthereum = false
  areTitlesFrozen = false
  /** The access lists of the titles and of the table. An empty one allows all. */
  readonly writers: Readonly<Record<'title' | 'row', Set<string>>> = {
    title: new Set(),
    row: new Set(),
  }
  readonly isClosed: boolean
  readonly #managers = new Set<string>()
  readonly #accounts = new Map<Holder, Account>()

  constructor(isClosed: boolean) {
    this.isClosed = isClosed
    const flags = { isRetired: false, isFrozen: false, isDelegated: false, hasApproved: false }
    for (const holder of HOLDERS)
      this.#accounts.set(holder, { ...flags, rights: new Map([[homeOf(holder), true]]) })
  }

  account(holder: Holder): Account {
    return this.#accounts.get(holder)!
  }

  mayWrite(holder: Holder): boolean {
    return !this.isClosed || [...this.account(holder).rights.values()].includes(true)
  }

  whyNoSigner(signer: Signer): string | undefined {
    if (!isHolder(signer)) return undefined
    const { isRetired, isFrozen } = this.account(signer)
    if (isRetired) return 'the key is retired'
    if (!this.mayWrite(signer)) return 'the key is not registered'
    return isFrozen ? 'the signer is frozen' : undefined
  }

  /** The end of the line of successors. */
  lastOf(holder: Holder): Holder | Member {
    const { successor = holder } = this.account(holder)
    return successor !== holder && isHolder(successor) ? this.lastOf(successor) : successor
  }

  whyNotActing(signer: Signer, holder: Holder): string | undefined {
    const { owner, isRetired } = this.account(holder)
    if (!isRetired || owner === undefined || signer !== this.lastOf(holder))
      return 'the signer is not the successor'
    const isTrusted = this.#isTrusted(signer, owner)
    return (
      this.whyNoSigner(signer) ?? (isTrusted ? undefined : 'the owner has dropped the successor')
    )
  }

  #isTrusted(account: Signer, by: Member): boolean {
    return isHolder(account) ? this.account(account).rights.get(by) === true : account === by
  }

  signerOf({ of, route }: Spending): Signer {
    if (route === 'own key') return of
    if (route === 'impostor') return RIVAL
    return route === 'successor' || route === 'contract' ? this.lastOf(of) : SHOP
  }

  pay(step: Spending): Verdict {
    const { of, holding, route } = step
    const account = this.account(of)
    const origin = this.signerOf(step) === SHOP ? SHOP : of
    return (
      this.#whyNoRoute(step) ??
      this.#whyLocked(holding, origin) ??
      (() => {
        // A successor ends the allowance that the key has given.
        if (holding === 'approval') account.hasApproved = route === 'own key'
      })
    )
  }

  #whyNoRoute(step: Spending): string | undefined {
    const { of, route } = step
    const { isRetired, isFrozen, isDelegated, hasApproved } = this.account(of)
    const frozen = isFrozen ? 'the account is frozen' : undefined
    switch (route) {
      case 'own key':
        return this.whyNoSigner(of)
      case 'contract':
        return 'only a transaction can send it'
      case 'delegation':
        return isDelegated ? this.#whyBarred(of) : 'the account has no code'
      case 'allowance':
        return hasApproved ? undefined : 'there is no allowance'
      case 'permit':
        if (!this.hasRules) return undefined
        return isRetired ? 'the key is retired' : frozen
      default:
        return this.whyNotActing(this.signerOf(step), of) ?? frozen
    }
  }

  #whyBarred(holder: Holder): string | undefined {
    if (this.account(holder).isFrozen) return 'the account is frozen'
    return this.hasRules ? this.whyNoSigner(holder) : undefined
  }

  #whyLocked(holding: Holding, origin: string): string | undefined {
    if (holding !== 'title' && holding !== 'row') return undefined
    if (holding === 'title' && this.areTitlesFrozen) return 'the contract is frozen'
    const writers = this.writers[holding]
    return writers.size === 0 || writers.has(origin) ? undefined : 'an access list forbids it'
  }

  delegate(holder: Holder): Verdict {
    return this.#whyBarred(holder) ?? (() => void (this.account(holder).isDelegated = true))
  }

  receive(holder: Holder): Verdict {
    const { isRetired, isFrozen, isDelegated } = this.account(holder)
    if (isRetired) return 'the key is retired'
    return isFrozen && isDelegated ? 'its code is frozen' : () => {}
  }

  register(step: Registration): Verdict {
    const { act, of, member } = step
    if (act === 'setOwner') return this.#setOwner(step)
    if (act === 'retire') return this.#retire(step)
    const account = this.account(of)
    const isOn = act === 'register'
    if (account.rights.get(member) === isOn) return undefined
    const isSwitch = account.owner === member && account.successor === undefined
    if (account.isRetired && isOn && !isSwitch) return 'the key is retired'
    return () => {
      account.rights.set(member, isOn)
      if (isSwitch) this.#setRetired(account, !isOn)
    }
  }

  #setRetired(account: Account, isRetired: boolean, successor?: Holder | Member): void {
    Object.assign(account, { isRetired, successor })
    if (isRetired) for (const member of account.rights.keys()) account.rights.set(member, false)
  }

  #setOwner({ of, member }: Registration): Verdict {
    const account = this.account(of)
    const refusal = this.hasRules ? this.whyNoSigner(of) : NO_RULES
    if (refusal !== undefined) return refusal
    if (account.owner !== undefined)
      return account.owner === member ? undefined : 'the account has another owner'
    if (!this.#isTrusted(of, member)) return 'the member has not registered the account'
    if (member !== homeOf(of)) return 'another member has registered the account first'
    return () => void (account.owner = member)
  }

  #retire({ of, member, successor }: Registration): Verdict {
    const account = this.account(of)
    if (account.owner !== member) return 'the member is not the owner'
    if (successor === undefined || successor === of || !this.#isTrusted(successor, member))
      return 'the owner has not registered the successor'
    if (account.successor === successor) return undefined
    return () => this.#setRetired(account, true, successor)
  }

  /** The registrations of the former key end. */
  replaceRoot(member: Member): void {
    for (const { rights } of this.#accounts.values()) rights.delete(member)
  }

  decide({ decision, of, by }: Order): Verdict {
    if (by === 'rival' || (by !== 'admin' && (this.isClosed || !OF_MANAGERS.has(decision))))
      return NO_RIGHT
    const refusal = by === 'admin' || this.#managers.has(by) ? undefined : NO_RIGHT
    const ofSigner = by === 'admin' ? undefined : this.whyNoSigner(by)
    return refusal ?? ofSigner ?? this.#decideOnList(decision, of)
  }

  #decideOnList(decision: Decision, of: Holder): Verdict {
    switch (decision) {
      case 'grantWrite':
      case 'revokeWrite':
        return change(this.writers.title, of, decision === 'grantWrite')
      case 'insert':
      case 'remove':
        return change(this.writers.row, of, decision === 'insert')
      case 'grantManager':
      case 'revokeManager':
        return change(this.#managers, of, decision === 'grantManager')
      case 'freeze':
      case 'unfreeze':
        if (this.areTitlesFrozen === (decision === 'freeze')) return undefined
        return () => void (this.areTitlesFrozen = decision === 'freeze')
      default:
        return this.#decideOnAccount(decision, this.account(of))
    }
  }

  #decideOnAccount(decision: Decision, account: Account): Verdict {
    if (decision === 'freezeAccount' || decision === 'unfreezeAccount') {
      if (account.isFrozen === (decision === 'freezeAccount')) return undefined
      if (!this.hasRules && !this.hasEthereum) return '2.x freezes only accounts that have deployed'
      return () => void (account.isFrozen = !account.isFrozen)
    }
    if (!this.hasRules) return NO_RULES
    if (decision === 'retireAccount') {
      if (account.owner !== undefined) return 'the account has an owner'
      return account.isRetired ? undefined : () => this.#setRetired(account, true)
    }
    if (account.owner === undefined && !account.isRetired) return undefined
    return () => {
      account.owner = undefined
      this.#setRetired(account, false)
    }
  }
}
