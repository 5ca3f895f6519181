/**
 * A backend that stores the transfers of a token. Its database fails at times, and it restarts from its stored position.
 * @module
 */
import { compiledContract } from '@bcos-ts/relay'
import { type Client, Contract, type Subscription } from '@bcos-ts/sdk'
import type { Books } from './books.ts'
import { type Report, Violation } from './findings.ts'
import { type Time, until } from './time.ts'

export class Subscriber {
  /** The listener throws at the next event. */
  isFailing = false
  readonly #books: Books
  readonly #client: Client
  readonly #stored: string[] = []
  #position: string | undefined
  #subscription: Subscription | undefined

  constructor(books: Books, client: Client) {
    this.#books = books
    this.#client = client
  }

  async restart(): Promise<void> {
    const { abi } = await compiledContract('Token')
    const token = new Contract(this.#books.group.address('token'), { client: this.#client, abi })
    this.#subscription?.stop()
    const start = this.#position === undefined ? { from: 0 } : { after: this.#position }
    const subscription = token.events(
      'Transfer',
      async (event) => {
        if (this.isFailing) {
          this.isFailing = false
          throw new Error('the database is down')
        }
        this.#stored.push(event.log.transactionHash)
        this.#position = event.position
      },
      { ...start, onError: () => {} },
    )
    this.#subscription = subscription
    subscription.ended.catch(() => {
      if (this.#subscription === subscription) this.#subscription = undefined
    })
  }

  /** Call it after an event that no failure of the listener meets. */
  async check(time: Time, report: Report): Promise<void> {
    const right = this.#books.logs('transfer', 'token').map(({ transaction }) => transaction)
    await until(time, 'the subscriber gets the latest event', async () => {
      if (this.#subscription === undefined) await this.restart()
      return this.#stored.includes(right.at(-1)!)
    }).catch((error: unknown) => {
      if (!(error instanceof Violation)) throw error
    })
    if (this.#stored.slice(0, right.length).join() === right.join()) return
    const fault = right.every((one) => this.#stored.includes(one))
      ? 'events come twice or out of order'
      : 'events are lost'
    report('events', fault, `${this.#stored.length} stored, ${right.length} emitted`)
  }

  stop(): Promise<void> {
    return this.#client.close()
  }
}
