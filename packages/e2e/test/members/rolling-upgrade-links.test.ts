// @module-tag platform
/**
 * A drill for releases: two alliances of the previous release are upgraded member by member. Meanwhile they pay within a
 * group, between two groups and through a relay, a payment waits for its approval, and an invoice is partly paid.
 */
import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { eventually, until } from '@bcos-ts/common/internal/testing'
import { buildEarlierRelease, hasEarlierRelease } from '@bcos-ts/fixtures/releases/earlier-release'
import { expect, it, onTestFinished } from 'vitest'
import { Member } from '../service/members.ts'
import { COMMAND } from '../support/chain-kit.ts'
import { TestAlliance } from './fixture.ts'

const [RELEASE, COMMIT] = ['0.5.0', '3318e06a']
const CONSOLE = ['--users', 'users']
const note = hasEarlierRelease ? '' : ' (skipped: run git fetch --unshallow)'
const run = promisify(execFile)

const type = ({ machine }: Member, line: string): Promise<string> => machine.do(...line.split(' '))

/** The banks of one alliance with the groups `trade` and `retail`, and the only member of another alliance. */
async function found(alliance: TestAlliance): Promise<readonly [Member, Member, Member]> {
  const program = buildEarlierRelease(alliance.folder, COMMIT)
  writeFileSync(join(alliance.folder, 'passphrase'), 'a passphrase for tests')
  const memberOf = (name: string): Member => {
    const member = new Member(alliance, name)
    member.machine.program = program
    return member
  }
  const [issuer, payer] = [memberOf('bank-a'), memberOf('bank-b')]
  await issuer.machine.create(issuer.name, '--approvals', '1')
  await alliance.admit(payer.machine, payer.name)
  for (const group of ['trade', 'retail'])
    await alliance.createGroup(group, '--business', '--with', payer.name)
  const partner = memberOf('shop')
  await partner.machine.create(partner.name)
  await type(partner, 'group create trade --table-owners')
  for (const member of [issuer, payer, partner])
    await eventually(() => type(member, 'balance -g trade'))
  return [issuer, payer, partner]
}

async function linkGroups(issuer: Member): Promise<void> {
  for (const group of ['trade', 'retail'])
    await eventually(() => type(issuer, `asset create cny --decimals 0 -g ${group}`))
  await eventually(() => type(issuer, 'asset issue 9000 cny --to bank-b -g trade'))
  await type(issuer, 'asset link cny -g trade --to-group retail --limit 5000 --issue 5000')
}

/** Each end prints its invitation and ends, and then reads the invitation of the other end. */
async function openChannel(ends: readonly [Member, Member]): Promise<void> {
  const link = async (at: number, input: string): Promise<string> => {
    const { machine, nodeUrl } = ends[at]!
    const words = ['relay', 'link', ends[1 - at]!.name, '--url', nodeUrl, '-g', 'trade']
    const running = run(process.execPath, [machine.program, ...words], { cwd: machine.folder })
    running.child.stdin?.end(input)
    if (input !== '') return (await running).stdout
    const { stdout } = await running.catch((ended: { readonly stdout: string }) => ended)
    return /(bcos-link\S+\n)Your words: (.*\n)/.exec(stdout)!.slice(1).join('')
  }
  const invitations = await Promise.all([link(0, ''), link(1, '')])
  await Promise.all([link(0, invitations[1]), link(1, invitations[0])])
  await Promise.all([
    type(ends[0], 'relay token shop points --issue 9000 --daily-limit 9000'),
    type(ends[1], 'relay token bank-a points --accept 9000 --daily-limit 9000'),
  ])
}

/** Release 0.5.0 takes an instalment of a confirmed invoice. 25 of 60 are paid. */
async function payPartOfInvoice(creditor: Member, debtor: Member): Promise<void> {
  writeFileSync(join(creditor.machine.folder, 'invoice.txt'), 'Goods')
  const terms = '--number INV-7 --amount 60 --asset cny --due 2099-01-31 -g trade'
  await type(creditor, `invoice send invoice.txt bank-b ${terms}`)
  await eventually(() => type(debtor, 'invoice confirm 1 60 cny -g trade'))
  await type(debtor, 'pay bank-a 25 cny --invoice INV-7 -g trade')
}

/** The step of the upgrade page: both sides see the invoice, and it ends for its rest, not for all of it. */
async function endPartlyPaidInvoice(creditor: Member, debtor: Member): Promise<void> {
  const listOf = (member: Member) => type(member, 'invoice list --partly-paid -g trade')
  for (const member of [creditor, debtor]) expect(await listOf(member)).toContain('INV-7')
  const repayment = await debtor.machine.run(...'invoice repay 1 -g trade'.split(' '))
  expect(repayment.err).toContain('may be paid already')
  await type(debtor, 'invoice repay 1 35 cny --rest -g trade')
  await eventually(() => type(creditor, 'offer accept 1 35 cny -g trade'))
  for (const member of [creditor, debtor])
    await until('the invoice has ended', async () => !(await listOf(member)).includes('INV-7'))
}

