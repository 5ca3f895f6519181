/**
 * Gives the calls of one wallet their turns, and decides from the errors of the SDK which payments are proved again.
 *
 * A turn has no deadline. So by default, calls take turns only if no code of the program runs in their `write`.
 * @module
 */
import { type BcosError, isBcosError } from '@bcos-ts/common'
import { hasReason } from '@bcos-ts/common/internal'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import { UnfinishedOperationError } from '../errors.ts'
import type { ContractCall } from '../hidden/contract.ts'
import type { OwnAccount } from '../hidden/own-account.ts'
import { assertUsable } from '../hidden/receiver.ts'
import { type Attempt, Attempts } from './attempts.ts'
import type { Link, LinkOrder } from './chain-plan.ts'
import { type LinkOutcome, PaymentQueue } from './payment-queue.ts'

/** The number of consecutive chains without a receipt after which queued payments fail. Otherwise each would wait for its own timeout. */
const SILENT_CHAINS_MAX = 2

/** The methods through which `NativeContract` sends a transaction. */
interface Sender {
  readonly write: unknown
  readonly writeAndDecode?: unknown
  readonly account: { readonly address: string; readonly sign?: unknown }
}

export class WalletQueue<TResult> {
  readonly #own: OwnAccount<TResult>
  readonly #hasQueue: boolean | undefined
  readonly #queue = new PaymentQueue()
  readonly #attempts = new Attempts()
  readonly #silentChains = new Set<object>()
  /** Ends the payments that were called before it was set. */
  #outage: Error | undefined

  constructor(own: OwnAccount<TResult>, hasQueue: boolean | undefined) {
    this.#own = own
    this.#hasQueue = hasQueue
  }

  /** `writer` is the queue of the wallet whose contract sends the transaction. */
  alone<T>(work: () => Promise<T>, writer: WalletQueue<unknown> = this): Promise<T> {
    if (!writer.#isOn()) return work()
    return new Promise((resolve, reject) => {
      void this.#queue.add({ runAlone: () => work().then(resolve, reject) })
    })
  }

  /** `check` runs before each proof, and throws to refuse the payment. */
  pay(order: Omit<LinkOrder, 'own'>, check?: () => Promise<void>): Promise<TResult> {
    const own = this.#own
    const earlierOutage = this.#outage
    // A payment outside the queue may never end, and would keep all later attempts in memory.
    const attempts = this.#isOn() ? this.#attempts : new Attempts()
    const assertAllowed = async (): Promise<void> => {
      if (this.#outage !== undefined && this.#outage !== earlierOutage) throw this.#outage
      await check?.()
    }
    const payAlone = async (): Promise<TResult> => {
      await assertAllowed()
      await assertUsable(own.contract, order.to)
      const before = await own.read()
      attempts.assertUnpaid(order, before)
      const onProved = (balance: Uint8Array): void =>
        attempts.add({ order, before, after: { balance, counter: before.counter + 1n } })
      const values = await own.payment({ ...order, onProved }, before)
      try {
        return await this.#write({ signature: HiddenSignature.transfer, values }, order)
      } catch (error) {
        // An earlier attempt that the node has withheld can be the cause.
        if (hasFailedInBlock(error) && attempts.isRepeated(order))
          attempts.assertUnpaid(order, await own.read().catch(() => before))
        throw error
      }
    }
    if (!this.#isOn()) return payAlone()
    return new Promise<TResult>((resolve, reject) => {
      const send = async (call: ContractCall, link: Link, chain: object): Promise<LinkOutcome> => {
        const attempt: Attempt = { ...link, order }
        let isSigned = false
        try {
          // The checks of later links lead through this one, also if it is refused.
          attempts.add(attempt)
          attempts.assertUnpaid(order, link.before)
          isSigned = true
          resolve(await this.#write(call, chain))
          return 'paid'
        } catch (error) {
          if (isSigned && hasFailedInBlock(error)) {
            attempt.failure = error
            return 'again'
          }
          reject(error)
          return 'left'
        }
      }
      void this.#queue.add({
        runAlone: () => payAlone().then(resolve, reject),
        asPayment: async (chain) => {
          await assertAllowed()
          return { ...order, own, prepare: async (call, link) => () => send(call, link, chain) }
        },
      })
    }).finally(() => attempts.end(order))
  }

  /** A program can replace a method at any time, so each call asks again. */
  #isOn(): boolean {
    const sender: Sender = this.#own.contract
    const { write, writeAndDecode, account } = sender
    return this.#hasQueue ?? [write, writeAndDecode, account.sign].every(isOfSdk)
  }

  async #write(call: ContractCall, chain: object): Promise<TResult> {
    try {
      const result = await this.#own.contract.write(call)
      this.#silentChains.clear()
      return result
    } catch (error) {
      if (isBcosError(error) && error.details['isOutcomeUnknown'] === true)
        this.#silentChains.add(chain)
      else this.#silentChains.clear()
      if (this.#silentChains.size >= SILENT_CHAINS_MAX) {
        // It has no cause, so that no caller takes the transaction of another payment for that of this one.
        this.#outage = new UnfinishedOperationError('payment', undefined)
        this.#silentChains.clear()
      }
      throw error
    }
  }
}

/** The SDK marks its own functions. Any other one may wait for a person, or for a later call of the wallet. */
const isOfSdk = (method: unknown): boolean => 'isOfSdk' in Object(method)

/** The receipt says that the transaction has used its nonce, and has met another state than its proof assumes. */
const hasFailedInBlock = (error: unknown): error is BcosError => hasReason(error, 'invalidProof')
