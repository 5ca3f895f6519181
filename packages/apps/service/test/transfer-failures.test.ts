// @module-tag long
import { fromHex } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { GROUP as group, SECOND_GROUP as toGroup } from '@bcos-ts/fixtures/service/members'
import { write } from '@bcos-ts/fixtures/service/set-up'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { Connection } from '../src/chain/connection.ts'
import { reportCall } from '../src/chain/links.ts'
import { commands } from '../src/internal.ts'
import { TwoGroups } from './transfer-support.ts'

let all: TwoGroups

beforeAll(async () => void (all = await TwoGroups.start(true)))
afterAll(() => all.members.stop())

/** Resolves with the bytes that the issuer signs next in a group, which a leader keeps back. */
async function holdNext(number: number, cause: () => Promise<string>) {
  await all.startBank()
  all.link.heldGroup = number
  const id = await cause()
  await until('the issuer has signed', () => all.link.held.length > 0)
  const raw = fromHex(all.link.held[0]!)
  return {
    id,
    release: () =>
      all.members.client
        .group(number)
        .resend(raw)
        .catch(() => {}),
  }
}

const untilProblem = (id: string, text: string) =>
  until(text, async () => (await all.show('bank', id)).problem?.includes(text) === true)

describe('an issuer that loses its journal', () => {
  it('delivers once, although a leader still has its first delivery', async () => {
    const asset = await all.linkedAsset(100)
    const { id, release } = await holdNext(2, () => all.order(asset, 10))
    await all.startBank({ losesJournal: true })
    expect(await all.end(id)).toMatchObject({ state: 'delivered' })
    await release()
    expect(await all.balances(asset)).toEqual([990, 10])
  })

  it('does not deliver what it has begun to return, when it has money again', async () => {
    const asset = await all.linkedAsset(0)
    const { id, release } = await holdNext(1, () => all.order(asset, 10))
    await all.fund(asset, 100)
    await all.startBank({ losesJournal: true })
    expect(await all.end(id)).toMatchObject({ state: 'returned' })
    await release()
    expect(await all.balances(asset)).toEqual([1000, 0])
  })
})

describe('an issuer with a busy node', () => {
  it('finds an order, although a page of the index is empty', async () => {
    const asset = await all.linkedAsset(100)
    all.link.isBusy = true
    const id = await all.order(asset, 10)
    expect(await all.show('bank', id, 30)).toMatchObject({ id })
    expect(await all.end(id)).toMatchObject({ state: 'delivered' })
    all.link.isBusy = false
  })
})

describe('an issuer that is short of money', () => {
  it('returns a transfer as soon as it can, although a console has spent its reserve', async () => {
    const asset = await all.linkedAsset(0)
    const { id } = await holdNext(2, () => all.order(asset, 10))
    const { assetId = '' } = await all.of.bank.call('getAsset', { group, asset })
    const connection = new Connection(all.members.initOf('bank'), 'http')
    const ledger = await connection.group(1)
    const values = [(await ledger.present('main')).address, 10]
    await ledger
      .contract(await ledger.present('transfers'), assetId)
      .write({ signature: 'transfer(address,uint256)', values })
    await connection.close()
    all.link.heldGroup = undefined
    await untilProblem(id, 'the account has only 0')
    await write(all.of.bank, 'pay', { to: 'bank/transfers', amount: '10', asset })
    expect(await all.end(id)).toMatchObject({ state: 'returned', reason: 'unpaid' })
  })
})

describe('a dishonest issuer', () => {
  it('is not believed when it reports the payment of another transfer', async () => {
    const asset = await all.linkedAsset(0)
    const { payment = '' } = await all.end(await all.order(asset, 10))
    await all.stopBank()
    const id = await all.order(asset, 10)
    const { items } = await all.of.shop.call('listLinks', { group })
    const connection = new Connection(all.members.initOf('bank'), 'http')
    const ledger = await connection.group(1)
    const link = ledger.contract(
      await ledger.present('transfers'),
      items.find((one) => one.asset === asset)!.address,
    )
    await link.write(reportCall([{ id, payer: `0x${'1'.repeat(40)}`, state: 'returned', payment }]))
    await connection.close()
    expect(await all.show('shop', id)).toMatchObject({
      state: 'waiting',
      problem: expect.stringContaining('that payment is another one'),
    })
    await all.startBank()
  })
})

describe('an issuer that is removed from the other group', () => {
  it('returns what it cannot have delivered, closes the link, and asks people about the rest', async () => {
    const asset = await all.linkedAsset(100)
    const { id: doubtful, release } = await holdNext(2, () => all.order(asset, 10))
    await all.stopBank()
    const later = await all.order(asset, 20)
    all.members.inSecondGroup.delete('bank')
    await all.startBank()
    // A node that has left a group takes none of its transactions.
    all.link.heldGroup = 2
    expect(await all.end(later)).toMatchObject({ state: 'returned', reason: 'closed' })
    await expect(all.order(asset, 1)).rejects.toThrow('has no open link')
    await untilProblem(doubtful, 'transfers end')

    const end = (id: string) =>
      all.run('bank', (context) => commands.endTransfer(context, id, undefined))
    expect(await end(doubtful)).toMatchObject({ exitCode: 0 })
    expect(await all.end(doubtful)).toMatchObject({ state: 'returned', reason: 'decided' })
    expect((await end(later)).exitCode).not.toBe(0)

    all.members.inSecondGroup.add('bank')
    await all.startBank()
    const isIdle = async () =>
      (await all.of.bank.call('listOperations', { group: toGroup, unfinished: true })).items
        .length === 0
    await until('the delivery is cancelled', isIdle)
    await release()
    expect(await all.balances(asset)).toEqual([1000, 0])
  })

  it('reports a delivery only by a hash that it has signed', async () => {
    const asset = await all.linkedAsset(100)
    const { id, release } = await holdNext(2, () => all.order(asset, 10))
    await all.stopBank()
    await release()
    let payment: string | undefined
    await until('the receiver has it', async () => {
      const { items } = await all.of.mill.call('listTransfers', { group: toGroup })
      payment = items.find((one) => one.id === id)?.payment
      return payment !== undefined
    })
    all.members.inSecondGroup.delete('bank')
    await all.startBank({ holds: [2], lacks: [2, payment ?? ''] })
    await untilProblem(id, 'transfers end')
    const end = (hash?: string) =>
      all.run('bank', (context) => commands.endTransfer(context, id, hash))
    for (const wrong of [id, `0x${'ab'.repeat(32)}`])
      expect((await end(wrong)).text).toContain('is not the delivery of this transfer')
    expect(await end(payment)).toMatchObject({ exitCode: 0 })
    expect(await all.end(id)).toMatchObject({ state: 'delivered', payment })
  })
})
