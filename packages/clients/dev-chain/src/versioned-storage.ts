import { type ByteText, compareText } from '@bcos-ts/common/internal'
import type { RowsOfKey, StoredRow, TableStorage, WriteBatch } from '@bcos-ts/protocol/ports'

interface Version {
  readonly block: number
  readonly rows: readonly StoredRow[]
}

/** A state to which the storage can return. */
export interface StorageMark {
  readonly writes: number
  readonly block: number | undefined
}

/** Tables in memory that keep every version of each key. A mark costs nothing, and a return only what was written since. */
export class VersionedStorage implements TableStorage {
  readonly #tables = new Map<string, Map<ByteText, Version[]>>()
  /** The versions of each written key, in the order of the writes. */
  readonly #journal: Version[][] = []
  #block: number | undefined

  start(): void {}

  stop(): void {}

  select(table: string, key: ByteText): readonly StoredRow[] {
    return this.#tables.get(table)?.get(key)?.at(-1)?.rows ?? []
  }

  /** The rows after a block. */
  at(block: number): Pick<TableStorage, 'select'> {
    return {
      select: (table, key) => {
        const versions = this.#tables.get(table)?.get(key)
        return versions?.findLast((one) => one.block <= block)?.rows ?? []
      },
    }
  }

  /** Also takes further batches of the latest block. */
  async commit({ blockNumber: block, writes }: WriteBatch): Promise<void> {
    for (const { table, key, rows } of writes) {
      const keys = this.#tables.get(table) ?? new Map<ByteText, Version[]>()
      const versions = keys.get(key) ?? []
      versions.push({ block, rows })
      this.#tables.set(table, keys.set(key, versions))
      this.#journal.push(versions)
    }
    this.#block = block
  }

  committedBlock(): number | undefined {
    return this.#block
  }

  mark(): StorageMark {
    return { writes: this.#journal.length, block: this.#block }
  }

  returnTo({ writes, block }: StorageMark): void {
    for (const versions of this.#journal.splice(writes)) versions.pop()
    this.#block = block
  }

  async *rowsOf(table: string, from: ByteText): AsyncIterable<RowsOfKey> {
    const keys = [...(this.#tables.get(table)?.keys() ?? [])].toSorted(compareText)
    for (const key of keys) {
      const rows = this.select(table, key)
      if (key >= from && rows.length > 0) yield { table, key, rows }
    }
  }

  async *scan(): AsyncIterable<RowsOfKey> {
    for (const table of this.#tables.keys()) yield* this.rowsOf(table, '')
  }
}
