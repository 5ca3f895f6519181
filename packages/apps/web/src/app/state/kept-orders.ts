/**
 * The confirmed orders whose outcome the user has not seen. They outlast a reload and a closed tab.
 * @module
 */
import { recordOf, toHex } from '@bcos-ts/common/internal'
import type { Draft, Order } from '../net/orders.ts'
import { forget, readStored, store, storedNames, useStored } from './storage.ts'

const KEY_BYTES = 16

/** A new idempotency key. */
export const newKey = (): string =>
  `page-${toHex(crypto.getRandomValues(new Uint8Array(KEY_BYTES)))}`

const isOrder = (value: unknown): value is Order => typeof recordOf(value)['key'] === 'string'

const requestOf = ({ path, body, upload }: Draft): string =>
  JSON.stringify([path, body, upload?.name, upload?.to])

/** The kept order, with the file that only the new draft has. */
export const enteredAgain = (kept: Order, { upload }: Draft): Order => ({
  ...kept,
  ...(upload && { upload }),
  isEnteredAgain: true,
})

/** The same request as a new order, which takes effect in addition. */
export const secondOf = ({ kind, terms, path, body, upload, confirmedMs }: Order): Order => ({
  kind,
  terms,
  path,
  ...(body && { body }),
  ...(upload && { upload }),
  key: newKey(),
  firstMs: confirmedMs,
})

/** The confirmed orders in the browser's storage. Each order is an entry of its own, so two tabs cannot overwrite each other. */
export class KeptOrders {
  readonly prefix: string

  /** `owner` names the node, the group and the user. */
  constructor(owner: readonly (string | number)[]) {
    this.prefix = `order:${JSON.stringify(owner)}:`
  }

  all(): readonly Order[] {
    return storedNames(this.prefix).flatMap((name) => readStored(name, isOrder) ?? [])
  }

  /** The newest other order with the same request. */
  twinOf(order: Order): Order | undefined {
    return this.all()
      .filter((one) => one.key !== order.key && requestOf(one) === requestOf(order))
      .filter(({ confirmedMs = 0 }) => confirmedMs > (order.firstMs ?? -1))
      .toSorted((a, b) => (a.confirmedMs ?? 0) - (b.confirmedMs ?? 0))
      .at(-1)
  }

  /**
   * Makes the order of a draft. A user who enters a request again before seeing its outcome gets the earlier idempotency key, and so cannot
   * pay twice.
   */
  orderFor(draft: Draft): Order {
    const order = { ...draft, key: newKey() }
    const twin = this.twinOf(order)
    return twin === undefined ? order : enteredAgain(twin, draft)
  }

  /** Stores an order. Returns `false` if the browser keeps nothing. */
  keep(order: Order): boolean {
    // A decision is not stored: it cannot count twice, and the list of operations shows whether it has arrived.
    if (order.decision !== undefined) return true
    const upload = order.upload && { ...order.upload, file: undefined }
    return store(this.prefix + order.key, { ...order, upload, isEnteredAgain: undefined })
  }

  /** Removes a stored order. It stays if another tab has confirmed it again since, because that attempt has its own outcome. */
  drop({ key, confirmedMs }: Order): void {
    const name = this.prefix + key
    if (readStored(name, isOrder)?.confirmedMs === confirmedMs) forget(name)
  }
}

/** The kept orders. The result follows the changes of all tabs. */
export function useOrdersOf(kept: KeptOrders): readonly Order[] {
  return useStored(kept.prefix, () => kept.all())
}
