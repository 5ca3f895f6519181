// @module-tag long
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { grow, stateOf } from '@bcos-ts/fixtures/storage-crud/changing-rows'
import { withEachDatabase } from '@bcos-ts/fixtures/storage-sql/databases'
import { withHistory } from '@bcos-ts/storage-crud/history'
import { expect, it, onTestFinished } from 'vitest'

withEachDatabase('the history of state', (databases) => {
  it('gives the rows after every block', async () => {
    const path = mkdtempSync(join(tmpdir(), 'bcos-ts-history-'))
    const storage = withHistory(databases().open(1), { path })
    await storage.start()
    onTestFinished(async () => {
      await storage.stop()
      rmSync(path, { recursive: true })
    })
    const states = await grow(storage, 30)
    expect(states.map((_, block) => stateOf(storage.history.at(block, storage)))).toEqual(states)
  })
})
