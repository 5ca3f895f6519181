// @module-tag system
/** What the owner of an invoice knows of its debtor's payments, on the chain of `stored-invoices.test.ts`. */
import { brotliDecompressSync } from 'node:zlib'
import { GROUP as group } from '@bcos-ts/fixtures/service/members'
import { HoldingLink, quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { knownCiphers } from '@bcos-ts/shell/internal/secrets'
import { expect, it, onTestFinished } from 'vitest'
import { ServiceClient } from '../src/internal.ts'
import { packed, PEOPLE, read, start, type Stored } from './stored-members.ts'

const stored = read(new URL('fixtures/invoices-0.5.0.json.br', import.meta.url))
const money = { to: 'seller', amount: '1', asset: 'eur' }
/** It names receivable 5, for which nothing is paid. */
const PART = { ...money, reference: 'INV-7005', keepsInvoiceOpen: true }

class CountingLink extends HoldingLink {
  reads = 0
  /** A transaction that the node does not find. */
  lacks: string | undefined

  override async request(method: string, params: readonly unknown[]): Promise<unknown> {
    if (method !== 'getTransactionByHash') return super.request(method, params)
    this.reads++
    return params[1] === this.lacks ? null : super.request(method, params)
  }
}

async function open(state: Stored) {
  const { members, folder } = await start(state)
  onTestFinished(() => members.stop().then(() => knownCiphers.clear()))
  const buyer = members.open('buyer', { actor: PEOPLE[0]!, parts: { time: quickTime } })
  const rule = { group, people: ['ann', 'bo'], limits: [{ asset: 'eur', amount: '9000' }] }
  const { id } = await buyer.call('setApprovalRule', rule, { key: 'limit', knownActors: PEOPLE })
  const second = new ServiceClient(buyer.gateway, PEOPLE[1]!)
  await second.call('approveOperation', { group, id }, { key: id, knownActors: PEOPLE })

  /** Asks a newly started service of the seller, which lacks this transaction. */
  async function ask(lacks?: string) {
    const transport = Object.assign(new CountingLink(members.nodeUrl), { lacks })
    const seller = members.open('seller', { parts: { transport } })
    const { items } = await seller.call('listReceivables', { group, partlyPaid: true })
    await seller.gateway.close()
    return { isListed: items.some(({ number }) => number === 5), reads: transport.reads }
  }
  async function payOthers(count: number): Promise<void> {
    const pay = (at: number) =>
      write(buyer, 'pay', { ...money, reference: at % 2 === 0 ? 'Rent' : undefined })
    await Promise.all(Array.from({ length: count }, (_, at) => pay(at)))
    await write(buyer, 'pay', money)
  }
  return { members, folder, buyer, ask, payOthers }
}

it('reads old payments once, but again after the chain was restored', async () => {
  const lost = await open(stored)
  await lost.payOthers(250)
  expect((await lost.ask()).isListed).toBe(false)
  expect((await lost.ask()).reads).toBeLessThan(100)
  const height = await lost.members.client.getBlockNumber()
  await lost.buyer.gateway.close()
  const bytes = brotliDecompressSync(packed(lost.folder, lost.members, stored.extensions))
  const { files }: Stored = JSON.parse(bytes.toString())
  const isOfSeller = ([path]: [string, string]) => path.startsWith('seller')
  const mixed = [
    ...Object.entries(stored.files).filter((one) => !isOfSeller(one)),
    ...Object.entries(files).filter(isOfSeller),
  ]

  const { members, buyer, ask } = await open({ ...stored, files: Object.fromEntries(mixed) })
  await write(buyer, 'pay', PART)
  expect((await ask()).isListed).toBe(true)
  while ((await members.client.getBlockNumber()) < height) await write(buyer, 'pay', money)
  expect((await ask()).isListed).toBe(true)
})

it('stops a sale while a payment is unreadable, and reads that again', async () => {
  const { members, buyer, ask, payOthers } = await open(stored)
  const { transaction: other } = await write(buyer, 'pay', { ...money, reference: 'Fees' })
  await payOthers(250)
  expect([(await ask(other)).isListed, (await ask()).isListed]).toEqual([true, false])

  const { transaction: lacks } = await write(buyer, 'pay', PART)
  const transport = Object.assign(new CountingLink(members.nodeUrl), { lacks })
  const [bank, seller] = [members.open('bank'), members.open('seller', { parts: { transport } })]
  const sale = { receivable: 5, amount: '900', asset: 'cny' }
  await write(bank, 'issue', { asset: 'cny', amount: '900' })
  await write(seller, 'shareReceivable', { receivable: 5, to: 'bank' })
  await write(bank, 'makeOffer', sale)
  await expect(write(seller, 'acceptOffer', sale)).rejects.toThrow(`paid for with ${lacks}`)
  transport.lacks = undefined
  await expect(write(seller, 'acceptOffer', sale)).rejects.toThrow('has paid 1 eur')
})
