import type { ByteText } from '@bcos-ts/common'
import type { RowsOfKey, StorageSnapshot, StoredRow } from '@bcos-ts/protocol/ports'
import { placeOf } from '../drivers/place.ts'
import type { DatabaseClient } from './database-client.ts'
import type { RowsPage } from './messages.ts'
import { unpackRows } from './packets.ts'

/** The state after the latest block, in a view of its own. Blocks this thread until the server has opened it. */
export function serverSnapshot(client: DatabaseClient): StorageSnapshot {
  const { id, block } = client.waitFor('openView')
  let fetched = new Map<string, readonly StoredRow[]>()
  const scanWithout = (tables: readonly string[]): AsyncIterable<RowsOfKey> =>
    rowsOfPages((after) => client.call('scanView', id, after, tables))
  return {
    committedBlock: () => (block < 0 ? undefined : block),
    select: (table, key) => {
      const known = fetched.get(placeOf(table, key))
      if (known !== undefined) return known
      const [found] = unpackRows(client.waitFor('readView', id, [{ table, key }]))
      return found?.rows ?? []
    },
    prefetch: (keys) => {
      const found = unpackRows(client.waitFor('readView', id, keys))
      fetched = new Map(Array.from(found, ({ table, key, rows }) => [placeOf(table, key), rows]))
    },
    scan: () => scanWithout([]),
    scanWithout,
    rowsOf: (table, from) => rowsOfTable(client, { table, from, view: id }),
    // A failure to close is ignored, because a thread that has ended has no views.
    close: () => client.call('closeView', id).catch(() => {}),
  }
}

export async function* rowsOfPages(
  pageAfter: (position: unknown) => Promise<RowsPage>,
): AsyncIterable<RowsOfKey> {
  let after: unknown
  do {
    const page = await pageAfter(after)
    yield* unpackRows(page.rows)
    after = page.next
  } while (after !== undefined)
}

interface TableStart {
  readonly table: string
  readonly from: ByteText
  /** The id of the view to read. Without one, each page shows the latest block. */
  readonly view?: number
}

export async function* rowsOfTable(
  client: DatabaseClient,
  { table, from, view }: TableStart,
): AsyncIterable<RowsOfKey> {
  for (let next = from; ;) {
    const page = await client.call('rowsOf', view, table, next)
    const last = page.keys.at(-1)
    if (last === undefined) return
    yield* unpackRows(page)
    next = `${last}\u0000`
  }
}
