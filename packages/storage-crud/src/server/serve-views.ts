/**
 * The views of a thread with connections: one for each open snapshot, and one for all listings of tables.
 * @module
 */
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { StorageNotOpenError } from '../errors.ts'
import { withoutIndexId } from './index-ids.ts'
import type { ViewCalls } from './messages.ts'
import { packRows, type RowsPacket } from './packets.ts'
import type { ServerDatabaseView } from './server-database.ts'

/** How long the view for listings stays open while idle. A server keeps old versions of rows as long as a view is open. */
const IDLE_MS = 1000
/** How long the connection of a closed view waits for the next one. */
const SPARE_MS = 10_000

/** Packs the rows that were read from a server, for the thread of the node. */
export const packRead = (rows: readonly RowsOfKey[]): RowsPacket =>
  packRows(rows.map(withoutIndexId))

export function serveViews(
  open: () => Promise<ServerDatabaseView>,
): ViewCalls & { close(): Promise<void> } {
  const views = new Map<number, ServerDatabaseView>()
  const listing = new Listing(open)
  const spare = new SpareView()
  let last = 0
  const viewOf = (id: number): ServerDatabaseView => {
    const view = views.get(id)
    if (view === undefined) throw new StorageNotOpenError('snapshot')
    return view
  }
  const closeView = async (id: number): Promise<void> => {
    const view = views.get(id)
    views.delete(id)
    await view?.close()
  }
  return {
    openView: async () => {
      const id = (last += 1)
      views.set(id, (await spare.take()) ?? (await open()))
      try {
        return { id, block: (await viewOf(id).refresh()).block }
      } catch (error) {
        await closeView(id)
        throw error
      }
    },
    readView: async (id, places) => packRead(await viewOf(id).read(places)),
    scanView: async (id, after, without) => {
      const { rows, next } = await viewOf(id).scan(after, without)
      return { rows: packRead(rows.filter(({ table }) => !without.includes(table))), next }
    },
    rowsOf: async (id, table, from) =>
      packRead(await (id === undefined ? listing : viewOf(id)).rowsOf(table, from)),
    closeView: async (id) => {
      const view = views.get(id)
      views.delete(id)
      if (view !== undefined) await spare.keep(view)
    },
    close: async () => {
      await Promise.all([listing.close(), spare.close(), ...Array.from(views.keys(), closeView)])
    },
  }
}

/**
 * Keeps the connection of a closed view for the next view. A thread for calls opens a view for each call, and a new connection costs more
 * than most calls.
 */
class SpareView {
  #view: Promise<ServerDatabaseView | undefined> | undefined
  #idle: NodeJS.Timeout | undefined

  async keep(view: ServerDatabaseView): Promise<void> {
    if (view.release === undefined || this.#view !== undefined) return view.close()
    const discard = async (): Promise<undefined> => {
      await view.close().catch(() => {})
    }
    this.#view = view.release().then(() => view, discard)
    this.#idle = setTimeout(() => void this.close().catch(() => {}), SPARE_MS)
    await this.#view
  }

  async take(): Promise<ServerDatabaseView | undefined> {
    const view = this.#view
    this.#view = undefined
    clearTimeout(this.#idle)
    return view
  }

  async close(): Promise<void> {
    await (await this.take())?.close()
  }
}

/** Lists the keys of tables. Any client can ask for a listing, so all listings take turns on one connection. */
class Listing {
  readonly #open: () => Promise<ServerDatabaseView>
  #view: ServerDatabaseView | undefined
  #turn: Promise<unknown> = Promise.resolve()
  #idle: NodeJS.Timeout | undefined

  constructor(open: () => Promise<ServerDatabaseView>) {
    this.#open = open
  }

  rowsOf(table: string, from: string): Promise<readonly RowsOfKey[]> {
    const rows = this.#turn.then(async () => {
      clearTimeout(this.#idle)
      try {
        const view = (this.#view ??= await this.#open())
        await view.refresh()
        return await view.rowsOf(table, from)
      } finally {
        this.#idle = setTimeout(() => void this.close().catch(() => {}), IDLE_MS)
      }
    })
    this.#turn = rows.catch(() => {})
    return rows
  }

  async close(): Promise<void> {
    const view = this.#view
    this.#view = undefined
    await view?.close()
  }
}
