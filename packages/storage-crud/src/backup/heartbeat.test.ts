import { Readable } from 'node:stream'
import { ManualClock, until } from '@bcos-ts/common/internal/testing'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { expect, it } from 'vitest'
import { decodeBackup, encodeBackup } from './backup-file.ts'

const HASH = '00'.repeat(32)
const HEADER = { groupId: 1, genesisHash: HASH, height: 2, hash: HASH, since: 1 }
const CHANGED: RowsOfKey = {
  table: 't',
  key: 'k',
  rows: [{ id: 1, blockNumber: 2, isRemoved: false, fields: new Map([['name', 'k']]) }],
}

it('sends bytes while a long scan finds no change, and the backup stays whole', async () => {
  const clock = new ManualClock()
  let isScanned = false
  const rows = async function* (): AsyncIterable<RowsOfKey> {
    await until('the scan has ended', () => isScanned)
    yield CHANGED
  }
  const sent: Uint8Array[] = []
  const sending = (async () => {
    for await (const bytes of encodeBackup(HEADER, rows(), undefined, clock)) sent.push(bytes)
  })()
  for (const count of [1, 2, 3]) {
    await until('the backup waits', () => sent.length === count && clock.pending === 1)
    clock.advance(10_000)
  }
  isScanned = true
  await sending
  const restored: RowsOfKey[] = []
  for await (const one of (await decodeBackup(Readable.from(sent), 'file')).rows) restored.push(one)
  expect([restored, clock.pending]).toEqual([[CHANGED], 0])
})
