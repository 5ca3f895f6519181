// @module-tag system
import { Buffer } from 'node:buffer'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { GROUP as group, type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { runCommand } from '@bcos-ts/fixtures/service/run-command'
import { expectBalance, write } from '@bcos-ts/fixtures/service/set-up'
import { memberPath } from '@bcos-ts/shell/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ListOptions } from '../src/commands/lists/pay.ts'
import { pendingKey } from '../src/commands/pending-key.ts'
import { commands, type MemberContext, ServiceClient } from '../src/internal.ts'
import { digestOf } from '../src/store/digest.ts'
import { payUnbatchedRow } from './unbatched-rows.ts'

let members: Members
let client: ServiceClient
let receiver: ServiceClient
let folder = ''

const run = (
  command: Parameters<typeof runCommand>[0],
  options?: Partial<MemberContext> & { isLost?: boolean },
) => runCommand(command, { client, folder, ...options })

const pay = (amount: string, options?: Parameters<typeof run>[1], to = 'bank-b') =>
  run((context) => commands.pay(context, { to, amount, asset: 'usd' }), options)

function payList(content: string | Buffer, options: Partial<ListOptions> = {}) {
  const file = join(folder, 'list.csv')
  writeFileSync(file, content)
  const usual = { file, asset: 'usd', batch: undefined, decimalMark: undefined, isAgreed: true }
  return run((context) => commands.payList(context, { ...usual, ...options }))
}

/** What bank-b has got since the last call. */
const received = (() => {
  let before = 0
  return async (): Promise<number> => {
    const { items } = await receiver.call('listBalances', { group, asset: 'usd' })
    const change = Number(items[0]?.amount) - before
    before += change
    return change
  }
})()

beforeAll(async () => {
  members = await startMembers(['bank-a', 'bank-b'])
  ;[client, receiver] = [members.open('bank-a'), members.open('bank-b')]
  ;({ folder } = members.initOf('bank-a'))
  await receiver.call('openAccount', { group, name: 'main' }, { key: 'main' })
})
afterAll(() => members.stop())

describe('a command', { concurrent: false }, () => {
  it('of two operations does each once, if it is typed again before its outcome was shown', async () => {
    const asset = {
      name: 'USD',
      decimals: 2,
      isPublic: true,
      issue: '10,000.00',
      decimalMark: undefined,
    }
    await run((context) => commands.createAsset(context, asset), { isLost: true })
    expect((await run((context) => commands.createAsset(context, asset))).text).toMatch(
      /^Created the public asset usd, and issued 10,000.00 usd. .* nothing was repeated/,
    )
    expect((await run((context) => commands.printBalances(context, 'usd'))).text).toContain(
      ' 10,000.00 usd',
    )
  })

  it('pays once after an unknown outcome, in any spelling, and anew after a success', async () => {
    expect(await pay('1250.5', { waitSeconds: 0 })).toEqual({
      exitCode: 3,
      text: expect.stringContaining('the outcome is unknown'),
    })
    expect(await pay('１,２５０.５０', {}, 'Bank-B/main')).toMatchObject({ exitCode: 0 })
    expect(await received()).toBe(1250.5)
    expect(await pay('1250.5')).toEqual({
      exitCode: 0,
      text: 'usd is issued by bank-a.\nPaid 1,250.50 usd to bank-b.\n',
    })
    expect(await received()).toBe(1250.5)
  })

  it('pays once for an own key, and refuses that key for another payment', async () => {
    await pay('1', { key: 'order-1' })
    expect((await pay('1.00', { key: 'order-1' })).text).toContain('use another key')
    expect(await pay('2', { key: 'order-1' })).toMatchObject({ exitCode: 1 })
    expect(await received()).toBe(1)
  })

  it('says why it has had no effect, and leaves no key behind', async () => {
    expect((await pay('99999')).text).toMatch(/no effect \(the account has only/)
    expect((await pay('1', {}, 'nobody')).text).toContain('is no member')
    expect(readdirSync(memberPath(folder, 'pendingCommands'))).toEqual([])
  })
})

describe('a list', { concurrent: false }, () => {
  it('pays nothing while a row is wrong, and names each', async () => {
    const rows = ['bank-b,1', 'bank-b,"1,234"', 'bank-x,1', 'bank-b,1,eur', 'bank-b,1,,??', ',9']
    const { exitCode, text } = await payList(rows.join('\n'))
    expect(text).toMatch(
      /^line 2: .*ambiguous.*\nline 3: .*no member.*\nline 4: .*no asset.*\nline 5: .*lost character.*\nline 6: .*total/,
    )
    expect(exitCode).toBe(2)
    expect((await payList('收款人,金额（万元）\nbank-b,1')).text).toContain('counts in "万元"')
    expect((await payList('to,amount,group\nbank-b,1,trade')).text).toContain('another group')
    expect((await payList('bank-b,1\nbank-b,9000')).text).toContain('is too low')
    expect((await payList('bank-b,1', { isAgreed: false })).text).toContain('--yes')
    expect(await received()).toBe(0)
  })

  it('pays only its new rows after it was sorted, corrected and saved in another way', async () => {
    const first = await payList('bank-b,10,usd,房租\nbank-b,10,usd,房租\nbank-b,5.5,usd,007')
    expect(first.text).toContain('3 payments of 25.50 usd in all, 0 paid before')
    expect(await received()).toBe(25.5)
    const rent = '\u00B7\u00BF\u00D7\u00E2;$10,00;BANK-B\r\n'
    const changed = Buffer.from(`Memo;Amount;Payee\r\n7;5,50;bank-b\r\n${rent.repeat(3)}`, 'latin1')
    const encoding = 'gbk'
    const { text } = await payList(changed, { encoding })
    expect(text).toMatch(/^Line 2, 5.50 usd to bank-b, was paid on 2\d{3}-/)
    expect(text).toContain('4 rows: 1 paid, 3 paid before.')
    expect(await received()).toBe(10)
    const asked = await payList(changed, { encoding, batch: 'February' })
    expect(await received()).toBe(0)
    const [, batch] = /--batch (\d{4}-\S+\d)/.exec(asked.text) ?? []
    for (let round = 0; round < 2; round++) await payList(changed, { encoding, batch })
    expect(await received()).toBe(35.5)
  })

  it('keeps the keys of 0.2.0 for a hidden asset that is shown under another name', async () => {
    await write(client, 'createAsset', { name: 'cny', decimals: 0 })
    await write(client, 'issue', { asset: 'cny', amount: '9' })
    await write(receiver, 'openAccount', { name: 'main', asset: 'cny' })
    const request = { to: 'bank-b', amount: '1', asset: 'cny' }
    await payUnbatchedRow(
      client,
      request,
      `list-${digestOf(['', 'bank-b', '1', 'cny', '', undefined])}-1`,
    )
    await write(client, 'pay', request, pendingKey(folder, ['1', ['pay', request]]).key)
    await client.gateway.close()
    const file = memberPath(folder, 'serviceSettings')
    const settings = JSON.parse(readFileSync(file, 'utf8'))
    const pins = { '1/asset/bank-a/cny': { id: 'cny', decimals: 0 } }
    writeFileSync(file, JSON.stringify({ ...settings, pins }))
    client = members.open('bank-a')
    expect((await payList('bank-b,1,cny')).text).toContain('1 bank-a/cny in all, 1 paid before')
    expect((await run((context) => commands.pay(context, request))).text).toContain(
      'nothing was repeated',
    )
    await expectBalance(receiver, 'cny', '2')
  })

  it('pays more rows than are in flight at a time', async () => {
    const list = 'bank-b,0.50\n'.repeat(300)
    expect((await payList(list)).text).toContain('300 rows: 300 paid.')
    expect((await payList(list)).text).toMatch(/^Paid on \S+: lines 1-/)
    expect(await received()).toBe(150)
  })
})

describe('with a second person', { concurrent: false }, () => {
  const anna = { name: 'anna', credential: 'a', isPerson: true }
  const decide = async (
    decision: (context: MemberContext, number: string) => Promise<number | void>,
  ) => {
    const { text } = await run((context) => commands.printOperations(context, false, 50))
    const [number = ''] = /\d{3}-\d{3}-\d{3}/.exec(text) ?? []
    return run((context) => decision(context, number), {
      client: new ServiceClient(client.gateway, anna),
    })
  }

  beforeAll(async () => {
    const rule = { group, people: ['anna', '(commands)'], limits: [{ asset: 'usd', amount: '5' }] }
    await client.call('setApprovalRule', rule, { key: 'rule', knownActors: [anna] })
  })

  it('a command waits for one approval, however often it is typed', async () => {
    for (const { exitCode, text } of [await pay('6'), await pay('6')])
      expect([exitCode, text]).toEqual([3, expect.stringContaining('awaits a second person')])
    expect((await decide(commands.approveOperation)).text).toContain('approved and done')
    expect((await pay('6')).text).toContain('nothing was repeated')
    expect(await received()).toBe(6)
  })

  it('a command reports that it was declined', async () => {
    await pay('7')
    await decide(commands.declineOperation)
    expect(await pay('7')).toEqual({
      exitCode: 1,
      text: expect.stringContaining('anna has declined'),
    })
  })

  it('a list is one request, can be requested again, and its text cannot control the terminal', async () => {
    const first = await payList('bank-b,1,,a\nbank-b,8,,Late\u001B[2J\u202E')
    expect(first).toEqual({
      exitCode: 3,
      text: expect.stringContaining('2 awaiting a second person'),
    })
    const [number = ''] = /\d{3}-\d{3}-\d{3}/.exec(first.text) ?? []
    const { text } = await run((context) => commands.printBatch(context, number))
    expect(text).toContain(String.raw`Late\u001b[2J\u202e`)
    await decide(commands.declineOperation)
    const again = () => payList('bank-b,8,,LATE\u001B[2J\u202E\nbank-b,1,,a')
    await again()
    expect((await run((context) => commands.printBatches(context, true, 2))).text).toMatch(
      /awaits a second.*was declined/s,
    )
    expect((await decide(commands.approveOperation)).text).toContain(
      '2 payments of 9.00 usd in all: approved. Its rows: 2 paid',
    )
    expect(await again()).toMatchObject({ exitCode: 0 })
    expect(await received()).toBe(9)
  })

  it('a list can be cancelled by its number', async () => {
    const [number = ''] =
      /\d{3}-\d{3}-\d{3}/.exec((await payList('bank-b,7,,c', { batch: 'c' })).text) ?? []
    expect((await run((context) => commands.cancelBatch(context, number))).text).toContain(
      '0 paid, 1 cancelled',
    )
    expect((await run((context) => commands.printOperations(context, false, 50))).text).toContain(
      'No operation',
    )
  })
})
