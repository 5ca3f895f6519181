import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'

it('writes the API reference without a broken link', { tags: 'long' }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-api-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const script = join(import.meta.dirname, 'write-api-reference.ts')
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--import', 'tsx', script, folder],
    { encoding: 'utf8' },
  )
  expect(status, stdout + stderr).toBe(0)
  expect(readFileSync(join(folder, 'index.html'), 'utf8')).toContain('@bcos-')
})
