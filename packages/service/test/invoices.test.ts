/** The development chain has no documents, so these invoices are created in the contracts. The member test sends and confirms real ones. */
import { fromHex, toHex } from '@bcos-ts/common'
import { HIDDEN_ASSET_ADDRESS, HiddenWallet } from '@bcos-ts/privacy'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { httpTransport, type NativeCall } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { Connection } from '../src/business/connection.ts'
import { ensureShared } from '../src/business/shipped.ts'
import type { ReceivableFilter } from '../src/internal.ts'
import { claimOf } from '../src/invoices/claims.ts'
import { foldedNumber } from '../src/invoices/confirmed-once.ts'
import { deliveryOf, expiryAfter } from '../src/invoices/deliveries.ts'
import { blindingOf, keptKey, openTerms, sealTerms } from '../src/invoices/sealed-terms.ts'
import STORED from './invoice-terms-v1.json' with { type: 'json' }
import { GROUP as group, type Members, startMembers } from './members.ts'
import { expectBalance, quickTime, write } from './support.ts'

const TERMS = { invoiceNumber: '发票 7', dueDate: '2027-03-31', units: 100n, assetId: 'hidden:cny' }
const [DOCUMENT, SALT] = [new Uint8Array(32), '11'.repeat(32)]

type Member = Awaited<ReturnType<typeof join>>
let members: Members
let [bank, buyer, seller] = [] as Member[] as [Member, Member, Member]
let [register, book, token] = ['', '', '']
/** Runs before each request of a service. */
let onRequest = async (_method: string, _params: readonly unknown[]): Promise<void> => {}

async function join(name: string) {
  const node = httpTransport({ url: members.nodeUrl })
  const transport = {
    request: async (method: string, params: readonly unknown[]) => {
      await onRequest(method, params)
      return node.request(method, params)
    },
    close: () => node.close(),
  }
  const service = members.open(name, { parts: { time: quickTime, transport } })
  await write(service, 'openAccount', { name: 'main' })
  const connection = new Connection(members.initOf(name), 'http')
  const own = await connection.group(1)
  const account = await own.writer('main')
  const send = (to: string, signature: string, ...values: NativeCall['values']) =>
    own.contract(account, to).write({ signature, values })
  return { service, connection, own, account, send }
}

beforeAll(async () => {
  members = await startMembers(['bank', 'buyer', 'seller'])
  ;[bank, buyer, seller] = [await join('bank'), await join('buyer'), await join('seller')]
  for (const asset of ['cny', 'usd', 'eur']) {
    const request = { name: asset, decimals: 0, isPublic: asset === 'eur' }
    token = (await write(bank.service, 'createAsset', request)).result!.address!
    for (const { service } of [buyer, seller])
      await write(service, 'openAccount', { name: 'main', asset })
    await write(bank.service, 'issue', { asset, amount: '1000', to: 'buyer' })
  }
  await write(bank.service, 'issue', { asset: 'cny', amount: '1000' })
  register = await ensureShared(seller.own, 'Receivables', seller.account)
})
afterAll(async () => {
  for (const { connection } of [bank, buyer, seller]) await connection.close()
  await members.stop()
})

const count = async () => Number(await bank.own.read(register, 'count()', 'uint256'))
const shown = ({ service }: Member, receivable: number) =>
  service.call('getReceivable', { group, receivable })
const listed = async ({ service }: Member, filter: ReceivableFilter) =>
  (await service.call('listReceivables', { group, ...filter })).items.map(({ number }) => number)

async function withoutTerms(): Promise<number> {
  await seller.send(register, 'issue(address,bytes32)', buyer.account.address, DOCUMENT)
  return count()
}

async function confirmed(assetId = TERMS.assetId) {
  book = await ensureShared(seller.own, 'InvoiceBook', seller.account)
  const { debt, sealed, key } = sealTerms(seller.own, { ...TERMS, assetId }, SALT)
  const values = [DOCUMENT, debt, sealed, (await keptKey(seller.own, key)).handed]
  await seller.send(
    book,
    'issue(address,bytes32,bytes32,bytes,bytes)',
    buyer.account.address,
    ...values,
  )
  const receivable = await count()
  await buyer.send(
    book,
    'confirm(uint256,bytes)',
    receivable,
    (await keptKey(buyer.own, key)).handed,
  )
  return { receivable, blinding: blindingOf({ ...TERMS, key }) }
}

