/**
 * One bank goes through every procedure of the guide "When something is lost". It issues hidden money, and holds that of another bank.
 * @module
 */
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { Inbox } from '@bcos-ts/alliance'
import type * as Api from '@bcos-ts/service/internal'
import { expect } from 'vitest'
import { approveJoin, invitationsIn, startAlliance } from '../alliances.ts'
import { Machine, PASSPHRASE, SITE } from '../machine.ts'
import { Model } from '../model.ts'
import { Office } from '../office.ts'
import { Program } from '../programs.ts'
import { awaitBackup } from '../steps/emergencies.ts'
import { errorOf, eventually, outputOf, trace } from './support.ts'
import { Typed, untyped } from './typing.ts'

const rival = new Machine('rival', trace)
const ally = new Machine('ally', trace)
const authority = new Machine('authority', trace)
/** The present machine of the bank. */
let home = new Machine('home', trace)
/** The recovery file that is in force. It lies on no machine. */
const SAFE = join(SITE, 'home.recovery')
/** What the bank owns, in all its accounts. */
const owned = { cny: 1000, gold: 0 }
let payments = 0

const inConsole = (command: string): string => `console alliance -g business -c "${command}"`

/** A person brings a file to a machine. */
function bring(file: string, { disk }: Machine, name: string): void {
  mkdirSync(disk, { recursive: true })
  copyFileSync(file, join(disk, name))
}

function keepRecoveryFile({ disk }: Machine, said: string): void {
  const file = resolve(disk, /Recovery file: (\S+)/.exec(said)?.[1] ?? '')
  copyFileSync(file, SAFE)
  rmSync(file)
}

async function approveNext(machine: Machine, kind: string): Promise<void> {
  await eventually(async () => {
    const { items } = await machine.json<Inbox>('approve')
    await machine.must(`approve ${items.find((one) => one.kind === kind)?.id ?? 'nothing'}`)
  })
}

/** The bank pays and is paid in hidden money, has all of it, and the regulator reads both payments. */
async function expectBusiness(flags = ''): Promise<void> {
  const [sent, received] = [++payments, 100 + payments]
  await home.must(`pay rival ${sent} cny ${flags}`, 10)
  await rival.must(`pay home ${received} gold ${flags}`, 10)
  owned.cny -= sent
  owned.gold += received
  await eventually(async () => {
    const { items } = await home.json<Api.Page<Api.Balance>>('balance')
    const sumOf = (name: string): number =>
      items.reduce((sum, one) => sum + (one.asset.name === name ? Number(one.amount) : 0), 0)
    expect({ cny: sumOf('cny'), gold: sumOf('gold') }).toEqual(owned)
    const audited = await authority.json<Api.Page<Api.Payment>>('payments --all --limit 2')
    expect(audited.items.map(({ amount }) => Number(amount))).toEqual([received, sent])
  })
}

async function expectStatement(reader: Machine, flags: string, balance: number): Promise<void> {
  await eventually(async () => {
    const { closing } = await reader.json<Api.Statement>(`statement cny ${flags}`)
    expect(Number(closing.balance)).toBe(balance)
  })
}

/** Steps 1 to 3 for a stolen root key. Without the recovery file, the trustee approves too. */
async function joinAgain(next: Machine, hasFile: boolean): Promise<void> {
  const heading = 'The root key is stolen'
  const [invitation = ''] = invitationsIn(await new Typed(heading).at(rival))
  const typed = new Typed(heading, 1)
  const line = typed.lines[0]!.replace(/\S+…/, invitation)
  // Other commands run meanwhile, and all share one current directory.
  const former = hasFile ? `--former-recovery-file ${next.disk}/old.recovery` : ''
  const joining = next.begin(
    `${line.replace(/--former-recovery-file \S+/, former)} ${next.place} ${PASSPHRASE} --recovery-file ${next.disk}/new.recovery`,
  )
  const approvers = [rival, ally, ...(hasFile ? [] : [authority])]
  expect(await approveJoin(joining, 'home', approvers), joining.text).toBe(true)
  expect((await next.finish(joining)).code, joining.text).toBe(0)
  keepRecoveryFile(next, joining.text)
  home = next
}

