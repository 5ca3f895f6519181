/**
 * Turns the writes of a block into changes of documents. Every document is changed once at most, so their order is
 * free.
 * @module
 */
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import { RowEncoder } from '@bcos-ts/storage-crud/driver'
import type { ServerWrite } from '@bcos-ts/storage-crud/internal/server'
import {
  bytesOfRow,
  documentOfRow,
  headIdOf,
  isLong,
  type KeyDocument,
  labelOf,
  type Page,
  pageIdsOf,
  rowOfDocument,
} from './documents.ts'
import { allPageIds, type Documents, findDocuments, rowsOfPage } from './read-rows.ts'
import type { Snapshot } from './snapshot.ts'

/** A block that changes a key with many rows writes about this much of it. */
const PAGE_BYTES = 65_536
/** A larger row is stored in pieces of this size. */
const PIECE_BYTES = 1_048_576
/**
 * A portion fits into one document of the journal, and into the smallest cache of a server. Each change keeps a whole
 * page of the server dirty until its transaction ends, and a server whose cache is a fifth dirty stalls.
 */
const PORTION_BYTES = 4 * 1_048_576
export const PORTION_CHANGES = 1000

export interface Portion {
  readonly inserted: KeyDocument[]
  readonly replaced: KeyDocument[]
  readonly deleted: string[]
}

/** `snapshot` must show the present rows. Keys for which `isNew` holds are inserted without a read. */
export async function planWrites(
  snapshot: Snapshot,
  blockNumber: number,
  writes: readonly ServerWrite[],
  isNew: (write: ServerWrite) => boolean = () => false,
): Promise<readonly Portion[]> {
  const byId = new Map(writes.map((write) => [headIdOf(write), write]))
  const idsOf = (isWanted: (write: ServerWrite) => boolean): string[] =>
    [...byId.keys()].filter((id) => isWanted(byId.get(id)!))
  const [replaced, changed] = await Promise.all([
    findDocuments(
      snapshot,
      idsOf((write) => write.isRaised === undefined && !hadOneDocument(write) && !isNew(write)),
      { pages: 1 },
    ),
    findDocuments(
      snapshot,
      idsOf((write) => write.isRaised !== undefined),
    ),
  ])
  const touched = new Map(
    [...changed].map(([id, head]) => [id, byPage(head, byId.get(id)?.rows ?? [])]),
  )
  const pageIds = [...touched].flatMap(([id, pages]) =>
    [...pages.keys()].flatMap((page) => pageIdsOf(id, page)),
  )
  const source = { documents: await findDocuments(snapshot, pageIds), database: snapshot.name }
  const plan = new Plan(blockNumber, source)
  for (const [id, write] of byId) {
    const head = changed.get(id)
    if (head?.pages !== undefined) plan.changePages(head, write, touched.get(id) ?? new Map())
    else if (head === undefined)
      plan.replace(id, hadOneDocument(write) ? { _id: id } : replaced.get(id), write)
    else {
      const before = (head.rows ?? []).map((row) =>
        rowOfDocument(row, write.isRaised === true ? blockNumber : 0),
      )
      plan.replace(id, head, { ...write, rows: merged(before, write.rows) })
    }
  }
  return plan.portions
}

/** The place of a transaction, or a key that had no rows. */
export function isProbablyNew({ table, rows, before }: ServerWrite): boolean {
  return rows.length > 0 && (table === SystemTableName.txHashToBlock || before?.length === 0)
}

/** One small row has no pages, so its head needs no read. */
function hadOneDocument(write: ServerWrite): boolean {
  const { before } = write
  return before?.length === 1 && bytesOfRow(before[0]!) <= PAGE_BYTES && !isLong(write)
}

type FormerHead = Pick<KeyDocument, '_id' | 'pages'>

/** The changed and the added rows of each page. All ids of a key with deltas ascend. */
function byPage({ pages = [] }: KeyDocument, rows: readonly StoredRow[]): Map<Page, StoredRow[]> {
  const result = new Map<Page, StoredRow[]>()
  let index = 0
  for (const row of rows.toSorted((a, b) => a.id - b.id)) {
    while ((pages[index + 1]?.from ?? Infinity) <= row.id) index += 1
    const page = pages[index]
    if (page === undefined) break
    if (result.get(page)?.push(row) === undefined) result.set(page, [row])
  }
  return result
}

/** A changed row takes the place of the one with its id. Added rows follow. */
function merged(before: readonly StoredRow[], changes: readonly StoredRow[]): StoredRow[] {
  return [...new Map([...before, ...changes].map((row) => [row.id, row])).values()]
}

interface Run {
  readonly rows: StoredRow[]
  bytes: number
}

