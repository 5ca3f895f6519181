import type { ByteText } from '@bcos-ts/common'
import type { RowsOfKey, StoredRow, TableStorage } from '@bcos-ts/protocol/ports'
import { BlockGapError } from '../errors.ts'
import { sortedFields } from './row.ts'

type Source = Pick<TableStorage, 'select'> & Partial<Pick<TableStorage, 'committedBlock'>>

/**
 * Keeps all reads of a program within the state of one block, although the storage has only the latest rows. A row names
 * the block that last wrote it, so a read of an older row is always right. A read of a newer row is right if nothing
 * that was read before has changed: then all answers are those of the latest block.
 */
export class BlockReads {
  readonly #storage: Source
  readonly #reads = new Map<string, RowsOfKey>()
  /** The block whose state the reads show. */
  #block: number
  /** Whether keys were listed. A list cannot be checked against a later block. */
  #hasListed = false

  constructor(storage: Source, block: number) {
    this.#storage = storage
    this.#block = block
  }

  /** Reads the rows of a key. Throws `STORAGE_BLOCK_GAP` if they would contradict an earlier read. */
  select(table: string, key: ByteText): readonly StoredRow[] {
    const rows = this.#storage.select(table, key)
    const written = lastBlockOf(rows)
    if (written > this.#block)
      this.#advance(Math.max(written, this.#storage.committedBlock?.() ?? 0))
    this.#reads.set(`${table.length} ${table}${key}`, { table, key, rows })
    return rows
  }

  /** Lets the reads include the block of these tables. Finished tables already show its changes, so its commit contradicts no read. */
  include(block: number): void {
    this.#block = Math.max(this.#block, block)
  }

  /** Whether a commit after the block that the reads show has written these rows. */
  areNewer(rows: readonly StoredRow[]): boolean {
    return lastBlockOf(rows) > this.#block
  }

  /** Before a listing: moves to the latest block if the earlier reads allow that, and to no other afterwards. */
  stayAtOneBlock(): void {
    const latest = this.#storage.committedBlock?.() ?? -1
    if (latest > this.#block && this.#obstacle() === undefined) this.#block = latest
    this.#hasListed = true
  }

  #advance(latest: number): void {
    const obstacle = this.#obstacle()
    if (obstacle !== undefined) {
      throw new BlockGapError(
        latest + 1,
        this.#block + 1,
        `a commit after block ${this.#block} ${obstacle}, so this read would mix two blocks; read again in a new block`,
      )
    }
    this.#block = latest
  }

  /** Why the reads so far may not be those of the latest block. */
  #obstacle(): string | undefined {
    if (this.#hasListed) return 'may have changed the keys that were listed'
    for (const { table, key, rows } of this.#reads.values()) {
      const present = this.#storage.select(table, key)
      if (this.areNewer(present) && contentOf(present) !== contentOf(rows))
        return `has changed rows that were read from the table ${table}`
    }
    return undefined
  }
}

const lastBlockOf = (rows: readonly StoredRow[]): number =>
  rows.reduce((last, { blockNumber }) => Math.max(last, blockNumber), -1)

const contentOf = (rows: readonly StoredRow[]): string =>
  JSON.stringify(rows.filter((row) => !row.isRemoved).map(({ fields }) => sortedFields(fields)))
