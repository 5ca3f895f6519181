import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { SoleSealerFiles } from './sole-sealer-files.ts'

it('reads the notes of 0.3.0', () => {
  const folder = mkdtempSync(join(tmpdir(), 'sole-sealer-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'blocks.awaited'), 'format 1 height 42\nThis node was recovered.\n')
  writeFileSync(join(folder, 'abandon-abababababababab'), '')
  const files = new SoleSealerFiles(folder)
  expect(files.reportedHeight()).toBe(42)
  expect(['ab', 'cd'].map((byte) => files.isAbandoned(byte.repeat(32)))).toEqual([true, false])
})
