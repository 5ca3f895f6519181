// @module-tag system
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { silentLogger, systemRandom } from '@bcos-ts/common'
import { checkBackups } from '@bcos-ts/doctor/internal'
import { ownKeysOf } from '@bcos-ts/provision/internal/keys'
import { noteLoginPlaces } from '@bcos-ts/shell/internal'
import { addWebToken } from '@bcos-ts/web'
import { Tokens } from '@bcos-ts/web/internal'
import { NewLogins } from '@bcos-ts/web/internal/staff'
import { afterAll, beforeEach, describe, expect, it } from 'vitest'
import {
  backUpDocumentKey,
  BackupSchedule,
  findLostFiles,
  openBackup,
  planBackups,
  readBackupStatus,
  restoreFiles,
  startBackups,
  textIn,
} from '../src/index.ts'
import {
  groupsOnServers,
  readBackup,
  takeOverLogins,
  withAccessPolicyFor,
} from '../src/internal.ts'
import { ACCOUNT, idOf, Member, newKey, PASSPHRASE } from './member.ts'

const DAY_MS = 86_400_000
const member = await Member.create('standard')
const { folder, clock, backups } = member
const owner = { folder, name: 'bank', suite: 'standard' } as const
const VIEWING = 'keys/viewing.pem'
const newest = () => readBackup(member.keys, {}, clock)
const findings = async () =>
  (await checkBackups(folder, clock)).map(({ state, detail }) => `${state} ${detail}`).join('\n')

function damage(file: string): void {
  const bytes = readFileSync(file)
  bytes[bytes.length - 20]! ^= 1
  writeFileSync(file, bytes)
}

const fileOf = (name: string): string => member.stored().find((one) => one.endsWith(name))!

beforeEach(() => member.reset())
afterAll(() => member.dispose())

const newSchedule = (): BackupSchedule =>
  new BackupSchedule({
    folder,
    clock,
    timers: clock,
    logger: silentLogger,
    isActive: () => true,
    isNodeReady: () => true,
    open: () => member.open(),
  })

