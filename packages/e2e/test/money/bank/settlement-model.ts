/**
 * What the successful calls of hidden settlement mean, in plain numbers.
 * @module
 */
import type { Report } from './findings.ts'
import { type GroupModel, NOWHERE, type Place } from './model.ts'
import type { Deal } from './plan.ts'

export type Owner = Deal['by']

/** Units of `backed` for the deed of a story, or for a number of `bond`. */
export interface Offer {
  readonly from: Owner
  readonly to: Owner
  readonly amount: bigint
  readonly expiresAt: number
  readonly isShort: boolean
  /** It was made with the extension `ownership`, so it outlives a key of the auditor that has linked the next one. */
  readonly isBound: boolean
  readonly price?: bigint | undefined
  readonly deed: number
}

/** The smallest units of the token in one hidden unit. */
export const UNIT = 10n

/** Nobody has to issue deeds: `alice` begins with the even ones. A story has two for each owner. */
export const deedOf = (story: number, owner: Owner): number =>
  4 * story + (owner === 'alice' ? 0 : 1)

/** Whether taking an offer depends neither on the time nor on the puppet, which some deeds call when they move. */
const isCertain = ({ isShort, price, deed }: Offer): boolean =>
  !isShort && (price !== undefined || deed % 8 < 4)

export class SettlementModel {
  /** The owner of each deed that an offer has named, and of the one that a seller may deliver instead. */
  readonly deeds: Map<number, Owner> = new Map()
  readonly happened: string[] = []
  /** The owners that have announced a key, and have not yet got it. */
  readonly paused: Set<Owner> = new Set()
  /** The owners that have lost a key, and so cannot read their earlier payments. */
  readonly #recovered = new Set<Owner>()
  /** An offer is void when its receiver or the auditor has another key. */
  readonly #open = new Map<Offer, 'valid' | 'void'>()
  readonly #model: GroupModel
  readonly #report: Report

  constructor(model: GroupModel, report: Report) {
    this.#model = model
    this.#report = report
  }

  locked(owner: Owner): bigint {
    const own = [...this.#open.keys()].filter(({ from }) => from === owner)
    return own.reduce((sum, { amount }) => sum + amount, 0n)
  }

  hasEnded(offer: Offer): boolean {
    return !this.#open.has(offer)
  }

  /**
   * Whether an honest deal must succeed now. `offer` is that of its story. The answer is `false` also where the result
   * depends on what the model does not know: the time of the next block, the code of a puppet, or the votes of members.
   */
  demands({ act, by, isShort }: Deal, offer: Offer | undefined): boolean {
    const isActive = !this.paused.has(by)
    const state = offer && this.#open.get(offer)
    const isReceiver = offer?.to === by && state !== undefined
    const mayPay = this.paused.size === 0 && isShort !== true
    const mayChangeKey = this.locked(by) === 0n
    const demanded: Record<Deal['act'], boolean> = {
      deposit: isActive,
      withdraw: isActive,
      collect: isActive,
      pay: mayPay,
      offer: mayPay,
      offerSwap: mayPay,
      take: isReceiver && isActive && state === 'valid' && isCertain(offer),
      takeForLess: false,
      release: isReceiver || state === 'void',
      replaceKey: mayChangeKey,
      loseKey: mayChangeKey,
      // It needs a complete tally, which the model does not follow. The end of each plan demands a recovery.
      recover: false,
      replaceAuditor: by === 'alice',
      disclose: !this.#recovered.has(by),
    }
    return demanded[act]
  }

  /** A payment in `backed`. */
  transfer(place: Place, from: string, to: Owner, amount: bigint): void {
    if (this.paused.size > 0) this.#report('rights', 'money has entered or left a paused account')
    this.#model.pay(place, { asset: 'backed', from, to, amount })
  }

  /** The value of a call has moved the coin already. */
  deposit(place: Place, asset: 'token' | 'coin', owner: string, amount: bigint): void {
    if (asset === 'token')
      this.#model.pay(place, { asset, from: owner, to: 'vault', amount: UNIT * amount })
    this.#model.pay(place, { asset: 'backed', from: NOWHERE, to: owner, amount })
    this.happened.push('deposit')
  }

  withdraw(place: Place, asset: 'token' | 'coin', owner: string, amount: bigint): void {
    this.#model.pay(place, { asset: 'backed', from: owner, to: NOWHERE, amount })
    this.#model.pay(place, { asset, from: 'vault', to: owner, amount: UNIT * amount })
    this.happened.push('withdrawal')
  }

  offer({ timeMs }: Place, offer: Offer): void {
    if (offer.expiresAt <= timeMs) this.#report('rights', 'an offer was made after its expiry')
    this.#open.set(offer, 'valid')
    this.deeds.set(offer.deed, offer.to).set(offer.deed + 2, offer.to)
  }

  take(place: Place, offer: Offer, caller: string): void {
    const { from, to, amount, price } = offer
    if (caller !== to || place.timeMs >= offer.expiresAt || this.#open.get(offer) === 'void')
      this.#report('rights', 'an offer was taken by a stranger, or when it was not valid')
    this.#end(offer, price === undefined ? 'sale' : 'swap')
    this.#model.pay(place, { asset: 'backed', from, to, amount })
    if (price === undefined) this.deeds.set(offer.deed, from)
    else this.#model.pay(place, { asset: 'bond', from: to, to: from, amount: price })
  }

  release({ timeMs }: Place, offer: Offer, caller: string): void {
    if (caller !== offer.to && timeMs < offer.expiresAt && this.#open.get(offer) === 'valid')
      this.#report('rights', 'a valid offer was taken back')
    this.#end(offer, 'release')
  }

  replaceKey(how: 'key' | 'recovery' | 'auditor' | 'unlinked auditor', owner?: Owner): void {
    if (owner !== undefined) this.paused.delete(owner)
    if (owner !== undefined && how === 'recovery') this.#recovered.add(owner)
    for (const offer of this.#open.keys())
      if (how === 'unlinked auditor' || (how === 'auditor' && !offer.isBound) || offer.to === owner)
        this.#open.set(offer, 'void')
    this.happened.push(how)
  }

  #end(offer: Offer, how: string): void {
    if (!this.#open.delete(offer)) this.#report('once', 'an offer has ended twice')
    this.happened.push(how)
  }
}
