import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { expect, it, onTestFinished } from 'vitest'
import { OperationStore } from '../src/operations/operation-store.ts'
import { restoreJournal } from '../src/operations/restore-journal.ts'
import { Journal } from '../src/store/journal.ts'

async function withStore(path: string, work: (store: OperationStore) => unknown): Promise<void> {
  const journal = (await Journal.open(path, () => {}))!
  await work(await OperationStore.open(journal, 1, systemClock))
  await journal.close()
}

it('binds only successful payments to the limit of their day, because a retry has its own day', async () => {
  const root = mkdtempSync(join(tmpdir(), 'bcos-ts-journal-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const [from, to] = [join(root, 'lost'), join(root, 'new')]
  const counted = { counter: 'paid/monday/usd', units: '100' }
  const payment = { group: 1, kind: 'pay', terms: {}, timeMs: 1, round: 0, block: 1, counted }
  await withStore(from, async (store) => {
    for (const [index, state] of ['succeeded', 'failed'].entries()) {
      const hash = `0x${String(index).repeat(64)}`
      const record = { ...payment, id: state, key: state, state, transaction: hash }
      await store.save(Object(record), { hash, block: 1, index })
    }
  })
  expect(await restoreJournal({ from, to, heights: new Map([[1, 1]]), onCount: () => {} })).toBe(2)
  await withStore(to, (store) => {
    expect([store.counter(counted.counter), store.get('failed')!.counted]).toEqual([
      100n,
      undefined,
    ])
  })
})
