import { csvHead, csvLine } from '@bcos-ts/common/internal'
import { argumentsOf } from '@bcos-ts/protocol/internal/abi'
import type {
  EventFilter,
  IndexedEvent,
  IndexPage,
  PageFilter,
} from '@bcos-ts/protocol/internal/ports'
import type { Audit, ReportRow } from './audit.ts'
import { IndexIncompleteError } from './errors.ts'
import type { GapList } from './gaps.ts'

/** A query, and the line of each item. */
export interface Report<TFilter extends PageFilter, T> {
  readonly query: (filter?: TFilter) => Promise<IndexPage<T>>
  readonly filter: NoInfer<TFilter>
  readonly rowOf: (item: T) => Promise<ReportRow>
  /** Receives what the pages lack. */
  readonly gaps?: GapList | undefined
}

/** The lines of all pages, page by page. Pages can be empty. */
export async function* reportRows<TFilter extends PageFilter, T>({
  query,
  filter,
  rowOf,
  gaps,
}: Report<TFilter, T>): AsyncGenerator<readonly ReportRow[]> {
  let cursor: string | undefined
  do {
    const { items, next, gaps: ofPage } = await query({ limit: 1000, ...filter, cursor })
    gaps?.add(ofPage)
    yield await Promise.all(items.map((item) => rowOf(item)))
    cursor = next ?? undefined
  } while (cursor !== undefined)
}

/**
 * The text of a CSV file in parts, with the number of lines in each. The first line has the columns of the first row.
 * After the last row, each of `gaps` has a line that begins with `INCOMPLETE`.
 */
export async function* csvParts(
  pages: AsyncIterable<readonly ReportRow[]>,
  columnsIfEmpty: readonly string[] = [],
  gaps?: GapList,
): AsyncGenerator<{ readonly text: string; readonly count: number }> {
  let columns: readonly string[] | undefined
  for await (const rows of pages) {
    let text = ''
    for (const row of rows) {
      if (columns === undefined) text = csvHead((columns = Object.keys(row)))
      text += csvLine(columns.map((column) => row[column] ?? ''))
    }
    yield { text, count: rows.length }
  }
  if (columns === undefined) yield { text: csvHead(columnsIfEmpty), count: 0 }
  const empty = (columns ?? columnsIfEmpty).slice(1).map(() => '')
  for (const line of gaps?.lines ?? []) yield { text: csvLine([line, ...empty]), count: 0 }
}

/**
 * Returns the function that makes the report row of an event. With one event in the filter, each of its arguments also has a column, so
 * that a spreadsheet can add them.
 */
export function eventRows(
  audit: Audit,
  { event }: EventFilter,
): (item: IndexedEvent) => Promise<ReportRow> {
  if (event === undefined) return audit.event
  return async (item) => {
    const columns = argumentsOf(item).map(([name, value]) => {
      return [
        `argument_${name}`,
        typeof value === 'string' ? value : JSON.stringify(value),
      ] as const
    })
    return { ...(await audit.event(item)), ...Object.fromEntries(columns) }
  }
}

/** Blocks by which an index may be behind a busy chain. */
const BEHIND_MAX = 16

/** Throws `SDK_INDEX_INCOMPLETE` while an index is being built, because a report would silently lack the latest blocks. */
export function assertComplete(status: {
  readonly indexedBlock: number
  readonly latestBlock: number
  readonly problem: string | null
}): void {
  const { indexedBlock, latestBlock, problem } = status
  if (problem === null && latestBlock - indexedBlock <= BEHIND_MAX) return
  throw new IndexIncompleteError(
    problem ?? `it is at block ${indexedBlock} of ${latestBlock}; wait for it`,
  )
}
