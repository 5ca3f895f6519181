import { rmSync } from 'node:fs'
import { assert } from '@bcos-ts/common'
import type { EngineStorage, RowsOfKey, StorageEngine, StoragePlace } from '@bcos-ts/protocol/ports'

/** The state after a block. */
export interface DraftContent {
  readonly rows: AsyncIterable<RowsOfKey>
  readonly height: number
  /** Throws when the filled storage is wrong. */
  readonly check?: (storage: EngineStorage) => void | Promise<void>
}

/** Fills a new folder that will replace a database. After a failure the folder is gone. */
export async function writeDraft(
  engine: StorageEngine,
  place: StoragePlace,
  { rows, height, check }: DraftContent,
): Promise<void> {
  const remove = (): void => rmSync(place.path, { recursive: true, force: true })
  remove()
  const storage = engine.open(place)
  assert(storage.load !== undefined, 'the engine has declared that it can load')
  await storage.start()
  try {
    await storage.load(rows, height)
    await check?.(storage)
    await storage.stop()
  } catch (error) {
    await storage.stop()
    remove()
    throw error
  }
}

const PROGRESS_KEYS = 10_000

/** Passes rows on. Shows each to `onRows`, and reports the number of keys at intervals and at the end. */
export async function* counted(
  rows: AsyncIterable<RowsOfKey>,
  progress: (keys: number) => void = () => {},
  onRows?: (one: RowsOfKey) => void,
): AsyncIterable<RowsOfKey> {
  let keys = 0
  for await (const one of rows) {
    onRows?.(one)
    yield one
    if (++keys % PROGRESS_KEYS === 0) progress(keys)
  }
  progress(keys)
}
