/**
 * Views of a storage and databases for reports with all their methods, and what stands in for a method that one lacks.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import type { ReportDatabase, RowsOfKey, StorageSnapshot } from '../ports/index.ts'
import { type Complete, type Completer, completer } from './with-defaults.ts'

const SNAPSHOT = ['prefetch', 'rowsOf', 'scanInOrder', 'scanWithoutArchive', 'scanWithout'] as const

/** The methods that every view of a storage has inside the node. The two that need ordered keys return `undefined` without them. */
interface SnapshotMethods extends Required<
  Pick<StorageSnapshot, 'prefetch' | 'scanWithoutArchive' | 'scanWithout'>
> {
  rowsOf(table: string, from: ByteText): AsyncIterable<RowsOfKey> | undefined
  scanInOrder(without: readonly string[]): AsyncIterable<RowsOfKey> | undefined
}

const completeMethods = /* @__PURE__ */ completer(
  SNAPSHOT,
  (view: StorageSnapshot): SnapshotMethods => ({
    prefetch: () => {},
    rowsOf: () => undefined,
    scanInOrder: () => undefined,
    scanWithoutArchive: () => view.scan(),
    async *scanWithout(tables) {
      for await (const one of view.scan()) if (!tables.includes(one.table)) yield one
    },
  }),
)

/** A view of a storage inside the node. */
export type CompleteSnapshot = Omit<StorageSnapshot, keyof SnapshotMethods> & SnapshotMethods

/** A view without faster scans reads all of its rows. */
export function completeSnapshot(view: StorageSnapshot): CompleteSnapshot {
  return completeMethods(view)
}

const REPORTS = ['shard', 'remove'] as const

/** A database for reports inside the node. */
export type CompleteReports = Complete<ReportDatabase, (typeof REPORTS)[number]>

/** An older database for reports has no shards, and keeps the rows that a later index would remove. */
export const completeReports: Completer<ReportDatabase, CompleteReports, (typeof REPORTS)[number]> =
  /* @__PURE__ */ completer(REPORTS, () => ({ shard: async () => {}, remove: async () => {} }))
