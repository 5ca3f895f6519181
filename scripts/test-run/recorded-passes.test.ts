// @module-tag system
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { RecordedPasses } from './recorded-passes.ts'

const VITEST = join(import.meta.dirname, '..', '..', 'node_modules', 'vitest', 'vitest.mjs')
const TESTS = {
  'passes.test.js': `it('passes', { tags: 'long' }, () => {})`,
  'fails.test.js': `it('fails', { tags: 'long' }, () => expect(1).toBe(2))`,
  'skips.test.js': `it('passes', { tags: 'long' }, () => {}); it.skip('skips', { tags: 'long' })`,
}
const INPUTS = Object.fromEntries(Object.keys(TESTS).map((file) => [file, ['native']]))
const CONFIG = `
import { RecordedPasses } from ${JSON.stringify(join(import.meta.dirname, 'recorded-passes.ts'))}
const reporters = [new RecordedPasses(process.cwd(), ${JSON.stringify(INPUTS)})]
export default { test: { globals: true, isolate: false, maxWorkers: 1, tags: [{ name: 'long' }], reporters } }`

it('leaves out only a file that has passed completely, until an input changes or appears', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'bcos-ts-platforms-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const write = (file: string, text: string): void => writeFileSync(join(cwd, file), text)
  for (const folder of ['native', 'scripts/test-run'])
    mkdirSync(join(cwd, folder), { recursive: true })
  for (const [file, text] of Object.entries(TESTS)) write(file, text)
  write('vitest.config.mjs', CONFIG)
  write('native/a.c', 'one')
  execFileSync('git', ['init', '--quiet'], { cwd })
  const tests = new RecordedPasses(cwd, INPUTS)
  expect(tests.unchanged()).toEqual([])

  spawnSync(process.execPath, [VITEST, 'run'], { cwd, env: { PATH: process.env['PATH'] } })
  write('README.md', 'no input')
  expect(tests.unchanged()).toEqual(['passes.test.js'])
  write('native/a.c', 'two')
  expect(tests.unchanged()).toEqual([])
  write('native/a.c', 'one')
  expect(tests.unchanged()).toEqual(['passes.test.js'])
  write('native/b.c', 'new')
  expect(tests.unchanged()).toEqual([])
})
