// @module-tag long
/** Two banks and a further node decide a setting and extensions with `bcos-ts approve`, with real nodes and agents. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Inbox } from '@bcos-ts/alliance'
import { recordOf } from '@bcos-ts/common'
import { connectAgent } from '@bcos-ts/provision/organisation'
import { reservePorts } from '@bcos-ts/testing/servers'
import { afterAll, expect, it } from 'vitest'
import { until } from '../../common/test/until.ts'
import { Machine } from './alliance/machines.ts'

const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-inbox-'))
const first = await reservePorts(12)
const portsAt = (at: number): string => [0, 1, 2, 3].map((one) => first + at + one).join()
const machine = (name: string, at: number) =>
  new Machine(join(parent, name), undefined, ['--host', '127.0.0.1', '--ports', portsAt(at)])
const [a, b] = [machine('a', 0), machine('b', 4)]

afterAll(() => {
  for (const one of [a, b]) one.stop()
  rmSync(parent, { recursive: true, force: true })
})

async function approveNext(): Promise<string> {
  const control = connectAgent(join(b.folder, 'alliance'))
  await until('an item waits', async () => (await control.inbox()).items.length > 0)
  const { items }: Inbox = JSON.parse(await b.do('approve', '--json'))
  return b.do('approve', items[0]!.id)
}

it('needs no voting account and no file, also with a further node', async () => {
  await a.create('a')
  const words = await b.startJoining(await a.do('alliance', 'invite', 'b'))
  expect(await a.do('approve', 'b', words)).toContain('b is a member.')
  await b.joined()
  await b.do('add-node', 'alliance', '--ports', portsAt(8))
  await until('the group has all nodes', async () => {
    const { ledger } = await connectAgent(join(a.folder, 'alliance')).view()
    return ledger?.chain?.nodes.map(({ role }) => role).join() === 'sealer,sealer,observer'
  })

  const vote = 'setSystemConfigByKey tx_count_limit 2000'
  expect(await a.do('console', 'alliance', '-g', '1', '-c', vote)).toContain(
    '1 of 2 votes; the others find it with bcos-ts approve',
  )
  expect(await approveNext()).toContain('it is decided')
  expect(await b.ask('getSystemConfigByKey', 1, 'tx_count_limit')).toBe('2000')

  await a.do('extension', 'propose', 'table_owners', 'documents', '--folder', 'alliance')
  expect(await approveNext()).toContain('a proposes to switch documents, table_owners on')
  await until('the last extension is on', async () => {
    const known = recordOf(await a.ask('getExtensions', 1))
    return recordOf(known['table_owners'])['isOn'] === true
  })
}, 300_000)
