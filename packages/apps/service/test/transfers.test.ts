// @module-tag system
import { Buffer } from 'node:buffer'
import { fromHex, to0x } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { GROUP as group, SECOND_GROUP as toGroup } from '@bcos-ts/fixtures/service/members'
import { write } from '@bcos-ts/fixtures/service/set-up'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { Connection } from '../src/chain/connection.ts'
import { reportCall } from '../src/chain/links.ts'
import { commands, type MemberContext, ServiceClient } from '../src/internal.ts'
import { statementFile } from '../src/statements/files.ts'
import { TwoGroups } from './transfer-support.ts'

let all: TwoGroups

beforeAll(async () => void (all = await TwoGroups.start()))
afterAll(() => all.members.stop())

const statementOf = (name: 'shop' | 'mill' | 'bank', asset: string, where = group) =>
  all.of[name].call('getStatement', {
    group: where,
    asset,
    account: name === 'bank' ? 'transfers' : undefined,
  })

describe('a hidden transfer', () => {
  const reference = `订单 ${'7'.repeat(197)}`
  let asset = ''
  let id = ''

  it('takes one command of the issuer, and one of the payer', async () => {
    asset = await all.createAsset({ isPublic: false })
    const linking = { asset, toGroup, limit: '500', issue: '600' }
    const linked = await all.run('bank', (context) => commands.linkAsset(context, linking))
    expect(linked).toMatchObject({ exitCode: 0, text: expect.stringContaining('Issued 600') })
    const payment = { to: 'Mill', toGroup: 'Trade', amount: '123', asset, reference }
    const paid = await all.run('shop', (context) => commands.payAcross(context, payment), {
      isJson: true,
    })
    const { transfer } = JSON.parse(paid.text.slice(paid.text.indexOf('{"')))
    id = transfer.id
    expect([paid.exitCode, transfer.state, transfer.isVerified]).toEqual([0, 'delivered', false])
    expect(await all.balances(asset)).toEqual([877, 123])
  })

  it('has one state for payer, receiver and issuer', async () => {
    const route = { from: 'shop', fromGroup: group, to: 'mill', toGroup }
    const expected = { id, state: 'delivered', ...route, amount: '123', reference }
    const lists = await Promise.all([
      all.of.shop.call('listTransfers', { group }),
      all.of.mill.call('listTransfers', { group: toGroup }),
      all.of.bank.call('listTransfers', { group }),
    ])
    for (const { items } of lists) expect(items).toMatchObject([expected])
    expect(await all.show('bank', id)).toMatchObject({ isVerified: true })
    const { items } = await all.of.shop.call('listMessages', { group })
    expect(items.filter(({ kind }) => kind === 'transfer')).toMatchObject([{ transfer: expected }])
  })

  it('shows other members neither amount, receiver nor reference', async () => {
    const { to, amount, reference: read, payment = '' } = await all.show('spy', id)
    expect([to, amount, read]).toEqual([undefined, undefined, undefined])
    const { client } = all.members
    const both = [
      await client.getTransactionByHash(id),
      await client.group(2).getTransactionByHash(payment),
    ]
    for (const one of both)
      expect(Buffer.from(one!.extraData).toString()).not.toMatch(/mill|shop|订单/)
  })

  it('names the real parties in the statements of both groups', async () => {
    const [paid, got] = [
      await statementOf('shop', asset),
      await statementOf('mill', asset, toGroup),
    ]
    expect(paid.movements.at(-1)).toMatchObject({ change: '-123', realParty: 'mill', reference })
    expect(got.movements).toMatchObject([{ change: '123', realParty: 'shop', reference }])
    expect(statementFile(got, { format: 'csv' }).text).toContain(',payment,shop,')
    expect(statementFile(got, { format: 'camt053' }).text).toContain('<Dbtr><Nm>shop</Nm>')
  })
})

