import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { createLevelByteStore } from '../src/bytes/level-store.ts'
import { createLevelStorage } from '../src/drivers/level.ts'
import { isInUse } from '../src/level-files/lock.ts'

const TRY_TO_OPEN = `new (require('classic-level').ClassicLevel)(process.argv[1]).open()
  .catch(({ cause }) => console.log(cause.code))`

function newPath(): string {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-owner-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return join(folder, 'block')
}

async function start(path: string, isShared: boolean): Promise<void> {
  const storage = createLevelStorage({ path, isShared })
  await storage.start()
  onTestFinished(() => storage.stop())
}

it.each([true, false])(
  'refuses a second storage, and keeps its lock; shared: %s',
  { tags: 'system' },
  async (isShared) => {
    const path = newPath()
    await start(path, isShared)
    symlinkSync(path, `${path}-link`)
    for (const same of [path, `${path}-link`]) {
      await expect(start(same, isShared)).rejects.toThrow('this process already uses it')
      expect(await isInUse(same)).toBe(true)
    }
    const options = { cwd: import.meta.dirname, encoding: 'utf8' } as const
    expect(execFileSync(process.execPath, ['-e', TRY_TO_OPEN, path], options)).toBe(
      'LEVEL_LOCKED\n',
    )
  },
)

it('starts one of two storages that begin together', async () => {
  const path = newPath()
  const results = await Promise.allSettled([start(path, true), start(path, true)])
  expect(results.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected'])
})

it('lets byte stores share a database', async () => {
  const init = { path: newPath(), isShared: true }
  const [writer, reader] = [createLevelByteStore(init), createLevelByteStore(init)]
  for (const store of [writer, reader]) {
    await store.start()
    onTestFinished(() => store.stop())
  }
  await writer.write([{ key: Uint8Array.of(1), value: Uint8Array.of(2) }])
  expect(reader.get(Uint8Array.of(1))?.[0]).toBe(2)
})