describe('a backup', () => {
  it('shows neither keys, nor names of files, nor documents', () => {
    const all = member
      .stored()
      .map((file) => readFileSync(file, 'latin1'))
      .join('')
    expect(all).not.toMatch(/PRIVATE KEY|config\.ini|invoice|bcos-ts/)
  })

  it('costs nothing without a change, and otherwise only the change', async () => {
    const before = member.stored()
    await member.backUp()
    expect(member.stored()).toEqual(before)
    await member.addBlock()
    const { groups } = await member.backUp()
    expect(groups[1]?.chain.map(({ header }) => [header.since, header.height])).toEqual([
      [-1, 1],
      [1, 2],
    ])
    member.remove('node0/data')
    await member.recover()
    expect(await member.height()).toBe(2)
  })

  it('keeps keys that were deleted, damaged or replaced, also after all earlier backups are pruned', async () => {
    const [root, account, viewing] = ['cert/ca.key', ACCOUNT, VIEWING].map((path) =>
      member.read(path),
    )
    member.write('cert/ca.key', newKey())
    member.remove(ACCOUNT)
    member.write(VIEWING, newKey())
    for (let day = 0; day < 12; day++) {
      clock.advance(DAY_MS)
      member.write('notes.txt', `day ${day}`)
      await member.backUp()
      // The next backup would write again what pruning has wrongly removed.
      expect((await newest()).damaged).toEqual([])
    }
    expect(member.stored().filter((file) => /backups.\d+$/.test(file))).toHaveLength(10)
    expect(await findings()).toContain('warning missing or damaged on this machine: cert/ca.key')
    rmSync(member.machine, { recursive: true })
    await member.recover()
    expect([member.read('cert/ca.key'), member.read(ACCOUNT), member.read('notes.txt')]).toEqual([
      root,
      account,
      'day 11',
    ])
    expect(
      readdirSync(join(folder, 'keys/recovered')).map((name) =>
        member.read(`keys/recovered/${name}`),
      ),
    ).toEqual([viewing])
  })

  it.each([
    { approvalRules: [] },
    { approvalRules: { 2: { people: [] } } },
    { senders: ['bank'] },
    { pins: undefined },
  ])(
    'keeps and restores the settings of the service when they are damaged by %o',
    async (change) => {
      const path = 'service/settings.json'
      const settings = { senders: [], pins: {}, approvalRules: {}, lostSecrets: [] }
      const damaged = JSON.stringify({ ...settings, ...change })
      member.write(path, JSON.stringify(settings))
      await member.backUp()
      member.write(path, damaged)
      await member.backUp()
      expect(await findings()).toContain(`missing or damaged on this machine: ${path}`)
      await member.recover()
      expect(JSON.parse(member.read(path))).toEqual(settings)
      expect(member.read(`${path}.former`)).toBe(damaged)

      const newer = JSON.stringify({ ...settings, lostSecrets: ['a'] })
      member.write(path, newer)
      await member.recover()
      expect(member.read(path)).toBe(newer)
    },
  )

  it('restores unknown files, and its only copy of settings that the service refuses', async () => {
    const paths = ['service/settings.json', 'service/local.txt', 'agent/own', 'node0/data2/own']
    for (const path of paths) member.write(path, '{"approvalRules":1}')
    await member.backUp()
    rmSync(member.machine, { recursive: true })
    await member.recover()
    for (const path of paths) expect(member.read(path)).toBe('{"approvalRules":1}')
  })

  it('has the password file of a database, and lets the settings follow it on a new machine', async () => {
    const [settings, secrets] = ['node0/conf/group.9.ini', join(member.root, 'secrets')]
    mkdirSync(secrets)
    writeFileSync(join(secrets, 'db.password'), 'the password')
    member.write(
      settings,
      `[storage]\n  type=MySQL\n  db_passwd_file=${join(secrets, 'db.password')}\n`,
    )
    await member.backUp()
    for (const lost of [member.machine, secrets]) rmSync(lost, { recursive: true })
    await member.recover()
    const [, path] = /db_passwd_file=(.*)/.exec(member.read(settings)) ?? []
    expect(member.read(`node0/conf/${path}`)).toBe('the password')
    expect(await groupsOnServers(await newest())).toEqual(['9'])
  })

  it('never begins below a folder that is missing, because its disk may not be mounted', async () => {
    const destination = join(member.root, 'share', 'backups')
    await expect(
      planBackups({ folder, name: 'bank', suite: 'standard' }, { destination }),
    ).rejects.toThrow('share does not exist, or is not mounted')
  })

  it('does not bring an erased document back, not even from an older backup or a saved file', async () => {
    const { index } = await newest()
    const saved = join(member.root, 'now', 'saved')
    cpSync(backups, saved, { recursive: true })
    await (await member.documents()).erase(idOf(1))
    await member.backUp()
    const parts =
      (await (await newest()).repository.documentsOf(index.groups[1]!)).get(idOf(1)) ?? []
    expect(parts.map(({ name }) => fileOf(name))).toEqual([undefined, undefined])
    cpSync(saved, backups, { recursive: true })
    rmSync(member.machine, { recursive: true })
    await member.recover({ number: index.number })
    expect(await member.document(1)).toBeUndefined()
  })

  it('is repaired by the next one when a part has been damaged', async () => {
    for (const file of member.stored()) if (/[/\\](?:keys|data)[/\\]/.test(file)) damage(file)
    await expect(newest()).rejects.toThrow('No older backup is intact')
    await member.backUp()
    expect((await newest()).damaged).toEqual([])
  })

  it('names a key in an HSM as missing', async () => {
    member.write('keys/hsm.key', 'pkcs11:token=bank;object=key\n')
    await member.backUp()
    expect(await findings()).toContain('missing, because they are in an HSM: keys/hsm.key')
  })
})

describe('a damaged backup', () => {
  it('names the older one that is intact, or gives what is intact', async () => {
    const { number } = (await newest()).index
    member.write('keys/new.pem', newKey())
    const { files } = await member.backUp()
    damage(fileOf(files.find(({ path }) => path === 'keys/new.pem')!.parts[0]!.name))
    rmSync(member.machine, { recursive: true })
    await expect(member.recover()).rejects.toMatchObject({
      code: 'RECOVERY_DAMAGED',
      message: expect.stringMatching(`keys/new.pem.*add --backup ${number} `),
    })
    expect(existsSync(member.machine)).toBe(false)
    expect((await member.recover({ skipsDamaged: true })).damaged).toEqual(['keys/new.pem'])
    expect(await member.document(1)).toBe('the first invoice')
  })

  it('is also an index that somebody has planted or given a later number', async () => {
    const first = fileOf('0000000001')
    cpSync(first, join(dirname(first), '9999999999'))
    await expect(newest()).rejects.toThrow(/its index.*add --backup 2 /)
    await member.backUp()
    expect((await newest()).index.number).toBe(2)
  })
})

