import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { cachedOutput } from './output-cache.ts'

const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-solc-cache-'))
const run = { folder: join(parent, 'new', 'cache'), version: '0.6.10', input: 'a' }
afterAll(() => rmSync(parent, { recursive: true }))

it('compiles again only for another input or another compiler', () => {
  expect(cachedOutput(run, () => 'first')).toBe('first')
  expect(cachedOutput(run, () => 'second')).toBe('first')
  expect(cachedOutput({ ...run, input: 'b' }, () => 'third')).toBe('third')
  expect(cachedOutput({ ...run, version: '0.5.2' }, () => 'fourth')).toBe('fourth')
})

it('names a folder that cannot be written', () => {
  const folder = join(parent, 'file')
  writeFileSync(folder, '')
  expect(() => cachedOutput({ ...run, folder }, () => 'output')).toThrow(
    expect.objectContaining({
      code: 'CLI_FILE_UNWRITABLE',
      message: expect.stringContaining(folder),
    }),
  )
})
