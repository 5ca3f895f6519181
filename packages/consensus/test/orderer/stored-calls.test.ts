/**
 * Four voters and a learner have stored the calls `a` to `g`, each with its value as the key. A snapshot has all but the last.
 * In format 3, the results of `a` to `d` have expired, and the keys of `c` and `d` have the deadlines 1700000005000 and 1800000000000.
 */
import { readFileSync } from 'node:fs'
import { fromHex } from '@bcos-ts/common'
import type { Disk } from '@bcos-ts/fixtures/consensus/orderer/group'
import { describe, expect, it } from 'vitest'
import { Ledgers } from './ledger.ts'

const TOO_LATE = { code: 'CONSENSUS_RETRY_TOO_LATE' }

interface Stored {
  readonly stores: Record<string, string>[]
  readonly backup: string
}

function storedIn(format: number): Record<'pbft' | 'raft', Stored> {
  const file = new URL(`../../vectors/orderer-log-format-${format}.json`, import.meta.url)
  return JSON.parse(readFileSync(file, 'utf8'))
}

async function expectCalls(ledgers: Ledgers, reader: number, format: number): Promise<void> {
  const keys = [
    'a',
    'g',
    ...(format === 2 ? [] : ['valid-until:1700000005000:c', 'valid-until:1800000000000:d']),
  ]
  const answers = []
  for (const key of keys) answers.push(await ledgers.call(1, key.at(-1)!, key))
  expect(answers).toMatchObject(
    format === 2 ? [1, 7] : [TOO_LATE, 7, { code: 'CONSENSUS_KEY_EXPIRED' }, TOO_LATE],
  )
  expect(await ledgers.call(3, 'h', 'h')).toBe(8)
  expect(await ledgers.read(reader)).toEqual('abcdefgh'.split(''))
  expect(ledgers.group.failures).toEqual([])
}

describe.each([
  [2, 'pbft'],
  [2, 'raft'],
  [3, 'pbft'],
  [3, 'raft'],
] as const)('log format %i with %s', (format, protocol) => {
  const { stores, backup } = storedIn(format)[protocol]

  it('has stores that keep the learner, the keys and their results', async () => {
    const disks = stores.map(
      (store): Disk => new Map(Object.entries(store).map(([key, hex]) => [key, fromHex(hex)])),
    )
    const ledgers = new Ledgers({ protocol, disks, size: 5 })
    ledgers.group.cluster.start(4)
    await expectCalls(ledgers, 4, format)
    expect(ledgers.group.rolesAt(0)[4]).toBe('learner')
  })

  it('has backups that keep the keys and their results', async () => {
    const change = () => ({ name: 'restored', backup: fromHex(backup) })
    await expectCalls(new Ledgers({ protocol, change }), 0, format)
  })
})
