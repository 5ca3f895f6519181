import { DatabaseUnavailableError, StorageOpenError } from '@bcos-ts/storage-crud'
import {
  type DatabaseAddress,
  databaseNameOf,
  type DatabaseState,
  reasonOf,
} from '@bcos-ts/storage-crud/server'
import type { DatabaseSystem } from './dialect.ts'
import { loadDialect } from './load-dialect.ts'
import { OWN } from './names.ts'

/**
 * Looks into a database without a change, also while a node uses it. Throws `STORAGE_OPEN_FAILED` for a wrong password
 * and `STORAGE_UNAVAILABLE` when the server does not answer.
 */
export async function inspectDatabase(
  system: DatabaseSystem,
  address: DatabaseAddress,
): Promise<DatabaseState> {
  const name = databaseNameOf(system, address)
  const dialect = await loadDialect(system, address)
  try {
    const connection = await dialect.connect(address)
    try {
      const tables = ["'_sys_number_2_hash_'", `'${OWN}state_'`]
      const [columns = []] = await connection.run(dialect.columnsOf(tables))
      if (new Set(columns.map(([table]) => table)).size < tables.length) return {}
      const [state, hashes] = await connection.run(
        `SELECT block, holder FROM ${OWN}state_; SELECT value FROM _sys_number_2_hash_ WHERE number = '0'`,
      )
      const [height, holder] = state?.[0] ?? []
      const genesisHash = hashes?.[0]?.[0] ?? ''
      return {
        ...(Number(height) >= 0 && { height: Number(height) }),
        ...(genesisHash !== '' && { genesisHash }),
        ...(holder !== '' && typeof holder === 'string' && { holder }),
      }
    } finally {
      connection.destroy()
    }
  } catch (error) {
    if (dialect.isMissing(error)) return {}
    if (dialect.isRefusal(error)) throw new StorageOpenError(name, reasonOf(error))
    throw new DatabaseUnavailableError(name, reasonOf(error))
  }
}