describe('a transfer that cannot be delivered', () => {
  let asset = ''
  beforeAll(async () => void (asset = await all.linkedAsset(100)))

  it('is refused before any payment where the payer can know it', async () => {
    await expect(all.order(asset, 501)).rejects.toThrow('at most 500')
    await expect(all.order(asset, 1, 'nobody')).rejects.toThrow('is no member')
    await expect(all.order(asset, 1, 'bank/transfers')).rejects.toThrow('only carries transfers')
    await expect(all.order('first', 1)).rejects.toThrow('has no open link')
    const toSelf = { to: 'mill', toGroup: group, asset, amount: '1' }
    await expect(write(all.of.shop, 'transfer', toSelf)).rejects.toThrow('group of the payer')
  })

  it('is returned with its reason', async () => {
    const unknown = await all.order(asset, 5, 'mill/payroll')
    expect(await all.end(unknown)).toMatchObject({
      state: 'returned',
      reason: 'receiver',
      isVerified: true,
    })
    const payment = { to: 'mill', toGroup, amount: '101', asset }
    const unpaid = await all.run('shop', (context) => commands.payAcross(context, payment))
    expect(unpaid).toMatchObject({ exitCode: 1, text: expect.stringContaining('lack of money') })
    expect(await all.balances(asset)).toEqual([1000, 0])
  })

  it('is returned above the limit of the day, which a lost journal does not reset', async () => {
    await all.fund(asset, 900)
    const ends = async (...amounts: readonly number[]) => {
      const ids = await Promise.all(amounts.map((one) => all.order(asset, one)))
      const ended = await Promise.all(ids.map((id) => all.end(id)))
      return ended.map(({ state, reason }) => reason ?? state).toSorted()
    }
    const day = new Date().getUTCDate()
    const first = await ends(200, 200, 200)
    await all.startBank({ losesJournal: true })
    const second = await ends(101)
    // The limit begins anew at midnight.
    if (day !== new Date().getUTCDate()) return
    expect([first, second]).toEqual([['delivered', 'delivered', 'limit'], ['limit']])
    expect(await all.balances(asset)).toEqual([600, 400])
  })
})

describe('a link', () => {
  it('needs the issuer, and the same kind of asset in both groups', async () => {
    const link = (name: 'bank' | 'mill', asset: string) =>
      write(all.of[name], 'linkAsset', { asset, toGroup, limit: '1' })
    await write(all.of.bank, 'createAsset', { name: 'odd', decimals: 0, isPublic: true })
    await expect(link('mill', 'odd')).rejects.toThrow('only bank can link')
    await expect(link('bank', 'odd')).rejects.toThrow('issues no odd in trade')
    await all.inSecond('bank', 'createAsset', { name: 'odd', decimals: 2, isPublic: true })
    await expect(link('bank', 'odd')).rejects.toThrow('0 decimals here, and 2 in trade')
  })

  it('delivers nothing that the other group has not allowed', async () => {
    const asset = await all.createAsset()
    await all.inSecond('bank', 'openAccount', { name: 'transfers' })
    await all.fund(asset, 100)
    await write(all.of.bank, 'linkAsset', { asset, toGroup, limit: '500' })
    expect(await all.end(await all.order(asset, 7))).toMatchObject({ reason: 'closed' })
  })

  it('returns what is open when it is closed', async () => {
    const asset = await all.linkedAsset(100)
    all.link.heldGroup = 2
    const begun = await all.order(asset, 7)
    await until('its delivery is signed', () => all.link.held.length > 0)
    all.link.heldGroup = undefined
    const closed = await all.run('bank', (context) => commands.unlinkAsset(context, asset, toGroup))
    expect([closed.exitCode, (await all.end(begun)).state]).toEqual([0, 'delivered'])
    await expect(all.order(asset, 8)).rejects.toThrow('has no open link')
  })
})

describe('while the issuer is away', () => {
  it('the payer is told so, and the same command ends the one transfer later', async () => {
    const asset = await all.linkedAsset(100)
    const pay = (context: MemberContext) =>
      commands.payAcross(context, { to: 'mill', toGroup, amount: '9', asset })
    await all.stopBank()
    await until('the order is in a block', async () => {
      const { exitCode, text } = await all.run('shop', pay, { waitSeconds: 0 })
      return exitCode === 3 && text.includes('bank has 9')
    })
    await until(
      'the statement has it',
      async () => (await statementOf('shop', asset)).underWay?.length === 1,
    )
    const { text } = statementFile(await statementOf('shop', asset), { format: 'csv' })
    expect(text).toContain(`9 ${asset} of shop to mill in the group trade is under way`)
    await all.startBank()
    expect(await all.run('shop', pay)).toMatchObject({ exitCode: 0 })
    expect(await all.balances(asset)).toEqual([991, 9])
    expect((await statementOf('shop', asset)).underWay).toBeUndefined()
    expect((await statementOf('bank', asset)).underWay).toBeUndefined()
  })
})

