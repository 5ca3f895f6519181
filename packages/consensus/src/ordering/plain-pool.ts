import type { HashText, NodeId, Transaction } from '@bcos-ts/protocol'
import { costOf, isBundle, MEMBER_BYTES_MAX, OVERHEAD_BYTES, VALUE_BYTES_MAX } from './bundle.ts'

/** The plain values that wait for a batch, and the hashes of the ordered ones. */
export class PlainPool {
  readonly #isValid: (value: Uint8Array) => boolean
  readonly #waiting = new Map<HashText, { transaction: Transaction; from: NodeId }>()
  readonly #bytesOfMember = new Map<NodeId, number>()
  readonly #ordered = new Set<HashText>()

  constructor(isValid: (value: Uint8Array) => boolean) {
    this.#isValid = isValid
  }

  get size(): number {
    return this.#waiting.size
  }

  add(transaction: Transaction, from: NodeId): boolean {
    const bytes = (this.#bytesOfMember.get(from) ?? 0) + costOf(transaction.data)
    if (bytes > MEMBER_BYTES_MAX || this.#waiting.has(transaction.hashText)) return false
    if (!this.mayOrder(transaction)) return false
    this.#bytesOfMember.set(from, bytes)
    this.#waiting.set(transaction.hashText, { transaction, from })
    return true
  }

  markOrdered(hash: HashText): void {
    this.#ordered.add(hash)
    const { transaction, from = '' } = this.#waiting.get(hash) ?? {}
    if (transaction === undefined) return
    this.#waiting.delete(hash)
    this.#bytesOfMember.set(from, (this.#bytesOfMember.get(from) ?? 0) - costOf(transaction.data))
  }

  get(hash: HashText): Transaction | undefined {
    return this.#waiting.get(hash)?.transaction
  }

  knows(hash: HashText): boolean {
    return this.#waiting.has(hash) || this.#ordered.has(hash)
  }

  *waiting(): Iterable<Transaction> {
    for (const { transaction } of this.#waiting.values()) yield transaction
  }

  mayOrder(transaction: Transaction): boolean {
    const { hashText, raw, data } = transaction
    const isSmall = data.length <= VALUE_BYTES_MAX && raw.length <= data.length + OVERHEAD_BYTES
    return isSmall && !isBundle(transaction) && !this.#ordered.has(hashText) && this.#isValid(data)
  }
}
