import type { Transaction } from '@bcos-ts/protocol'
import type { JsonValue } from '@bcos-ts/protocol/json'

/** A transaction ends with its signature, so these last digits rarely repeat. */
const KEY_DIGITS = 12

/**
 * The transactions of a batch by their hexadecimal text. A `Map` would hash every digit of a text, which costs half as
 * much as the hash of the transaction.
 */
export class DecodedTransactions {
  readonly #byEnd = new Map<string, { readonly text: string; readonly transaction: Transaction }>()
  /** Texts that end like an earlier one. */
  readonly #byText = new Map<string, Transaction>()

  get(text: JsonValue): Transaction | undefined {
    if (typeof text !== 'string') return undefined
    const first = this.#byEnd.get(text.slice(-KEY_DIGITS))
    if (first === undefined) return undefined
    return first.text === text ? first.transaction : this.#byText.get(text)
  }

  add(text: string, transaction: Transaction): void {
    const end = text.slice(-KEY_DIGITS)
    if (this.#byEnd.has(end)) this.#byText.set(text, transaction)
    else this.#byEnd.set(end, { text, transaction })
  }
}
