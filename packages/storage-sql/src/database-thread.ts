/**
 * The thread that owns the connections to a database.
 * @module
 */
import { isBcosError, plainErrorOf, type WorkerChannel } from '@bcos-ts/common'
import { type Served, serveThread } from '@bcos-ts/common/threads'
import { DatabaseView } from './database-view.ts'
import { Database } from './database.ts'
import { DatabaseBehindError } from './errors.ts'
import { BEAT_MS } from './lease.ts'
import { loadDialect } from './load-dialect.ts'
import type { DatabaseOwner, DatabaseThread, ThreadData } from './messages.ts'
import { packRows } from './packets.ts'

function serveView(view: DatabaseView): Served<Pick<DatabaseThread, 'open' | 'read'>> {
  return {
    open: () => view.refresh(),
    read: async (places) => packRows(await view.read(places)),
    close: () => view.close(),
  }
}

function serveDatabase(
  database: Database,
  data: ThreadData,
  owner: WorkerChannel<DatabaseOwner>,
): Served<DatabaseThread> {
  let behindMs = 0
  let timer: NodeJS.Timeout | undefined
  const beat = async (): Promise<void> => {
    try {
      await database.beat()
      behindMs = 0
    } catch (error) {
      // Without rows to read, the node may never try a write that would fail.
      if (error instanceof DatabaseBehindError) behindMs += BEAT_MS
      if (isBcosError(error, 'STORAGE_LEASE_LOST') || behindMs > data.retryMs) {
        owner.send('lost', plainErrorOf(error))
        return
      }
    }
    timer?.refresh()
  }
  return {
    open: async () => {
      const head = await database.open()
      timer = setTimeout(() => void beat(), BEAT_MS)
      return head
    },
    read: async (places) => packRows(await database.read(places)),
    commit: async (batch) => ({
      block: batch.blockNumber,
      oddTables: await database.commit(batch),
    }),
    settle: () => database.settle(),
    scan: async (after) => {
      const { rows, next } = await database.scan(after)
      return { rows: packRows(rows), next }
    },
    writeRecord: (name, bytes) => database.writeRecord({ name, bytes }),
    readRecord: (name) => database.readRecord(name),
    close: async () => {
      await database.close()
      clearTimeout(timer)
    },
  }
}

await serveThread<ThreadData, DatabaseOwner>(async (data, owner) => {
  const dialect = await loadDialect(data.system, data.address)
  if (data.isView === true) return serveView(new DatabaseView(data, dialect))
  const database = new Database(data, dialect, {
    log: (level, message, fields = {}) => owner.send('log', level, message, fields),
    onReadable: (isReadable) => void Atomics.store(data.isReadable, 0, isReadable ? 1 : 0),
  })
  return serveDatabase(database, data, owner)
})
