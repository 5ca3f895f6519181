import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ByteStore, TableStorage } from '@bcos-ts/protocol/ports'
import {
  checkedStore,
  createByteTables,
  createLevelByteStore,
  createMemoryByteStore,
} from '@bcos-ts/storage-crud/bytes'
import { withHistory } from '@bcos-ts/storage-crud/history'
import { cachedStorage, createMemoryStorage, RowPrefetcher } from '@bcos-ts/storage-crud/internal'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { describeByteStore, describeTableStorage } from '@bcos-ts/testing/compliance'

let memory: TableStorage

describeTableStorage('memory', {
  create: async () => (memory = createMemoryStorage()),
  // It forgets with the object: the object is what is opened again.
  reopen: async () => memory,
})

/** A driver on a folder. A process that dies leaves its folder as it is at that moment: a copy of it is opened. */
function onDisk<T extends TableStorage | ByteStore>(open: (path: string) => T) {
  let folder = ''
  let copies = 0
  const path = (): string => join(folder, `copy-${copies}`)
  return {
    create: async () => {
      folder = mkdtempSync(join(tmpdir(), 'bcos-ts-storage-'))
      return open(path())
    },
    reopen: async () => open(path()),
    crash: async () => {
      const left = path()
      copies += 1
      cpSync(left, path(), { recursive: true })
      rmSync(join(path(), 'LOCK'))
      return open(path())
    },
    dispose: async () => rmSync(folder, { recursive: true }),
  }
}

describeTableStorage(
  'LevelDB',
  onDisk((path) => createLevelStorage({ path })),
)

describeTableStorage(
  'LevelDB behind a cache with room for a few rows',
  onDisk((path) =>
    cachedStorage(createLevelStorage({ path }), { bytesMax: 16 * 600, entryBytesMax: 600 }),
  ),
)

const { create, dispose } = onDisk((path) => {
  const inner = new RowPrefetcher(createByteTables(createMemoryByteStore()))
  return withHistory(cachedStorage(inner, { keepsWrites: true }), { path, blocks: Infinity })
})
describeTableStorage('a history, a cache and a prefetcher', { create, dispose })

describeTableStorage('any store of bytes', {
  create: async () => createByteTables(checkedStore(createMemoryByteStore())),
})

describeByteStore('memory', { create: async () => createMemoryByteStore() })

describeByteStore(
  'LevelDB',
  onDisk((path) => createLevelByteStore({ path })),
)

describeByteStore(
  'LevelDB with checksums',
  onDisk((path) => checkedStore(createLevelByteStore({ path }))),
)