it('stops a list at a transfer that it repeats, unless the issuer has returned it', async () => {
  const asset = await all.linkedAsset(50)
  const stopAfter = async (amount: string, reference: string) => {
    const order = { to: 'mill', toGroup, asset, amount, reference }
    const { result } = await write(all.of.shop, 'transfer', order)
    const { state } = await all.end(result?.transfer ?? '')
    const content = btoa(`to,amount,reference\nmill,${amount},${reference}`)
    const { stop } = await all.of.shop.call('checkList', { group, name: 'a.csv', asset, content })
    return [state, stop?.reason]
  }
  await write(all.of.mill, 'openAccount', { name: 'main', asset })
  expect(await stopAfter('45', 'BILL-1')).toEqual(['delivered', 'paidElsewhere'])
  expect(await stopAfter('46', 'BILL-2')).toEqual(['returned', undefined])
})

it('stops a list at a transfer into its group that it repeats', async () => {
  const asset = await all.linkedAsset(50)
  await write(all.of.bank, 'issue', { asset, amount: '100' })
  await all.inSecond('bank', 'issue', { asset, amount: '100' })
  const order = { to: 'mill', toGroup, asset, amount: '47', reference: 'BILL-3' }
  await write(all.of.bank, 'transfer', order)
  const stopOf = async (reference: string) => {
    const content = btoa(`to,amount,reference\nmill,47,${reference}`)
    const list = { group: toGroup, name: 'b.csv', asset, content }
    return (await all.of.bank.call('checkList', list)).stop?.reason
  }
  expect([await stopOf('BILL-3'), await stopOf('BILL-4')]).toEqual(['paidElsewhere', undefined])
})

describe('a delivery that the other group has lost', () => {
  /** The link reports a delivery that neither the other group nor the journal has. `resend` offers its bytes again. */
  async function loseDelivery(isPublic: boolean) {
    const asset = await all.linkedAsset(100, { isPublic })
    await all.startBank({ holds: [2] })
    const id = await all.order(asset, 10)
    await until('the issuer has signed', () => all.link.held.length > 0)
    const raw = fromHex(all.link.held[0]!)
    await all.stopBank()
    const { items } = await all.of.shop.call('listLinks', { group })
    const connection = new Connection(all.members.initOf('bank'), 'http')
    const ledger = await connection.group(1)
    const { address } = items.find((one) => one.asset === asset)!
    const payer = (await ledger.client.getTransactionReceipt(id))!.from
    const report = { id, payer, state: 'delivered' } as const
    await ledger
      .contract(await ledger.present('transfers'), address)
      .write(reportCall([{ ...report, payment: to0x(ledger.suite.hash(raw)) }]))
    await connection.close()
    await all.startBank({ losesJournal: true })
    const resend = () =>
      all.members.client
        .group(2)
        .resend(raw)
        .catch(() => {})
    return { asset, id, resend }
  }

  it.each([
    ['delivered', true, [990, 10]],
    ['returned', false, [1000, 0]],
  ] as const)('is %s once, whatever is typed afterwards', async (state, isPublic, balances) => {
    const { asset, id, resend } = await loseDelivery(isPublic)
    const end = (delivers: boolean) =>
      all.run('bank', (context) =>
        commands.endTransfer(context, id, undefined, delivers || undefined),
      )
    const delivers = state === 'delivered'
    const done = { exitCode: 0, text: expect.stringContaining(`has ${state} 10`) }
    expect(await end(delivers)).toMatchObject(done)
    await all.startBank({ losesJournal: true })
    expect((await end(!delivers)).exitCode).not.toBe(0)
    expect(await end(delivers)).toMatchObject(done)
    await resend()
    expect(await all.balances(asset)).toEqual(balances)
    expect((await all.show('shop', id)).state).toBe(state)
    const { items } = await all.of.shop.call('listMessages', { group })
    expect(items.some(({ transfer }) => transfer?.id === id && transfer.state === state)).toBe(true)
    await all.linkBoth(asset)
  })
})

it('holds the rule of an issuer in a linked group that has none', async () => {
  const asset = await all.linkedAsset(50)
  const knownActors = ['ann', 'bo'].map((name) => ({ name, credential: name, isPerson: true }))
  const [ann, bo] = knownActors.map((one) => new ServiceClient(all.of.bank.gateway, one))
  const rule = { people: ['ann', 'bo'], limits: [] }
  await ann!.call('setApprovalRule', { group: toGroup, ...rule }, { key: 'rule', knownActors })
  const issue = () => write(ann!, 'issue', { asset, amount: '40', to: 'shop' })
  expect((await issue()).state).toBe('awaitingApproval')

  const own = { group, ...rule, limits: [{ asset, amount: '40' }] }
  const { id, state } = await ann!.call('setApprovalRule', own, { key: 'own', knownActors })
  expect(state).toBe('awaitingApproval')
  await bo!.call('approveOperation', { group, id }, { key: 'approve' })
  expect((await issue()).state).toBe('succeeded')
})
