/**
 * The thread that owns the connections to MongoDB.
 * @module
 */
import { serveDatabase } from '@bcos-ts/storage-crud/internal/server'
import { createConnection } from './connection.ts'
import { MongoDatabase } from './database.ts'
import { MongoView } from './view.ts'

await serveDatabase({
  database: async (data, events) =>
    new MongoDatabase(await createConnection(data.address), data, events),
  view: async (data) => new MongoView(await createConnection(data.address), data),
})
