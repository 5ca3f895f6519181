// @module-tag system
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { createTarget } from './archive/archive-group.ts'
import { TableExport } from './export/table-export.ts'

const disk = mkdtempSync(join(tmpdir(), 'bcos-ts-target-'))
const canMount = spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'none', disk]).status === 0
if (canMount) execFileSync('umount', [disk])
const note = canMount ? '' : ' (skipped: a small disk needs root on Linux)'

afterAll(() => rmSync(disk, { recursive: true }))

async function onDisk(options: string, work: () => unknown): Promise<void> {
  execFileSync('mount', ['-t', 'tmpfs', '-o', options, 'none', disk])
  try {
    await work()
  } finally {
    execFileSync('umount', [disk])
  }
}

describe.runIf(canMount)(`a target${note}`, () => {
  it.each(['csv', 'parquet'] as const)('that is full is named, and keeps its %s file', (format) =>
    onDisk('size=64k', async () => {
      const former = join(disk, `t.${format}`)
      writeFileSync(former, 'former')
      const files = new TableExport(disk, format, new Map([['u_t', ['text']]]))
      const fields = new Map([['text', 'x'.repeat(100_000)]])
      files.add({
        table: 'u_t',
        key: 'a',
        rows: [{ id: 1, blockNumber: 1, isRemoved: false, fields }],
      })
      await expect(files.finish()).rejects.toMatchObject({
        code: 'NODE_TARGET_UNWRITABLE',
        message: `cannot write to ${disk}: the disk is full`,
      })
      files.remove()
      expect([readdirSync(disk), readFileSync(former, 'utf8')]).toEqual([[`t.${format}`], 'former'])
    }),
  )

  it('that is read-only is named so, also when its folder does not exist', () =>
    onDisk('ro', () => {
      const folder = join(disk, 'new', 'node0')
      expect(() => createTarget(folder)).toThrow(`${folder}: the disk is read-only`)
    }))
})
