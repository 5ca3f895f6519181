import type { ByteText } from '@bcos-ts/common'
import type { RowsOfKey, TableStorage } from '@bcos-ts/protocol/ports'

/** The rows of a table from a key on. `undefined` when the storage does not support it. */
export function rowsOf(
  storage: TableStorage,
  table: string,
  from: ByteText,
): AsyncIterable<RowsOfKey> | undefined {
  if (storage.rowsOf !== undefined) return storage.rowsOf(table, from)
  const snapshot = storage.snapshot?.()
  if (snapshot === undefined) return undefined
  const rows = snapshot.rowsOf?.(table, from)
  if (rows === undefined) {
    void snapshot.close()
    return undefined
  }
  return (async function* closing() {
    try {
      yield* rows
    } finally {
      await snapshot.close()
    }
  })()
}
