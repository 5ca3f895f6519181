import { type ByteText, compareText, textToUtf8 } from '@bcos-ts/common'
import type { ChangedRow, StoredRow } from '@bcos-ts/protocol/ports'

/** The rows of a key of an application's table at two times. */
export interface RowsOverTime {
  readonly table: string
  readonly key: ByteText
  readonly before: readonly StoredRow[]
  readonly after: readonly StoredRow[]
}

/** The rows that contracts see differently. A row keeps its position, also when it is removed. */
export function changedRows({ table, key, before, after }: RowsOverTime): readonly ChangedRow[] {
  const place = { table: textToUtf8(table.replace(/^(?:u_|_user_)/, '')), key: textToUtf8(key) }
  const changes: ChangedRow[] = []
  for (let row = 0; row < Math.max(before.length, after.length); row++) {
    const [old, now] = [fieldsOf(before[row]), fieldsOf(after[row])]
    if (old === now || (old?.size === now?.size && isContained(old, now))) continue
    changes.push({ ...place, row, before: textsOf(old), after: textsOf(now) })
  }
  return changes
}

type Fields = StoredRow['fields'] | undefined

const fieldsOf = (row: StoredRow | undefined): Fields =>
  row?.isRemoved === false ? row.fields : undefined

function isContained(some: Fields, others: Fields): boolean {
  for (const [name, value] of some ?? []) if (others?.get(name) !== value) return false
  return true
}

/** Sorted by name, because storage engines return fields in different orders. */
function textsOf(fields: Fields): ChangedRow['after'] {
  if (fields === undefined) return null
  const sorted = [...fields].toSorted(([a], [b]) => compareText(a, b))
  return Object.fromEntries(sorted.map(([name, value]) => [textToUtf8(name), textToUtf8(value)]))
}