describe('a destination that is gone', () => {
  const away = `${backups}.away`

  it('keeps new keys from being used, and says what to do', async () => {
    const outside = join(member.machine, 'viewing.pem')
    const own = ownKeysOf(folder)!
    writeFileSync(outside, newKey())
    renameSync(backups, away)
    const failure = {
      code: 'RECOVERY_KEY_NOT_BACKED_UP',
      message: expect.stringContaining('--backup-to'),
    }
    await expect(own.keep(outside)).rejects.toMatchObject(failure)
    await expect(
      backUpDocumentKey(folder, clock, join(folder, 'node0/conf/documents.2.key')),
    ).rejects.toMatchObject(failure)
    expect([existsSync(outside), existsSync(backups)]).toEqual([false, false])
    renameSync(away, backups)
    const key = newKey()
    writeFileSync(outside, key)
    await own.keep(outside)
    expect(await textIn(await newest(), '../viewing.pem')).toBe(key)
  })

  it('is visible, and the schedule goes on when it is back', async () => {
    const schedule = newSchedule()
    await schedule.check()
    expect(await findings()).toMatch(
      /^ok complete and read back 0 minutes ago.*\nwarning .* on the same disk/,
    )
    renameSync(backups, away)
    clock.advance(DAY_MS)
    expect(await findings()).toContain('warning the last complete one is 1440 minutes old')
    await member.addDocument(2, 'the second invoice')
    await schedule.check()
    expect(await findings()).toContain('its disk is not mounted')
    expect(member.read('node0/backup.status')).toMatch(/^failing/)
    renameSync(away, backups)
    clock.advance(60_000)
    await schedule.check()
    expect(readBackupStatus(folder).data).toEqual({ doneMs: clock.nowMs() })
    member.remove('node0/data/group1/documents')
    await member.recover()
    expect(await member.document(2)).toBe('the second invoice')
  })
})

it('backs up the removal of an API token at once, so that no recovery brings the token back', async () => {
  const [schedule, token] = [newSchedule(), 'web-console/tokens/a.json']
  const isBackedUp = async (): Promise<boolean> => {
    await schedule.check()
    return (await textIn(await newest(), token)) !== undefined
  }
  await schedule.check()
  member.write(token, '{"name":"erp","role":"application"}')
  expect(await isBackedUp()).toBe(true)
  member.remove(token)
  expect(await isBackedUp()).toBe(false)
})

describe('the set-up', () => {
  it('moves the destination, and the old recovery file still finds the newest keys', async () => {
    const account = member.read(ACCOUNT)
    member.remove(ACCOUNT)
    const destination = `${backups}-2`
    await startBackups(await planBackups(owner, { destination }), clock)
    member.write('keys/new.pem', 'a key')
    await member.backUp()
    rmSync(member.machine, { recursive: true })
    expect((await member.recover()).destination).toBe(destination)
    expect([member.read('keys/new.pem'), member.read(ACCOUNT)]).toEqual(['a key', account])
  })

  it('puts only a file with generated words beside the backups, which others may share', async () => {
    const open = (words: string) =>
      openBackup({ file: backups, askPassphrase: () => Promise.resolve(words) }, clock)
    await expect(open(PASSPHRASE)).rejects.toMatchObject({ code: 'RECOVERY_FILE' })
    const plan = await planBackups(owner, { destination: backups, isRenewing: true })
    await startBackups(plan, clock)
    expect(plan.settings.recoveryFile).toBe(join(member.machine, 'bank.recovery'))
    expect((await open(plan.words!)).index.number).toBe(1)
    expect((await newest()).index.number).toBe(2)
  })

  it.each([
    [{ destination: join(folder, 'backups') }, 'RECOVERY_DESTINATION'],
    [{ destination: join(folder, '..', ACCOUNT.slice(3), 'below-a-file') }, 'RECOVERY_DESTINATION'],
    [{ destination: 's3://bucket' }, 'RECOVERY_DESTINATION'],
    [{ destination: backups, recoveryFile: join(folder, 'own') }, 'RECOVERY_FILE'],
    [{ destination: backups, recoveryFile: member.recoveryFile }, 'RECOVERY_FILE'],
    [{ destination: backups, passphrase: 'a b c\r\n' }, 'RECOVERY_PASSPHRASE'],
  ])('refuses a bad request (%#)', async (request, code) => {
    await expect(planBackups(owner, { ...request, isRenewing: true })).rejects.toMatchObject({
      code,
    })
  })
})

