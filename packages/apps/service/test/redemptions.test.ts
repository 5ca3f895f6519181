import { until } from '@bcos-ts/common/internal/testing'
import { GROUP as group, type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { expectBalance, quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { hiddenAssetAuditor } from '@bcos-ts/privacy'
import { readAccount } from '@bcos-ts/privacy/internal'
import { publishedData, type SigningAccount } from '@bcos-ts/sdk/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { Connection } from '../src/chain/connection.ts'
import type { Group } from '../src/chain/group.ts'
import { abiOf, creationOf } from '../src/chain/shipped.ts'
import type { ServiceClient } from '../src/internal.ts'
import { Tidying } from '../src/offers/tidying.ts'

let members: Members
let [bank, shop] = [] as ServiceClient[] as [ServiceClient, ServiceClient]
let connection: Connection
let own: Group
let main: SigningAccount
let [issuer, shiftMs] = ['', 0]

beforeAll(async () => {
  members = await startMembers(['bank', 'shop'])
  ;[bank, shop] = [members.open('bank'), members.open('shop', { parts: { time: quickTime } })]
  issuer = (await write(bank, 'createAsset', { name: 'cny', decimals: 2 })).result!.address!
  await write(bank, 'createAsset', { name: 'usd', decimals: 2, isPublic: true })
  await write(shop, 'openAccount', { name: 'main', asset: 'cny' })
  const time = { ...quickTime, nowMs: () => quickTime.nowMs() + shiftMs }
  connection = new Connection({ ...members.initOf('bank'), parts: { time } }, 'http')
  own = await connection.group(1)
  main = await own.writer('main')
  // A public asset as 0.2.0 has created it.
  const { key } = await hiddenAssetAuditor(own.hidden, 'cny')
  await members.client.send(main, {
    data: creationOf(own, 'PublicAsset', ['eur', 2, key, true]),
    extraData: publishedData({ name: 'eur' }, abiOf('PublicAsset')),
  })
})
afterAll(async () => {
  await connection.close()
  await members.stop()
})

describe.each(['cny', 'usd', 'eur'])('a redemption of %s', (asset) => {
  it('lowers the supply once, and tells only the issuer what it owes', async () => {
    await write(bank, 'issue', { asset, amount: '100', to: 'shop' })
    const { next: cursor } = await bank.call('listMessages', { group, cursor: 'now' })
    for (const _ of [1, 2]) await write(shop, 'redeem', { asset, amount: '40.5' }, asset)
    await expectBalance(shop, asset, '59.50')
    expect(await bank.call('getAsset', { group, asset })).toMatchObject({ supply: '59.50' })
    const payment = { from: { name: 'shop' }, amount: '40.50', asset }
    const news = async (of: ServiceClient) =>
      (await of.call('listMessages', { group, cursor })).items.filter(
        ({ kind }) => kind === 'redemption',
      )
    await expect.poll(() => news(bank)).toMatchObject([{ payment }])
    expect((await bank.call('listRedemptions', { group })).items[0]).toMatchObject(payment)
    expect([await news(shop), (await shop.call('listRedemptions', { group })).items]).toEqual([
      [],
      [],
    ])
  })

  it('is refused above the balance', async () => {
    await expect(write(shop, 'redeem', { asset, amount: '60' })).rejects.toThrow(
      `only 59.50 ${asset}`,
    )
  })
})

describe('pending income', () => {
  const pending = async () => (await readAccount(own.hidden, 'cny', main.address)).payments
  const issue = () =>
    own
      .contract(main, issuer)
      .write({ signature: 'issue(address,uint256)', values: [main.address, 1] })
  const receive = () => Promise.all(Array.from({ length: 100 }, issue))

  it('is collected for an account that does not pay, unless another process may sign for it', async () => {
    await write(bank, 'issue', { asset: 'cny', amount: '9' })
    await receive()
    const tidying = new Tidying(own)
    const counts = []
    for (const isOnlySigner of [false, true]) {
      shiftMs += 60_000
      await tidying.run(() => isOnlySigner)
      counts.push(await pending())
    }
    expect(counts).toEqual([101n, 0n])
    await expectBalance(bank, 'cny', '10.00')
  })

  it('is collected only when the work before it has left the queue of the account', async () => {
    await receive()
    const tidying = new Tidying(own)
    shiftMs += 60_000
    let isQueued = false
    const seen = own.inTurn('main', async () => {
      await until('tidying waits', () => isQueued)
      return pending()
    })
    await tidying.run(() => (isQueued = true))
    expect([await seen, await pending()]).toEqual([100n, 0n])
  })

  it('is collected by a payment that does not need it', async () => {
    await receive()
    await write(bank, 'pay', { to: 'shop', asset: 'cny', amount: '1' })
    expect(await pending()).toBe(0n)
  })
})
