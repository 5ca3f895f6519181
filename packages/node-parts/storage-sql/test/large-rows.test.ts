// @module-tag system
import { withEachDatabase } from '@bcos-ts/fixtures/storage-sql/databases'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { expect, it } from 'vitest'

const BLOCKS = '_sys_hash_2_block_'

/** A block of this size. */
function blockOf(id: number, megabytes: number): RowsOfKey {
  const hash = `hash${id}`
  const value = '\u0000block\\\u00ff'.repeat((megabytes * 2 ** 20) / 8)
  const fields = new Map([
    ['hash', hash],
    ['value', value],
  ])
  return { table: BLOCKS, key: hash, rows: [{ id, blockNumber: 0, isRemoved: false, fields }] }
}

withEachDatabase('large blocks', (databases) => {
  it('are read as they were written, also after a restart', async () => {
    // Some servers take only the first into a column.
    const writes = [blockOf(1, 2), blockOf(2, 7), blockOf(3, 16)]
    const storage = databases().open(1)
    await storage.start()
    await storage.commit({ blockNumber: 0, writes })
    await storage.stop()
    const again = databases().open(1)
    await again.start()
    for (const { key, rows } of writes) {
      const [read] = again.select(BLOCKS, key)
      expect(read?.fields.get('value') === rows[0]?.fields.get('value')).toBe(true)
    }
    await again.stop()
  })
})
