import { Buffer } from 'node:buffer'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { openRecordStore } from './record-store.ts'

it('has one user, and keeps the last of overlapping writes over a restart', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-records-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const path = join(folder, 'new', 'member')
  const store = await openRecordStore(path)
  await expect(openRecordStore(path)).rejects.toMatchObject({ code: 'STORAGE_OPEN_FAILED' })
  const value = Buffer.alloc(1)
  const writes = [1, 2, 3].map((byte) => store.put('投票', value.fill(byte)))
  value.fill(0)
  await Promise.all([...writes, store.close()])
  await expect(store.put('late', value)).rejects.toMatchObject({ code: 'STORAGE_NOT_OPEN' })
  const again = await openRecordStore(path)
  expect([again.get('投票')?.[0], again.get('late')]).toEqual([3, undefined])
  await again.close()
})
