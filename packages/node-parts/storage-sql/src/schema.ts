/**
 * Creates tables and indexes. That happens outside the transaction of a block, because MySQL ends a transaction when it
 * creates a table, and in portions, because PostgreSQL locks everything that it creates.
 * @module
 */
import { createThrottle } from '@bcos-ts/common/internal'
import { SystemTableName as Name, type VersionRules } from '@bcos-ts/protocol/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import type { DatabaseEvents } from '@bcos-ts/storage-crud/internal/server'
import type { ServerTraits } from './dialect.ts'
import type { KnownTables } from './known-tables.ts'
import type { Link } from './link.ts'
import { portions, slices } from './statements.ts'

/** Votes and beats of the lease pass between two portions. */
const TABLES_AT_ONCE = 25
const PROGRESS_MS = 10_000
/** The index of a large table takes long. */
const REPAIR_MS = 24 * 3600 * 1000

export interface SchemaParts {
  readonly tables: KnownTables
  readonly traits: ServerTraits
  readonly writer: Link
  readonly rules: VersionRules
  readonly events: DatabaseEvents
  /** Throws when this process may not write. */
  readonly assertLease: () => Promise<void>
}

/** Creates the tables that some writes add to the catalogue. The rows of one that the server refuses go to records. */
export async function createTables(
  writes: readonly RowsOfKey[],
  { tables, traits, writer, rules, events, assertLease }: SchemaParts,
): Promise<void> {
  const { layouts, dialect } = tables
  const declared = writes.flatMap(({ table, rows }) => (table === Name.tables ? rows : []))
  const missing = await writer.use((connection) => layouts.declare(declared, connection))
  const statements = missing.flatMap((table) => dialect.createTable(table, rules) ?? [])
  const create = async (some: readonly string[]): Promise<void> => {
    try {
      for (const script of portions(some, ';')) await writer.use((one) => one.run(script))
    } catch (error) {
      if (dialect.failureOf(error) !== 'content') throw error
      for (const statement of some.length > 1 ? some : []) await create([statement])
    }
  }
  const count = progress(events, 'Creating tables', statements.length)
  try {
    for (const some of slices(statements, Math.min(TABLES_AT_ONCE, traits.tablesMax))) {
      await assertLease()
      await create(some)
      count(some.length)
    }
  } finally {
    if (statements.length > 0) layouts.created()
  }
}

/** Creates the system tables, and adds what existing tables lack, also those of C++ nodes. */
export async function prepareTables(parts: SchemaParts): Promise<void> {
  const { tables, traits, writer, rules, events, assertLease } = parts
  const { dialect } = tables
  await writer.use((connection) => dialect.createSystemTables(connection, rules, traits))
  const repairs = await writer.use((connection) => dialect.repairsOf(connection))
  const message = 'Updating the indexes of the database'
  if (repairs.length > 0) events.log('info', message, { done: 0, total: repairs.length })
  const count = progress(events, message, repairs.length)
  for (const some of slices(repairs, Math.min(TABLES_AT_ONCE, traits.tablesMax))) {
    await assertLease()
    await writer.use((connection) => connection.run(some.join(';'), REPAIR_MS))
    count(some.length)
  }
}

/** Logs how far long work is. */
export function progress(
  events: DatabaseEvents,
  message: string,
  total: number,
): (more: number) => void {
  let done = 0
  const isReportDue = createThrottle(PROGRESS_MS, { waitsFirst: true })
  return (more) => {
    done += more
    if (isReportDue()) events.log('info', message, { done, total })
  }
}
