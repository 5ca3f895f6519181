import { mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { silentLogger } from '@bcos-ts/common'
import { DEFAULT_RULES } from '@bcos-ts/protocol/internal'
import type { StorageEngine, StoragePlace, StorageReader } from '@bcos-ts/protocol/ports'
import { HeadFile } from '../drivers/head-file.ts'
import { StorageNotOpenError } from '../errors.ts'
import { addressIn, databaseNameOf, type DatabaseState } from './address.ts'
import { DatabaseClient } from './database-client.ts'
import { serverSnapshot } from './server-snapshot.ts'
import { createServerStorage, type ServerKind, type ServerStorageInit } from './server-storage.ts'

const HEAD_FILE = 'sql.head'

/** The settings of a database for one group of one node. The other settings come from the place at which the engine is opened. */
export type ServerEngineInit = Omit<ServerStorageInit, 'logger' | 'onWriteFailure' | 'headFile'>

/**
 * The engine of one database. It notes its height in `sql.head`, beside the `path` of its place. Its readers work in any
 * process, and need neither the lease nor the right to write.
 */
export function serverEngine(kind: ServerKind, init: ServerEngineInit): StorageEngine {
  return {
    name: kind.system,
    remote: databaseNameOf(kind.system, init),
    can: ['snapshot', 'load', 'rewrite'],
    open: ({ path, logger = silentLogger, onWriteFailure = () => {} }) => {
      mkdirSync(dirname(path), { recursive: true })
      return createServerStorage(kind, {
        ...init,
        headFile: join(dirname(path), HEAD_FILE),
        logger: logger.child('STORAGE'),
        onWriteFailure,
      })
    },
    openReader: (place) => serverReader(kind, init, place),
  }
}

/** Notes the height of a database for a process that waits for it, so that its engine notices at its start that blocks were lost. Returns `state`. */
export function noteHeight(dataFolder: string, state: DatabaseState): DatabaseState {
  const head = new HeadFile(join(dataFolder, HEAD_FILE))
  head.read()
  if (state.height === undefined || state.height <= head.block) return state
  mkdirSync(dataFolder, { recursive: true })
  head.start(state.height)
  head.stop()
  return state
}

function serverReader(
  kind: ServerKind,
  init: ServerEngineInit,
  place?: StoragePlace,
): StorageReader {
  const failsFast = place?.failsFast === true
  const folder = place?.path ? dirname(place.path) : undefined
  const { threadFile = kind.threadFile, rules = DEFAULT_RULES } = init
  const data = {
    system: kind.system,
    isView: true,
    address: addressIn(init),
    version: rules.supported,
    owner: '',
    startTimeoutMs: 0,
    retryMs: 0,
  }
  let client: DatabaseClient | undefined
  const stop = async (): Promise<void> => {
    const open = client
    client = undefined
    await open?.close()
  }
  return {
    // Loads the driver, so that a later snapshot opens before the next block.
    start: async () => {
      const terms = { logger: silentLogger, onLost: () => {}, keepsAlive: false, failsFast }
      client = new DatabaseClient({ data, threadFile, folder, ...terms })
      try {
        // A reader that fails fast does not connect yet. Most of them never read, and a connection pooler may have no connection for them.
        if (failsFast) await client.opened()
        else await client.call('closeView', (await client.call('openView')).id)
      } catch (error) {
        await stop()
        throw error
      }
    },
    stop,
    latest: () => {
      if (client === undefined) throw new StorageNotOpenError('database')
      return serverSnapshot(client)
    },
  }
}
