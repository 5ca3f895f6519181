// @module-tag system
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'

const VITEST = join(import.meta.dirname, '..', '..', 'node_modules', 'vitest', 'vitest.mjs')
const CONFIG = `
import { SummaryReporter } from ${JSON.stringify(join(import.meta.dirname, 'summary-reporter.ts'))}
const tags = [{ name: 'long' }, { name: 'processor' }]
export default { test: { globals: true, tags, reporters: [new SummaryReporter(['quick'])] } }`
const TESTS = `
it('runs', () => {})
it('belongs to the other run', { tags: 'long' }, () => {})
it.skip('is wide (skipped: needs AVX-512)', { tags: 'processor' }, () => {})
describe.skip('a server (skipped: install a (new) server)', () => {
  it('starts', () => {})
  it('stops', () => {})
})
it('gives up', ({ skip }) => skip('install a browser'))`

function run(tests: string, settings: Record<string, string> = {}) {
  const cwd = mkdtempSync(join(tmpdir(), 'bcos-ts-reporter-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  writeFileSync(join(cwd, 'vitest.config.mjs'), CONFIG)
  writeFileSync(join(cwd, 'a.test.js'), tests)
  const env = { ...settings, BCOS_TS_COUNTS: 'counts', BCOS_TS_FAILURES: 'failures' }
  const args = [VITEST, 'run', '--tags-filter=!long']
  const { status, stdout } = spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' })
  return { status, stdout, read: (name: string) => readFileSync(join(cwd, name), 'utf8') }
}

it.each([
  { noSkips: '', allowed: '', status: 0, counts: '1 0\n' },
  { noSkips: '1', allowed: 'browser|printer', status: 1, counts: '1 2\n' },
])('lists skipped tests, and ends with $status for BCOS_TS_NO_SKIPS=$noSkips', (wanted) => {
  const { status, stdout, read } = run(TESTS, {
    BCOS_TS_NO_SKIPS: wanted.noSkips,
    BCOS_TS_ALLOWED_SKIPS: wanted.allowed,
  })
  expect(stdout).toMatch(/The slowest files:\n +\d+ s {2}a\.test\.js\n/)
  expect(stdout).toContain(`Skipped tests, and what they need:
  needs AVX-512 (1 skipped)
    a.test.js
  install a (new) server (2 skipped)
    a.test.js
  install a browser (1 skipped)
    a.test.js
`)
  expect([status, read('counts')]).toEqual([wanted.status, wanted.counts])
})

it('records why a set-up has failed', () => {
  const { read } = run(`describe('nodes', () => {
    beforeAll(() => { throw new Error('no block', { cause: new Error('node2 has ended') }) })
    it('agree', () => {})
  })`)
  expect(read('failures')).toMatch(
    /^FAILED a\.test\.js > nodes\nError: no block\n.*Caused by: node2 has ended\n$/s,
  )
})
