import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { expect, it, onTestFinished, vi } from 'vitest'
import { contentOf, keyMaker } from '../src/lists/keys.ts'
import { hintsOf } from '../src/operations/list-index.ts'
import { openMigratedJournal } from '../src/operations/migrate-journal.ts'
import { OperationStore } from '../src/operations/operation-store.ts'
import { shownOperation } from '../src/operations/record.ts'
import { restoreJournal } from '../src/operations/restore-journal.ts'
import { Journal, padded } from '../src/store/journal.ts'
import { journalFixture, type Raw, readRaw, writeRaw } from './raw-journal.ts'

const SCANNED = 'scanned/0x158604a87c37cf2d3e33fbd973f90f0bd88e17ac'
const ROW = 'd229bc6c67a0807f2d0159d5ad052dea'
const TIME_MS = 1_798_898_900_000

/** The keys of an operation that awaits approval, and is stored with the kind `vote`. */
function waiting(id: string, terms: object): Raw {
  const record = { id, group: 1, key: '', digest: id, kind: 'vote', terms, timeMs: TIME_MS }
  const rest = { round: 0, state: 'awaitingApproval', requestedBy: 'ann', approvedBy: [] }
  return {
    [`list/1/${padded(TIME_MS)}${id}`]: JSON.stringify({ ...record, ...rest, signers: [] }),
    [`unfinished/1/${padded(TIME_MS)}${id}`]: id,
    [`time/1/${id}`]: String(TIME_MS),
  }
}

const FORMAT_1: Raw = {
  ...journalFixture('journal-of-0.3.0'),
  ...waiting('aa', { batch: { id: 'aa', name: 'May', totals: [] }, vote: 'Allow the list' }),
  ...waiting('bb', { vote: 'Admit bank-c' }),
  'sums/1/0x01/cny/0000000000000002': '{"sum":"918273645"}',
}
const WITHOUT_INDEX = Object.fromEntries(
  Object.entries(FORMAT_1).filter(([key]) => !key.startsWith('listed/')),
)

async function journalWith(records: Raw): Promise<string> {
  const root = mkdtempSync(join(tmpdir(), 'bcos-ts-journal-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  await writeRaw(join(root, 'journal'), records)
  return join(root, 'journal')
}

async function using(path: string, work: (store: OperationStore) => unknown = () => {}) {
  const journal = (await openMigratedJournal(path, () => {}))!
  try {
    await work(await OperationStore.open(journal, 1, systemClock))
  } finally {
    await journal.close()
  }
}

async function queuedRows({ invoices }: OperationStore): Promise<readonly string[]> {
  const ids: string[] = []
  await invoices.compareQueued(async (rows) => {
    for await (const { id } of rows) ids.push(id)
    return new Map()
  })
  return ids
}

async function expectRow(store: OperationStore): Promise<void> {
  const asset = '0x49a9ae29fbb09c526758d9831ed74edcf9d7e9e9'
  const row = { request: { to: 'shop', amount: '5', asset, reference: 'Rent' }, units: 5n }
  const found = await store.lists.ofList('b52caf9bba52')
  expect(found).toMatchObject([
    { key: keyMaker()(contentOf('2027-03', row), 'a1'), state: 'succeeded' },
  ])
  const hints = hintsOf(found[0]!.terms)
  expect(hints.flatMap(store.lists.finder())).toEqual(hints.map(() => found[0]))
  const mentions = []
  for await (const one of store.invoices.paymentsMentioning(['shop'], 'Rent', true))
    mentions.push(one)
  expect([mentions, await queuedRows(store), store.counter(SCANNED)]).toEqual([found, [ROW], 2n])
}

it.each([
  ['format 1', () => FORMAT_1],
  ['format 1 without an index', () => WITHOUT_INDEX],
  ['format 3', () => journalFixture('journal-format-3')],
])('a journal of %s has its row, its height and its approvals', async (_, records) => {
  const path = await journalWith(records())
  await using(path, async (store) => {
    await expectRow(store)
    expect(store.unfinished().map(shownOperation)).toMatchObject([
      { kind: 'payList', text: 'Allow the list' },
      { kind: 'vote', text: 'Allow this vote of the member: Admit bank-c' },
    ])
  })
  await using(path, async (store) => expect(await queuedRows(store)).toEqual([]))
})

it('does not compare a row again with invoices that have arrived after its comparison', async () => {
  const path = await journalWith({ ...FORMAT_1, 'formerPayment/1': String(TIME_MS) })
  await using(path, async (store) => expect(await queuedRows(store)).toEqual([]))
})

it('a migration ends the same, before whichever write it was interrupted', async () => {
  const migrated = journalFixture('journal-format-3')
  // oxlint-disable-next-line typescript/unbound-method -- it is called with its object
  const { write } = Journal.prototype
  for (let [allowed, isDone] = [0, false]; !isDone; allowed++) {
    const path = await journalWith(WITHOUT_INDEX)
    let left = allowed
    const spy = vi.spyOn(Journal.prototype, 'write').mockImplementation(function (
      this: Journal,
      changes,
    ) {
      if (left-- === 0) throw new Error('killed')
      return write.call(this, changes)
    })
    const journal = await openMigratedJournal(path, () => {}).catch(() => undefined)
    spy.mockRestore()
    await journal?.close()
    isDone = journal !== undefined
    // A program that reads only formats 1 and 2 must refuse a half-migrated journal too.
    expect(await readRaw(path)).toMatchObject({ format: '3' })
    await using(path)
    expect(await readRaw(path)).toEqual(migrated)
  }
})

it('a journal that is restored from a backup of format 1 has its row and its height', async () => {
  const from = await journalWith(FORMAT_1)
  const to = `${from}.restoring`
  expect(await restoreJournal({ from, to, heights: new Map([[1, 3]]), onCount: () => {} })).toBe(3)
  await using(to, expectRow)
})

it('refuses a journal of a newer format, and leaves it as it is', async () => {
  const newer = { ...journalFixture('journal-format-3'), format: '4', migration: '' }
  const path = await journalWith(newer)
  await expect(using(path)).rejects.toMatchObject({ code: 'PROTOCOL_NEWER_DATA' })
  expect(await readRaw(path)).toEqual(newer)
})