async function requireSecondPerson(member: Member): Promise<void> {
  member.token = (await type(member, 'web alliance --add-token erp --role application')).trim()
  for (const name of ['ann', 'bo']) await member.addUser(name)
  await member.startConsole(...CONSOLE)
  const rule = { people: ['ann', 'bo', 'token:erp'], limits: [{ asset: 'cny', amount: '50' }] }
  await eventually(() => member.administer('/api/v1/groups/trade/approval-rule', rule))
}

async function approveAsAnn({ url }: Member, approvalId: string): Promise<void> {
  const post = (path: string, body: object, headers = {}): Promise<Response> =>
    fetch(`${url}/api/${path}`, { method: 'POST', headers, body: JSON.stringify(body) })
  const login = await post('login', { name: 'ann', password: 'the password of ann' })
  const cookie = login.headers.get('set-cookie')?.split(';')[0] ?? ''
  const headers = { cookie, 'idempotency-key': 'approval' }
  const answer = await post(`v1/groups/trade/operations/${approvalId}/approval`, {}, headers)
  if (!answer.ok) throw new Error(await answer.text())
}

async function upgrade(member: Member): Promise<void> {
  const hasConsole = member.console !== undefined
  await member.killConsole()
  await member.machine.script('stop_all.sh')
  await run('sh', [member.pathOf('start_all.sh')], { env: { ...process.env, BCOS_TS: COMMAND } })
  member.machine.program = COMMAND
  if (hasConsole) await member.startConsole(...CONSOLE, '--open-node')
}

it.skipIf(!hasEarlierRelease || process.platform !== 'linux')(
  `an upgrade from ${RELEASE} keeps a partly paid invoice, an approval rule, a link between groups and a relay${note}`,
  { timeout: 900_000 },
  async () => {
    const alliance = await TestAlliance.open()
    onTestFinished(() => alliance.dispose())
    const members = await found(alliance)
    const [issuer, payer, partner] = members
    await linkGroups(issuer)
    await openChannel([issuer, partner])
    await payPartOfInvoice(issuer, payer)
    await requireSecondPerson(payer)
    const small = { to: 'bank-a', asset: 'cny', amount: '1' }
    const large = { ...small, amount: '700' }
    const askLarge = async (key: string) => (await payer.ask('payments?wait=0', large, key)).json
    expect(await askLarge('before')).toMatchObject({ state: 'awaitingApproval' })

    const load = { rounds: 0, isOn: true }
    const keepPaying = async (): Promise<void> => {
      for (; load.isOn; load.rounds++) {
        await Promise.all([
          payer.write('payments', small, `payment-${load.rounds}`),
          payer.write('transfers', { ...small, toGroup: 'retail' }, `transfer-${load.rounds}`),
        ])
      }
    }
    const sendPoint = (wait: number) =>
      issuer.machine.run(...`relay send shop 1 points --wait ${wait}`.split(' '))
    const upgradeAll = async (): Promise<void> => {
      for (const member of members) {
        // This token is in flight during the restart, because the partner's relay does not run.
        await partner.machine.script('relay/stop.sh')
        expect(await sendPoint(0)).toMatchObject({ exitCode: 3 })
        await upgrade(member)
        await partner.machine.script('start_all.sh')
        const { rounds } = load
        await until('the members pay again', () => load.rounds > rounds + 1)
        await until('the token has arrived', async () => (await sendPoint(60)).exitCode === 0)
      }
    }
    await Promise.all([keepPaying(), upgradeAll().finally(() => (load.isOn = false))])

    expect(await askLarge('after')).toMatchObject({ state: 'awaitingApproval' })
    await approveAsAnn(payer, (await askLarge('before')).approvalId)
    await payer.write('payments', large, 'before')
    await endPartlyPaidInvoice(issuer, payer)
    const expectBalance = (member: Member, group: string, amount: number) =>
      eventually(async () => {
        const shown = await type(member, `balance -g ${group}`)
        expect(shown).toMatch(new RegExp(`\\s${amount.toLocaleString('en')}\\s`))
      })
    await expectBalance(payer, 'trade', 9000 - 700 - 60 - 2 * load.rounds)
    await expectBalance(issuer, 'trade', 700 + 60 + load.rounds)
    await expectBalance(issuer, 'retail', load.rounds)
    expect(await type(partner, 'relay balance')).toContain(` ${members.length} points`)
    expect(await type(issuer, 'asset links -g trade')).not.toContain('closed')
  },
)
