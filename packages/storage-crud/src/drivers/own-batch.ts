import { packedOf } from '@bcos-ts/protocol/internal/cells'
import type { KeyWrite, StoredRow, WriteBatch } from '@bcos-ts/protocol/ports'
import { assertWrites } from '../tables/byte-text.ts'

/** A batch whose rows a storage can keep in memory, even if its caller uses their lists and maps again. */
export function ownBatch(batch: WriteBatch): WriteBatch {
  // A packed batch needs no copy: it comes from finished tables, which never change their rows. It is the only kind for which `packedOf`
  // returns the same object twice.
  const form = packedOf(batch)
  if (form === packedOf(batch)) return batch
  assertWrites(form.rows)
  return { ...batch, writes: form.rows.map(copyWrite) }
}

/**
 * Copies the rows of a write. A delta is not copied: it comes from finished tables, which never change their rows, and reading all its rows
 * is expensive.
 */
const copyWrite = (write: KeyWrite): KeyWrite =>
  write.delta === undefined ? { ...write, rows: write.rows.map(copyRow) } : write

export const copyRow = (row: StoredRow): StoredRow => ({ ...row, fields: new Map(row.fields) })
