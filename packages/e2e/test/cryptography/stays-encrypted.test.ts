// @module-tag long
/** An encrypted member gets no plain key from an older backup, or with a new root key. Real nodes and agents. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { startKeyManager, SuperKeys } from '@bcos-ts/chain-data/internal/key-manager'
import { systemClock } from '@bcos-ts/common'
import { afterAll, expect, it } from 'vitest'
import { invitationsIn, TestAlliance } from '../members/fixture.ts'
import type { Machine } from '../members/machines.ts'
import { findSecrets } from '../support/secrets-in-files.ts'

const alliance = await TestAlliance.open()
const [backups, words] = [join(alliance.folder, 'backups'), join(alliance.folder, 'words')]
const bank = alliance.addMachine('bank')
const first = alliance.addMachine('first', '--backup-to', backups)
const spare = alliance.addMachine('spare')
const clean = alliance.addMachine(
  'clean',
  '--backup-to',
  backups,
  '--former-passphrase-file',
  words,
)

const startManager = (superKey: string) =>
  startKeyManager({
    host: '127.0.0.1',
    port: 0,
    keys: new SuperKeys('standard', superKey),
    clock: systemClock,
    audit: () => {},
  })
const [lostManager, manager] = [await startManager('lost'), await startManager('new')]
const keyManager = ['--key-manager', `127.0.0.1:${manager.port}`]
const encrypt = ['encrypt', 'alliance', '--key-manager', `127.0.0.1:${lostManager.port}`]
const folderOf = (machine: Machine): string => join(machine.folder, 'alliance')
let plainBackup = ''

afterAll(async () => {
  await alliance.dispose()
  await Promise.all([lostManager.stop(), manager.stop()])
})

it('encrypts no member without backups, or with a plain account beside it', async () => {
  await bank.create('bank')
  await bank.script('stop_all.sh')
  expect((await bank.run(...encrypt)).err).toContain('--without-backups')
  await bank.script('start_all.sh')
  const printed = await alliance.admit(first, 'member', '--observer')
  writeFileSync(words, /Passphrase: (.*)/.exec(printed)?.[1] ?? '')
  await first.do('account', 'new')
  plainBackup = /Backup (\d+)/.exec(await first.do('alliance', 'backup'))?.[1] ?? ''
  await first.stop()
  mkdirSync(join(first.folder, 'account'))
  cpSync(join(folderOf(first), 'keys/viewing.pem'), join(first.folder, 'account/mine.pem'))
  expect((await first.run(...encrypt)).err).toMatch(/mine\.pem.*--leave-plain-copies/)
  renameSync(join(first.folder, 'account'), join(alliance.folder, 'safe'))
  renameSync(backups, `${backups}-away`)
  writeFileSync(backups, '')
  expect((await first.run(...encrypt)).err).toContain('RECOVERY_KEY_NOT_BACKED_UP')
  expect(readFileSync(join(folderOf(first), 'node0/conf/node.key'), 'utf8')).toContain('PRIVATE')
  rmSync(backups)
  renameSync(`${backups}-away`, backups)
  await first.do(...encrypt)
  expect(findSecrets(folderOf(first), [])).toEqual([])
})

it('lets the doctor fail for a plain key', async () => {
  await first.script('start_all.sh')
  const file = join(folderOf(first), 'keys/mine.pem')
  cpSync(join(alliance.folder, 'safe/mine.pem'), file)
  expect(await first.run('doctor', 'alliance')).toMatchObject({
    exitCode: 1,
    out: expect.stringContaining('the member is encrypted, but not keys/mine.pem'),
  })
  rmSync(file)
  expect((await first.run('doctor', 'alliance')).out).toContain('OK plain keys: none')
})

it('comes back encrypted from a backup that is older than its encryption', async () => {
  await first.stop()
  await lostManager.stop()
  const recover = ['recover', backups, '--passphrase-file', words, '--backup', plainBackup]
  expect((await spare.run(...recover)).err).toMatch(/does not return its key.*same-disk/)
  expect(existsSync(folderOf(spare))).toBe(false)
  expect(await spare.do(...recover, ...keyManager)).toContain('The node stays encrypted')
  expect(await spare.do('alliance', 'backup')).toContain('is written and read back')
  await spare.stop()
  expect(findSecrets(folderOf(spare), [])).toEqual([])
})

it('gets a new root key only in an encrypted folder', async () => {
  const [line = ''] = invitationsIn(await bank.do('alliance', 'invite', 'member', '--new-key'))
  expect((await clean.join(line)).err).toMatch(/was encrypted.*--key-manager.*--plain-keys/)
  expect(existsSync(folderOf(clean))).toBe(false)
  expect(await alliance.admitInvited(clean, 'member', `${line} ${keyManager.join(' ')}`)).toMatch(
    /Found the former recovery file[^]*member is a member/,
  )
  const former = join(first.folder, 'member.recovery')
  const { out } = await clean.run('recover', former, '--take-over', '--passphrase-file', words)
  expect(out).toContain('Taking over from backup')
  await clean.stop()
  expect(findSecrets(folderOf(clean), [])).toEqual([])
  const refused = await bank.run('recover', former, '--take-over', '--passphrase-file', words)
  expect(refused.err).toContain('the former folder was encrypted, and this one is not')
})