/** Runs `work` when a service is about to send its next call of this function. */
function overtake(signature: string, work: () => Promise<unknown>): void {
  const selector = toHex(selectorOf(signature, bank.own.suite))
  onRequest = async (method, [, raw]) => {
    if (method !== 'sendRawTransaction' || !String(raw).includes(selector)) return
    onRequest = async () => {}
    await work()
  }
}

async function offered() {
  const { receivable } = await confirmed()
  const price = { receivable, amount: '90', asset: 'cny' }
  await write(seller.service, 'shareReceivable', { receivable, to: 'bank' })
  await write(bank.service, 'makeOffer', price)
  return {
    receivable,
    sell: () => write(seller.service, 'acceptOffer', price),
    repay: () => write(buyer.service, 'repayReceivable', { receivable }),
  }
}

describe('an invoice in the register of 0.2.0', () => {
  it('ends when its owner accepts the repayment, and cannot be moved after that', async () => {
    const receivable = await withoutTerms()
    expect(await listed(buyer, { awaiting: true })).toEqual([receivable])
    await buyer.send(register, 'confirm(uint256)', receivable)
    const money = { receivable, amount: '10', asset: 'cny' }
    await expect(write(buyer.service, 'repayReceivable', money)).rejects.toThrow('has no terms')
    const { result } = await write(buyer.service, 'makeOffer', { ...money, isRepayment: true })
    book = await ensureShared(buyer.own, 'InvoiceBook', buyer.account)
    await expect(
      buyer.send(book, 'acceptRepayment(bytes32,uint256)', result!.offer!, receivable),
    ).rejects.toThrow('another account')
    await write(seller.service, 'acceptOffer', money)
    expect(await shown(bank, receivable)).toMatchObject({
      state: 'repaid',
      owner: { name: 'seller' },
    })
    expect(await bank.own.read(register, 'ownerOf(uint256)', 'address', receivable)).toBe(book)
    await expectBalance(seller.service, 'cny', '10')
  })

  it('is rejected only by its debtor, and cancelled only by its owner', async () => {
    for (const [verb, party, other, state] of [
      ['reject', buyer, seller, 'rejected'],
      ['cancel', seller, buyer, 'cancelled'],
    ] as const) {
      const receivable = await withoutTerms()
      await expect(other.send(book, `${verb}(uint256)`, receivable)).rejects.toThrow(/debtor|owner/)
      await write(party.service, `${verb}Receivable`, { receivable })
      expect((await shown(bank, receivable)).state).toBe(state)
    }
    expect(await listed(buyer, { open: true })).toEqual([])
  })
})

