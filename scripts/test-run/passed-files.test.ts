// @module-tag system
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { PassedFiles } from './passed-files.ts'

const VITEST = join(import.meta.dirname, '..', '..', 'node_modules', 'vitest', 'vitest.mjs')
const PASSES = `it('passes', () => {}); it('passes too', () => {})`

/** A checkout whose test files run in the order of their names. */
function checkoutWith(tests: Record<string, string>) {
  const cwd = mkdtempSync(join(tmpdir(), 'bcos-ts-passed-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const write = (file: string, text: string): void => writeFileSync(join(cwd, file), text)
  const files = Object.keys(tests)
  mkdirSync(join(cwd, 'scripts'))
  symlinkSync('scripts', join(cwd, 'link'))
  for (const [file, text] of Object.entries(tests)) write(file, text)
  // Vite writes a temporary copy of the configuration there.
  mkdirSync(join(cwd, 'node_modules'))
  write('.gitignore', 'node_modules')
  write('source.c', 'one')
  write(
    'vitest.config.mjs',
    `import { PassedFiles } from ${JSON.stringify(join(import.meta.dirname, 'passed-files.ts'))}
    class ByName { sort = (files) => files.toSorted((a, b) => a.moduleId.localeCompare(b.moduleId)) }
    const reporters = [new PassedFiles(process.cwd(), 'quick', ${JSON.stringify(files)})]
    export default { test: { globals: true, maxWorkers: 1, tags: [{ name: 'long' }], sequence: { sequencer: ByName }, reporters } }`,
  )
  return {
    write,
    run: (env: Record<string, string> = {}) =>
      spawnSync(process.execPath, [VITEST, 'run'], {
        cwd,
        env: { BCOS_TS_SEED: process.env['BCOS_TS_SEED'], ...env },
      }),
    passed: (tier = 'quick') => Object.fromEntries(new PassedFiles(cwd, tier, files).read()),
  }
}

it('keeps the files that have passed completely before a kill, until a source changes or appears', () => {
  const { write, run, passed } = checkoutWith({
    'a.test.ts': PASSES,
    'b.test.ts': `it('fails', () => expect(1).toBe(2))`,
    'b-hides-a-tier.test.ts': `const slow = 'LONG'.toLowerCase(); it('passes', { tags: slow }, () => {})`,
    'c.test.ts': `it('passes', () => {}); it.skip('skips')`,
    'd.test.ts': `it('kills the run', () => process.kill(process.ppid, 'SIGKILL') && process.kill(process.pid, 'SIGKILL'))`,
    'e.test.ts': PASSES,
  })
  expect(passed()).toEqual({})
  expect(run().signal).toBe('SIGKILL')
  expect(passed()).toEqual({ 'a.test.ts': 2 })
  expect(passed('system')).toEqual({})

  write('b.test.ts', PASSES)
  expect(passed()).toEqual({ 'a.test.ts': 2 })
  write('a.test.ts', `${PASSES};`)
  expect(passed()).toEqual({})
  write('a.test.ts', PASSES)
  write('source.c', 'two')
  expect(passed()).toEqual({})
  write('source.c', 'one')
  expect(passed()).toEqual({ 'a.test.ts': 2 })
  write('other.c', 'new')
  expect(passed()).toEqual({})
})

it('keeps no pass of another seed, nor of a rule of the repository after any test has changed', () => {
  const { write, run, passed } = checkoutWith({
    'a.test.ts': PASSES,
    'b.test.ts': PASSES,
    'scripts/rule.test.ts': PASSES,
  })
  run({ BCOS_TS_SEED: 'another' })
  expect(passed()).toEqual({})
  run()
  expect(Object.keys(passed())).toHaveLength(3)
  write('b.test.ts', `${PASSES};`)
  expect(passed()).toEqual({ 'a.test.ts': 2 })
})

it('forgets a pass after a failure or an unhandled error of the same file', () => {
  const { run, passed } = checkoutWith({
    'a.test.ts': `it('runs', () => expect(process.env.FAIL).toBeUndefined())`,
    'b.test.ts': `it('runs', () => { if (process.env.FAIL) Promise.reject(new Error('late')); return new Promise(setImmediate) })`,
  })
  run()
  expect(passed()).toEqual({ 'a.test.ts': 1, 'b.test.ts': 1 })
  run({ FAIL: '1' })
  expect(passed()).toEqual({})
})
