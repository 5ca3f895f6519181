/**
 * Lists the keys of a table as a block sees them: those of the storage, merged with the block's own writes.
 * @module
 */
import { type ByteText, compareText } from '@bcos-ts/common/internal'
import type { RowsOfKey, TableStorage } from '@bcos-ts/protocol/ports'
import { rowsOf } from '../drivers/rows-of.ts'
import { UnorderedStorageError } from '../errors.ts'
import type { BlockReads } from './block-reads.ts'
import type { BlockTable } from './block-table.ts'
import { KeyMatcher } from './condition.ts'

/** The keys from `from` on, and below `to`. */
export interface ByteKeyRange {
  readonly from: ByteText
  readonly to: ByteText | undefined
}

/** The storage of a block, and its reads from that storage. */
export interface KeySource {
  readonly storage: TableStorage
  readonly reads: BlockReads
}

/** The keys that have rows, in ascending order of their bytes. Only keys that the block has used stay in memory. */
export async function* listKeys(
  table: BlockTable,
  range: ByteKeyRange,
  { storage, reads }: KeySource,
): AsyncGenerator<ByteText, void, undefined> {
  reads.stayAtOneBlock()
  const stored = rowsOf(storage, table.name, range.from)
  if (stored === undefined) throw new UnorderedStorageError()
  const isBelowEnd = (key: ByteText): boolean => range.to === undefined || key < range.to
  const isSelected = (key: ByteText): boolean => table.selectRows(key).length > 0
  const hasRows = ({ key, rows }: RowsOfKey): boolean => {
    if (table.cells.known.has(key) || reads.areNewer(rows)) return isSelected(key)
    const matcher = new KeyMatcher(table.keyField, key)
    return rows.some(({ isRemoved, fields }) => !isRemoved && matcher.matchesFields(fields))
  }
  // The inserted keys are sorted in descending order, so the lowest key is the last one.
  const inserted = [...table.newRows.keys()]
    .filter((key) => key >= range.from && isBelowEnd(key))
    .toSorted((a, b) => compareText(b, a))
  for await (const one of stored) {
    if (!isBelowEnd(one.key)) break
    for (let key; (key = inserted.at(-1)) !== undefined && key <= one.key; inserted.pop()) {
      if (key < one.key && isSelected(key)) yield key
    }
    if (hasRows(one)) yield one.key
  }
  for (const key of inserted.toReversed()) if (isSelected(key)) yield key
}
