import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { expect, it, onTestFinished } from 'vitest'
import { possibleKeys } from '../src/commands/lists/pairs.ts'
import { hintsOf } from '../src/operations/list-index.ts'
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
  const [key, formerKey = ''] = possibleKeys('2027-03', [
    Object({ request, units: 5n, serial: 'a1' }),
  ])
  const { items } = await lists.find({ list: 'b52caf9bba52' }, String)
  expect(items).toMatchObject([{ key, state: 'succeeded' }])
  const hints = hintsOf(items[0]!.terms)
  expect((await lists.find({ hints }, String)).items).toEqual(hints.map(() => items[0]))
  const former = { id: '', key: formerKey, list: undefined, run: undefined }
  await expect(
    lists.admit(
      former,
      () => request,
      async () => {},
    ),
  ).rejects.toThrow('an equal row')
})
