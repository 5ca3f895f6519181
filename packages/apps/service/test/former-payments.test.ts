/** The journal has payments for invoices that are still open: prepayments, and rows of lists without a batch. */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { runCommand } from '@bcos-ts/fixtures/service/run-command'
import { expectBalance, write } from '@bcos-ts/fixtures/service/set-up'
import { memberPath } from '@bcos-ts/shell/internal'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { commands, type ServiceClient } from '../src/internal.ts'
import { digestOf } from '../src/store/digest.ts'
import { type ChainInvoices, chainInvoices } from './chain-invoices.ts'
import { payUnbatchedRow } from './unbatched-rows.ts'

let members: Members
let buyer: ServiceClient
let token = ''
let chain: ChainInvoices
const confirmedInvoice = (number: string, units: bigint) => chain.confirmed(number, units, token)
const invoices = { named: 0, listed: 0, equal: 0, other: 0, ofBatch: 0, declared: 0 }
const paidTogether: number[] = []

const open = (name: string) => members.open(name)
const repay = (receivable: number, paysInFull?: true) =>
  write(buyer, 'repayReceivable', { receivable, paysInFull })
const pay = (to: string, amount: string, reference?: string) =>
  write(buyer, 'pay', { to, amount, asset: 'eur', reference })
const payRow = (to: string, amount: string, reference?: string) =>
  payUnbatchedRow(
    buyer,
    { to, amount, asset: 'eur', reference },
    `list-${digestOf([to, amount, reference])}-1`,
  )

function payList(content: string) {
  const { folder } = members.initOf('buyer')
  const file = join(folder, `${digestOf([content])}.csv`)
  writeFileSync(file, content)
  const list = { file, asset: 'eur', batch: undefined, isAgreed: true }
  return runCommand((context) => commands.payList(context, list), { client: buyer, folder })
}

beforeAll(async () => {
  members = await startMembers(['bank', 'buyer', 'seller'])
  const bank = open('bank')
  buyer = open('buyer')
  for (const one of [bank, buyer, open('seller')]) await write(one, 'openAccount', { name: 'main' })
  const asset = { name: 'eur', decimals: 0, isPublic: true }
  token = (await write(bank, 'createAsset', asset)).result!.address!
  await write(bank, 'issue', { asset: 'eur', amount: '1015', to: 'buyer' })
  // The service would stop these payments if their invoices were there.
  await pay('seller', '10', 'Invoice A-1')
  await pay('seller', '15', 'B-1, B-2')
  await payRow('seller', '20')
  await pay('seller', '30', 'Rent')
  await payRow('bank', '30')
  await payRow('seller', '50', 'A-6')
  await payList('seller,40')
  chain = await chainInvoices(members)
  invoices.named = await confirmedInvoice('A-1', 10n)
  invoices.listed = await confirmedInvoice('A-2', 20n)
  invoices.other = await confirmedInvoice('A-3', 30n)
  invoices.ofBatch = await confirmedInvoice('A-4', 40n)
  invoices.equal = await confirmedInvoice('A-5', 50n)
  invoices.declared = await confirmedInvoice('A-6', 50n)
  paidTogether.push(await confirmedInvoice('B-1', 7n), await confirmedInvoice('B-2', 8n))
})
afterAll(async () => {
  await chain.close()
  await members.stop()
})

it('stops the repayment of an invoice that a payment has named, or whose amount a row has paid', async () => {
  const refusals = [invoices.named, invoices.listed, invoices.declared].map((one) =>
    repay(one).catch(String),
  )
  expect(await Promise.all(refusals)).toEqual([
    expect.stringMatching(/"A-1".* 10 eur to seller on .* with the reference "Invoice A-1"/),
    expect.stringMatching(/20 eur to seller on .*, in a list.*invoice cancel 2.*--in-full/),
    expect.stringMatching(/50 eur to seller on .*, in a list with the reference "A-6"/),
  ])
  for (const one of paidTogether) await expect(repay(one)).rejects.toThrow('15 eur to seller')
  const { exitCode, text } = await payList('to,amount,invoice\nseller,10,A-1')
  expect([exitCode === 0, text]).toEqual([false, expect.stringContaining('may be paid already')])
  await expectBalance(buyer, 'eur', '820')
})

it('repays after payments to another member, for something else, or of a batch', async () => {
  for (const receivable of [invoices.other, invoices.ofBatch, invoices.equal])
    await repay(receivable)
  await expectBalance(buyer, 'eur', '700')
})

it('keeps the stops after a restart, adds none for later invoices, and lets the debtor insist', async () => {
  const later = await confirmedInvoice('A-7', 20n)
  await buyer.gateway.close()
  buyer = open('buyer')
  await repay(later)
  await expect(repay(invoices.listed)).rejects.toThrow('may be paid already')
  await repay(invoices.listed, true)
  await expectBalance(buyer, 'eur', '660')
})

it('compares a row that the journal gets after the first comparison', async () => {
  const receivable = await confirmedInvoice('A-8', 60n)
  await payRow('seller', '60')
  await buyer.gateway.close()
  buyer = open('buyer')
  await expect(repay(receivable)).rejects.toThrow('60 eur to seller')
  await expectBalance(buyer, 'eur', '600')
})

it.each([
  ['P-101', 'steel, p 0101'],
  ['2027-202', 'Invoice 202'],
  ['17/2027', '17/2027'],
  ['7', '发票7'],
  ['Deposit', 'DEPOSIT'],
])(
  'stops the repayment of %s, which has arrived after a payment for "%s"',
  async (number, reference) => {
    await pay('Seller/main', '5', reference)
    const receivable = await confirmedInvoice(number, 5n)
    await expect(repay(receivable)).rejects.toThrow(`with the reference "${reference}"`)
  },
)

it('finds a prepayment to an address, in a batch, and in a journal that the chain has rebuilt', async () => {
  await pay(`0x${chain.seller.account.address}`, '1', 'Q-301')
  expect((await payList('to,amount,reference\nseller,2,Q-302')).exitCode).toBe(0)
  const prepaid = [await confirmedInvoice('Q-301', 9n), await confirmedInvoice('Q-302', 2n)]
  for (const one of prepaid) await expect(repay(one)).rejects.toThrow('may be paid already')
  await buyer.gateway.close()
  rmSync(memberPath(members.initOf('buyer').folder, 'journal'), { recursive: true })
  buyer = open('buyer')
  await expect(repay(prepaid[0]!)).rejects.toThrow('may be paid already')
  const late = await confirmedInvoice('B-1/B-2', 3n)
  await expect(repay(late)).rejects.toThrow('"B-1, B-2"')
  await expectBalance(buyer, 'eur', '572')
})

it('repays after payments with the same digits for another invoice, or to another member', async () => {
  await pay('seller', '1', 'R-4010, order 401 of 2027')
  await pay('bank', '2', 'R-401')
  await repay(await confirmedInvoice('R-401', 2n))
  await expectBalance(buyer, 'eur', '567')
})

it('finds a prepayment whose row has the number in the column of invoices, beside another reference', async () => {
  const { exitCode } = await payList('to,amount,reference,Invoice No\nseller,11,steel,S-501')
  expect(exitCode).toBe(0)
  await expect(repay(await confirmedInvoice('S-501', 11n))).rejects.toThrow('may be paid already')
  await expectBalance(buyer, 'eur', '556')
})
