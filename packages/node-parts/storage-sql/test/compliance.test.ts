// @module-tag system
import { expectKeysOfSortedList } from '@bcos-ts/fixtures/storage-crud/listed-keys'
import { expectRowsOfPlainMap, INTERFACES } from '@bcos-ts/fixtures/storage-crud/table-model'
import { withEachDatabase } from '@bcos-ts/fixtures/storage-sql/databases'
import { describeTableStorage } from '@bcos-ts/testing/compliance'
import { it } from 'vitest'

withEachDatabase(
  'tables',
  (databases) => {
    let database = 0
    describeTableStorage('SQL', {
      create: async () => databases().open((database += 1)),
      reopen: async () => databases().open(database),
      isRemote: true,
    })

    it.each(INTERFACES)('answer like a plain map, with %s', async (kind) => {
      const storage = databases().open((database += 1))
      await storage.start()
      await expectRowsOfPlainMap(storage, kind)
      await storage.stop()
    })

    it('list their keys like a sorted list', async () => {
      const storage = databases().open((database += 1))
      await storage.start()
      await expectKeysOfSortedList(storage)
      await storage.stop()
    })
  },
  { long: 'postgres' },
)
