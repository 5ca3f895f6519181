// @module-tag system
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'

const VITEST = join(import.meta.dirname, '..', '..', 'node_modules', 'vitest', 'vitest.mjs')
const pathOf = (name: string): string => JSON.stringify(join(import.meta.dirname, name))
const CONFIG = `export default { test: { globals: true, isolate: false, maxWorkers: 4,
  globalSetup: [${pathOf('alliance-lock.ts')}], setupFiles: [${pathOf('wait-for-alliance-lock.ts')}] } }`
/** In one piece, the name would make this file wait for the lock of its own run. */
const FIXTURE = ['// Test', 'Alliance\n'].join('')
const FS = `import { appendFileSync, existsSync } from 'node:fs'\n`
const ALLIANCE = `${FIXTURE}${FS}it('runs', async () => {
  appendFileSync('events', 'start ')
  await expect.poll(() => existsSync('other'), { timeout: 1e6 }).toBe(true)
  appendFileSync('events', 'end ')
}, 0)`
const FILES = {
  'vitest.config.mjs': CONFIG,
  'first.test.js': ALLIANCE,
  'second.test.js': ALLIANCE,
  'broken.test.js': `${FIXTURE}throw new Error('it does not load')`,
  'other.test.js': `${FS}it('runs beside an alliance', async () => {
    await expect.poll(() => existsSync('events'), { timeout: 1e6 }).toBe(true)
    appendFileSync('other', '')
  }, 0)`,
}

it('runs one alliance at a time, beside other files, and also after a file that fails to load', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'bcos-ts-lock-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(cwd, name), text)
  const options = { cwd, env: { NO_COLOR: '1' }, encoding: 'utf8', timeout: 120_000 } as const
  const { stdout } = spawnSync(process.execPath, [VITEST, 'run'], options)
  expect(stdout).toContain('1 failed | 3 passed')
  expect(readFileSync(join(cwd, 'events'), 'utf8')).toBe('start end start end ')
})
