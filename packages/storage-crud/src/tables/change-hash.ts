/**
 * The bytes behind the change hash: the net changes of a block, in a form that no other changes have. The README of this
 * package defines it. It contains no ids, because a row that a block inserts and removes uses one up.
 * @module
 */
import { type ByteText, compareText, textToBytes } from '@bcos-ts/common/internal'
import type { BlockTable } from './block-table.ts'
import { Row } from './row.ts'
import { survivingNewRows } from './state-hash.ts'

const FORMAT = 'bcos-ts changes 1'

const item = (text: ByteText): ByteText => `${text.length}:${text}`

const encodeRow = (row: Row): ByteText => item(row.fields().flat().map(item).join(''))

/** One record for each updated, removed or inserted row, by table and key. */
export function encodeChanges(tables: Iterable<BlockTable>): Uint8Array {
  const records = [item(FORMAT)]
  const hashed = [...tables].filter(({ isHashed }) => isHashed)
  for (const table of hashed.toSorted((a, b) => compareText(a.name, b.name))) {
    const changes = changesOf(table).toSorted(([a], [b]) => compareText(a, b))
    for (const [key, change] of changes) records.push(item(table.name), item(key), change)
  }
  return textToBytes(records.join(''))
}

/** The changes of a table by key. Those of one key are in the order of its rows. */
function changesOf(table: BlockTable): (readonly [key: ByteText, change: ByteText])[] {
  table.cells.allAsRows()
  const changes: (readonly [ByteText, ByteText])[] = []
  for (const key of new Set(Array.from(table.dirtyRows.values(), ({ cell = '' }) => cell))) {
    const committed = table.committed(key).filter(({ isRemoved }) => !isRemoved)
    for (const [position, stored] of committed.entries()) {
      const row = table.changedRow(stored.id)
      if (row === undefined) continue
      const [before, after] = [encodeRow(Row.of(stored)), encodeRow(row)]
      const which = item(String(position)) + before
      if (row.isRemoved) changes.push([key, `R${which}`])
      else if (after !== before) changes.push([key, `U${which}${after}`])
    }
  }
  for (const row of survivingNewRows(table))
    if (!row.isRemoved) changes.push([row.get(table.keyField) ?? '', `I${encodeRow(row)}`])
  return changes
}
