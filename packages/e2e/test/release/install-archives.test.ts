// @module-tag system
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { installArchives } from '../support/install-archives.ts'

it('installs a package with those that it needs, and no others', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'bcos-ts-project-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const installed = readdirSync(join(await installArchives(cwd, ['telemetry']), '@bcos-ts'))
  expect(installed).toContain('protocol')
  expect(installed).not.toContain('node')
  const program = `import('@bcos-ts/telemetry/prometheus').then((all) => console.log(typeof all.scrapeMetrics))`
  expect(execFileSync(process.execPath, ['-e', program], { cwd, encoding: 'utf8' })).toBe(
    'function\n',
  )
})
