/**
 * Traces the rows that a transaction changes in the tables of applications.
 * @module
 */
import { type ByteText, textToUtf8 } from '@bcos-ts/common'
import { isUserTable } from '@bcos-ts/protocol/internal'
import type { TracedRow, TrackedTables } from '@bcos-ts/protocol/internal/ports'
import type { TraceBudget } from './trace-text.ts'

type Fields = ReadonlyMap<string, ByteText>

/**
 * A row that the block has written, with its committed and its current fields. Either is `undefined` if the row does
 * not exist then.
 */
interface Written {
  readonly table: string
  readonly key: ByteText
  readonly row: number
  readonly committed: Fields | undefined
  readonly fields: Fields | undefined
}

/**
 * Call this before a transaction, and call the returned function afterwards to get the rows that it changed. The states
 * before and after are compared, because contracts can edit rows directly.
 */
export function watchRows(tables: TrackedTables, budget: TraceBudget): () => readonly TracedRow[] {
  const earlier = writtenRows(tables)
  return () =>
    [...writtenRows(tables)].flatMap(([name, { table, key, row, committed, fields }]) => {
      const old = earlier.has(name) ? earlier.get(name)?.fields : committed
      if (isSame(old, fields)) return []
      const [before, after] = [textsOf(old, budget), textsOf(fields, budget)]
      const shown = textToUtf8(table.replace(/^(?:u_|_user_)/, ''))
      return [{ table: shown, key: textToUtf8(key), row, before, after }]
    })
}

function writtenRows(tables: TrackedTables): ReadonlyMap<string, Written> {
  const written = new Map<string, Written>()
  for (const { name: table, rows } of tables.changes()) {
    if (!isUserTable(table)) continue
    const added = new Map<ByteText, number>()
    for (const { key, id, fields, isRemoved, isDiscarded } of rows) {
      if (isDiscarded) continue
      const stored = tables.committedRows(table, key)
      const count = added.get(key) ?? 0
      if (id === 0) added.set(key, count + 1)
      const row = id === 0 ? stored.length + count : stored.findIndex((one) => one.id === id)
      const committed = stored[row]?.isRemoved === false ? stored[row].fields : undefined
      const one = { table, key, row, committed, fields: isRemoved ? undefined : fields }
      written.set(JSON.stringify([table, key, row]), one)
    }
  }
  return written
}

function isSame(a: Fields | undefined, b: Fields | undefined): boolean {
  if (a === undefined || b === undefined) return a === b
  return a.size === b.size && [...a].every(([name, value]) => b.get(name) === value)
}

function textsOf(fields: Fields | undefined, budget: TraceBudget): TracedRow['before'] {
  if (fields === undefined) return null
  for (const value of fields.values()) budget.spend(value.length)
  return Object.fromEntries(
    [...fields].map(([name, value]) => [textToUtf8(name), textToUtf8(value)]),
  )
}
