/**
 * The thread that owns the connections to a database.
 * @module
 */
import { isBcosError, plainErrorOf, type WorkerChannel } from '@bcos-ts/common'
import { type Served, serveThread } from '@bcos-ts/common/threads'
import { DatabaseBehindError } from './errors.ts'
import type { DatabaseOwner, DatabaseThread, ThreadData } from './messages.ts'
import { packRows, unpackRows } from './packets.ts'
import {
  BEAT_MS,
  type DatabaseEvents,
  type ServerDatabase,
  type ServerDatabaseView,
} from './server-database.ts'

/** How a package opens its kind of database. */
export interface DatabaseDriver<TSystem extends string> {
  database(data: ThreadData<TSystem>, events: DatabaseEvents): Promise<ServerDatabase>
  view(data: ThreadData<TSystem>): Promise<ServerDatabaseView>
}

function serveView(view: ServerDatabaseView): Served<Pick<DatabaseThread, 'open' | 'read'>> {
  return {
    open: () => view.refresh(),
    read: async (places) => packRows(await view.read(places)),
    close: () => view.close(),
  }
}

function serveWriter(
  database: ServerDatabase,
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
    commit: ({ blockNumber, rows, deltas }) =>
      database.commit(
        blockNumber,
        Array.from(unpackRows(rows), (write, index) => ({ ...write, isRaised: deltas.get(index) })),
      ),
    settle: () => database.settle(),
    scan: async (after) => {
      const { rows, next } = await database.scan!(after)
      return { rows: packRows(rows), next }
    },
    writeRecord: (name, bytes) => database.writeRecord(name, bytes),
    readRecord: (name) => database.readRecord(name),
    close: async () => {
      await database.close()
      clearTimeout(timer)
    },
  }
}

/** The whole program of the thread. */
export function serveDatabase<TSystem extends string>(
  driver: DatabaseDriver<TSystem>,
): Promise<void> {
  return serveThread<ThreadData<TSystem>, DatabaseOwner>(async (data, owner) => {
    if (data.isView === true) return serveView(await driver.view(data))
    const database = await driver.database(data, {
      log: (level, message, fields = {}) => owner.send('log', level, message, fields),
      onReadable: (isReadable) => void Atomics.store(data.isReadable, 0, isReadable ? 1 : 0),
    })
    return serveWriter(database, data, owner)
  })
}
