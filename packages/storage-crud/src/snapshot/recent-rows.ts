import { BLOCK_LIMIT_WINDOW, SystemTableName as Name } from '@bcos-ts/protocol/internal'
import type { RowsOfKey, TableStorage } from '@bcos-ts/protocol/ports'

/**
 * The rows of {@link BLOCK_TABLES} without which a node cannot take part: block 0, the latest block, and the hashes and
 * nonces of the blocks that transactions can refer to.
 */
export function* recentRows(
  storage: Pick<TableStorage, 'select'>,
  height: number,
): Iterable<RowsOfKey> {
  const rowsOf = function* (table: string, key: string): Iterable<RowsOfKey> {
    const rows = storage.select(table, key)
    if (rows.length > 0) yield { table, key, rows }
  }
  const first = Math.max(1, height - BLOCK_LIMIT_WINDOW)
  const recent = Array.from({ length: height - first + 1 }, (_, i) => first + i)
  for (const number of [0, ...recent]) {
    yield* rowsOf(Name.numberToHash, String(number))
    yield* rowsOf(Name.blockToNonces, String(number))
  }
  for (const number of new Set([0, height])) {
    const [row] = storage.select(Name.numberToHash, String(number))
    const hash = row?.fields.get('value') ?? ''
    yield* rowsOf(Name.hashToBlock, hash)
    yield* rowsOf(Name.hashToHeader, hash)
  }
}
