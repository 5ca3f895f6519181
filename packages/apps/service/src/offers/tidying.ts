/**
 * Background maintenance of this member's accounts in hidden assets. It frees the money of their expired offers, adds
 * their received payments to the spendable balance (*collects* them), and declines received offers that can no longer
 * be accepted.
 * @module
 */
import { Backoff } from '@bcos-ts/common/internal'
import { HIDDEN_ASSET_ADDRESS, HiddenWallet, releaseHiddenOffer } from '@bcos-ts/privacy'
import {
  offerStateAt,
  PENDING_PAYMENTS_MAX,
  readAccount,
  readOffer,
  releaseEndedOffers,
  type StoredOffer,
} from '@bcos-ts/privacy/internal'
import type { SigningAccount } from '@bcos-ts/sdk'
import { hiddenAssetsOf } from '../chain/asset-claims.ts'
import type { Group } from '../chain/group.ts'
import { madeOffers, receivedOffers } from '../chain/open-offers.ts'
import { unlessRefused } from '../errors.ts'
import { subjectOf } from '../invoices/deliveries.ts'

const PERIOD_MS = 60_000
/** The pauses after tidying an account has failed. They grow, because each refused attempt can cost a transaction. */
const BACKOFF = { firstMs: 2 * PERIOD_MS, maxMs: 86_400_000 }
/**
 * An offer is treated as expired only this long after its expiry, because the clock of the node that proposes the block
 * can be behind ours.
 */
const CLOCK_MARGIN_MS = 30_000
const DECLINED_AT_ONCE = 50

/** One account in one hidden asset. */
interface HeldAsset {
  readonly name: string
  readonly account: SigningAccount
  readonly asset: string
}

export class Tidying {
  readonly #group: Group
  readonly #refusals = new Map<string, { readonly dueMs: number; readonly backoff: Backoff }>()
  #lastMs: number

  constructor(group: Group) {
    this.#group = group
    this.#lastMs = group.clock.nowMs()
  }

  /**
   * Tidies all accounts in hidden assets, at most once a minute. An error in one account stops no other, and is thrown
   * at the end.
   */
  async run(isOnlySigner: () => boolean): Promise<void> {
    const group = this.#group
    const nowMs = group.clock.nowMs()
    if (nowMs < this.#lastMs + PERIOD_MS) return
    this.#lastMs = nowMs
    if (group.accountNames().length === 0 || !(await group.mayWrite())) return
    const errors: unknown[] = []
    for (const [name, account] of await group.accounts()) {
      for (const asset of await hiddenAssetsOf(group, account.address)) {
        const key = `${account.address} ${asset}`
        const { dueMs = -Infinity, backoff = new Backoff(BACKOFF) } = this.#refusals.get(key) ?? {}
        if (nowMs < dueMs) continue
        this.#refusals.delete(key)
        await this.#tidy({ name, account, asset }, isOnlySigner).catch((error: unknown) => {
          this.#refusals.set(key, { dueMs: nowMs + backoff.next(), backoff })
          errors.push(error)
        })
      }
    }
    if (errors.length > 0) throw errors[0]
  }

  /**
   * Tidies one account in one hidden asset. It enters the account's queue only to send a transaction, so its reads
   * delay no payment.
   */
  async #tidy(held: HeldAsset, isOnlySigner: () => boolean): Promise<void> {
    const group = this.#group
    const { name, account, asset } = held
    const contract = group.contract(account, HIDDEN_ASSET_ADDRESS)
    const found = await readAccount(group.hidden, asset, account.address).catch(unlessRefused)
    if (found === undefined) return
    const endMs = group.nowMs() - CLOCK_MARGIN_MS
    const made = await madeOffers(group, asset, account.address)
    if (made.some(({ offer }) => offerStateAt(offer, endMs) !== 'open'))
      await group.inTurn(name, () => releaseEndedOffers(contract, asset, endMs))
    // Add the received payments to the spendable balance, but only if no other process signs for this account. Changing the
    // balance would invalidate the proof of a hidden payment that such a process has sent.
    if (found.payments >= PENDING_PAYMENTS_MAX && isOnlySigner())
      await group.inTurn(name, () => this.#collect(held))
    await this.#declinePointless(held)
  }

  async #collect({ account, asset }: HeldAsset): Promise<void> {
    const group = this.#group
    // Check the number of uncollected payments again, because a payment that was ahead in the account's queue may have
    // collected them.
    const { payments } = await readAccount(group.hidden, asset, account.address)
    if (payments < PENDING_PAYMENTS_MAX) return
    const contract = group.contract(account, HIDDEN_ASSET_ADDRESS)
    const viewingKey = await group.open(asset, account)
    await new HiddenWallet({ contract, asset, viewingKey }).collect()
  }

  /** Declines the received offers that can no longer be accepted. Until an offer expires, only its receiver can free its money. */
  async #declinePointless({ name, account, asset }: HeldAsset): Promise<void> {
    const group = this.#group
    const ids: string[] = []
    for (const stored of await receivedOffers(group, asset, account.address))
      if (await this.#isPointless(stored)) ids.push(stored.offer.id)
    const contract = group.contract(account, HIDDEN_ASSET_ADDRESS)
    const decline = (id: string) =>
      releaseHiddenOffer(contract, id).catch(async (error: unknown) => {
        // Ignore the error if the offer is no longer open, because it has then ended in another way since it was read.
        if ((await readOffer(group.hidden, id)).offer.state === 'open') throw error
      })
    for (let start = 0; start < ids.length; start += DECLINED_AT_ONCE) {
      const some = ids.slice(start, start + DECLINED_AT_ONCE)
      await group.inTurn(name, () => Promise.all(some.map(decline)))
    }
  }

  /** Whether a received offer can no longer be accepted, because its invoice has ended or now belongs to another member. */
  async #isPointless(stored: StoredOffer): Promise<boolean> {
    const { claim } = (await subjectOf(this.#group, stored)) ?? {}
    if (claim === undefined) return false
    if (claim.ending !== undefined) return true
    if (claim.owner === stored.offer.to) return false
    return !(await this.#group.parties.ownAddresses()).includes(claim.owner)
  }
}
