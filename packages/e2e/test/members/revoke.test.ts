// @module-tag system
/** A member is slow to announce the node that follows a revoked one. Real nodes and agents. */
import { join } from 'node:path'
import { until } from '@bcos-ts/common/internal/testing'
import { memberPath, withLock } from '@bcos-ts/shell/internal'
import { afterAll, expect, it } from 'vitest'
import { TestAlliance, untilNodeIsReplaced } from './fixture.ts'

const alliance = await TestAlliance.open()
const bank = alliance.addMachine('bank')
const shop = alliance.addMachine('shop', '--backup-to', join(alliance.folder, 'backups'))

afterAll(() => alliance.dispose())

const observers = (): Promise<string> =>
  bank.do('console', 'alliance', '--json', '-c', 'getObserverList')

it('gets its next node although the others have dropped the revoked one before', async () => {
  await bank.create('bank')
  await alliance.admit(shop, 'shop', '--observer')
  const revoked = shop.nodeId()
  expect(await observers()).toContain(revoked)
  // The agent announces a key only after its backup, which needs this lock.
  await withLock(memberPath(join(shop.folder, 'alliance'), 'backupIndexLock'), async () => {
    await shop.do('alliance', 'revoke', 'shop')
    await until('the revoked node is dropped', async () => !(await observers()).includes(revoked))
  })
  await untilNodeIsReplaced(shop, revoked)
  expect(await observers()).toContain(shop.nodeId())
  expect(await shop.do('alliance', 'members')).not.toContain('certificate revoked')
})