describe('an invoice with terms', () => {
  it('pays the buyer if its sale overtakes the repayment, and tells the debtor', async () => {
    const { receivable, sell, repay } = await offered()
    const { next: cursor } = await buyer.service.call('listMessages', { group, cursor: 'now' })
    overtake('repay(bytes32,uint256)', sell)
    await repay()
    await expectBalance(seller.service, 'cny', '100')
    await expectBalance(bank.service, 'cny', '1010')
    await expect(repay()).rejects.toThrow('is repaid already')
    const { items } = await buyer.service.call('listMessages', { group, cursor })
    expect(items.filter(({ kind }) => kind === 'receivable')).toMatchObject([
      { buyer: { name: 'bank' }, receivable: { number: receivable, amount: '100' } },
      { text: expect.stringContaining('is repaid') },
    ])
  })

  it('is not sold if its repayment overtakes the sale', async () => {
    const { sell, repay } = await offered()
    overtake('sell(bytes32,address,uint256)', repay)
    await expect(sell()).rejects.toThrow('is repaid already')
    await expectBalance(seller.service, 'cny', '200')
  })

  it('does not end for less, for another asset, for a payment to another member, or by a late rejection', async () => {
    const { receivable, blinding } = await confirmed()
    const { own, account } = buyer
    const delivery = await deliveryOf(own, 'repay', await claimOf(own, receivable))
    for (const [
      asset,
      amount,
      {
        account: { address: to },
      },
      cause,
    ] of [
      ['cny', 99n, seller, 'another amount or asset'],
      ['usd', 100n, seller, 'another amount or asset'],
      ['cny', 100n, bank, 'another owner'],
    ] as const) {
      const contract = own.contract(account, HIDDEN_ASSET_ADDRESS)
      const wallet = new HiddenWallet({
        contract,
        asset,
        viewingKey: await own.open(asset, account),
      })
      await wallet.collect()
      const { id } = await wallet.offer({
        to,
        amount,
        blinding,
        delivery,
        expiresAt: await expiryAfter(own, 60),
      })
      await expect(buyer.send(book, delivery.signature, id, receivable)).rejects.toThrow(cause)
    }
    await expect(buyer.send(book, 'reject(uint256)', receivable)).rejects.toThrow('is confirmed')
    await expect(
      write(buyer.service, 'repayReceivable', { receivable, amount: '99' }),
    ).rejects.toThrow('exactly 100 cny')
    expect(await listed(buyer, { dueBy: '2027-03-30' })).toEqual([])
    expect(await listed(seller, { dueBy: '2027-03-31' })).toEqual([receivable])
  })

  it('hides them from a buyer until its owner shares them, and is repaid in a public asset', async () => {
    const { receivable, blinding } = await confirmed(token)
    expect((await shown(bank, receivable)).amount).toBeUndefined()
    await expect(
      write(bank.service, 'makeOffer', { receivable, amount: '1', asset: 'cny' }),
    ).rejects.toThrow(`invoice share ${receivable} bank`)
    await write(seller.service, 'shareReceivable', { receivable, to: 'bank' })
    expect(await shown(bank, receivable)).toMatchObject({
      invoiceNumber: '发票 7',
      amount: '100',
      asset: 'eur',
    })
    const repay = (amount: number) =>
      buyer.send(
        book,
        'repayInToken(uint256,address,uint256,bytes32)',
        receivable,
        token,
        amount,
        blinding,
      )
    await expect(repay(99)).rejects.toThrow('another amount')
    await expect(repay(100)).rejects.toThrow('has not received')
    await write(buyer.service, 'repayReceivable', { receivable })
    await expectBalance(seller.service, 'eur', '100')
    const [last] = (await seller.service.call('listPayments', { group })).items
    expect(last).toMatchObject({ kind: 'repayment', reference: '发票 7' })
  })

  it('keeps its stored form, and is unreadable if its commitment has another amount', () => {
    const stored = { debt: STORED.debt, sealed: fromHex(STORED.sealed), key: fromHex(STORED.key) }
    expect(openTerms(bank.own, stored)).toMatchObject(TERMS)
    const { debt } = sealTerms(bank.own, { ...TERMS, units: 1n }, SALT)
    expect(openTerms(bank.own, { ...stored, debt })).toBeUndefined()
  })

  it('has one number in all spellings', () => {
    expect(['INV-7', 'inv 7', 'ＩＮＶ/７.'].map(foldedNumber)).toEqual(['INV7', 'INV7', 'INV7'])
    expect(foldedNumber('1-11')).not.toBe(foldedNumber('11-1'))
  })
})

it('lists the open invoices without reading the ended ones', async () => {
  const [before, first] = [await listed(buyer, { open: true }), (await count()) + 1]
  const numbers = Array.from({ length: 260 }, (_, at) => first + at)
  await Promise.all(numbers.map(withoutTerms))
  const kept = [256, 255]
  await Promise.all(
    numbers
      .filter((one) => !kept.includes(one))
      .map((one) => buyer.send(book, 'reject(uint256)', one)),
  )
  let requests = 0
  onRequest = async () => void requests++
  expect(await listed(buyer, { open: true })).toEqual([...kept, ...before])
  expect(requests).toBeLessThan(50)
  expect(await listed(buyer, { awaiting: true })).toEqual(kept)
  expect(await listed(bank, { open: true })).toEqual([])
})