async function mainAddressOf(machine: Machine): Promise<string> {
  const { items } = await machine.json<Api.Page<Api.Payment>>('payments --limit 1')
  return [items[0]?.from, items[0]?.to].findLast((one) => one?.isOwn)?.address ?? ''
}

export const GUIDE = {
  async startWithHiddenMoney(): Promise<void> {
    await startAlliance({ shape: 'guide', suite: 'standard' }, trace)
    await home.must('asset create cny --decimals 2 --issue 1000', 10)
    await rival.must('asset create gold --decimals 2 --issue 100000', 10)
    await expectBusiness()
  },

  async typeLostMachine(): Promise<void> {
    await awaitBackup()
    await home.destroy()
    bring(SAFE, home, 'home.recovery')
    await new Typed('A machine is lost').at(home, { more: PASSPHRASE })
    await expectBusiness()
  },

  async typeLostFile(): Promise<void> {
    await awaitBackup()
    rmSync(join(home.folder, 'keys/viewing.pem'))
    await new Typed('A file is lost').at(home, { more: PASSPHRASE })
    rmSync(join(home.disk, 'home.recovery'))
    expect((await home.finish(new Program(`doctor ${home.folder}`))).text).toContain('OK backups')
    await expectBusiness()
  },

  async typeStolenAccountKey(): Promise<void> {
    await new Typed('The key of an account is stolen').at(home)
    await expectBusiness()
  },

  async typeLostRecoveryFile(): Promise<void> {
    rmSync(SAFE)
    const said = await new Typed('The recovery file is lost').at(home)
    keepRecoveryFile(home, said)
    writeFileSync(join(SITE, 'passphrase'), /Passphrase: (.*)/.exec(said)?.[1] ?? '')
    await approveNext(authority, 'mandate')
    await eventually(async () =>
      expect(await home.must('alliance trustee')).not.toContain('A change waits'),
    )
  },

  async typeStolenRootKey(): Promise<void> {
    await awaitBackup()
    await home.destroy()
    const next = new Machine('spare', trace)
    bring(SAFE, next, 'old.recovery')
    await joinAgain(next, true)
    expect(await outputOf(home, `recover old.recovery --take-over ${PASSPHRASE}`)).toContain(
      'have moved',
    )
    await expectBusiness()
    await expectStatement(home, '', owned.cny)
  },

  /** The issuer of `cny` has replaced its account and its root key since it has created the asset. */
  async typeLostAuditorKey(): Promise<void> {
    const heading = "The regulator's viewing key is lost"
    rmSync(join(authority.folder, 'keys/viewing.pem'))
    const [key] = /0x\w{66}/.exec(await new Typed(heading).at(authority)) ?? []
    await authority.must(inConsole('createAuditorChange gold alliance/keys/viewing.pem gold.txt'))
    bring(join(authority.disk, 'cny.txt'), home, 'cny.txt')
    for (const name of ['cny.txt', 'gold.txt']) bring(join(authority.disk, name), rival, name)
    const change = new Typed(heading, 2)
    expect(await errorOf(home, change.lines[0]!)).toContain('the group requires the auditor')
    await new Typed(heading, 1).at(rival)
    await approveNext(ally, 'call')
    expect(await errorOf(rival, change.lines[0]!)).toContain('two of three')
    await change.at(home)
    await rival.must(inConsole('replaceHiddenAuditor gold gold.txt'))
    expect(await errorOf(home, 'pay rival 25 cny')).toContain(`--accept-auditor ${key}`)
    await new Typed(heading, 3).at(home)
    owned.cny -= 25
    const stopped = await home.run('account replace main')
    expect([stopped.code, stopped.text]).toEqual([
      3,
      expect.stringContaining(`asset accept-auditor hidden:gold ${key}`),
    ])
    await home.must(`asset accept-auditor hidden:gold ${key}`)
    const [retired] = /(?<=gold of )0x\w{40}/.exec(stopped.text) ?? []
    expect(await outputOf(home, `account replace ${retired}`)).toContain('have moved')
    await expectBusiness(`--accept-auditor ${key}`)
    await expectStatement(home, '', owned.cny)
    await expectStatement(authority, `--account ${await mainAddressOf(home)}`, owned.cny)
  },

  async typeLossOfBoth(): Promise<void> {
    const heading = 'The machine and the recovery file are lost'
    const address = await mainAddressOf(home)
    await home.destroy()
    rmSync(SAFE)
    await joinAgain(new Machine('home', trace), false)
    await new Typed(heading).at(home, { code: 3 })
    const answer = new Typed(heading, 1)
    const otherKey = answer.lines[0]!.replace(/0x\w+/, `0x02${'1'.repeat(64)}`)
    expect(await errorOf(authority, otherKey)).toContain('no account of home waits for this key')
    await eventually(async () => void (await answer.at(authority)))
    writeFileSync(join(home.disk, 'home.answer'), '{"answers": [')
    const move = new Typed(heading, 2)
    expect(await errorOf(home, move.lines[0]!)).toContain('home.answer is no file of')
    bring(join(authority.disk, 'home.answer'), home, 'home.answer')
    await home.rescue(move.lines[0]!)
    await move.at(home)
    // The regulator has lost a key in the scene before, so its statement begins with the last account.
    const listed = await new Typed(heading, 3).at(authority, { more: `--account ${address}` })
    expect(listed).toContain(`-${payments}.00`)
    await new Typed(heading, 4).at(home)
    await expectBusiness()
  },

  async typeSecondSite(): Promise<void> {
    // On this machine, the command starts the standby too.
    const second = new Machine('puppet', trace)
    await new Typed('A second site').at(home, { more: `--ports ${second.ports.join()}` })
    await eventually(async () =>
      expect(await rival.must('group list')).toContain('home (standby; observer)'),
    )
    await expectBusiness()
  },

  async typeResetOfRule(): Promise<void> {
    const office = new Office(home, new Model(), trace)
    for (const name of ['ann', 'bo'] as const) await office.addUser(name)
    await office.open()
    const limits = [{ asset: 'cny', amount: '500' }]
    await office.must('business/approval-rule', { people: ['ann', 'bo'], limits })
    await new Typed('Nobody can approve').at(home)
    await expectBusiness()
  },

  async typeOldGuards(): Promise<void> {
    const heading = 'The access policy is old'
    const settings = join(home.folder, 'service/settings.json')
    const old = readFileSync(settings)
    await home.must('operations reset-rule --people bo,ann')
    await awaitBackup()
    const [, newest] = /Backup (\d+)/.exec(await home.must('alliance backup')) ?? []
    writeFileSync(settings, old)
    expect(await errorOf(home, 'pay rival 1 cny')).toContain('may not be the newest')
    expect(await new Typed(heading, 1).at(home, { code: 2 })).toContain('two of ann, bo')
    bring(SAFE, home, 'home-2.recovery')
    await new Typed(heading).at(home, { more: `${PASSPHRASE} --backup ${newest}` })
    expect(await new Typed(heading, 1).at(home)).toContain('nothing to confirm')
    await expectBusiness()
  },

  async typeLeaving(): Promise<void> {
    const leave = new Typed('A member leaves')
    expect(await leave.at(home, { code: 2 })).toContain('move them first, or add --yes')
    expect(await leave.at(home, { more: '--yes' })).toMatch(/cny[^]*gold|gold[^]*cny/)
    const reading = 'getHiddenBalance gold alliance/keys/viewing.pem'
    expect(await outputOf(home, inConsole(reading))).toMatch(/available: \d+/)
    expect(untyped()).toEqual([])
  },
}
