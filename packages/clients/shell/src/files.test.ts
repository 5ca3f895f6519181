import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { modeOf, OWNER_ONLY } from '@bcos-ts/fixtures/common/file-mode'
import { afterAll, expect, it } from 'vitest'
import { readText, writeNew } from './files.ts'

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-files-'))
afterAll(() => rmSync(folder, { recursive: true }))

it('writes a file with its mode, and never replaces one', async () => {
  const file = join(folder, 'key')
  await writeNew(file, 'first', 0o600)
  await expect(writeNew(file, 'second', 0o600)).rejects.toMatchObject({ code: 'CLI_OUTPUT_EXISTS' })
  expect([await readText(file), modeOf(file)]).toEqual(['first', OWNER_ONLY])
})

it('reads a text that Windows has saved as UTF-16', async () => {
  await writeNew(join(folder, 'hosts'), Uint8Array.of(0xff, 0xfe, 0x3a, 0x67, 0x84, 0x67), 0o644)
  expect(await readText(join(folder, 'hosts'))).toBe('机构')
})

it('says why a file cannot be read or written', async () => {
  await expect(readText(folder)).rejects.toThrow('it is a folder')
  await expect(writeNew(join(folder, 'no', 'key'), '', 0o600)).rejects.toThrow('does not exist')
})
