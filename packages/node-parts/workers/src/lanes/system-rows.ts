import { LruMap } from '@bcos-ts/common/internal'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { StorageSnapshot, StoredRow } from '@bcos-ts/protocol/ports'

type Rows = Pick<StorageSnapshot, 'select'>

/** Native contracts read a setting in each call, and each batch opens its tables again. */
const CACHED_TABLES: ReadonlySet<string> = new Set([
  SystemTableName.config,
  SystemTableName.tables,
  SystemTableName.tableAccess,
])
const KEYS_MAX = 1024

/** Reads settings, definitions of tables and access lists from a view only once. The shared row cache does not have them all. */
export function withCachedSystemRows(view: Rows): Rows {
  const cached = new LruMap<string, readonly StoredRow[]>(KEYS_MAX)
  return {
    select(table, key) {
      if (!CACHED_TABLES.has(table)) return view.select(table, key)
      const place = `${table}/${key}`
      let rows = cached.get(place)
      if (rows === undefined) cached.set(place, (rows = view.select(table, key)))
      return rows
    },
  }
}