describe('the users and tokens of a web console beside the folder', () => {
  const user = (name: string): string => `${name}:clerk:scrypt:32768:00:${'0'.repeat(64)}\n`
  const tokenFile = (digit: string): string => `../console/tokens/${digit.repeat(64)}.json`
  const [USERS, kept, removed] = ['../web-users', tokenFile('1'), tokenFile('2')]
  let older = 0

  beforeEach(async () => {
    noteLoginPlaces(folder, {
      userFile: join(folder, USERS),
      dataFolder: join(folder, '../console'),
    })
    mkdirSync(dirname(join(folder, kept)), { recursive: true })
    member.write(USERS, user('maker') + user('leaver'))
    for (const token of [kept, removed]) member.write(token, '{}')
    older = (await member.backUp()).number
    member.write(USERS, user('maker'))
    member.remove(removed)
    await newSchedule().check()
  })

  it('come back without those that were removed, also from an older backup', async () => {
    rmSync(member.machine, { recursive: true })
    const backup = await withAccessPolicyFor(
      folder,
      await readBackup(member.keys, { number: older }, clock),
    )
    await restoreFiles(folder, backup, findLostFiles(folder, backup))
    expect([member.read(USERS), member.read(kept)]).toEqual([user('maker'), '{}'])
    expect(existsSync(join(folder, removed))).toBe(false)
  })

  it('reach the kept console with its webhooks, if their folder is gone', async () => {
    const data = `${member.machine}-console`
    const users = join(data, 'staff')
    for (const place of [data, join(folder, 'web')]) mkdirSync(place)
    writeFileSync(users, user('maker'))
    writeFileSync(join(data, 'alerts.json'), '{"alerts":[]}')
    member.write('web/settings.json', JSON.stringify({ options: { port: '1', users, data } }))
    noteLoginPlaces(folder, { userFile: users, dataFolder: data })
    await member.backUp()
    for (const place of [data, member.machine]) rmSync(place, { recursive: true })
    await member.recover()
    expect(JSON.parse(member.read('web/settings.json'))).toEqual({
      options: { port: '1', users: 'web-console/staff', data: 'web-console' },
    })
    expect(member.read('web-console/alerts.json')).toBe('{"alerts":[]}')
  })

  it('include the company login, if its folder is gone', async () => {
    const place = `${member.machine}-oidc`
    const oidc = join(place, 'oidc.json')
    for (const one of [place, join(folder, 'web')]) mkdirSync(one)
    writeFileSync(oidc, JSON.stringify({ clientId: 'bank', clientSecretFile: 'secret' }))
    writeFileSync(join(place, 'secret'), 'of the bank')
    member.write('web/settings.json', JSON.stringify({ options: { oidc } }))
    await member.backUp()
    for (const one of [place, member.machine]) rmSync(one, { recursive: true })
    await member.recover()
    const file: string = JSON.parse(member.read('web/settings.json')).options.oidc
    const { clientId, clientSecretFile } = JSON.parse(member.read(file))
    expect([clientId, member.read(join(dirname(file), clientSecretFile))]).toEqual([
      'bank',
      'of the bank',
    ])
  })

  it('are repaired, and so is the secret of the service', async () => {
    const secret = `${'ab'.repeat(32)}\n`
    member.write('keys/service.secret', secret)
    await member.backUp()
    member.write('keys/service.secret', secret.replace('a', 'c'))
    member.write(USERS, user('maker').slice(0, 40))
    await member.backUp()
    await member.recover()
    expect([member.read(USERS), member.read('keys/service.secret')]).toEqual([
      user('maker'),
      secret,
    ])
  })

  it('lose a token that a thief has added, in a take-over from an earlier backup', async () => {
    member.remove(kept)
    const add = (name: string) =>
      addWebToken(join(folder, '../console'), { name, role: 'application' })
    await add('erp')
    const { number } = await member.backUp()
    await add('thief')
    await member.backUp()
    const next = join(member.machine, 'clean', 'alliance')
    const tokens = new Tokens(join(next, 'web-console'), systemRandom)
    await takeOverLogins(next, await newest(), new NewLogins(next))
    const [erp, thief] = await tokens.users()
    expect(thief?.name).toBe('token:thief')
    await takeOverLogins(
      next,
      await readBackup(member.keys, { number }, clock),
      new NewLogins(next),
    )
    expect(await tokens.users()).toEqual([erp])
  })

  it('pass to a folder with a new root key, but to no place that a thief has chosen', async () => {
    noteLoginPlaces(folder, { userFile: join(folder, '../.profile') })
    member.write('../.profile', user('thief'))
    await member.backUp()
    const next = join(member.machine, 'clean', 'alliance')
    const tokens: string[] = []
    const renewal = {
      renewUsers: async () => user('renewed'),
      renewToken: async (text: string) => void tokens.push(text),
    }
    expect(await takeOverLogins(next, await newest(), renewal)).toEqual([
      join(next, 'web-console/.profile'),
      join(next, USERS),
    ])
    expect(readFileSync(join(next, USERS), 'utf8')).toBe(user('renewed'))
    expect([tokens, existsSync(join(next, kept))]).toEqual([[member.read(kept)], false])
  })
})
