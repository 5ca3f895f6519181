import type { Timers } from '@bcos-ts/common'
import type { HashText, Transaction } from '@bcos-ts/protocol'

export interface GatheringHost {
  readonly timers: Timers
  readonly delayMs: () => number
  readonly send: (transactions: readonly Transaction[]) => void
}

/** Collects the transactions of clients for a moment, so that they travel in one packet. */
export class Gathering {
  readonly #host: GatheringHost
  #transactions: Transaction[] = []
  #cancel: (() => void) | undefined

  constructor(host: GatheringHost) {
    this.#host = host
  }

  add(transaction: Transaction): void {
    this.#transactions.push(transaction)
    this.#sendLater()
  }

  addAll(transactions: readonly Transaction[]): void {
    this.#transactions = this.#transactions.concat(transactions)
    this.#sendLater()
  }

  /**
   * Sends the collected transactions at once, without the usual delay, if the oldest of them is
   * among the urgent `hashes`.
   */
  prioritize(hashes: readonly HashText[]): void {
    const [oldest] = this.#transactions
    if (oldest !== undefined && hashes.includes(oldest.hashText)) this.#send()
  }

  stop(): void {
    this.#cancel?.()
    this.#cancel = undefined
    this.#transactions = []
  }

  #sendLater(): void {
    this.#cancel ??= this.#host.timers.after(this.#host.delayMs(), () => this.#send())
  }

  #send(): void {
    const transactions = this.#transactions
    this.stop()
    this.#host.send(transactions)
  }
}
