import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { expect, it, onTestFinished } from 'vitest'
import { contentOf, keyMaker } from '../src/lists/keys.ts'
import { hintsOf } from '../src/lists/list-index.ts'
import { OperationStore } from '../src/operations/operation-store.ts'
import { Journal } from '../src/store/journal.ts'

it('finds the row of a list in a journal of 0.3.0, under the key that it gets today', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-journal-'))
  const journal = (await Journal.open(folder, () => {}))!
  onTestFinished(() => journal.close().then(() => rmSync(folder, { recursive: true })))
  const stored = readFileSync(new URL('fixtures/journal-of-0.3.0.json', import.meta.url), 'utf8')
  // With the cursor at the end, the index is read as it was stored.
  await journal.write(Object.entries({ ...JSON.parse(stored), 'listed/1/cursor': 'list/1/9' }))
  const { lists } = await OperationStore.open(journal, 1, systemClock)

  const asset = '0x49a9ae29fbb09c526758d9831ed74edcf9d7e9e9'
  const request = { to: 'shop', amount: '5', asset, reference: 'Rent' }
  const row = { request, units: 5n }
  const found = await lists.ofList('b52caf9bba52')
  expect(found).toMatchObject([
    { key: keyMaker()(contentOf('2027-03', row), 'a1'), state: 'succeeded' },
  ])
  const hints = hintsOf(found[0]!.terms)
  expect(hints.flatMap(lists.finder())).toEqual(hints.map(() => found[0]))
  expect(await lists.hasOrderFor(keyMaker()(contentOf('2027-03', row)))).toBe(true)
})
