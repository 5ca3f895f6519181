/**
 * The data of a group in a database server.
 * @module
 */
import type { NodeId, VersionRules } from '@bcos-ts/protocol'
import type { ReportDatabase, StorageEngine } from '@bcos-ts/protocol/internal/ports'
import { serverEngine, type ServerKind } from '@bcos-ts/storage-crud/server'
import { inspectMongoDatabase, mongoKind, mongoReports } from '@bcos-ts/storage-mongodb/internal'
import {
  type DatabaseAddress,
  type DatabaseState,
  inspectDatabase as inspect,
  sqlKind,
  sqlReports,
} from '@bcos-ts/storage-sql/internal'
import { threadEntry } from '../chain-crypto.ts'
import type { DatabaseConfig } from '../config/storage-config.ts'

/** The only place that chooses the package for a kind of server. */
export function kindOf({ system }: DatabaseConfig): ServerKind {
  // A bundle lacks the programs of all threads.
  threadEntry('a database server')
  return system === 'mongodb' ? mongoKind() : sqlKind(system)
}

/** The tables for reporting tools on the database server of a group. */
export function reportsIn(database: DatabaseConfig): ReportDatabase {
  const { system } = database
  const address = addressOf(database)
  return system === 'mongodb' ? mongoReports(address) : sqlReports(system, address)
}

/** The engine for the server of one group of one node. Readers need no owner. */
export function databaseEngine(
  database: DatabaseConfig,
  rules: VersionRules | undefined,
  owner?: { readonly self: NodeId; readonly groupId: number },
): StorageEngine {
  return serverEngine(kindOf(database), {
    ...addressOf(database),
    owner: owner === undefined ? '' : `node ${owner.self.slice(0, 16)} group ${owner.groupId}`,
    rules,
  })
}

export function addressOf({
  name,
  startSeconds,
  ...server
}: DatabaseConfig): DatabaseAddress & { readonly startTimeoutMs: number } {
  return { ...server, database: name, startTimeoutMs: 1000 * startSeconds }
}

/** Looks into the database of a group without a change. Throws errors of the storage. */
export function inspectDatabase(database: DatabaseConfig): Promise<DatabaseState> {
  const { system } = database
  const address = addressOf(database)
  return system === 'mongodb' ? inspectMongoDatabase(address) : inspect(system, address)
}
