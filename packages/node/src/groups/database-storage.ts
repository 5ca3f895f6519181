/**
 * The data of a group in a database server.
 * @module
 */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Logger, Startable } from '@bcos-ts/common'
import type { VoteStore } from '@bcos-ts/consensus'
import type { NodeId } from '@bcos-ts/protocol'
import { cachedStorage, type CachedTableStorage } from '@bcos-ts/storage-crud'
import {
  createMysqlStorage,
  type DatabaseState,
  inspectMysqlDatabase,
  type SqlStorage,
} from '@bcos-ts/storage-crud/mysql'
import { createPostgresStorage, inspectPostgresDatabase } from '@bcos-ts/storage-crud/postgres'
import type { DatabaseConfig } from '../config/storage-config.ts'
import { VoteFile, votesFolder } from '../vote-file.ts'
import type { GroupSettings } from './group-settings.ts'
import { RowFinder } from './row-finder.ts'

export interface DatabaseStorage {
  readonly storage: CachedTableStorage
  readonly votes: VoteStore & Startable
  /** The highest block that the database ever had; `undefined` for a new group. */
  readonly readKnownBlock: () => number | undefined
  /** Reads the rows of a block in advance. */
  readonly finder: RowFinder
}

export interface DatabaseParts {
  readonly self: NodeId
  readonly logger: Logger
  readonly onFailure: (error: Error) => void
}

export function openDatabaseStorage(
  { genesis, config, dataFolder }: GroupSettings,
  database: DatabaseConfig,
  { self, logger, onFailure }: DatabaseParts,
): DatabaseStorage {
  const create = database.system === 'mysql' ? createMysqlStorage : createPostgresStorage
  mkdirSync(dataFolder, { recursive: true })
  const sql = create({
    ...addressOf(database),
    owner: `node ${self.slice(0, 16)} group ${genesis.groupId}`,
    rules: genesis.rules,
    logger: logger.child('STORAGE'),
    startPatienceMs: 1000 * database.startSeconds,
    onWriteFailure: onFailure,
    headFile: join(dataFolder, 'sql.head'),
  })
  const finder = new RowFinder(sql)
  const storage = cachedStorage(finder, {
    bytesMax: config.storage.cacheBytes,
    keepsWrites: true,
  })
  const file = new VoteFile(votesFolder(dataFolder, genesis.consensusType), self)
  return { storage, finder, votes: votesOf(sql, file), readKnownBlock: () => sql.knownBlock?.() }
}

/** A group that used files before has its last votes there. Its node must not vote again at the same height. */
function votesOf(sql: SqlStorage, file: VoteFile): VoteStore & Startable & Pick<VoteFile, 'loss'> {
  const { votes } = sql
  const isBehind = (): boolean => (sql.knownBlock?.() ?? -1) > (sql.committedBlock() ?? -1)
  return {
    loss: () => (isBehind() ? 'the database has gone back to an earlier block' : undefined),
    start: () => {},
    stop: () => {},
    persist: (record) => votes.persist(record),
    restore: () => {
      const records = votes.restore()
      return records.length > 0 ? records : file.restore()
    },
  }
}

function addressOf({ host, port, user, password, name }: DatabaseConfig) {
  return { host, port, user, password, database: name }
}

/** Looks into the database of a group without a change. Throws errors of the storage. */
export function inspectDatabase(database: DatabaseConfig): Promise<DatabaseState> {
  const inspect = database.system === 'mysql' ? inspectMysqlDatabase : inspectPostgresDatabase
  return inspect(addressOf(database))
}
