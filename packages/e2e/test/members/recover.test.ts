// @module-tag system
/** A member loses its machine, and has only backups from before its last node key. Real nodes and agents. */
import {
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { basename, join } from 'node:path'
import { until } from '@bcos-ts/common/internal/testing'
import { memberPath, withLock } from '@bcos-ts/shell/internal'
import { afterAll, expect, it } from 'vitest'
import { TestAlliance, untilNodeIsReplaced } from './fixture.ts'

const alliance = await TestAlliance.open()
const backups = join(alliance.folder, 'backups')
const bank = alliance.addMachine('bank')
const lost = alliance.addMachine('lost', '--backup-to', backups)
const spare = alliance.addMachine('spare')

afterAll(() => alliance.dispose())

/** The agent makes backups too. Without its locks, the copy could get an index and miss the parts of it. */
function copyBackups(to: string): Promise<void> {
  const folder = join(lost.folder, 'alliance')
  return withLock(memberPath(folder, 'backupDataLock'), () =>
    withLock(memberPath(folder, 'backupIndexLock'), async () =>
      cpSync(backups, to, { recursive: true }),
    ),
  )
}

it('brings a member back from a backup that is older than its node key', async () => {
  const [old, words] = [join(alliance.folder, 'old'), join(alliance.folder, 'words')]
  await bank.create('bank')
  const printed = await alliance.admit(lost, 'member', '--observer')
  writeFileSync(words, /Passphrase: (.*)/.exec(printed)?.[1] ?? '')
  const [, account = ''] = /(alliance\S+\.pem)\b/.exec(await lost.do('account', 'new')) ?? []
  const key = readFileSync(join(lost.folder, account), 'utf8')
  await lost.do('alliance', 'backup')
  await copyBackups(old)
  const backedUp = lost.nodeId()
  await lost.do('alliance', 'revoke', 'member')
  await untilNodeIsReplaced(lost, backedUp)
  await until('the next node observes', async () =>
    (await bank.do('console', 'alliance', '--json', '-c', 'getObserverList')).includes(
      lost.nodeId(),
    ),
  )
  const next = lost.nodeId()
  await lost.stop()
  rmSync(backups, { recursive: true })
  renameSync(old, backups)

  const refused = await spare.run(
    'recover',
    backups,
    '--passphrase-file',
    join(lost.folder, account),
  )
  expect([refused.err, existsSync(join(spare.folder, 'alliance'))]).toEqual([
    expect.stringContaining('RECOVERY_PASSPHRASE'),
    false,
  ])
  await spare.do('recover', backups, '--passphrase-file', words, '--keys-to', 'old-keys')
  expect(readdirSync(spare.folder)).not.toContain('alliance')
  expect(readFileSync(join(spare.folder, 'old-keys', basename(account)), 'utf8')).toBe(key)
  expect(readdirSync(join(spare.folder, 'old-keys'))).toContain('viewing.pem')
  expect(readdirSync(join(spare.folder, 'old-keys'))).not.toContain('node.key')
  const said = await spare.do('recover', backups, '--passphrase-file', words)
  expect(said).toMatch(/Lost: the whole machine[^]*The node has a new key and its roles/)
  expect(said).toMatch(/Lost and restored: the data of group 1, up to block [1-9]/)
  expect([backedUp, next]).not.toContain(spare.nodeId())
  expect(readFileSync(join(spare.folder, account), 'utf8')).toBe(key)
  expect(await spare.do('alliance', 'backup')).toContain('is written and read back')
})

it('gives that member a new root key, with the consent of its recovery file', async () => {
  const words = join(alliance.folder, 'words')
  const clean = alliance.addMachine(
    'clean',
    '--backup-to',
    backups,
    '--former-passphrase-file',
    words,
  )
  await spare.stop()
  expect(await alliance.admit(clean, 'member', '--new-key')).toMatch(
    /Found the former recovery file[^]*has consented[^]*member is a member/,
  )
  expect(await clean.do('alliance', 'trustee', 'bank')).toMatch(/trustee none\.\nA change waits/)
})
