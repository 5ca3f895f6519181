/**
 * The routes of lists and their batches.
 * @module
 */
import { messageOf } from '@bcos-ts/common'
import type { ListBatch, ListCheck, ListRequest, ListRow, Page } from '@bcos-ts/service/internal'
import { leavesOutcomeOpen } from './orders.ts'
import { memberOf } from './server.ts'
import { fetchService, type Query, serviceUrl } from './service.ts'

const PAGE_ROWS_MAX = 2000

/** A file as it was when it was checked, and how it is read. */
export interface Upload {
  readonly request: ListRequest
  readonly content: ArrayBuffer
}

/** The batch after a write, or why there is none. */
export type BatchAnswer =
  | { readonly batch: ListBatch }
  | { readonly outcome: 'never' | 'unknown'; readonly cause: string }

const postOf = (body: ArrayBuffer | null, key?: string): RequestInit => ({
  method: 'POST',
  headers: {
    'Content-Type': 'application/octet-stream',
    ...(key !== undefined && { 'Idempotency-Key': key }),
  },
  body,
})

const batchUrl = (groupId: number, id: string, rest = '', query?: Query): string =>
  serviceUrl(groupId, `list-batches/${encodeURIComponent(id)}${rest}`, query)

async function write(url: string, request: RequestInit): Promise<BatchAnswer> {
  try {
    const response = await fetch(url, request)
    const batch: ListBatch = await response.json()
    if (response.ok) return { batch }
    const cause = memberOf(batch, 'message') || memberOf(batch, 'reason')
    return { outcome: leavesOutcomeOpen(response) ? 'unknown' : 'never', cause }
  } catch (error) {
    return { outcome: 'unknown', cause: messageOf(error) }
  }
}

/** Throws an error with the cause if the file cannot be read at all. */
export async function checkList(groupId: number, { request, content }: Upload): Promise<ListCheck> {
  const url = serviceUrl(groupId, 'list-checks', { ...request })
  return (await fetchService(url, postOf(content))).json()
}

/** Stores exactly the rows of the check with this digest. It does not throw. */
export function payList(
  groupId: number,
  { request, content }: Upload,
  digest: string,
  key: string,
): Promise<BatchAnswer> {
  const url = serviceUrl(groupId, 'list-batches', { ...request, digest, wait: 0 })
  return write(url, postOf(content, key))
}

/** It does not throw. */
export function cancelBatch(groupId: number, id: string, key: string): Promise<BatchAnswer> {
  return write(batchUrl(groupId, id, '/cancellation'), postOf(null, key))
}

export async function readBatch(groupId: number, id: string): Promise<ListBatch> {
  return (await fetchService(batchUrl(groupId, id))).json()
}

export async function readRows(groupId: number, id: string, query: Query): Promise<Page<ListRow>> {
  return (await fetchService(batchUrl(groupId, id, '/rows', query))).json()
}

export async function readAllRows(groupId: number, id: string): Promise<readonly ListRow[]> {
  const rows: ListRow[] = []
  let cursor: string | undefined
  do {
    const { items, next } = await readRows(groupId, id, { cursor, limit: PAGE_ROWS_MAX })
    rows.push(...items)
    cursor = next
  } while (cursor !== undefined)
  return rows
}
