import { StorageOpenError } from '@bcos-ts/storage-crud/internal'
import { type DatabaseAddress, databaseNameOf } from '@bcos-ts/storage-crud/internal/server'
import type { DatabaseSystem, SqlDialect } from './dialect.ts'
import { codeOf } from './driver-help.ts'

const DRIVERS = { mysql: 'mysql2', postgres: 'pg' } as const

/** Loads the driver of a system. Throws `STORAGE_OPEN_FAILED` when it is not installed. */
export async function loadDialect(
  system: DatabaseSystem,
  address: DatabaseAddress,
): Promise<SqlDialect> {
  try {
    return system === 'mysql'
      ? (await import('./mysql-dialect.ts')).mysqlDialect
      : (await import('./postgres-dialect.ts')).postgresDialect
  } catch (error) {
    if (codeOf(error) !== 'ERR_MODULE_NOT_FOUND') throw error
    const reason = `its driver is not installed; run "npm install ${DRIVERS[system]}"`
    throw new StorageOpenError(databaseNameOf(system, address), reason, error)
  }
}
