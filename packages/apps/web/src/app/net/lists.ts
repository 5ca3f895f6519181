/**
 * The routes of lists and their batches.
 * @module
 */
import type {
  ListBatch,
  ListCheck,
  ListRequest,
  ListRow,
  Page,
  Problem,
} from '@bcos-ts/service/internal'
import { type Refusal, refusalOf } from '../state/causes.ts'
import { leavesOutcomeOpen } from './orders.ts'
import { fetchService, postOf, type Query, readAllPages, refusalIn, serviceUrl } from './service.ts'

const PAGE_ROWS_MAX = 2000

/** A file as it was when it was checked, and how it is read. */
export interface Upload {
  readonly request: ListRequest
  readonly content: ArrayBuffer
}

/** The batch after a write, or why there is none. */
export type BatchAnswer =
  | { readonly batch: ListBatch }
  | { readonly outcome: 'never' | 'unknown'; readonly cause: Refusal }

const batchUrl = (groupId: number, id: string, rest = '', query?: Query): string =>
  serviceUrl(groupId, `list-batches/${encodeURIComponent(id)}${rest}`, query)

async function write(url: string, request: RequestInit): Promise<BatchAnswer> {
  try {
    const response = await fetch(url, request)
    const batch: ListBatch & Partial<Problem> = await response.json()
    if (response.ok) return { batch }
    const cause = refusalIn(batch)
    return { outcome: leavesOutcomeOpen(response) ? 'unknown' : 'never', cause }
  } catch (error) {
    return { outcome: 'unknown', cause: refusalOf(error) }
  }
}

/** Lets the service check an uploaded list of payments. Throws an error with the cause if the file cannot be read at all. */
export async function checkList(groupId: number, { request, content }: Upload): Promise<ListCheck> {
  const url = serviceUrl(groupId, 'list-checks', { ...request })
  return (await fetchService(url, postOf(content))).json()
}

/** Lets the service store and pay exactly the rows of the check with this digest. Does not throw. */
export function payList(
  groupId: number,
  { request, content }: Upload,
  digest: string,
  key: string,
): Promise<BatchAnswer> {
  const url = serviceUrl(groupId, 'list-batches', { ...request, digest, wait: 0 })
  return write(url, postOf(content, key))
}

/** Asks the service to cancel a batch of payments. Does not throw. */
export function cancelBatch(groupId: number, id: string, key: string): Promise<BatchAnswer> {
  return write(batchUrl(groupId, id, '/cancellation'), postOf(null, key))
}

export async function readBatch(groupId: number, id: string): Promise<ListBatch> {
  return (await fetchService(batchUrl(groupId, id))).json()
}

export function readAllRows(groupId: number, id: string): Promise<Page<ListRow>> {
  return readAllPages<ListRow>(async (cursor) => {
    const url = batchUrl(groupId, id, '/rows', { cursor, limit: PAGE_ROWS_MAX })
    return (await fetchService(url)).json()
  })
}
