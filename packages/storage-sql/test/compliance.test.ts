// @module-tag system
import { describeTableStorage } from '@bcos-ts/testing/compliance'
import { withEachDatabase } from './databases.ts'

withEachDatabase(
  'tables',
  (databases) => {
    let database = 0
    describeTableStorage('SQL', {
      create: async () => databases().open((database += 1)),
      reopen: async () => databases().open(database),
      isRemote: true,
    })
  },
  { long: 'postgres' },
)
