/**
 * Reads rows from a snapshot.
 * @module
 */
import { type ByteText, compareText, concatBytes, isBcosError } from '@bcos-ts/common/internal'
import type { RowsOfKey, StoredRow, TableKey } from '@bcos-ts/protocol/ports'
import { CorruptStorageError } from '@bcos-ts/storage-crud'
import { decodeRows } from '@bcos-ts/storage-crud/driver'
import type { ScanPage } from '@bcos-ts/storage-crud/internal/server'
import {
  differOnlyInHash,
  headIdOf,
  HEADS_FROM,
  idsOfTable,
  isLong,
  isLongId,
  type KeyDocument,
  type Page,
  pageIdsOf,
  rowOfDocument,
  ROWS,
  shortIdOf,
  textOf,
} from './documents.ts'
import type { Snapshot } from './snapshot.ts'

export type Documents = ReadonlyMap<string, KeyDocument>

/** The longest ids then stay below the 16 MB of a command. */
const QUERY_IDS = 4000
const SCAN_KEYS = 2000
const TABLE_KEYS = 200
/** A page has 1 MB at most. */
const SCAN_PAGES = 32

export async function findDocuments(
  snapshot: Snapshot,
  ids: readonly string[],
  projection?: object,
): Promise<Documents> {
  const found = new Map<string, KeyDocument>()
  for (let at = 0; at < ids.length; at += QUERY_IDS) {
    const filter = { _id: { $in: ids.slice(at, at + QUERY_IDS) } }
    for (const one of await snapshot.find<KeyDocument>(ROWS, {
      filter,
      ...(projection && { projection }),
    })) {
      found.set(one._id, one)
    }
  }
  return found
}

/** In the same order. One round trip, and a second one for keys with pages. */
export async function readRows(
  snapshot: Snapshot,
  places: readonly TableKey[],
): Promise<RowsOfKey[]> {
  const ids = places.map(headIdOf)
  const heads = await findDocuments(snapshot, ids)
  const found = await rowsOfHeads(snapshot, [...heads.values()])
  return places.map(({ table, key }, index) => ({
    table,
    key,
    rows: found.get(ids[index] ?? '')?.rows ?? [],
  }))
}

/** The position is an id. */
export async function scanRows(
  snapshot: Snapshot,
  after: string = HEADS_FROM,
  without: readonly string[] = [],
): Promise<ScanPage<string>> {
  const [gap] = without
    .map(idsOfTable)
    .filter(({ to }) => to > after)
    .toSorted((a, b) => compareText(a.to, b.to))
  const found = await rowsInRange(
    snapshot,
    { $gt: after, ...(gap && { $lt: gap.from }) },
    SCAN_KEYS,
  )
  return { rows: [...found.values()], next: [...found.keys()].at(-1) ?? gap?.to }
}

export async function rowsOfTable(
  snapshot: Snapshot,
  table: string,
  from: ByteText,
): Promise<RowsOfKey[]> {
  const { from: firstId, to: $lt } = idsOfTable(table)
  const hasLongName = isLong({ table, key: '' })
  const found = new Map<string, RowsOfKey>()
  const inOrder = (ids: Iterable<string>): RowsOfKey[] =>
    Array.from(ids, (id) => found.get(id)!).toSorted((a, b) => compareText(a.key, b.key))
  let start: object = { $gte: hasLongName ? firstId : shortIdOf({ table, key: from }) }
  for (;;) {
    const page = await rowsInRange(snapshot, { ...start, $lt }, TABLE_KEYS)
    const last = [...page.keys()].at(-1)
    if (last === undefined) return inOrder(found.keys())
    for (const [id, one] of page) if (one.table === table && one.key >= from) found.set(id, one)
    // Ids that differ only in their hash have no order, so a page must not end among them.
    const complete = [...found.keys()].filter((id) => !differOnlyInHash(id, last))
    if (complete.length > 0 && !hasLongName) return inOrder(complete)
    start = { $gt: last }
  }
}

async function rowsInRange(
  snapshot: Snapshot,
  _id: object,
  limit: number,
): Promise<Map<string, RowsOfKey>> {
  const heads = await snapshot.find<KeyDocument>(ROWS, { filter: { _id }, sort: { _id: 1 }, limit })
  let pages = 0
  const end = heads.findIndex((head) => (pages += allPageIds(head).length) >= SCAN_PAGES)
  return rowsOfHeads(snapshot, end < 0 ? heads : heads.slice(0, end + 1))
}

export function allPageIds({ _id, pages = [] }: Pick<KeyDocument, '_id' | 'pages'>): string[] {
  return pages.flatMap((page) => pageIdsOf(_id, page))
}

/** By id, in the same order. */
async function rowsOfHeads(
  snapshot: Snapshot,
  heads: readonly KeyDocument[],
): Promise<Map<string, RowsOfKey>> {
  const documents = await findDocuments(snapshot, heads.flatMap(allPageIds))
  const rowsOfHead = (head: KeyDocument): RowsOfKey => {
    const rows =
      head.rows?.map((row) => rowOfDocument(row)) ??
      (head.pages ?? []).flatMap((page) =>
        rowsOfPage(head, page, { documents, database: snapshot.name }),
      )
    if (!isLongId(head._id)) return { table: textOf(head.table), key: textOf(head.key), rows }
    const names = rows[0]?.fields
    return { table: names?.get('table') ?? '', key: names?.get('key') ?? '', rows: rows.slice(1) }
  }
  const checked = (head: KeyDocument): RowsOfKey => {
    try {
      return rowsOfHead(head)
    } catch (error) {
      if (!(error instanceof TypeError) && !isBcosError(error, 'COMMON_INVALID_ARGUMENT'))
        throw error
      const what = `the document ${JSON.stringify(head._id)} has another form than a node writes`
      throw new CorruptStorageError(snapshot.name, what)
    }
  }
  return new Map(heads.map((head) => [head._id, checked(head)]))
}

/** Throws `STORAGE_CORRUPT` when one of its documents is missing. */
export function rowsOfPage(
  { _id, raisedTo = 0 }: KeyDocument,
  page: Page,
  { documents, database }: { readonly documents: Documents; readonly database: string },
): readonly StoredRow[] {
  const found = pageIdsOf(_id, page).map((id) => {
    const one = documents.get(id)
    if (one === undefined)
      throw new CorruptStorageError(database, `the document ${JSON.stringify(id)} is missing`)
    return one
  })
  return (
    found[0]?.rows?.map((row) => rowOfDocument(row, raisedTo)) ??
    decodeRows(concatBytes(...found.flatMap(({ piece }) => piece ?? [])), { raisedTo })
  )
}
