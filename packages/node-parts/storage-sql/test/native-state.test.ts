// @module-tag system
/** The state of `defineContract` in a database. */
import { expectRightState } from '@bcos-ts/fixtures/precompiled/random-state'
import { runSql, withEachDatabase } from '@bcos-ts/fixtures/storage-sql/databases'
import { expect, it, onTestFinished } from 'vitest'

withEachDatabase('a defined contract', (databases) => {
  it('keeps its state in an ordinary table', async () => {
    const storage = databases().open(1)
    onTestFinished(() => storage.stop())
    await expectRightState({ storage }, 1)
    const rows = await runSql(databases(), databases().nameOf(1), 'SELECT value FROM native_5100')
    expect(rows.length).toBeGreaterThan(1)
  })
})
