// @module-tag long
import { copyFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { eventually } from '@bcos-ts/common/internal/testing'
import { connectAgent } from '@bcos-ts/provision/internal/organisation'
import { afterAll, expect, it } from 'vitest'
import { TestAlliance } from './fixture.ts'

const alliance = await TestAlliance.open()
const [bank, lost, spare] = [
  alliance.addMachine('bank'),
  alliance.addMachine('lost'),
  alliance.addMachine('spare'),
]

afterAll(() => alliance.dispose())

it('gives backups to a member that returns with only its root key', async () => {
  await bank.create('bank')
  await alliance.admit(lost, 'member', '--observer')
  await lost.stop()
  copyFileSync(join(lost.folder, 'alliance/cert/ca.key'), join(spare.folder, 'ca.key'))
  const from = `127.0.0.1:${alliance.portsOf(0)[3]}`
  const place = `--host 127.0.0.1 --ports ${alliance.portsOf(2).join()}`
  const words = `alliance recover --key ca.key --from ${from} ${place}`.split(' ')
  expect((await spare.run(...words)).err).toContain('--without-backups')
  expect(existsSync(join(spare.folder, 'alliance'))).toBe(false)

  // The bank refuses until it has noticed that the old node is gone.
  const printed = await eventually(() => spare.do(...words, '--backup-to', 'backups'))
  expect(printed).toMatch(/The node has a new key[^]*Recovery file: .*\nPassphrase: /)
  expect(await spare.do('alliance', 'backup')).toContain('is written and read back')
  const agent = connectAgent(join(spare.folder, 'alliance'))
  await eventually(async () => expect((await agent.view()).consent.recoveryKey).toBeDefined())
})
