// @module-tag platform
/**
 * A drill for releases: an alliance of each earlier release is upgraded, killed and started again while it pays. That of the
 * previous release is upgraded member by member. The members of an older one all stop first.
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Inbox } from '@bcos-ts/alliance'
import { sleep, systemTimers } from '@bcos-ts/common/internal'
import { eventually, until } from '@bcos-ts/common/internal/testing'
import {
  buildEarlierRelease,
  hasEarlierRelease,
  RELEASES,
} from '@bcos-ts/fixtures/releases/earlier-release'
import { readBody, serveHttp } from '@bcos-ts/secure-link/internal/http'
import { expect, it, onTestFinished } from 'vitest'
import { COMMAND } from '../support/chain-kit.ts'
import { invitationsIn, TestAlliance } from './fixture.ts'
import type { Machine } from './machines.ts'

const PID_FILES = ['node0/node.pid', 'agent/agent.pid', 'web/web.pid']
const note = hasEarlierRelease ? '' : ' (skipped: run git fetch --unshallow)'

class Member {
  readonly name: string
  readonly machine: Machine
  readonly #port: string
  readonly #folder: string
  #token = ''
  /** At first the console that an operator has started by hand, and later the unit. */
  #child: ChildProcess | undefined

  constructor(alliance: TestAlliance, name: string, program: string) {
    this.name = name
    this.#port = String(alliance.sparePortOf(alliance.machines.length))
    this.machine = Object.assign(alliance.addMachine(name), { program })
    this.#folder = join(this.machine.folder, 'alliance')
    alliance.beforeDisposal(() => this.#endChild())
  }

  async openConsole(webhook: string): Promise<void> {
    this.#token = (
      await this.machine.do('web', 'alliance', '--add-token', 'erp', '--role', 'application')
    ).trim()
    let output = ''
    this.#child = spawn(process.execPath, [
      this.machine.program,
      'web',
      this.#folder,
      '-p',
      this.#port,
    ])
    this.#child.stdout?.on('data', (text) => (output += String(text)))
    await until('the console runs', () => output.includes('Ctrl-C'))
    const login = await this.#post('login', { token: /#login=(\S+)/.exec(output)?.[1] }, {})
    const cookie = login.headers.get('set-cookie')?.split(';')[0] ?? ''
    const receiver = { url: webhook, format: 'json', secret: 'key', language: 'en' }
    const alert = {
      ...receiver,
      change: 'add',
      name: this.name,
      kinds: ['payment', 'receipt'],
      group: 2,
    }
    const answer = await this.#post('alerts', alert, { cookie })
    if (!answer.ok) throw new Error(await answer.text())
  }

  /** Repeats the request until its outcome is known, as the guide tells a back end to. Resolves with its transaction. */
  async order(path: string, key: string, body: object): Promise<string> {
    const headers = { authorization: `Bearer ${this.#token}`, 'idempotency-key': key }
    for (;;) {
      const { status, text } = await this.#post(`v1/groups/business/${path}`, body, headers)
        .then(async (answer) => ({ status: answer.status, text: await answer.text() }))
        .catch(() => ({ status: 503, text: '' }))
      if (status === 200) return JSON.parse(text).transaction
      if ((status !== 202 && status < 500) || !existsSync(this.#folder)) throw new Error(text)
      await sleep(systemTimers, 500)
    }
  }

  /** Runs the same list each time, with the release that the member has. */
  payList(to: string): Promise<string> {
    writeFileSync(join(this.machine.folder, 'list.csv'), `${to},5,cny`)
    return this.machine.do('pay', '--list', 'list.csv', '--yes')
  }

  async stop(): Promise<void> {
    await this.#endChild()
    await this.machine.script('stop_all.sh')
  }

  async startUpgraded(): Promise<void> {
    const env = { ...process.env, BCOS_TS: COMMAND }
    await promisify(execFile)('sh', [join(this.#folder, 'start_all.sh')], { env })
    this.machine.program = COMMAND
    await this.machine.do('web', 'alliance', '-p', this.#port, '--keep')
  }

  async crashAndBoot(): Promise<void> {
    const unit = await this.machine.do('autostart', 'alliance', '--print')
    const [, line = ''] = /^ExecStart="(.*)"$/m.exec(unit) ?? []
    const [program = '', ...words] = line.split('" "')
    const killed = this.#pids()
    for (const pid of killed) process.kill(pid, 'SIGKILL')
    this.#child = spawn(program, words, { cwd: '/', env: {}, stdio: 'ignore' })
    await until('the new release runs all processes', () =>
      this.#pids().every((pid) => {
        const file = `/proc/${pid}/cmdline`
        return (
          !killed.includes(pid) && existsSync(file) && readFileSync(file, 'utf8').includes(COMMAND)
        )
      }),
    )
  }

  #pids(): readonly number[] {
    return PID_FILES.map((file) => Number(readFileSync(join(this.#folder, file), 'utf8')))
  }

  #post(path: string, body: object, headers: Record<string, string>): Promise<Response> {
    return fetch(`http://127.0.0.1:${this.#port}/api/${path}`, {
      method: 'POST',
      headers: { ...headers, 'content-type': 'application/json', connection: 'close' },
      body: JSON.stringify(body),
    })
  }

  async #endChild(): Promise<void> {
    if (this.#child?.kill() === true) await once(this.#child, 'exit')
  }
}

async function found(
  alliance: TestAlliance,
  commit: string,
  webhook: string,
): Promise<readonly Member[]> {
  const program = buildEarlierRelease(alliance.folder, commit)
  const members = ['bank-a', 'bank-b', 'supplier'].map(
    (name) => new Member(alliance, name, program),
  )
  const [first, ...others] = members
  const flags = '--approvals 1 --invite bank-b --participants supplier'.split(' ')
  const invitations = invitationsIn(await first!.machine.create('bank-a', ...flags))
  for (const [at, { machine, name }] of others.entries())
    await alliance.admitInvited(machine, name, invitations[at]!)
  await others[0]!.machine.do('group', 'accept', 'business')
  for (const member of members) {
    await eventually(() => member.machine.do('balance'))
    await member.openConsole(webhook)
  }
  await first!.order('assets', 'asset', { name: 'cny', decimals: 2 })
  for (const { name } of members)
    await first!.order('issues', name, { asset: 'cny', to: name, amount: '900' })
  return members
}

/** The invoice has the amount of the list, which leaves it open in 0.3.0. */
async function confirmListedInvoice([first, second]: readonly Member[]): Promise<void> {
  writeFileSync(join(second!.machine.folder, 'invoice.txt'), 'Goods')
  const terms = '--number A-1 --amount 5 --asset cny --due 2099-01-31'.split(' ')
  await second!.machine.do('invoice', 'send', 'invoice.txt', 'bank-a', ...terms)
  await eventually(() => first!.machine.do('invoice', 'confirm', '1', '5', 'cny'))
}

/** The step of the upgrade page that follows when all members have upgraded. */
async function adopt(
  [first, second]: readonly Member[],
  extension: string,
  groups: readonly string[],
): Promise<void> {
  for (const group of groups) {
    const proposal = `extension propose ${extension} -g ${group} --folder alliance`
    await eventually(() => first!.machine.do(...proposal.split(' ')))
  }
  await until('each group has the extension', async () => {
    const { items }: Inbox = JSON.parse(await second!.machine.do('approve', '--json'))
    for (const { id, kind } of items)
      if (kind === 'extension') await second!.machine.run('approve', id)
    return !(await first!.machine.run('doctor', 'alliance')).out.includes(extension)
  })
}

it.skipIf(!hasEarlierRelease || process.platform !== 'linux').for(RELEASES)(
  `an upgrade from %s and a crash of each member lose no payment and no webhook${note}`,
  { timeout: 1_800_000 },
  async ([release, commit]) => {
    const arrived = new Set<string>()
    const receiver = await serveHttp(
      { host: '127.0.0.1', port: 0 },
      async ({ request, response }) => {
        const { alert, kind, details } = JSON.parse((await readBody(request, 1e6)) ?? '')
        arrived.add(`${alert} ${kind} ${(details.payment ?? details.operation).transaction}`)
        response.end()
      },
    )
    const alliance = await TestAlliance.open()
    onTestFinished(() => alliance.dispose().then(() => receiver.stop()))
    const members = await found(alliance, commit, `http://127.0.0.1:${receiver.port}`)
    const isRecent = release === '0.5.0'
    // Invoices of 0.2.0 have no amount, and releases from 0.4.0 on stop a list that may repay one.
    const hasInvoice = release === '0.3.0'
    if (hasInvoice) await confirmListedInvoice(members)
    await members[0]!.payList('bank-b')
    const expected: string[] = []
    const load = { rounds: 0, isOn: true }
    // Each member pays the next one, so a round changes no balance.
    const pay = async (member: Member, at: number): Promise<void> => {
      const to = members[(at + 1) % members.length]!.name
      const hash = await member.order('payments', `round-${load.rounds}`, {
        to,
        asset: 'cny',
        amount: '1',
      })
      expected.push(`${member.name} receipt ${hash}`, `${to} payment ${hash}`)
    }
    const keepPaying = async (): Promise<void> => {
      for (; load.isOn; load.rounds++) await Promise.all(members.map(pay))
    }
    const untilAllPay = (): Promise<void> => {
      const { rounds } = load
      return until('all members pay again', () => load.rounds > rounds + 1)
    }
    const disturb = async (): Promise<void> => {
      await untilAllPay()
      for (const together of isRecent ? members.map((one) => [one]) : [members]) {
        for (const member of together) await member.stop()
        await Promise.all(together.map((member) => member.startUpgraded()))
        await untilAllPay()
      }
      for (const member of members) {
        await member.crashAndBoot()
        await untilAllPay()
      }
      await members[0]!.payList('bank-b')
      if (release >= '0.4.0') await adopt(members, 'own_mandates', ['business', '1'])
      else await adopt(members, 'asset_creators', ['business'])
      // These groups lack `safe_rules` too, so the proposal brings both.
      if (isRecent) await adopt(members, 'safe_rules_2', ['business', '1'])
    }
    await Promise.all([keepPaying(), disturb().finally(() => (load.isOn = false))])
    await until('every message has arrived', () => expected.every((one) => arrived.has(one)))
    const repayment = hasInvoice && (await members[0]!.machine.run('invoice', 'repay', '1'))
    expect(JSON.stringify(repayment).includes('may be paid already')).toBe(hasInvoice)
    for (const [at, balance] of ['895.00', '905.00', '900.00'].entries())
      expect(await members[at]!.machine.do('balance')).toContain(balance)
    expect((await members[0]!.machine.run('doctor', 'alliance')).out).toMatch(
      /OK quota for documents[^]*OK service[^]*OK release/,
    )
  },
)
