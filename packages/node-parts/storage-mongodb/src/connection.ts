import { Buffer } from 'node:buffer'
import { isIPv6 } from 'node:net'
import {
  DatabaseUnavailableError,
  StorageError,
  StorageOpenError,
} from '@bcos-ts/storage-crud/internal'
import {
  type DatabaseAddress,
  databaseNameOf,
  readCredentials,
  reasonOf,
} from '@bcos-ts/storage-crud/internal/server'
import type * as Driver from 'mongodb'
import { endInterruptedWrites } from './interrupted-writes.ts'

/**
 * The servers of one database. Repeat `client.connect` until it succeeds: a client whose first attempt has failed refuses all
 * commands. After that, the driver connects again by itself.
 */
export interface Connection {
  readonly driver: typeof Driver
  readonly client: Driver.MongoClient
  readonly db: Driver.Db
  /** For messages; without the password. */
  readonly name: string
  readonly address: DatabaseAddress
}

const OPTIONS = {
  appName: 'bcos-ts',
  connectTimeoutMS: 5000,
  serverSelectionTimeoutMS: 3000,
  // A silent router is noticed after this time and the time to connect. Its commands then fail.
  heartbeatFrequencyMS: 1000,
  // Longer than the 60 s after which the server ends a transaction.
  socketTimeoutMS: 70_000,
  readPreference: 'primary',
  writeConcern: { w: 'majority', journal: true, wtimeoutMS: 10_000 },
} as const satisfies Driver.MongoClientOptions

/** Throws `STORAGE_OPEN_FAILED` when the driver is not installed, or the address is invalid. */
export async function createConnection(address: DatabaseAddress): Promise<Connection> {
  const name = databaseNameOf('mongodb', address)
  const driver = await import('mongodb').catch((error: unknown) => {
    if (codeOf(error) !== 'ERR_MODULE_NOT_FOUND') throw error
    throw new StorageOpenError(
      name,
      'its driver is not installed; run "npm install mongodb"',
      error,
    )
  })
  const { user: username, database, authSource = 'admin' } = address
  const { password, tls } = readCredentials('mongodb', address)
  if (
    !/^[^/\\. "$*<>:|?\0]+$/.test(database) ||
    Buffer.byteLength(database) > 63 ||
    RESERVED.test(database)
  ) {
    throw new StorageOpenError(
      name,
      'MongoDB does not allow this name; use up to 63 letters, digits and "_" in db_name',
    )
  }
  try {
    const client = new driver.MongoClient(`mongodb://${hostsOf(address)}`, {
      ...OPTIONS,
      ...(await endInterruptedWrites()),
      ...(username !== '' && { auth: { username, password }, authSource }),
      ...(tls !== undefined && { tls: true, ...tls }),
    })
    return { driver, client, db: client.db(database), name, address }
  } catch (error) {
    throw new StorageOpenError(name, reasonOf(error))
  }
}

const RESERVED = /^(?:admin|config|local)$/i

/** `port` is that of the hosts which name none. */
function hostsOf({ host, port }: DatabaseAddress): string {
  const withPort = (one: string): string => {
    if (isIPv6(one)) return `[${one}]:${port}`
    if (!/^(?:[\w.-]+|\[[\da-f:.]+\])(?::\d+)?$/i.test(one)) {
      throw new RangeError('db_ip must list hosts, such as "10.0.0.5, 10.0.0.6:27018"')
    }
    return /:\d+$/.test(one) ? one : `${one}:${port}`
  }
  return host
    .split(/[\s,;]+/)
    .filter((one) => one !== '')
    .map(withPort)
    .join(',')
}

/** The number of a server's error, or the code of one of Node.js. */
export function codeOf(error: unknown): unknown {
  return error instanceof Error && 'code' in error ? error.code : undefined
}

export const DUPLICATE_KEY = 11_000
const UNAUTHORIZED = 13
const REMEDIES: ReadonlyMap<unknown, string> = new Map([
  [UNAUTHORIZED, 'give the user the roles that the guide to MongoDB lists'],
  [18, 'check db_username, the password and db_auth_source'],
  [13_297, 'write db_name with the same capital letters as the existing database'],
])
/** The server quotes the whole command that it refuses. */
const COMMAND = /(?<=command )\{ (\w+):.*/s
const TLS_FAILURE = /certificate|\bSSL\b|\bTLS\b.*alert|PEM routines/i

/** Names a refusal that waiting does not end as `STORAGE_OPEN_FAILED`. Other errors stay as they are. */
export function withRefusalNamed<T>({ name }: Connection, work: Promise<T>): Promise<T> {
  return work.catch((error: unknown) => {
    if (error instanceof StorageError) throw error
    const reason = reasonOf(error)
    const remedy =
      REMEDIES.get(codeOf(error)) ??
      (TLS_FAILURE.test(reason) ? 'check db_tls, db_ca, db_cert and db_key' : undefined)
    if (remedy !== undefined)
      throw new StorageOpenError(name, `${reason.replace(COMMAND, '$1').trim()}; ${remedy}`)
    if (!/^connection .* closed$|ECONNRESET/.test(reason)) throw error
    throw new DatabaseUnavailableError(
      name,
      `${reason}, as by a server that stops, or demands TLS or a client certificate (db_tls, db_cert)`,
    )
  })
}
