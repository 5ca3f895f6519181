/**
 * Does the work of one account in its order, and sends payments that wait together as a chain (ADR 0049).
 *
 * Invariants:
 * - One chain is on its way at a time. The next one is signed only after the state that its proofs assume was read from the node.
 * - A payment is signed again only after its own outcome `again`. Nothing is concluded from the outcome of another link.
 * - A predicted balance refuses nothing. A payment that fits into no chain runs alone, and meets the real cause there.
 * - Chains grow only by their successes, and a failure halves them. So wasted proofs are linear in the number of payments.
 * @module
 */
import { hasProofThreads } from '#proof-threads'
import type { ContractCall } from '../hidden/contract.ts'
import { ChainPlan, type Link, type LinkOrder } from './chain-plan.ts'

/** The most payments of one account that are on their way together. */
const CHAIN_LINKS_MAX = 100
const FIRST_LINKS = 16
/** While failures keep chains shorter than this, proofs for the next chain would mostly be wasted. */
const AHEAD_LINKS_MIN = 8

/** `again` says that no transaction of the payment can take effect beside a new one. After `left`, the queue forgets it. */
export type LinkOutcome = 'paid' | 'again' | 'left'

/** A payment that is ready to become a link. */
export interface LinkablePayment extends LinkOrder {
  /** Does all that precedes the sending, and resolves with the function that sends. Neither of them rejects. */
  prepare(call: ContractCall, link: Link): Promise<() => Promise<LinkOutcome>>
}

/** Something that an account does. */
export interface QueuedWork {
  /** Does it while nothing else of the queue runs. It does not reject. */
  runAlone(): Promise<void>
  /** Only reads, and can be called often. The payments of one chain get the same object, under which they can share reads. */
  asPayment?(chain: object): Promise<LinkablePayment | undefined>
}

interface Entry {
  readonly work: QueuedWork
  readonly onDone: () => void
  mustRunAlone: boolean
  /** Its proof from ahead, which was never signed. */
  link?: Link | undefined
}

interface Planned {
  readonly entry: Entry
  readonly payment: LinkablePayment
  readonly link: Link
}

/** The queue of one account. */
export class PaymentQueue {
  readonly #entries: Entry[] = []
  readonly #pendingMax: bigint | undefined
  #length = FIRST_LINKS
  #isRunning = false

  /** With `pendingMax` received payments, one payment runs alone after each chain, so that it can collect them. */
  constructor(pendingMax?: bigint) {
    this.#pendingMax = pendingMax
  }

  /** Resolves when the work has left the queue. */
  add(work: QueuedWork): Promise<void> {
    return new Promise((onDone) => {
      this.#entries.push({ work, onDone, mustRunAlone: work.asPayment === undefined })
      if (!this.#isRunning) queueMicrotask(() => void this.#run())
      this.#isRunning = true
    })
  }

  async #run(): Promise<void> {
    for (let first; (first = this.#entries[0]) !== undefined;) {
      const plan = new ChainPlan()
      const chain = await this.#plan(plan)
      if (chain.length > 1) {
        await this.#send(chain, plan)
        continue
      }
      this.#entries.shift()
      await first.work.runAlone()
      first.onDone()
      this.#length = Math.max(this.#length, 2)
    }
    this.#isRunning = false
  }

  /** The links of the first entries. Their reads run together in growing groups, so an early end wastes few of them. */
  async #plan(plan: ChainPlan): Promise<readonly Planned[]> {
    const entries = this.#entries.slice(0, this.#length)
    const chain: Planned[] = []
    const read = async (entry: Entry) => {
      const payment = entry.mustRunAlone ? undefined : await entry.work.asPayment?.(plan)
      return payment && { entry, payment, basis: await plan.read(payment) }
    }
    while (entries.length > 1 && chain.length < entries.length) {
      const group = entries.slice(chain.length, 3 * chain.length + 1)
      // A payment whose read fails reports the cause when it runs alone.
      for (const found of await Promise.all(group.map((one) => read(one).catch(() => {})))) {
        const link = found && plan.append(found.payment, found.basis, found.entry.link)
        if (!found || !link) return chain
        found.entry.link = link
        chain.push({ ...found, link })
      }
    }
    return chain
  }

  async #send(chain: readonly Planned[], plan: ChainPlan): Promise<void> {
    this.#entries.splice(0, chain.length)
    const calls = await Promise.all(chain.map(({ link }) => link.prove()))
    const mustCollect = plan.pendingPayments >= (this.#pendingMax ?? Infinity)
    const ahead = mustCollect ? undefined : this.#proveAhead(plan)
    const proven = calls.includes(undefined) ? calls.slice(0, calls.indexOf(undefined)) : calls
    const senders = await Promise.all(
      chain.map(async ({ payment, link }, at) => proven[at] && payment.prepare(proven[at], link)),
    )
    const outcomes = await Promise.all(
      chain.map(async ({ entry }, at) => {
        const outcome = (await senders[at]?.()) ?? 'again'
        entry.link = undefined
        if (outcome !== 'again') entry.onDone()
        return outcome
      }),
    )
    await ahead
    this.#entries.unshift(
      ...chain.flatMap(({ entry }, at) => (outcomes[at] === 'again' ? entry : [])),
    )
    // No order of the links explains a failure of the first one.
    if (this.#entries[0] && (mustCollect || outcomes[0] === 'again'))
      this.#entries[0].mustRunAlone = true
    this.#length = outcomes.every((one) => one === 'paid')
      ? Math.min(CHAIN_LINKS_MAX, this.#length + chain.length)
      : Math.floor(chain.length / 2)
  }

  /** Without threads, these proofs would delay the chain that is being sent. */
  async #proveAhead(plan: ChainPlan): Promise<void> {
    if (this.#length < AHEAD_LINKS_MIN || !hasProofThreads()) return
    for (const { link } of await this.#plan(plan)) void link.prove()
  }
}
