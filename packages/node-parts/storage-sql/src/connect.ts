/**
 * Connections whose errors say what an operator must change.
 * @module
 */
import { createSecureContext } from 'node:tls'
import { StorageOpenError } from '@bcos-ts/storage-crud/internal'
import {
  type Credentials,
  type DatabaseAddress,
  databaseNameOf,
  readCredentials,
  reasonOf,
} from '@bcos-ts/storage-crud/internal/server'
import type { DatabaseSystem, Failure, SqlConnection, SqlDialect } from './dialect.ts'

const REMEDIES: Partial<Record<Failure, string>> = {
  missing: 'check db_name; a node creates its database, if its user may',
  login:
    'check db_username and the password, and whether the server demands TLS (db_tls) or a client certificate (db_cert)',
  rights:
    'grant the rights that docs/guides/sql-storage.md lists, on the whole database and also for tables that are created later',
  tls: 'both sides must have TLS (db_tls), db_ca must have signed the certificate of the server, which must name db_ip, and the server must accept db_cert',
  encoding: "create the database with ENCODING 'UTF8' TEMPLATE template0",
  pooler: 'set pool_mode of the pooler to transaction or session',
}

/** Read for every connection, so that renewed files need no restart. Throws `STORAGE_OPEN_FAILED`. */
export function credentialsOf(system: DatabaseSystem, address: DatabaseAddress): Credentials {
  const credentials = readCredentials(system, address)
  try {
    if (credentials.tls !== undefined) createSecureContext(credentials.tls)
  } catch (error) {
    const reason = `its files for TLS cannot be used (${reasonOf(error)}); db_key must be the key of db_cert, without a passphrase`
    throw new StorageOpenError(databaseNameOf(system, address), reason)
  }
  return credentials
}

/** `STORAGE_OPEN_FAILED` with the remedy for an error that only an operator can end. Others stay as they are. */
export function explained(dialect: SqlDialect, address: DatabaseAddress, error: unknown): unknown {
  const remedy = REMEDIES[dialect.failureOf(error)]
  if (remedy === undefined) return error
  const name = databaseNameOf(dialect.system, address)
  return new StorageOpenError(name, `${reasonOf(error)}; ${remedy}`, error)
}

/** Its errors and those of the connection are {@link explained}. */
export async function connect(
  dialect: SqlDialect,
  address: DatabaseAddress,
  { createsDatabase = false }: { readonly createsDatabase?: boolean } = {},
): Promise<SqlConnection> {
  const explain = (error: unknown): never => {
    throw explained(dialect, address, error)
  }
  const create = async (error: unknown): Promise<SqlConnection> => {
    if (!createsDatabase || dialect.failureOf(error) !== 'missing') throw error
    await dialect.createDatabase(address)
    return dialect.connect(address)
  }
  const connection = await dialect.connect(address).catch(create).catch(explain)
  const { copy } = connection
  return {
    tryLock: connection.tryLock,
    run: (script, limitMs) => connection.run(script, limitMs).catch(explain),
    copy: copy && ((statement, lines) => copy(statement, lines).catch(explain)),
    assertReadable: (tables) => connection.assertReadable(tables).catch(explain),
    destroy: () => connection.destroy(),
  }
}
