import { Buffer } from 'node:buffer'
import { randomBytes } from 'node:crypto'
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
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

it('removes records in the order of the calls, and frees their disk space', async () => {
  const path = mkdtempSync(join(tmpdir(), 'bcos-ts-records-'))
  onTestFinished(() => rmSync(path, { recursive: true }))
  const store = await openRecordStore(path)
  const value = randomBytes(1_000_000)
  const parts = Array.from({ length: 20 }, (_, index) => `part ${index}`)
  await Promise.all(['kept', ...parts].map((key) => store.put(key, value)))
  for (const keys of ['kept', ['kept', 5]])
    await expect(store.remove(keys as never)).rejects.toMatchObject({
      code: 'COMMON_INVALID_ARGUMENT',
    })
  await Promise.all([
    store.remove([]),
    store.remove([...parts, 'absent']),
    store.put('part 0', value),
  ])
  await store.close()
  await expect(store.remove(['kept'])).rejects.toMatchObject({ code: 'STORAGE_NOT_OPEN' })
  const sizes = readdirSync(path).map((name) => statSync(join(path, name)).size)
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(3_000_000)
  const again = await openRecordStore(path)
  expect(['kept', ...parts].filter((key) => again.get(key))).toEqual(['kept', 'part 0'])
  await again.close()
})
