// @module-tag long
/** Two banks and a further node decide a setting and extensions with `bcos-ts approve`, with real nodes and agents. */
import { join } from 'node:path'
import type { Inbox } from '@bcos-ts/alliance'
import { recordOf } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { connectAgent } from '@bcos-ts/provision/organisation'
import { afterAll, expect, it } from 'vitest'
import { TestAlliance } from './alliance/fixture.ts'

const alliance = await TestAlliance.open()
const [a, b] = [alliance.addMachine('a'), alliance.addMachine('b')]

afterAll(() => alliance.dispose())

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
  await b.do('add-node', 'alliance', '--ports', alliance.portsOf(2).join())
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
})
