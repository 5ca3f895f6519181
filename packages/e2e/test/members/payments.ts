import { setTimeout as sleep } from 'node:timers/promises'
import { concatBytes } from '@bcos-ts/common'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import type { Account, Client } from '@bcos-ts/sdk'

const PERIOD_MS = 1000
const PAYEE = `0x${'77'.repeat(20)}`

/** Pays 1, 2, 3 and so on. After an unknown outcome it sends the same bytes to the next node, as the guide says. */
export class Payments {
  /** Their hashes, in the order of the amounts. */
  readonly acknowledged: string[] = []
  /** How long each has waited for its receipt. */
  readonly waitsMs: number[] = []
  readonly #clients: readonly Client[]
  readonly #running: Promise<void>
  #turn = 0
  #isOn = true
  #isAborted = false

  constructor(clients: readonly Client[], account: Account, token: string) {
    this.#clients = clients
    this.#running = this.#run(account, token)
    this.#running.catch(() => {})
  }

  /** Resolves when the last payment has its receipt. */
  stop(): Promise<void> {
    this.#isOn = false
    return this.#running
  }

  abort(): void {
    this.#isOn = false
    this.#isAborted = true
  }

  async #run(account: Account, to: string): Promise<void> {
    const selector = selectorOf('transfer(address,uint256)', account.suite)
    while (this.#isOn) {
      // oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
      const startMs = performance.now()
      const amount = this.acknowledged.length + 1
      const data = concatBytes(selector, encodeAbi(['address', 'uint256'], [PAYEE, amount]))
      const signed = await this.#atAnyNode((client) => client.sign(account, { to, data }))
      const { transactionHash } = await this.#atAnyNode((client) => client.resend(signed.raw))
      this.acknowledged.push(transactionHash)
      // oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
      this.waitsMs.push(Math.round(performance.now() - startMs))
      await sleep(PERIOD_MS)
    }
  }

  async #atAnyNode<T>(ask: (client: Client) => Promise<T>): Promise<T> {
    for (; ; this.#turn++) {
      try {
        return await ask(this.#clients[this.#turn % this.#clients.length]!)
      } catch (error) {
        if (this.#isAborted) throw error
        await sleep(100)
      }
    }
  }
}
