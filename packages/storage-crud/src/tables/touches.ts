import type { ByteText } from '@bcos-ts/common'
import type { TouchedCell } from '@bcos-ts/protocol/internal/ports'

/** Cells and tables that a transaction accesses. */
export class Touches {
  /** Accessed tables, in order of their first access. */
  readonly opened: Set<string> = new Set()
  /** Tables with a permitted write. */
  readonly flagged: Set<string> = new Set()
  /** Whether the recorded cells describe all accesses. `false` after an operation that cells cannot describe. */
  isExact = true
  /** By table and key: whether the cell was written. */
  readonly #cells = new Map<string, Map<ByteText, boolean>>()

  read(table: string, key: ByteText): void {
    const keys = this.#keysOf(table)
    if (!keys.has(key)) keys.set(key, false)
  }

  write(table: string, key: ByteText): void {
    this.#keysOf(table).set(key, true)
  }

  /** Accessed keys of one table, with whether they were written. */
  keysOf(table: string): Iterable<readonly [key: ByteText, isWritten: boolean]> {
    return this.#cells.get(table) ?? []
  }

  cells(): readonly TouchedCell[] {
    const cells: TouchedCell[] = []
    for (const [table, keys] of this.#cells) {
      for (const [key, isWritten] of keys) cells.push({ table, key, isWritten })
    }
    return cells
  }

  #keysOf(table: string): Map<ByteText, boolean> {
    let keys = this.#cells.get(table)
    if (keys === undefined) {
      keys = new Map()
      this.#cells.set(table, keys)
    }
    return keys
  }
}
