/** Four voters and a learner have stored the calls `a` to `g`, each with its value as the key. A snapshot has all but the last. */
import { readFileSync } from 'node:fs'
import { fromHex } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import type { Disk } from './group.ts'
import { Ledgers } from './ledger.ts'

interface Stored {
  readonly stores: Record<string, string>[]
  readonly backup: string
}

const stored: Record<'pbft' | 'raft', Stored> = JSON.parse(
  readFileSync(new URL('../../vectors/orderer-log-format-2.json', import.meta.url), 'utf8'),
)

async function expectCalls(ledgers: Ledgers, reader: number): Promise<void> {
  expect([await ledgers.call(1, 'a', 'a'), await ledgers.call(2, 'g', 'g')]).toEqual([1, 7])
  expect(await ledgers.call(3, 'h', 'h')).toBe(8)
  expect(await ledgers.read(reader)).toEqual('abcdefgh'.split(''))
  expect(ledgers.group.failures).toEqual([])
}

describe.each(['pbft', 'raft'] as const)('log format 2 with %s', (protocol) => {
  const { stores, backup } = stored[protocol]

  it('has stores that keep the learner, the keys and their results', async () => {
    const disks = stores.map(
      (store): Disk => new Map(Object.entries(store).map(([key, hex]) => [key, fromHex(hex)])),
    )
    const ledgers = new Ledgers({ protocol, disks, size: 5 })
    ledgers.group.cluster.start(4)
    await expectCalls(ledgers, 4)
    expect(ledgers.group.rolesAt(0)[4]).toBe('learner')
  })

  it('has backups that keep the keys and their results', async () => {
    const change = () => ({ name: 'restored', backup: fromHex(backup) })
    await expectCalls(new Ledgers({ protocol, change }), 0)
  })
})
