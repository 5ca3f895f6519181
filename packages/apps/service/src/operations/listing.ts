/**
 * Reads one page of the listing of a group's operations.
 * @module
 */
import type { OperationStore } from './operation-store.ts'
import type { OperationRecord } from './record.ts'

export interface ListingQuery {
  readonly cursor?: string | undefined
  readonly limit: number
  readonly unfinished?: boolean | undefined
}

/** Returns operations with their cursors: the newest first, or with `unfinished` only the unfinished ones, the oldest first. */
export async function pageOfRecords(
  store: OperationStore,
  { cursor, limit, unfinished }: ListingQuery,
): Promise<readonly (readonly [cursor: string, record: OperationRecord])[]> {
  if (unfinished === true)
    return store
      .unfinished()
      .map((record) => [`${record.timeMs}${record.id}`, record] as const)
      .filter(([place]) => place > (cursor ?? ''))
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .slice(0, limit)
  return Array.fromAsync(
    store.list('list', { reverse: true, limit, ...(cursor && { lt: cursor }) }),
  )
}
