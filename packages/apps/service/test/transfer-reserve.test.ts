// @module-tag system
import { mkdirSync } from 'node:fs'
import { until } from '@bcos-ts/common/internal/testing'
import { GROUP as group, SECOND_GROUP as toGroup } from '@bcos-ts/fixtures/service/members'
import { write } from '@bcos-ts/fixtures/service/set-up'
import { memberPath, readLinkAlarms } from '@bcos-ts/shell/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { TwoGroups } from './transfer-support.ts'

const account = 'transfers'
let all: TwoGroups
let folder: string

beforeAll(async () => {
  all = await TwoGroups.start()
  folder = all.members.initOf('bank').folder
  mkdirSync(memberPath(folder, 'data'), { recursive: true })
})
afterAll(() => all.members.stop())

/** The first group has a stock of 30, and the money of an order of 10 whose delivery a leader holds. */
async function openOrder(isPublic: boolean) {
  await all.startBank()
  const asset = await all.linkedAsset(100, { isPublic })
  await write(all.of.bank, 'issue', { asset, amount: '30', to: `bank/${account}` })
  await write(all.of.bank, 'openAccount', { name: 'main', asset })
  all.link.heldGroup = 2
  const id = await all.order(asset, 10)
  await until('the issuer has signed', () => all.link.held.length > 0)
  return { asset, id }
}

const untilAlarm = (kind: string, asset: string, isOn = true) =>
  until(
    `the alarm ${kind} is ${isOn}`,
    () => readLinkAlarms(folder).some((one) => one.kind === kind && one.asset === asset) === isOn,
  )

describe.each([true, false])('the money of an open order, public: %s', (isPublic) => {
  it('is refused to a request, and to payments that fit only one by one', async () => {
    const { asset, id } = await openOrder(isPublic)
    const { bank } = all.of
    const refusal = `the account has only 30 ${asset} besides the 10 ${asset} of open transfers`
    const money = { account, asset, amount: '31' }
    await expect(write(bank, 'pay', { ...money, to: 'bank' })).rejects.toThrow(refusal)
    await expect(write(bank, 'redeem', money)).rejects.toThrow(refusal)
    const list = { group, account, asset, name: 'staff', content: btoa('bank,16\nbank,15') }
    await expect(bank.call('checkList', list)).rejects.toThrow(refusal)
    const payments = await Promise.allSettled(
      Array.from({ length: 10 }, () => write(bank, 'pay', { ...money, amount: '4', to: 'bank' })),
    )
    expect(payments.filter(({ status }) => status === 'fulfilled')).toHaveLength(7)

    all.link.heldGroup = undefined
    expect(await all.end(id)).toMatchObject({ state: 'delivered' })
    await write(bank, 'pay', { ...money, amount: '12', to: 'bank' })
  })

  it('is not in the way of many transfers that use the stock up', { tags: 'long' }, async () => {
    const asset = await all.linkedAsset(40, { isPublic })
    const ids = await Promise.all(Array.from({ length: 22 }, () => all.order(asset, 2)))
    const ended = await Promise.all(ids.map((id) => all.end(id)))
    expect(ended.filter(({ state }) => state === 'delivered')).toHaveLength(20)
    expect(await all.balances(asset)).toEqual([960, 40])
  })
})

describe('the account of a link', () => {
  it('makes only calls whose amount the stock covers', async () => {
    const { asset, id } = await openOrder(true)
    const { bank } = all.of
    const { assetId: contract = '' } = await bank.call('getAsset', { group, asset })
    const { items } = await bank.call('listParties', { group })
    const shop = items.find(({ name }) => name === 'shop')?.address
    const call = (name: string, amount: string) =>
      write(bank, 'call', { account, contract, function: name, arguments: [shop, amount] })
    await expect(call('transfer', '31')).rejects.toThrow('of open transfers')
    await expect(call('approve', '1')).rejects.toThrow('use another account')
    await call('transfer', '30')
    all.link.heldGroup = undefined
    await all.end(id)
  })

  it('counts a payment that was signed before a restart', async () => {
    const { asset, id } = await openOrder(true)
    const payment = { group, account, asset, amount: '20', to: 'bank', wait: 0 }
    await all.startBank({ holds: [1, 2] })
    await all.of.bank.call('pay', payment, { key: 'before' })
    const stateOf = async (key: string) =>
      (await all.of.bank.call('listOperations', { group, key })).items[0]?.state
    await until('it is signed', async () => (await stateOf('before')) === 'sent')
    await all.startBank({ holds: [1, 2] })
    await all.of.bank.call('pay', payment, { key: 'after' })
    await until('the second one is refused', async () => (await stateOf('after')) === 'refused')
    await all.startBank()
    await all.end(id)
  })
})

describe('an issuer', () => {
  it('reports a low stock and an overdue transfer, until they have passed', async () => {
    const { asset, id } = await openOrder(true)
    await untilAlarm('lowStock', asset)
    await untilAlarm('overdue', asset)
    expect(readLinkAlarms(folder)).toContainEqual(expect.objectContaining({ transfer: id, group }))
    await write(all.of.bank, 'issue', { asset, amount: '500', to: `bank/${account}` })
    all.link.heldGroup = undefined
    await all.fund(asset, 500)
    for (const kind of ['lowStock', 'overdue']) await untilAlarm(kind, asset, false)
  })

  it.each([
    ['order', 1],
    ['delivery', 2],
  ] as const)(
    'stops a link that has lost the %s of a transfer, until it is linked again',
    async (half, number) => {
      const asset = await all.linkedAsset(100)
      const id = await all.order(asset, 10)
      const { payment = '' } = await all.end(id)
      await all.stopBank()
      const later = await all.order(asset, 10)
      await all.startBank({ losesJournal: true, lacks: [number, half === 'order' ? id : payment] })
      expect(await all.end(later)).toMatchObject({ state: 'returned', reason: 'closed' })
      const { gaps } = await all.of.bank.call('listTransfers', { group, limit: 1 })
      expect(gaps).toContainEqual(expect.stringContaining(`lost the ${half} of the transfer ${id}`))
      const kind = half === 'order' ? 'lostOrder' : 'lostDelivery'
      await untilAlarm(kind, asset)
      await until('the link is closed', async () => {
        const { items } = await all.of.bank.call('listLinks', {
          group: number === 1 ? toGroup : group,
        })
        return items.some((one) => one.asset === asset && !one.isOpen)
      })

      await expect(all.linkBoth(asset)).rejects.toThrow(`the transfer ${id}`)
      await all.linkBoth(asset, true)
      await untilAlarm(kind, asset, false)
      expect(await all.end(await all.order(asset, 5))).toMatchObject({ state: 'delivered' })
    },
  )
})
