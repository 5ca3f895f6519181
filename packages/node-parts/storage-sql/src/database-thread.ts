/**
 * The thread that owns the connections to a database.
 * @module
 */
import { serveDatabase } from '@bcos-ts/storage-crud/internal/server'
import { DatabaseView } from './database-view.ts'
import { Database } from './database.ts'
import type { DatabaseSystem } from './dialect.ts'
import { loadDialect } from './load-dialect.ts'

await serveDatabase<DatabaseSystem>({
  database: async (data, events) =>
    new Database(data, await loadDialect(data.system, data.address), events),
  view: async (data) => new DatabaseView(data, await loadDialect(data.system, data.address)),
})
