/**
 * Gives the calls of one wallet their turns, and decides from the errors of the SDK which payments are proved again.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import { UnfinishedOperationError } from '../errors.ts'
import type { ContractCall } from '../hidden/contract.ts'
import type { OwnAccount } from '../hidden/own-account.ts'
import { assertUsable } from '../hidden/receiver.ts'
import type { LinkOrder } from './chain-plan.ts'
import { type LinkOutcome, PaymentQueue } from './payment-queue.ts'

/** After so many chains in a row without any receipt, the waiting payments end. Otherwise each would wait for its own timeout. */
const SILENT_CHAINS_MAX = 2

export class WalletQueue<TResult> {
  readonly #own: OwnAccount<TResult>
  readonly #queue = new PaymentQueue()
  readonly #silentChains = new Set<object>()
  /** Ends the payments that were called before it was set. */
  #outage: Error | undefined

  constructor(own: OwnAccount<TResult>) {
    this.#own = own
  }

  alone<T>(work: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      void this.#queue.add({ runAlone: () => work().then(resolve, reject) })
    })
  }

  /** `check` runs before each proof, and throws to refuse the payment. */
  pay(order: Omit<LinkOrder, 'own'>, check?: () => Promise<void>): Promise<TResult> {
    const [own, earlierOutage] = [this.#own, this.#outage]
    const assertAllowed = async (): Promise<void> => {
      if (this.#outage !== undefined && this.#outage !== earlierOutage) throw this.#outage
      await check?.()
    }
    const payAlone = async (): Promise<TResult> => {
      await assertAllowed()
      await assertUsable(own.contract, order.to)
      const values = await own.payment(order)
      return this.#write({ signature: HiddenSignature.transfer, values }, order)
    }
    return new Promise((resolve, reject) => {
      const send = async (call: ContractCall, chain: object): Promise<LinkOutcome> => {
        try {
          resolve(await this.#write(call, chain))
          return 'paid'
        } catch (error) {
          if (hasFailedInBlock(error)) return 'again'
          reject(error)
          return 'left'
        }
      }
      void this.#queue.add({
        runAlone: () => payAlone().then(resolve, reject),
        asPayment: async (chain) => {
          await assertAllowed()
          return { ...order, own, prepare: async (call) => () => send(call, chain) }
        },
      })
    })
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

/** The receipt shows that the transaction has used its nonce, and has met another state than its proof assumes. */
const hasFailedInBlock = (error: unknown): boolean =>
  isBcosError(error, 'SDK_TRANSACTION_FAILED') && error.message.includes('the proof is invalid')
