import { ByteSlab } from '@bcos-ts/common'
import {
  type HashText,
  type NodeId,
  type Transaction,
  TransactionStatus as Status,
} from '@bcos-ts/protocol'
import type { ImportResult, TxPool } from '@bcos-ts/protocol/ports'

/**
 * The pool's refusals that a later block can end, by registering the sender, paying it, or using an
 * earlier nonce.
 */
const STATE_REFUSALS: ReadonlySet<number> = new Set([
  Status.permissionDenied,
  Status.notEnoughCash,
  Status.notEnoughRemainGas,
  Status.invalidNonce,
])
const PEER_BYTES_MAX = 262_144
const BLOCKS_MAX = 3

export function mayBeEarly({ status, hazard }: ImportResult): boolean {
  return STATE_REFUSALS.has(status) && hazard === undefined
}

interface Early {
  readonly transaction: Transaction
  readonly from: NodeId
  blocks: number
}

/**
 * Keeps transactions of peers that the pool refused because of the state, and retries them for a few blocks. The peer
 * may be ahead of this node. A transaction that does not fit here comes back when a peer announces it again.
 */
export class EarlyTransactions {
  readonly #kept = new Map<HashText, Early>()
  readonly #bytesOf = new Map<NodeId, number>()
  readonly #memory = new ByteSlab()

  keep(transaction: Transaction, from: NodeId): void {
    const bytes = (this.#bytesOf.get(from) ?? 0) + transaction.raw.length
    if (bytes > PEER_BYTES_MAX || this.#kept.has(transaction.hashText)) return
    transaction.detach(this.#memory)
    transaction.dropSigner()
    this.#bytesOf.set(from, bytes)
    this.#kept.set(transaction.hashText, { transaction, from, blocks: 0 })
  }

  /** Offers the kept transactions to the pool again. Call this after each block. */
  offerTo(pool: Pick<TxPool, 'import'>): void {
    for (const [hash, early] of this.#kept) {
      const { transaction, from } = early
      if (mayBeEarly(pool.import(transaction, from)) && ++early.blocks < BLOCKS_MAX) continue
      this.#kept.delete(hash)
      this.#bytesOf.set(from, (this.#bytesOf.get(from) ?? 0) - transaction.raw.length)
    }
  }
}
