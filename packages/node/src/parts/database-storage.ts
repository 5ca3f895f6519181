/**
 * The data of a group in a database server.
 * @module
 */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import type { NodeId } from '@bcos-ts/protocol'
import type { StorageEngine } from '@bcos-ts/protocol/ports'
import { createServerStorage, type ServerKind } from '@bcos-ts/storage-crud/server'
import { inspectMongoDatabase, mongoKind } from '@bcos-ts/storage-mongodb'
import {
  sqlKind,
  type DatabaseAddress,
  type DatabaseState,
  inspectDatabase as inspect,
} from '@bcos-ts/storage-sql'
import type { GroupSettings } from '../config/group-settings.ts'
import type { DatabaseConfig } from '../config/storage-config.ts'

/** The engine for the server of one group of one node. */
export function databaseEngine(
  { genesis, dataFolder }: GroupSettings,
  database: DatabaseConfig,
  self: NodeId,
): StorageEngine {
  return {
    name: database.system,
    open: ({ logger, onWriteFailure }) => {
      mkdirSync(dataFolder, { recursive: true })
      return createServerStorage(kindOf(database), {
        ...addressOf(database),
        owner: `node ${self.slice(0, 16)} group ${genesis.groupId}`,
        rules: genesis.rules,
        headFile: join(dataFolder, 'sql.head'),
        ...(logger !== undefined && { logger: logger.child('STORAGE') }),
        ...(onWriteFailure !== undefined && { onWriteFailure }),
      })
    },
  }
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

export function kindOf({ system }: DatabaseConfig): ServerKind {
  return system === 'mongodb' ? mongoKind() : sqlKind(system)
}
