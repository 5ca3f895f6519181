// @module-tag system
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { findFilesOfTiers, listTestFiles } from './tiers.ts'

const VITEST = join(import.meta.dirname, '..', '..', 'node_modules', 'vitest', 'vitest.mjs')
const CONFIG = `
import { tierGuard } from ${JSON.stringify(join(import.meta.dirname, 'tiers.ts'))}
export default { test: { globals: true, isolate: false, tags: [{ name: 'long' }, { name: 'system' }], reporters: [tierGuard] } }`
const FILES = {
  'short.test.ts': `it('runs', () => {})`,
  'tagged.test.ts': `it('runs', { tags: 'long' }, () => {})`,
  // In one piece, Vitest would take the comment for a tag of this file.
  'whole.test.ts': ['// @module', `tag long\nit('runs', () => {})`].join('-'),
  'system.test.ts': ['// @module', `tag system\nit('runs', { tags: 'long' }, () => {})`].join('-'),
  'mixed.test.ts': `it('runs', { tags: 'system' }, () => {})`,
  'helped.test.ts': `import { tags } from './helper.ts'\nit('runs', { tags }, () => {})`,
  'helper.ts': `export const tags = 'long'`,
  'hidden.test.ts': `it('runs', { tags: 'LONG'.toLowerCase() }, () => {})`,
}

it('leaves out the files without the tag, and fails for one that hides it', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'bcos-ts-long-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const folder = 'packages/a/test'
  mkdirSync(join(cwd, folder), { recursive: true })
  writeFileSync(join(cwd, 'vitest.config.mjs'), CONFIG)
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(cwd, folder, name), text)
  const hidden = `${folder}/hidden.test.ts`
  writeFileSync(join(cwd, '.gitignore'), '')
  const leftOutBy = (...tiers: string[]) =>
    listTestFiles(cwd)
      .filter((file) => !findFilesOfTiers(cwd, tiers).includes(file))
      .map((file) => basename(file, '.test.ts'))
  expect(leftOutBy('quick')).toEqual(['system', 'whole'])
  expect(leftOutBy('system')).toEqual(['helped', 'hidden', 'short', 'tagged', 'whole'])
  expect(leftOutBy('long')).toEqual(['hidden', 'mixed', 'short'])
  expect(leftOutBy('quick', 'system', 'long')).toEqual([])

  const args = [VITEST, 'run', '--tags-filter=!long']
  expect(spawnSync(process.execPath, args, { cwd, env: {}, encoding: 'utf8' })).toMatchObject({
    status: 1,
    stdout: `The long tests of ${hidden} would never run: write tags: 'long' in it.\n`,
  })
})
