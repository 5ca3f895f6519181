import { SystemTableName } from '@bcos-ts/protocol/internal'
import { DatabaseUnavailableError, StorageError } from '@bcos-ts/storage-crud/internal'
import {
  type DatabaseAddress,
  type DatabaseState,
  reasonOf,
  TERM_MS,
} from '@bcos-ts/storage-crud/internal/server'
import { type Connection, createConnection, withRefusalNamed } from './connection.ts'
import { readLease } from './lease.ts'
import { readRows } from './read-rows.ts'
import { assertUsable } from './set-up.ts'
import { Snapshot } from './snapshot.ts'

/**
 * Looks into a database without a change, also while a node uses it. Throws `STORAGE_OPEN_FAILED` for a wrong password
 * and `STORAGE_UNAVAILABLE` when the server does not answer.
 */
export async function inspectMongoDatabase(address: DatabaseAddress): Promise<DatabaseState> {
  const connection = await createConnection(address)
  try {
    return await withRefusalNamed(connection, stateOf(connection))
  } catch (error) {
    if (error instanceof StorageError) throw error
    throw new DatabaseUnavailableError(connection.name, reasonOf(error))
  } finally {
    await connection.client.close()
  }
}

async function stateOf(connection: Connection): Promise<DatabaseState> {
  await assertUsable(connection)
  const snapshot = await Snapshot.take(connection)
  if (snapshot.state === undefined) return {}
  const { block, journal } = snapshot.state
  const height = journal?.block ?? block
  const [first] =
    block < 0 ? [] : await readRows(snapshot, [{ table: SystemTableName.numberToHash, key: '0' }])
  const genesisHash = first?.rows[0]?.fields.get('value')
  const { holder = '', ageMs = TERM_MS } = (await readLease(connection)) ?? {}
  return {
    ...(height >= 0 && { height }),
    ...(genesisHash !== undefined && { genesisHash }),
    ...(holder !== '' && ageMs < TERM_MS && { holder }),
  }
}
