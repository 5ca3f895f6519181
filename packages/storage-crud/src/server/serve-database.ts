/**
 * The thread that owns the connections to a database.
 * @module
 */
import { isBcosError, plainErrorOf, type WorkerChannel } from '@bcos-ts/common/internal'
import { type Served, serveThread } from '@bcos-ts/common/internal/threads'
import { writesOfCells } from '@bcos-ts/protocol/internal/cells'
import type { KeyWrite } from '@bcos-ts/protocol/ports'
import { DatabaseBehindError } from './errors.ts'
import { withIndexId } from './index-ids.ts'
import type {
  BatchPacket,
  DatabaseOwner,
  DatabaseThread,
  ThreadData,
  ViewCalls,
} from './messages.ts'
import { unpackRows } from './packets.ts'
import { packRead, serveViews } from './serve-views.ts'
import {
  BEAT_MS,
  type DatabaseEvents,
  type ServerDatabase,
  type ServerDatabaseView,
  type ServerWrite,
} from './server-database.ts'

/** Time for which the opening of a snapshot is repeated. */
const VIEW_START_MS = 3000

/** How a package opens its kind of database. */
export interface DatabaseDriver<TSystem extends string> {
  database(data: ThreadData<TSystem>, events: DatabaseEvents): Promise<ServerDatabase>
  view(data: ThreadData<TSystem>): Promise<ServerDatabaseView>
}

function serveView(
  view: ServerDatabaseView,
  { isReadable }: ThreadData,
): Served<Pick<DatabaseThread, 'open' | 'read'>> {
  return {
    open: async () => {
      const head = await view.refresh()
      Atomics.store(isReadable, 0, 1)
      return head
    },
    read: async (places) => packRead(await view.read(places)),
    close: () => view.close(),
  }
}

function writesOf({ blockNumber, rows, deltas, cells }: BatchPacket): ServerWrite[] {
  const all: KeyWrite[] = [...unpackRows(rows), ...(cells ? writesOfCells(cells, blockNumber) : [])]
  return all.map((write, index) => Object.assign(write, { isRaised: deltas.get(index) }))
}

function serveWriter(
  database: ServerDatabase,
  data: ThreadData,
  owner: WorkerChannel<DatabaseOwner>,
): Served<Omit<DatabaseThread, keyof ViewCalls>> {
  let behindMs = 0
  let timer: NodeJS.Timeout | undefined
  const beat = async (): Promise<void> => {
    try {
      await database.beat()
      behindMs = 0
    } catch (error) {
      // A server that stays behind is reported from here, because a node that cannot read rows may never try the write that would report
      // it.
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
    read: async (places) => packRead(await database.read(places)),
    commit: (batch) => database.commit(batch.blockNumber, writesOf(batch)),
    settle: () => database.settle(),
    scan: async (after) => {
      const { rows, next } = await database.scan(after)
      return { rows: packRead(rows), next }
    },
    rewrite: (rows) => database.rewrite(Array.from(unpackRows(rows), withIndexId)),
    beginLoad: () => database.beginLoad(),
    endLoad: (blockNumber) => database.endLoad(blockNumber),
    writeRecord: (name, bytes) => database.writeRecord(name, bytes),
    readRecord: (name) => database.readRecord(name),
    close: async () => {
      await database.close()
      clearTimeout(timer)
    },
  }
}

/** Serves a database to the thread of the node. This is the whole program of the database thread. */
export function serveDatabase<TSystem extends string>(
  driver: DatabaseDriver<TSystem>,
): Promise<void> {
  return serveThread<ThreadData<TSystem>, DatabaseOwner>(async (data, owner) => {
    const events: DatabaseEvents = {
      log: (level, message, fields = {}) => owner.send('log', level, message, fields),
      onReadable: (isReadable) => void Atomics.store(data.isReadable, 0, isReadable ? 1 : 0),
    }
    const served =
      data.isView === true
        ? serveView(await driver.view(data), data)
        : serveWriter(await driver.database(data, events), data, owner)
    const views = serveViews(() =>
      driver.view({ ...data, isView: true, startTimeoutMs: VIEW_START_MS, retryMs: 0 }),
    )
    const close = async (): Promise<void> => {
      await Promise.allSettled([served.close?.(), views.close()])
    }
    return { ...served, ...views, close }
  })
}
