import type { RowsOfKey, StorageSnapshot } from './ports/index.ts'

/** The rows of a view outside of some tables. A storage that cannot skip tables reads all of its rows. */
export function scanWithout(
  view: StorageSnapshot,
  tables: readonly string[],
  since?: number,
): AsyncIterable<RowsOfKey> {
  return view.scanWithout?.(tables, since) ?? filtered(view, tables)
}

async function* filtered(
  view: StorageSnapshot,
  tables: readonly string[],
): AsyncIterable<RowsOfKey> {
  for await (const one of view.scan()) if (!tables.includes(one.table)) yield one
}
