import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expectKeysOfSortedList } from '@bcos-ts/fixtures/storage-crud/listed-keys'
import { expectRowsOfPlainMap, INTERFACES } from '@bcos-ts/fixtures/storage-crud/table-model'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { cachedStorage, createMemoryStorage } from '@bcos-ts/storage-crud'
import { checkedStore, createByteTables, createMemoryByteStore } from '@bcos-ts/storage-crud/bytes'
import { withHistory } from '@bcos-ts/storage-crud/history'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { describe, it, onTestFinished } from 'vitest'

const level = (path: string) => createLevelStorage({ path: join(path, 'rows') })

describe.each<[string, number, (path: string) => TableStorage]>([
  ['memory', 200, createMemoryStorage],
  ['a store of bytes', 20, () => createByteTables(checkedStore(createMemoryByteStore()))],
  ['LevelDB', 20, level],
  ['a cache', 20, (path) => cachedStorage(level(path), { keepsWrites: true })],
  ['a history', 20, (path) => withHistory(level(path), { path: join(path, 'history') })],
])('tables in %s', (_, blocks, create) => {
  async function started(): Promise<TableStorage> {
    const path = mkdtempSync(join(tmpdir(), 'bcos-ts-model-'))
    const storage = create(path)
    onTestFinished(async () => {
      await storage.stop()
      rmSync(path, { recursive: true })
    })
    await storage.start()
    return storage
  }

  it.each(INTERFACES)('answer like a plain map, with %s', async (kind) => {
    await expectRowsOfPlainMap(await started(), kind, blocks)
  })

  it('list their keys like a sorted list', async () => {
    await expectKeysOfSortedList(await started())
  })
})
