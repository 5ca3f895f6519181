import type { InvoiceStop } from '@bcos-ts/service/internal'
import { expect, it } from 'vitest'
import type { Order } from '../../net/orders.ts'
import { paymentFor, waysOn } from './invoice-drafts.ts'

const MONEY = { amount: '40.00', asset: 'usd' }
const BODY = { to: 'acme', ...MONEY }
const ORDER: Order = { kind: 'pay', path: 'payments', body: BODY, terms: BODY, key: 'first' }
const SOLD = {
  invoiceNumber: 'A-1',
  creditor: 'acme',
  owner: 'bank',
  receivable: 3,
  state: 'confirmed',
  amount: '100.00',
  asset: 'usd',
} as const

const waysAfter = (stop: Partial<InvoiceStop>, order = ORDER) =>
  waysOn(order, { message: '', invoice: { ...SOLD, reason: 'reference', ...stop } })

it.each([
  [{}, 'bank'],
  [{ state: 'unconfirmed' }, 'acme'],
] as const)('sends a part of an invoice with %j to the receiver that it shows', (change, to) => {
  expect(paymentFor({ ...SOLD, ...change }, MONEY)).toMatchObject({
    body: { to, invoiceNumber: 'A-1' },
    terms: { to, endsInvoice: false },
  })
})

it('says that the whole amount ends the invoice', () => {
  expect(paymentFor(SOLD, { amount: '100', asset: 'usd' }).terms.endsInvoice).toBe(true)
})

it('insists in a new order that shows the choice, and never with the main button', () => {
  const choice = { allowsOverpayment: true }
  expect(waysAfter({ choice: 'allowsOverpayment', state: 'unconfirmed' })).toEqual([
    expect.objectContaining({ text: 'payForInvoice', isMain: true }),
    {
      text: 'insist_allowsOverpayment',
      isMain: false,
      draft: {
        kind: 'pay',
        path: 'payments',
        body: { ...BODY, ...choice },
        terms: { ...BODY, ...choice },
      },
    },
  ])
})

it('offers no payment for an ended invoice, no choice that the request lacks, and nothing to an approver', () => {
  expect(waysAfter({ state: 'repaid', choice: 'paysInFull' })).toEqual([])
  const decision = { isApproved: true, requestedBy: 'ann' }
  expect(waysAfter({ choice: 'allowsOverpayment' }, { ...ORDER, decision })).toEqual([])
})

it('pays the receiver that it shows when a sold invoice has ended meanwhile', () => {
  const order = { ...paymentFor(SOLD, SOLD), key: 'first' }
  const ways = waysAfter(
    { reason: 'ended', state: 'cancelled', choice: 'allowsOverpayment' },
    order,
  )
  expect(ways).toMatchObject([
    { draft: { body: { to: 'acme' }, terms: { to: 'acme', endsInvoice: false } } },
  ])
})

it.each([
  ['possibleCopy', { lostUpTo: 4 }],
  ['priceAboveInvoice', { allowsOverpayment: true }],
  ['partlyPaidSale', { paysInFull: true }],
])('overrules %s by its reason, whatever the message says', (reason, body) => {
  const ways = waysOn(ORDER, { message: '', reason, values: { lostUpTo: '4' } })
  expect(ways).toMatchObject([{ isMain: false, draft: { body } }])
})
