/**
 * The confirmed orders whose outcome the user has not seen. They outlast a reload and a closed tab.
 * @module
 */
import { recordOf, toHex } from '@bcos-ts/common/internal'
import type { Draft, Order } from '../net/orders.ts'
import { forget, readStored, store, storedNames } from './storage.ts'

const KEY_BYTES = 16

/** A new idempotency key. */
export const newKey = (): string =>
  `page-${toHex(crypto.getRandomValues(new Uint8Array(KEY_BYTES)))}`

const isOrder = (value: unknown): value is Order => typeof recordOf(value)['key'] === 'string'

const requestOf = ({ path, body, upload }: Draft): string =>
  JSON.stringify([path, body, upload?.name, upload?.to])

/** Each order is an entry of its own, so two tabs cannot overwrite each other. */
export class KeptOrders {
  readonly #prefix: string

  /** `owner` names the node, the group and the user. */
  constructor(owner: readonly (string | number)[]) {
    this.#prefix = `order:${JSON.stringify(owner)}:`
  }

  all(): readonly Order[] {
    return storedNames(this.#prefix).flatMap((name) => readStored(name, isOrder) ?? [])
  }

  /** A user who enters an unsettled request again gets its key, and so cannot pay twice. */
  orderFor(draft: Draft): Order {
    const same = this.all().find((one) => requestOf(one) === requestOf(draft))
    return { key: newKey(), ...same, ...draft }
  }

  /** Returns `false` if the browser keeps nothing. */
  keep(order: Order): boolean {
    // A decision cannot count twice, and the list of operations shows whether it has arrived.
    if (order.decision !== undefined) return true
    const upload = order.upload && { ...order.upload, file: undefined }
    return store(this.#prefix + order.key, { ...order, upload })
  }

  drop({ key }: Order): void {
    forget(this.#prefix + key)
  }
}
