import { findProgram } from '@bcos-ts/common/internal/files'
import { StorageOpenError } from '@bcos-ts/storage-crud/internal'
import {
  createServerStorage,
  createServerView,
  type ServerKind,
  type ServerStorage,
  type ServerStorageInit,
  type ServerView,
  type ServerViewInit,
} from '@bcos-ts/storage-crud/internal/server'
import type { DatabaseSystem } from './dialect.ts'

/** A database for one group of one node. */
export interface SqlStorageInit extends ServerStorageInit {}
/** Tables in a database server, and the votes of the node beside them. */
export interface SqlStorage extends ServerStorage {}
/** A database that another process writes. */
export interface SqlViewInit extends ServerViewInit {}
/** The tables of a node's database for another process, which cannot change them. */
export interface SqlView extends ServerView {}

/** A system, and the program of its thread. */
export function sqlKind(system: DatabaseSystem): ServerKind {
  const threadFile = findProgram(() => new URL('database-thread.js', import.meta.url))
  if (threadFile !== undefined) return { system, threadFile }
  throw new StorageOpenError(
    `the ${system} server`,
    'a bundle lacks the program of its thread; install the packages beside the bundle, and build it with --external:@bcos-ts/*',
  )
}

/** The tables in a database of that system. */
export function createSqlStorage(system: DatabaseSystem, init: SqlStorageInit): SqlStorage {
  return createServerStorage(sqlKind(system), init)
}

/** A view of a database of that system. */
export function createSqlView(system: DatabaseSystem, init: SqlViewInit): SqlView {
  return createServerView(sqlKind(system), init)
}
