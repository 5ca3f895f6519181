import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { ExecutedBlock, HashedRows, StateTables } from '@bcos-ts/protocol/internal/ports'

/**
 * The written rows of recent blocks are kept for at most this many blocks, and this many
 * transactions in total.
 */
const BLOCKS_MAX = 64
const TRANSACTIONS_MAX = 4096

/** What is kept of an executed block. Its receipts and transactions are left out to save memory. */
interface Written {
  readonly tables: StateTables
  readonly transactions: number
}

/**
 * Keeps the writes of recent blocks in memory, for peers with another execution result. Peers request them immediately,
 * so they are not stored on disk.
 */
export class WrittenBlocks {
  readonly #blocks = new Map<number, Written>()
  #transactions = 0

  /** Remembers a committed block, and forgets the oldest ones beyond the limits. Rows are listed only when a peer requests them. */
  note({ block, tables }: ExecutedBlock): void {
    const { number: latest } = block.header
    if (tables.hashedRows === undefined) return
    this.#blocks.set(latest, { tables, transactions: block.transactions.length })
    this.#transactions += block.transactions.length
    for (const [number, { transactions }] of this.#blocks) {
      const isFull = this.#blocks.size > BLOCKS_MAX || this.#transactions > TRANSACTIONS_MAX
      if (number === latest || !isFull) break
      this.#blocks.delete(number)
      this.#transactions -= transactions
    }
  }

  /**
   * The rows that a recent block wrote, if still known. Omits the row that maps the block's number
   * to its hash, because the state root does not cover it.
   */
  rowsOf(number: number): readonly HashedRows[] | undefined {
    const tables = this.#blocks.get(number)?.tables.hashedRows?.()
    return tables?.filter(({ table }) => table !== SystemTableName.numberToHash)
  }
}
