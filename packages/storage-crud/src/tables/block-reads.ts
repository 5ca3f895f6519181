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

  constructor(storage: Source, block: number) {
    this.#storage = storage
    this.#block = block
  }

  /** Throws `STORAGE_BLOCK_GAP` if the rows would contradict an earlier read. */
  select(table: string, key: ByteText): readonly StoredRow[] {
    const rows = this.#storage.select(table, key)
    const written = lastBlockOf(rows)
    if (written > this.#block)
      this.#advance(Math.max(written, this.#storage.committedBlock?.() ?? 0))
    this.#reads.set(`${table.length} ${table}${key}`, { table, key, rows })
    return rows
  }

  /** Finished tables already show the changes of their own block, so its commit contradicts no read. */
  include(block: number): void {
    this.#block = Math.max(this.#block, block)
  }

  #advance(latest: number): void {
    for (const { table, key, rows } of this.#reads.values()) {
      const present = this.#storage.select(table, key)
      if (lastBlockOf(present) <= this.#block || contentOf(present) === contentOf(rows)) continue
      throw new BlockGapError(
        latest + 1,
        this.#block + 1,
        `a commit after block ${this.#block} has changed rows that were read from the table ${table}, so this read would mix two blocks; read again in a new block`,
      )
    }
    this.#block = latest
  }
}

const lastBlockOf = (rows: readonly StoredRow[]): number =>
  rows.reduce((last, { blockNumber }) => Math.max(last, blockNumber), -1)

const contentOf = (rows: readonly StoredRow[]): string =>
  JSON.stringify(rows.filter((row) => !row.isRemoved).map(({ fields }) => sortedFields(fields)))
