// @module-tag system
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { whyServiceIsDown } from '@bcos-ts/doctor/internal'
import { changeGuardDoubts, doubtsAboutGuards } from '@bcos-ts/shell/internal'
import { afterAll, beforeEach, describe, expect, it } from 'vitest'
import {
  findLostFiles,
  planBackups,
  readBackupSettings,
  restoreFiles,
  startBackups,
} from '../src/index.ts'
import {
  readBackup,
  type ReaderKeys,
  readPreviousFolder,
  unlockRecoveryFile,
  withAccessPolicyFor,
} from '../src/internal.ts'
import { Member, PASSPHRASE } from './member.ts'

const member = await Member.create('standard')
const { folder, clock, backups, keys: oldKeys } = member
const TOKEN = `web-console/tokens/${'1'.repeat(64)}.json`
const SETTINGS = 'service/settings.json'
const settingsWith = (senders: readonly string[]): string =>
  JSON.stringify({ senders, pins: {}, approvalRules: {}, lostSecrets: [] })
const [OLD, NEW] = [settingsWith([]), settingsWith([`0x${'1'.repeat(40)}`])]

beforeEach(async () => {
  member.reset()
  member.write(TOKEN, '{"name":"contractor","role":"application"}')
  member.write(SETTINGS, OLD)
  await member.backUp()
})
afterAll(() => member.dispose())

async function changeGuards(): Promise<void> {
  clock.advance(1000)
  member.remove(TOKEN)
  member.write(SETTINGS, NEW)
  await member.backUp()
}

async function changeBackups(destination: string, isRenewing: boolean): Promise<ReaderKeys> {
  clock.advance(1000)
  const request = { destination, passphrase: PASSPHRASE, isRenewing }
  const plan = await planBackups({ folder, name: 'bank', suite: 'standard' }, request)
  await startBackups(plan, clock)
  await changeGuards()
  return unlockRecoveryFile(plan.settings.file, PASSPHRASE, 'the file')
}

/** Resolves with the doubts of the service. */
async function recover(keys: ReaderKeys, choice: Parameters<typeof readBackup>[1] = {}) {
  const backup = await withAccessPolicyFor(folder, await readBackup(keys, choice, clock))
  await restoreFiles(folder, backup, findLostFiles(folder, backup))
  return doubtsAboutGuards(folder)
}

const loseMachine = (): void => rmSync(member.machine, { recursive: true })
const oldPlace = (): string => join(backups, `bank-${oldKeys.file.publicKey.slice(0, 8)}`)

describe('a recovery', () => {
  it('doubts the guards of a replaced recovery file, until the later file brings its own', async () => {
    const newKeys = await changeBackups(`${backups}-2`, true)
    loseMachine()
    expect(await recover(oldKeys)).toEqual([expect.stringContaining(`${backups}-2`)])
    expect(whyServiceIsDown(folder)[0]?.detail).toContain('it pays nothing')
    expect(await recover(oldKeys)).toHaveLength(1)
    expect(await recover(newKeys)).toEqual([])
    expect([member.read(SETTINGS), existsSync(join(folder, TOKEN))]).toEqual([NEW, false])
    expect(readBackupSettings(folder)?.indexKey).toBe(newKeys.indexKey)
  })

  it('finds the later backups beside those that an earlier release has not marked', async () => {
    const newKeys = await changeBackups(backups, true)
    rmSync(join(oldPlace(), 'replaced'))
    loseMachine()
    expect(await recover(newKeys)).toEqual([])
    loseMachine()
    expect(await recover(oldKeys)).toEqual([expect.stringContaining('has newer backups')])
  })

  it('doubts a destination that the backups have left', async () => {
    await changeBackups(`${backups}-2`, false)
    loseMachine()
    expect(await recover(oldKeys)).toEqual([])
    loseMachine()
    expect(await recover(oldKeys, { backups })).toEqual([expect.stringContaining('have moved')])
  })

  it('doubts an older backup if the newest has lost its guards, also after a further loss', async () => {
    const { number } = await member.backUp()
    await changeGuards()
    const { files } = await member.backUp()
    writeFileSync(
      join(oldPlace(), files.find(({ path }) => path === SETTINGS)!.parts[0]!.name),
      'x',
    )
    loseMachine()
    const doubts = [`the newest copy of ${SETTINGS} is damaged`]
    expect(await recover(oldKeys, { number })).toEqual(doubts)
    await member.backUp()
    loseMachine()
    expect(await recover(oldKeys)).toEqual(doubts)
  })

  it('has no doubt when a replaced file repairs only a key', async () => {
    await changeBackups(backups, true)
    member.remove('keys/viewing.pem')
    expect(await recover(oldKeys)).toEqual([])
  })

  it('finds the newest guards although the folder has backed up its old ones since', async () => {
    await changeGuards()
    member.write(SETTINGS, OLD)
    changeGuardDoubts(folder, { found: ['the log has a later version'] })
    await member.backUp()
    expect(await recover(oldKeys)).toEqual([])
    expect(member.read(SETTINGS)).toBe(NEW)
  })
})

describe('a take-over', () => {
  const formerOf = async (choice: Parameters<typeof readBackup>[1] = {}) =>
    readPreviousFolder(await readBackup(oldKeys, choice, clock))

  it('doubts an earlier backup only if it has other guards, and a replaced file always', async () => {
    const { number } = await member.backUp()
    member.write('notes.txt', 'no guard')
    await member.backUp()
    expect((await formerOf({ number })).doubts).toEqual([])
    await changeBackups(backups, true)
    expect((await formerOf()).doubts).toEqual([expect.stringContaining('has replaced this one')])
  })

  it('doubts an earlier backup with a removed token, and names the webhooks without their secrets', async () => {
    const { number } = await member.backUp()
    const alerts = [{ name: 'erp', url: 'https://erp.example/hook?key=secret' }]
    member.write('web-console/alerts.json', JSON.stringify({ alerts }))
    await changeGuards()
    expect((await formerOf({ number })).doubts).toEqual([expect.stringContaining('has others')])
    expect(await formerOf()).toMatchObject({ doubts: [], webhooks: ['erp (erp.example)'] })
  })
})