/** Adjacent rows that fill a page, or one larger row. */
function runsOf(rows: readonly StoredRow[]): Run[] {
  const runs: Run[] = []
  for (const row of rows) {
    const bytes = bytesOfRow(row)
    const last = runs.at(-1)
    if (last === undefined || last.bytes + bytes > PAGE_BYTES) runs.push({ rows: [row], bytes })
    else {
      last.rows.push(row)
      last.bytes += bytes
    }
  }
  return runs
}

/** One key while it is written. */
interface Target {
  readonly id: string
  readonly label: Pick<KeyDocument, 'table' | 'key'>
  /** New documents never get the id of one that is deleted. */
  nextNumber: number
}

function targetOf(id: string, write: ServerWrite, former: FormerHead | undefined): Target {
  const nextNumber = (former?.pages ?? []).reduce(
    (next, { number, count }) => Math.max(next, number + count),
    0,
  )
  return { id, label: labelOf(write), nextNumber }
}

const PAGE_ENTRY_BYTES = 64

class Plan {
  readonly portions: Portion[] = []
  readonly #blockNumber: number
  readonly #source: { readonly documents: Documents; readonly database: string }
  #bytes = 0
  #changes = 0

  constructor(
    blockNumber: number,
    source: { readonly documents: Documents; readonly database: string },
  ) {
    this.#blockNumber = blockNumber
    this.#source = source
  }

  /** The write has all rows of its key. */
  replace(id: string, former: FormerHead | undefined, write: ServerWrite): void {
    const { table, key, rows } = write
    if (former !== undefined) this.#delete(allPageIds(former))
    if (rows.length === 0) return this.#delete(former === undefined ? [] : [id])
    const names = (): StoredRow => ({
      id: 0,
      blockNumber: 0,
      isRemoved: false,
      fields: new Map([
        ['table', table],
        ['key', key],
      ]),
    })
    const runs = runsOf(isLong(write) ? [names(), ...rows] : rows)
    const target = targetOf(id, write, former)
    const list = former === undefined ? 'inserted' : 'replaced'
    const [run] = runs
    if (runs.length === 1 && run !== undefined && run.bytes <= PIECE_BYTES) {
      return this.#add(
        list,
        { _id: id, ...target.label, rows: run.rows.map(documentOfRow) },
        run.bytes,
      )
    }
    const pages = runs.map((one) => this.#addPage(target, one))
    return this.#add(list, { _id: id, ...target.label, pages }, PAGE_ENTRY_BYTES * pages.length)
  }

  /** Writes only the pages that have changes. */
  changePages(
    head: KeyDocument,
    write: ServerWrite,
    changes: ReadonlyMap<Page, readonly StoredRow[]>,
  ): void {
    const target = targetOf(head._id, write, head)
    const pages = (head.pages ?? []).flatMap((page) => {
      const rows = changes.get(page)
      if (rows === undefined) return [page]
      this.#delete(pageIdsOf(head._id, page))
      return runsOf(merged(rowsOfPage(head, page, this.#source), rows)).map((run) =>
        this.#addPage(target, run),
      )
    })
    const raised = write.isRaised === true && { raisedTo: this.#blockNumber }
    this.#add('replaced', { ...head, pages, ...raised }, PAGE_ENTRY_BYTES * pages.length)
  }

  #addPage(target: Target, { rows, bytes }: Run): Page {
    const number = target.nextNumber
    const add = (content: Pick<KeyDocument, 'rows' | 'piece'>, size: number): void => {
      const [_id = ''] = pageIdsOf(target.id, { from: 0, number: target.nextNumber++, count: 1 })
      this.#add('inserted', { _id, ...target.label, ...content }, size)
    }
    if (bytes <= PIECE_BYTES) add({ rows: rows.map(documentOfRow) }, bytes)
    else {
      const encoded = new RowEncoder().encode(rows)
      for (let at = 0; at < encoded.length; at += PIECE_BYTES) {
        add({ piece: encoded.subarray(at, at + PIECE_BYTES) }, PIECE_BYTES)
      }
    }
    return { from: rows[0]?.id ?? 0, number, count: target.nextNumber - number }
  }

  #add(list: 'inserted' | 'replaced', document: KeyDocument, bytes: number): void {
    // A command has the id twice, and the document has the names again.
    this.#portionFor(bytes + 5 * document._id.length + 128)[list].push(document)
  }

  #delete(ids: readonly string[]): void {
    for (const id of ids) this.#portionFor(2 * id.length + 32).deleted.push(id)
  }

  #portionFor(bytes: number): Portion {
    let portion = this.portions.at(-1)
    if (
      portion === undefined ||
      this.#bytes + bytes > PORTION_BYTES ||
      this.#changes >= PORTION_CHANGES
    ) {
      portion = { inserted: [], replaced: [], deleted: [] }
      this.portions.push(portion)
      this.#bytes = 0
      this.#changes = 0
    }
    this.#bytes += bytes
    this.#changes += 1
    return portion
  }
}
