import { textToBytes, toHex, whenLoaded } from '@bcos-ts/common/internal'
import { type CryptoSuite, decodeBlock, SystemTableName as Name } from '@bcos-ts/protocol/internal'
import { scanWithout } from '@bcos-ts/protocol/internal/parts'
import type { RowsOfKey, StorageSnapshot } from '@bcos-ts/protocol/ports'
import { BLOCK_TABLES } from '@bcos-ts/storage-crud/internal/snapshot'

/**
 * The rows that a backup of the blocks after `since` may need: the changes of the state, and the rows of these blocks. Older blocks
 * and the places of their transactions are not read.
 */
export async function* rowsSince(
  view: StorageSnapshot,
  since: number,
  suite: CryptoSuite,
): AsyncIterable<RowsOfKey> {
  const rowsOf = (table: string, key: string): RowsOfKey => ({
    table,
    key,
    rows: view.select(table, key),
  })
  yield* scanWithout(view, BLOCK_TABLES, since)
  const height = view.committedBlock() ?? -1
  for (let number = since + 1; number <= height; number++) {
    const hashRows = rowsOf(Name.numberToHash, String(number))
    const hash = hashRows.rows[0]?.fields.get('value') ?? ''
    const blockRows = await whenLoaded(() => rowsOf(Name.hashToBlock, hash))
    yield* [hashRows, blockRows, rowsOf(Name.hashToHeader, hash)]
    yield rowsOf(Name.blockToNonces, String(number))
    const encoded = blockRows.rows[0]?.fields.get('value')
    // A node that has joined from a snapshot may still lack the block.
    if (encoded === undefined) continue
    const { transactions } = decodeBlock(textToBytes(encoded), suite).block
    const keys = [...new Set(transactions.map(({ hash: one }) => toHex(one)))]
    view.prefetch?.(keys.map((key) => ({ table: Name.txHashToBlock, key })))
    for (const key of keys) yield rowsOf(Name.txHashToBlock, key)
  }
}
