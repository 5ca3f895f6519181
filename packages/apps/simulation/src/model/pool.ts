import type { PbftHost } from '@bcos-ts/consensus'
import type { Block, HashText, NodeId, Transaction } from '@bcos-ts/protocol'
import type { ImportResult } from '@bcos-ts/protocol/ports'

type EnginePool = PbftHost['pool']

/** Pending transactions in order of arrival. Mined ones are refused. It trusts every proposal. */
export class ModelPool implements EnginePool {
  readonly #waiting = new Map<HashText, Transaction>()
  readonly #mined = new Set<HashText>()
  readonly #listeners = new Set<(transaction: Transaction, from: NodeId | undefined) => void>()

  /** `false` when it is known or mined. */
  add(transaction: Transaction): boolean {
    const { hashText } = transaction
    if (this.#mined.has(hashText) || this.#waiting.has(hashText)) return false
    this.#waiting.set(hashText, transaction)
    for (const listener of this.#listeners) listener(transaction, undefined)
    return true
  }

  import(transaction: Transaction): ImportResult {
    this.add(transaction)
    return { status: 0, reason: '' }
  }

  get(hash: HashText): Transaction | undefined {
    return this.#waiting.get(hash)
  }

  size(): number {
    return this.#waiting.size
  }

  fetch(limit: number, except: ReadonlySet<HashText>): readonly Transaction[] {
    return [...this.#waiting.values()].filter((one) => !except.has(one.hashText)).slice(0, limit)
  }

  onAdded(listener: (transaction: Transaction, from: NodeId | undefined) => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  readonly checkProposal = (): undefined => undefined
  readonly dropForWork = (): void => {}
  readonly hasCppMembers = (): boolean => false
  readonly disputedHazards = (): readonly [] => []

  removeMined(block: Block): void {
    for (const { hashText } of block.transactions) {
      this.#waiting.delete(hashText)
      this.#mined.add(hashText)
    }
  }
}
