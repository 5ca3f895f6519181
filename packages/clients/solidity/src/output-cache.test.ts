import {
  chmodSync,
  copyFileSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it, onTestFinished, vi } from 'vitest'
import { cachedOutput, cacheOfUser } from './output-cache.ts'

const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-solc-cache-'))
const runIn = (name: string) => ({ folder: join(parent, name, 'cache'), compiler: 'a', input: 'a' })
const filesOf = ({ folder }: { folder: string }) =>
  readdirSync(folder).map((name) => join(folder, name))
afterAll(() => rmSync(parent, { recursive: true }))

it('compiles again only for another input or another compiler', () => {
  const run = runIn('new')
  expect(cachedOutput(run, () => 'first')).toBe('first')
  expect(cachedOutput(run, () => 'second')).toBe('first')
  expect(cachedOutput({ ...run, input: 'b' }, () => 'third')).toBe('third')
  expect(cachedOutput({ ...run, compiler: 'b' }, () => 'fourth')).toBe('fourth')
})

it('uses no entry that is cut off or belongs to another input, and keeps no crash', () => {
  const run = runIn('damaged')
  cachedOutput(run, () => 'first')
  const [file = ''] = filesOf(run)
  truncateSync(file, 67)
  expect(cachedOutput(run, () => 'second')).toBe('second')
  cachedOutput({ ...run, input: 'b' }, () => 'other')
  copyFileSync(
    filesOf(run).find((one) => one !== file)!,
    file,
  )
  cachedOutput(run, () => '{"type":"InternalCompilerError"}')
  expect(cachedOutput(run, () => 'third')).toBe('third')
})

it('uses no folder that others can write', () => {
  const run = runIn('shared')
  cachedOutput(run, () => 'first')
  chmodSync(run.folder, 0o777)
  const isPosix = process.getuid !== undefined
  expect(cachedOutput(run, () => 'second')).toBe(isPosix ? 'second' : 'first')
})

it('removes entries that were not used for a month, and nothing else', () => {
  const run = runIn('old')
  cachedOutput(run, () => 'first')
  writeFileSync(join(run.folder, 'notes.txt'), '')
  for (const file of filesOf(run)) utimesSync(file, 0, 0)
  cachedOutput({ ...run, input: 'b' }, () => 'other')
  expect(filesOf(run)).toHaveLength(2)
  expect(cachedOutput(run, () => 'second')).toBe('second')
})

it('names a folder that cannot be written, unless it is the default', () => {
  const folder = join(parent, 'file')
  writeFileSync(folder, '')
  expect(() => cachedOutput({ ...runIn(''), folder }, () => 'output')).toThrow(
    expect.objectContaining({
      code: 'CLI_FILE_UNWRITABLE',
      message: expect.stringContaining(folder),
    }),
  )
  onTestFinished(() => void vi.unstubAllEnvs())
  vi.stubEnv('BCOS_TS_SOLC_CACHE', '').stubEnv('XDG_CACHE_HOME', folder)
  expect(cachedOutput({ ...runIn(''), ...cacheOfUser() }, () => 'output')).toBe('output')
})
