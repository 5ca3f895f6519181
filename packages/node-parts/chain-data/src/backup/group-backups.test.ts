import { describe, expect, it } from 'vitest'
import { GroupBackups } from './group-backups.ts'

async function* parts(): AsyncIterable<Uint8Array> {
  yield Uint8Array.of(1)
  yield Uint8Array.of(2)
}

describe('backups of a running group', () => {
  it('are read one at a time, also when a reader stops early', async () => {
    const backups = new GroupBackups(7, parts)
    const read: number[] = []
    for await (const [byte = 0] of backups.read() ?? []) {
      read.push(byte)
      expect(() => backups.read()).toThrow(
        expect.objectContaining({ code: 'NODE_BACKUP_RUNNING', details: { groupId: 7 } }),
      )
    }
    expect(read).toEqual([1, 2])
    for await (const _ of backups.read() ?? []) break
    for await (const [byte = 0] of backups.read() ?? []) read.push(byte)
    expect(read).toEqual([1, 2, 1, 2])
  })

  it('do not exist for a storage without snapshots', () => {
    expect(new GroupBackups(1, () => undefined).read()).toBeUndefined()
  })
})
