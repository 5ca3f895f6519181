/**
 * What the agent does for hidden accounts that make no payment: it releases their expired offers, and collects their income.
 * @module
 */
import { HIDDEN_ASSET_ADDRESS, HiddenWallet } from '@bcos-ts/privacy'
import { PENDING_PAYMENTS_MAX, readAccount, releaseEndedOffers } from '@bcos-ts/privacy/internal'
import type { SigningAccount } from '@bcos-ts/sdk'
import { unlessRefused } from '../errors.ts'
import { hiddenAssetsOf } from './asset-claims.ts'
import type { Group } from './group.ts'

/** A refusal can cost a transaction, so the pause after one doubles up to the second of these times. */
const [PERIOD_MS, PAUSE_MS_MAX] = [60_000, 86_400_000]
/** The clock of a leader can be behind that of this member. */
const CLOCK_MARGIN_MS = 30_000

export class Tidying {
  readonly #group: Group
  /** By account and asset: how often the balance had changed at the last look. */
  readonly #counters = new Map<string, bigint>()
  readonly #refusals = new Map<string, { readonly atMs: number; readonly pauseMs: number }>()
  #lastMs: number

  constructor(group: Group) {
    this.#group = group
    this.#lastMs = group.clock.nowMs()
  }

  /** It works once a minute. One refusal stops no other account, and is thrown at the end. */
  async run(mayWrite: () => Promise<boolean>): Promise<void> {
    const group = this.#group
    const nowMs = group.clock.nowMs()
    if (nowMs < this.#lastMs + PERIOD_MS) return
    this.#lastMs = nowMs
    if (group.accountNames().length === 0 || !(await mayWrite())) return
    const errors: unknown[] = []
    for (const [, account] of await group.accounts()) {
      for (const asset of await hiddenAssetsOf(group, account.address)) {
        const key = `${account.address} ${asset}`
        const { atMs = -Infinity, pauseMs = PERIOD_MS } = this.#refusals.get(key) ?? {}
        if (nowMs < atMs + pauseMs) continue
        this.#refusals.delete(key)
        await this.#tidy(key, account, asset).catch((error: unknown) => {
          this.#refusals.set(key, { atMs: nowMs, pauseMs: Math.min(2 * pauseMs, PAUSE_MS_MAX) })
          errors.push(error)
        })
      }
    }
    if (errors.length > 0) throw errors[0]
  }

  async #tidy(key: string, account: SigningAccount, asset: string): Promise<void> {
    const group = this.#group
    const contract = group.contract(account, HIDDEN_ASSET_ADDRESS)
    const found = await readAccount(group.hidden, asset, account.address).catch(unlessRefused)
    if (found === undefined) return
    await releaseEndedOffers(contract, asset, group.nowMs() - CLOCK_MARGIN_MS)
    // Collecting would spoil the proof of a payment that is on its way. An account that pays collects by itself.
    const isIdle = this.#counters.get(key) === found.counter
    this.#counters.set(key, found.counter)
    if (!isIdle || found.payments < PENDING_PAYMENTS_MAX) return
    const viewingKey = await group.open(asset, account)
    await new HiddenWallet({ contract, asset, viewingKey }).collect()
  }
}
