import { textToUtf8 } from '@bcos-ts/common'
import { DatabaseUnavailableError, StorageOpenError } from '@bcos-ts/storage-crud/internal'
import {
  type DatabaseAddress,
  databaseNameOf,
  type DatabaseState,
  reasonOf,
  TERM_MS,
} from '@bcos-ts/storage-crud/internal/server'
import { explained } from './connect.ts'
import type { DatabaseSystem, SqlConnection, SqlDialect } from './dialect.ts'
import { listOddTables } from './known-tables.ts'
import { loadDialect } from './load-dialect.ts'
import { OWN } from './names.ts'

/**
 * Looks into a database without a change, also while a node uses it. Throws `STORAGE_OPEN_FAILED` for a wrong password,
 * missing rights or refused TLS, and `STORAGE_UNAVAILABLE` when the server does not answer.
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
      return await stateOf(dialect, connection)
    } finally {
      connection.destroy()
    }
  } catch (error) {
    if (dialect.failureOf(error) === 'missing') return {}
    const refusal = explained(dialect, address, error)
    if (refusal instanceof StorageOpenError) throw refusal
    throw new DatabaseUnavailableError(name, reasonOf(error))
  }
}

async function stateOf(dialect: SqlDialect, connection: SqlConnection): Promise<DatabaseState> {
  const tables = ['_sys_number_2_hash_', `${OWN}state_`]
  await connection.assertReadable(tables)
  const [columns = []] = await connection.run(dialect.columnsOf(tables.map((one) => `'${one}'`)))
  if (new Set(columns.map(([table]) => table)).size < tables.length) return {}
  const [state, hashes] = await connection.run(
    `SELECT block, holder, ${dialect.nowMs} - beat FROM ${OWN}state_; SELECT value FROM _sys_number_2_hash_ WHERE number = '0'`,
  )
  const [height, holder, ageMs] = state?.[0] ?? []
  const genesisHash = hashes?.[0]?.[0] ?? ''
  const incompleteTables = (await listOddTables(connection)).map(textToUtf8).toSorted()
  return {
    ...(Number(height) >= 0 && { height: Number(height) }),
    ...(genesisHash !== '' && { genesisHash }),
    ...(holder !== '' && typeof holder === 'string' && Number(ageMs) < TERM_MS && { holder }),
    ...(incompleteTables.length > 0 && { incompleteTables }),
  }
}
