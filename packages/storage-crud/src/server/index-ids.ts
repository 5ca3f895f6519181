/**
 * A node that joins from a snapshot does not know the ids of the rows of older blocks, and gives them the id 0. A server
 * may use ids as primary keys, so these rows are stored with ids above those of any ledger, and read with 0 again.
 * @module
 */
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { BLOCK_TABLES } from '../snapshot/canonical.ts'

const FIRST_ID = 2 ** 52
const IDS_PER_BLOCK = 2 ** 20

/**
 * Gives a row of an old block with the id 0 its id for the server. That id follows from the block and the position of a transaction, so a
 * repeated write has the same one.
 */
export function withIndexId(one: RowsOfKey): RowsOfKey {
  const [row, second] = one.rows
  if (row?.id !== 0 || second !== undefined || !BLOCK_TABLES.includes(one.table)) return one
  const index = one.table === SystemTableName.txHashToBlock ? Number(row.fields.get('index')) : 0
  const id = FIRST_ID + row.blockNumber * IDS_PER_BLOCK + index
  return index < IDS_PER_BLOCK && Number.isSafeInteger(id)
    ? { ...one, rows: [{ ...row, id }] }
    : one
}

export function withoutIndexId(one: RowsOfKey): RowsOfKey {
  const [row] = one.rows
  if (row === undefined || row.id < FIRST_ID || !BLOCK_TABLES.includes(one.table)) return one
  return { ...one, rows: [{ ...row, id: 0 }] }
}
