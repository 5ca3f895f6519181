/**
 * Restores a group in a database server. Such a database cannot be renamed, so one with blocks is never filled.
 * @module
 */
import { assert } from '@bcos-ts/common'
import type { EngineStorage, RowsOfKey } from '@bcos-ts/protocol/ports'
import { placeOf } from '@bcos-ts/storage-crud/internal/driver'
import { BLOCK_TABLES } from '@bcos-ts/storage-crud/internal/snapshot'
import { counted, type DraftContent } from '../draft.ts'
import { DatabaseNotEmptyError } from '../errors.ts'
import { type GroupData, withData } from '../group-data.ts'
import { digestOf } from '../rows-digest.ts'
import { type BackupFile, rowsOfSeries } from './backup-series.ts'

interface ServerRestore extends GroupData {
  readonly series: readonly BackupFile[]
  readonly progress?: (keys: number) => void
}

/** `rows` throws at its end when the chain is not valid, so that the database gets no block. */
export async function restoreServer(
  init: ServerRestore,
  { rows, height }: DraftContent,
): Promise<void> {
  await withData(init, async (storage) => {
    assert(storage.load !== undefined, 'the engine has declared that it can load')
    const found = storage.committedBlock() ?? 0
    if (found > 0) {
      if (found === height && (await isRestored(storage, init))) return
      throw new DatabaseNotEmptyError(init.storage?.remote ?? '', found)
    }
    // The votes are in the former database. This is noted first, so that no restored chain lacks the note.
    const knownBlock = Math.max(height, storage.knownBlock?.() ?? 0)
    const [record] = storage.votes?.restore() ?? []
    await storage.votes?.replace?.({ record, knownBlock, isLost: true })
    await storage.load(rows, height)
  })
}

/** An earlier call may have been interrupted after its last row. */
async function isRestored(storage: EngineStorage, init: ServerRestore): Promise<boolean> {
  if (storage.votes?.loss?.() === undefined) return false
  const stored = await digestOf(counted(storage.scan(), init.progress))
  return stored.equals(await digestOf(latestRows(init.series)))
}

/** Each key once. It remembers the keys of the state that have changed since the full backup. */
async function* latestRows(series: readonly BackupFile[]): AsyncIterable<RowsOfKey> {
  const later = new Set<string>()
  for (const file of series.toReversed()) {
    for await (const one of rowsOfSeries([file])) {
      const place = placeOf(one.table, one.key)
      if (later.has(place)) continue
      if (file !== series[0] && !BLOCK_TABLES.includes(one.table)) later.add(place)
      yield one
    }
  }
}
