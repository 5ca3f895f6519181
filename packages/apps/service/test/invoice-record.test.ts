// @module-tag system
/** The record of an invoice as a table: its state, the place of its number, the amount, and a change while a request waits. */
import { rmSync } from 'node:fs'
import { GROUP as group, type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { memberPath } from '@bcos-ts/shell/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { problemOf } from '../src/errors.ts'
import { type Problem, type Requests, ServiceClient } from '../src/internal.ts'
import { type ChainInvoices, chainInvoices } from './chain-invoices.ts'

let members: Members
let chain: ChainInvoices
let [bank, buyer, seller] = [] as ServiceClient[] as [ServiceClient, ServiceClient, ServiceClient]
let token = ''
let count = 0

const open = (name: string) => members.open(name, { parts: { time: quickTime } })

beforeAll(async () => {
  members = await startMembers(['bank', 'buyer', 'seller'])
  ;[bank, buyer, seller] = [open('bank'), open('buyer'), open('seller')]
  for (const one of [bank, buyer, seller]) await write(one, 'openAccount', { name: 'main' })
  for (const name of ['cny', 'eur']) {
    const asset = { name, decimals: 0, isPublic: name === 'eur' }
    token = (await write(bank, 'createAsset', asset)).result!.address!
    for (const one of [bank, buyer, seller])
      await write(one, 'openAccount', { name: 'main', asset: name })
    await write(bank, 'issue', { asset: name, amount: '100000000', to: 'buyer' })
  }
  chain = await chainInvoices(members)
})
afterAll(async () => {
  await chain.close()
  await members.stop()
})

interface Invoice {
  readonly number: string
  readonly amount: number
  readonly asset: string
  receivable: number
}

/** No two invoices have the same amount. */
const newInvoice = (asset = 'eur'): Invoice => ({
  number: `INV-${7000 + ++count}`,
  amount: 1000 + 7 * count,
  asset,
  receivable: 0,
})
const shown = ({ receivable }: Invoice) => buyer.call('getReceivable', { group, receivable })
const payment = ({ amount, asset }: Invoice, more: Partial<Requests['pay']>) => ({
  to: 'seller',
  amount: String(amount),
  asset,
  ...more,
})
const payByField = (invoice: Invoice, more: Partial<Requests['pay']> = {}) =>
  write(buyer, 'pay', payment(invoice, { invoiceNumber: invoice.number, ...more }))

async function arrive(invoice: Invoice, how: 'confirmed' | 'unconfirmed' = 'confirmed') {
  const asset = invoice.asset === 'eur' ? token : 'hidden:cny'
  invoice.receivable = await chain[how](invoice.number, BigInt(invoice.amount), asset)
  await shown(invoice)
}

const PAID_IN_PARTS = [
  (invoice: Invoice) => arrive(invoice, 'unconfirmed'),
  (invoice: Invoice) => payByField(invoice, { amount: '400' }),
]

const CHANGES = {
  absent: [],
  prepaid: [(invoice) => payByField(invoice)],
  unconfirmed: [(invoice) => arrive(invoice, 'unconfirmed')],
  open: [(invoice) => arrive(invoice)],
  partlyPaid: PAID_IN_PARTS,
  confirmedAfterParts: [...PAID_IN_PARTS, ({ receivable }) => chain.confirm(receivable), shown],
  cancelledAfterParts: [
    ...PAID_IN_PARTS,
    ({ receivable }) => write(seller, 'cancelReceivable', { receivable }),
  ],
  sold: [(invoice) => arrive(invoice), ({ receivable }) => chain.sell(receivable), shown],
  repaid: [
    (invoice) => arrive(invoice),
    ({ receivable }) => write(buyer, 'repayReceivable', { receivable }),
  ],
  rejected: [
    (invoice) => arrive(invoice, 'unconfirmed'),
    ({ receivable }) => write(buyer, 'rejectReceivable', { receivable }),
  ],
  cancelled: [
    (invoice) => arrive(invoice),
    ({ number }) => buyer.call('checkList', upload(`to,amount,invoice\nseller,1,${number}`)),
    ({ receivable }) => write(seller, 'cancelReceivable', { receivable }),
  ],
  endedByRest: [
    (invoice) => arrive(invoice),
    async ({ receivable }) => {
      const rest = { receivable, amount: '900', asset: 'cny', isRepayment: true }
      await write(buyer, 'makeOffer', rest)
      await write(seller, 'acceptOffer', rest)
    },
  ],
} satisfies Record<string, readonly ((invoice: Invoice) => Promise<unknown>)[]>
type State = keyof typeof CHANGES

async function invoiceThatIs(state: State): Promise<Invoice> {
  const invoice = newInvoice(state === 'endedByRest' ? 'cny' : 'eur')
  for (const change of CHANGES[state]) await change(invoice)
  return invoice
}

/** Each file has a serial number, so the comparison of lists takes its rows for new ones. */
const upload = (text: string, asset = 'eur') => ({
  group,
  name: `list ${++count}`,
  batch: `list ${count}`,
  asset,
  content: btoa(text),
})

const LISTS = {
  column: (number: string) => [
    'reference,Invoice No',
    `Steel ${'abcdefghij'[count % 10]},${number}`,
  ],
  furtherColumn: (number: string) => ['Belegnummer', number],
}
type Place = 'field' | 'reference' | keyof typeof LISTS

const reasonOf = ({ invoice, message }: Pick<Problem, 'invoice' | 'message'>) =>
  invoice?.reason ?? message

/** Starts a payment. The result waits for its end, and gives the reason of a stop. */
async function begin(by: ServiceClient, invoice: Invoice, place: Place, amount: number) {
  const { number, asset } = invoice
  const key = `table-${++count}`
  if (place === 'field' || place === 'reference') {
    const named = place === 'field' ? { invoiceNumber: number } : { reference: `for ${number}` }
    const request = payment({ ...invoice, amount }, named)
    const end = () =>
      write(by, 'pay', request, key).then(
        () => undefined,
        (error: unknown) => reasonOf(problemOf(error)),
      )
    return { end, stop: await end() }
  }
  const [header, cells] = LISTS[place](number)
  const file = upload(
    `to,amount,serial,${header}\nseller,${amount},${900_000 + count},${cells}`,
    asset,
  )
  const { refusals, stop } = await by.call('checkList', file)
  // The comparison of lists comes first, and also knows a recent single payment.
  const refusal = refusals[0]
    ? reasonOf(refusals[0])
    : stop?.reason.replace('paidElsewhere', 'repeated')
  if (refusal !== undefined) return { end: async () => refusal, stop: refusal }
  const { id, state } = await by.call('payList', file, { key })
  const end = async () => {
    await expect
      .poll(() => by.call('getBatch', { group, id }))
      .not.toHaveProperty('outcome', 'unknown')
    const [row] = (await by.call('listBatchRows', { group, id })).items
    return row?.problem && reasonOf(row.problem)
  }
  return { end, stop: state === 'awaitingApproval' ? undefined : await end() }
}

const balanceOf = async (one: ServiceClient, asset: string) =>
  Number((await one.call('listBalances', { group, asset })).items[0]?.amount)

/** Who has got the amount and whether that has ended the invoice, or the reason of the stop. */
async function outcomeOf(invoice: Invoice, amount: number, pay: () => Promise<string | undefined>) {
  const balances = () => Promise.all([seller, bank].map((one) => balanceOf(one, invoice.asset)))
  const before = await balances()
  const stop = await pay()
  const changes = (await balances()).map((now, at) => now - before[at]!)
  expect(changes.toSorted((a, b) => a - b)).toEqual([0, stop === undefined ? amount : 0])
  if (stop !== undefined) return stop
  const hasEnded = invoice.receivable > 0 && (await shown(invoice)).state === 'repaid'
  return `${changes[0] === 0 ? 'bank' : 'seller'}${hasEnded ? ', ends' : ''}`
}

const ENDED = ['ended', 'ended', 'ended']
const STOPS = ['reference', 'reference', 'reference']
const PAYS = ['seller', 'seller', 'seller']

/** For a part, the whole amount, and more. */
const TABLE: readonly (readonly [State, byField: string[], byText: string[]])[] = [
  ['absent', PAYS, PAYS],
  ['prepaid', ['seller', 'repeated', 'seller'], ['seller', 'repeated', 'seller']],
  ['unconfirmed', ['seller', 'unconfirmed', 'overpaid'], STOPS],
  ['open', ['confirmed', 'seller, ends', 'confirmed'], STOPS],
  ['partlyPaid', ['seller', 'overpaid', 'overpaid'], STOPS],
  ['confirmedAfterParts', ['confirmed', 'overpaid', 'confirmed'], STOPS],
  ['sold', ['confirmed', 'bank, ends', 'confirmed'], STOPS],
  ['repaid', ENDED, STOPS],
  ['rejected', ENDED, STOPS],
  ['cancelled', ENDED, STOPS],
  ['endedByRest', ENDED, STOPS],
]

describe.each(TABLE)('an invoice that is %s', (state, byField, byText) => {
  let unchanged: Invoice | undefined
  it.each([
    ['field', byField],
    ['column', byField],
    ['reference', byText],
    ['furtherColumn', byText],
  ] as const)('with its number in the %s', async (place, expected) => {
    const outcomes: string[] = []
    for (const extra of [-500, 0, 3]) {
      const invoice = (unchanged ??= await invoiceThatIs(state))
      const amount = invoice.amount + extra
      const pay = async () => (await begin(buyer, invoice, place, amount)).stop
      outcomes.push(await outcomeOf(invoice, amount, pay))
      if (/^(?:seller|bank)/.test(outcomes.at(-1)!)) unchanged = undefined
    }
    expect(outcomes).toEqual(expected)
  })
})

describe('the record', () => {
  it('adds prepayments and instalments up, and lets only an explicit choice overpay', async () => {
    const invoice = newInvoice()
    await payByField(invoice, { amount: '100' })
    await write(buyer, 'pay', payment(invoice, { amount: '5', reference: invoice.number }))
    await arrive(invoice, 'unconfirmed')
    await payByField(invoice, { amount: '200', invoiceNumber: invoice.number.toLowerCase() })
    const openAmount = String(invoice.amount - 300)
    const sums = { paidAmount: '300', waitingAmount: '0', mentionedAmount: '5', openAmount }
    expect(await shown(invoice)).toMatchObject(sums)
    const rest = { amount: openAmount, keepsInvoiceOpen: true }
    await expect(payByField(invoice, rest)).rejects.toThrow('may be paid already')
    await payByField(invoice, { amount: openAmount, allowsOverpayment: true })
    expect(await shown(invoice)).toMatchObject({ openAmount: '0', state: 'unconfirmed' })
  })

  it('lets no two payments at once exceed the amount', async () => {
    for (const asset of ['eur', 'cny']) {
      const invoice = newInvoice(asset)
      await arrive(invoice, 'unconfirmed')
      const amounts = [1, 2, 3, 4].map((less) => String(invoice.amount - less))
      await Promise.allSettled(amounts.map((amount) => payByField(invoice, { amount })))
      expect(Number((await shown(invoice)).paidAmount)).toBeLessThan(invoice.amount)
    }
  })

  it('adds up the rows of one file, and the open offer of a rest', async () => {
    const invoice = newInvoice('cny')
    await arrive(invoice, 'unconfirmed')
    const rows = [600, 300, invoice.amount - 899].map(
      (amount) => `seller,${amount},${invoice.number}`,
    )
    const file = upload(['to,amount,invoice', ...rows].join('\n'), 'cny')
    expect((await buyer.call('checkList', file)).refusals).toMatchObject([{ line: 4 }])
    await payByField(invoice, { amount: '600' })
    const rest = { receivable: invoice.receivable, asset: 'cny', isRepayment: true }
    await expect(
      write(buyer, 'makeOffer', { ...rest, amount: String(invoice.amount - 599) }),
    ).rejects.toThrow('--overpay')
    await write(buyer, 'makeOffer', { ...rest, amount: String(invoice.amount - 600) })
    const whole = await invoiceThatIs('absent').then((one) => ({ ...one, asset: 'cny' }))
    await arrive(whole)
    const { receivable } = whole
    await write(buyer, 'makeOffer', { ...rest, receivable, amount: '900' })
    await expect(write(buyer, 'repayReceivable', { receivable })).rejects.toThrow('--in-full')
    await expect(payByField(invoice, { amount: '1' })).rejects.toThrow('more than the open 0 cny')
  })

  it('pays two equal rows for an invoice outside the chain, if their list insists', async () => {
    const file = {
      ...upload('to,amount,invoice\nseller,77,X-9\nseller,77,X-9'),
      keepsInvoiceOpen: true,
    }
    const payList = () => buyer.call('payList', file, { key: 'twins' })
    await expect.poll(payList).not.toHaveProperty('outcome', 'unknown')
    expect(await payList()).toMatchObject({ counts: { paid: 2 } })
  })

  it('pays the seller of a sold invoice by no option that keeps an invoice open', async () => {
    const invoice = await invoiceThatIs('sold')
    const part = { amount: '400', reference: invoice.number, keepsInvoiceOpen: true }
    await expect(write(buyer, 'pay', payment(invoice, part))).rejects.toThrow('bank owns now')
    for (const to of ['seller', 'bank'])
      await expect(payByField(invoice, { ...part, to, allowsOverpayment: true })).rejects.toThrow(
        'takes no part',
      )
  })

  it('stops a payment to a former owner', async () => {
    const invoice = await invoiceThatIs('sold')
    await chain.sellBack(invoice.receivable)
    await shown(invoice)
    for (const named of [{ invoiceNumber: invoice.number }, { reference: invoice.number }]) {
      const request = payment(invoice, {
        to: 'bank',
        amount: '9',
        keepsInvoiceOpen: true,
        ...named,
      })
      await expect(write(buyer, 'pay', request)).rejects.toThrow('--overpay')
    }
  })

  it('stops a part payment whose number is nearly that of a sold invoice', async () => {
    const invoice = { ...newInvoice(), number: 'SO-2027-0905' }
    await arrive(invoice)
    await chain.sell(invoice.receivable)
    const stopOf = async (number: string, place: Place) =>
      (await begin(buyer, { ...invoice, number }, place, 9)).stop
    for (const number of ['SO20270905', '2027-0905', '905', 'S0-2027-905', 'SO-2027-0905/2'])
      expect([number, await stopOf(number, 'column')]).toEqual([number, 'similar'])
    for (const number of ['SO20270905', 'invoice 2027-0905'])
      expect([number, await stopOf(number, 'reference')]).toEqual([number, 'reference'])
    const file = upload('to,amount,Payment ID\nseller,9,SO-2027-0905')
    expect((await buyer.call('checkList', file)).refusals).toHaveLength(1)
  })

  it.each([
    ['MU-803, MU-804', 'MU-803'],
    ['Invoice ZZ-2001', 'ZZ-2001'],
    ['2102', 'ZY-2102'],
    ['PO20270907', 'PO-2027-0907'],
  ])('remembers a prepayment for "%s" when %s arrives', async (typed, number) => {
    const invoice = { ...newInvoice(), number }
    await payByField(invoice, { invoiceNumber: typed })
    await arrive(invoice)
    await expect(payByField(invoice)).rejects.toThrow('may be paid already')
  })
})

/** Asks for a confirmation, and returns the reason of its stop. The chain has no documents, which a later check needs. */
const confirmationOf = ({ receivable, amount, asset }: Invoice) =>
  write(buyer, 'confirmReceivable', { receivable, amount: String(amount), asset }).then(
    () => 'goes on',
    (error: unknown) => {
      const { invoice, reason } = problemOf(error)
      return invoice?.reason ?? (reason === 'restOfOpenInvoice' ? reason : 'goes on')
    },
  )

async function arrived(more: Partial<Invoice>): Promise<Invoice> {
  const invoice = { ...newInvoice(), ...more }
  await arrive(invoice, 'unconfirmed')
  return invoice
}

const prepaid = async () =>
  (await buyer.call('listPrepayments', { group, limit: 200 })).items.map(
    ({ terms }) => terms.invoiceNumber,
  )

/** Without a number, it clears all prepayments. */
async function clear(number?: string): Promise<void> {
  const { items } = await buyer.call('listPrepayments', { group, limit: 200 })
  for (const { id } of items.filter(
    ({ terms }) => number === undefined || terms.invoiceNumber === number,
  ))
    await buyer.call('clearPrepayment', { group, id }, { key: id })
}

describe('a confirmed invoice is owed in full', () => {
  it.each(['open', 'repaid'] as const)(
    'so its copy takes no rest while it is %s',
    async (state) => {
      const { number } = await invoiceThatIs(state)
      const { receivable } = await arrived({ number, asset: 'cny' })
      const rest = { receivable, amount: '500', asset: 'cny', isRepayment: true }
      await expect(write(buyer, 'makeOffer', rest)).rejects.toThrow('Reject this copy')
    },
  )

  it('so a part stops the confirmation, and the rest ends the invoice without one', async () => {
    const invoice = await arrived({ asset: 'cny' })
    expect(await confirmationOf(invoice)).toBe('goes on')
    await payByField(invoice, { amount: '1' })
    expect(await confirmationOf(invoice)).toBe('paidBefore')
    const rest = {
      receivable: invoice.receivable,
      amount: String(invoice.amount - 1),
      asset: 'cny',
    }
    await write(buyer, 'makeOffer', { ...rest, isRepayment: true })
    await write(seller, 'acceptOffer', { ...rest, isRepayment: true })
    expect(await shown(invoice)).toMatchObject({
      state: 'repaid',
      paidAmount: String(invoice.amount),
    })
    const copy = await arrived({ ...invoice })
    expect(await shown(copy)).toMatchObject({ openAmount: '0' })
  })

  it('so its owner does not sell one that has parts, which both parties list and can end', async () => {
    const invoice = await invoiceThatIs('confirmedAfterParts')
    const { receivable } = invoice
    const unpaid = await invoiceThatIs('open')
    for (const one of [buyer, seller]) {
      const listed = (await one.call('listReceivables', { group, partlyPaid: true })).items
      expect(
        [invoice, unpaid].map((own) => listed.some(({ number }) => number === own.receivable)),
      ).toEqual([true, false])
    }
    await write(bank, 'issue', { asset: 'cny', amount: '100000' })
    for (const one of [invoice, unpaid]) {
      await write(seller, 'shareReceivable', { receivable: one.receivable, to: 'bank' })
      await write(bank, 'makeOffer', { receivable: one.receivable, amount: '900', asset: 'cny' })
    }
    const sale = { amount: '900', asset: 'cny' }
    await expect(write(seller, 'acceptOffer', { ...sale, receivable })).rejects.toThrow(
      'its debtor has paid 400 eur',
    )
    await write(seller, 'acceptOffer', { ...sale, receivable: unpaid.receivable })
    await payByField(invoice, { amount: String(invoice.amount - 400) })
    await write(seller, 'cancelReceivable', { receivable })
    expect(await shown(invoice)).toMatchObject({
      state: 'cancelled',
      paidAmount: String(invoice.amount),
    })
  })

  it('so an offered rest stops the confirmation, and counts for nothing after a sale', async () => {
    const [unconfirmed, sold] = [await arrived({ asset: 'cny' }), newInvoice('cny')]
    await arrive(sold)
    for (const { receivable } of [unconfirmed, sold])
      await write(buyer, 'makeOffer', {
        receivable,
        amount: '200',
        asset: 'cny',
        isRepayment: true,
      })
    expect(await confirmationOf(unconfirmed)).toBe('paidBefore')
    await chain.sell(sold.receivable)
    expect(await shown(sold)).toMatchObject({ openAmount: String(sold.amount) })
    await write(buyer, 'repayReceivable', { receivable: sold.receivable })
  })

  it('so an invoice for the rest of another one waits for the end of that', async () => {
    const invoice = await invoiceThatIs('partlyPaid')
    const rest = await arrived({ number: `${invoice.number}-S`, amount: invoice.amount - 400 })
    expect(await confirmationOf(rest)).toBe('restOfOpenInvoice')
    await write(buyer, 'rejectReceivable', { receivable: invoice.receivable })
    expect(await confirmationOf(rest)).toBe('goes on')
    await clear(invoice.number)
  })

  it('so a price above its amount needs a choice', async () => {
    const invoice = newInvoice('cny')
    await arrive(invoice)
    const { receivable } = invoice
    await write(seller, 'shareReceivable', { receivable, to: 'bank' })
    const offer = { receivable, amount: String(invoice.amount + 1), asset: 'cny' }
    await expect(write(bank, 'makeOffer', offer)).rejects.toThrow('--overpay')
    await write(bank, 'makeOffer', { ...offer, allowsOverpayment: true })
  })
})

describe('a prepayment that no invoice has claimed', () => {
  it.each([
    ['its digits', '80813', 'INV-80813', 15],
    ['a suffix less', 'K-80814', 'K-80814-A', 15],
    ['a mistyped number, but its amount', 'INV-80851', 'INV-80815', 0],
  ])('is listed, and stops an invoice if it has %s', async (_, typed, number, less) => {
    const invoice = { ...newInvoice(), number }
    await payByField(invoice, { invoiceNumber: typed, amount: String(invoice.amount - less) })
    await arrive(invoice, 'unconfirmed')
    expect(await prepaid()).toContain(typed)
    expect(await confirmationOf(invoice)).toBe('paidBefore')
    expect(await confirmationOf(await arrived({}))).toBe('goes on')
  })

  it('stops a second one with the same digits and amount', async () => {
    const invoice = { ...newInvoice(), number: 'INV-80816' }
    await payByField(invoice, { invoiceNumber: '80816' })
    await expect(payByField(invoice)).rejects.toThrow('may be paid already')
  })

  it('stops a repayment if it went to the later owner, and is stopped if it names a confirmed invoice', async () => {
    const invoice = newInvoice()
    await payByField(invoice, { to: 'bank', amount: '15' })
    await arrive(invoice)
    await expect(payByField(invoice, { to: 'bank' })).rejects.toThrow('resembles')
    await chain.sell(invoice.receivable)
    await expect(
      write(buyer, 'repayReceivable', { receivable: invoice.receivable }),
    ).rejects.toThrow('may be paid already')
  })

  it('includes the parts of a cancelled invoice, which stop its correction but not an invoice for the rest', async () => {
    const invoice = await invoiceThatIs('partlyPaid')
    expect(await prepaid()).not.toContain(invoice.number)
    await write(seller, 'cancelReceivable', { receivable: invoice.receivable })
    expect(await prepaid()).toContain(invoice.number)
    expect(await confirmationOf(await arrived({}))).toBe('paidBefore')
    const rest = await arrived({ number: `${invoice.number}-R`, amount: invoice.amount - 400 })
    expect(await confirmationOf(rest)).toBe('goes on')
    // The amount does not show that this invoice is the rest, so the correction still stops.
    await chain.confirm(rest.receivable)
    expect(await prepaid()).toContain(invoice.number)
    expect(await confirmationOf(await arrived({ amount: invoice.amount }))).toBe('paidBefore')
    await clear(invoice.number)
    expect(await confirmationOf(await arrived({}))).toBe('goes on')
  })

  it.each([
    ['cancelled', 0, true],
    ['cancelled', 900, true],
    ['rejected', 900, true],
    ['rejected', 0, false],
  ])('after a %s invoice for %d less is listed: %s', async (ending, less, isListed) => {
    const paid = await invoiceThatIs('prepaid')
    const { receivable } = await arrived({ ...paid, amount: paid.amount - less })
    if (ending === 'cancelled') await write(seller, 'cancelReceivable', { receivable })
    else await write(buyer, 'rejectReceivable', { receivable })
    expect((await prepaid()).includes(paid.number)).toBe(isListed)
    const next = await arrived({ amount: paid.amount })
    expect(await confirmationOf(next)).toBe(isListed ? 'paidBefore' : 'goes on')
    await clear(paid.number)
    expect(await prepaid()).not.toContain(paid.number)
    expect(await confirmationOf(next)).toBe('goes on')
  })

  it('counts for no later invoice with its number once it is cleared', async () => {
    const invoice = newInvoice()
    await payByField(invoice, { amount: '200' })
    await clear(invoice.number)
    await arrive(invoice, 'unconfirmed')
    expect(await confirmationOf(invoice)).toBe('goes on')
  })

  it('is not cleared while its correction, from which it may be deducted, is open', async () => {
    const invoice = await invoiceThatIs('partlyPaid')
    await write(seller, 'cancelReceivable', { receivable: invoice.receivable })
    const correction = await arrived({})
    await payByField(correction, { amount: String(correction.amount - 400) })
    await expect(clear(invoice.number)).rejects.toThrow('may be deducted')
    await write(buyer, 'rejectReceivable', { receivable: correction.receivable })
    for (const { number } of [invoice, correction]) await clear(number)
    expect(await prepaid()).not.toContain(invoice.number)
  })

  it('is all that can be cleared', async () => {
    const { id } = await payByField(await arrived({}), { amount: '5' })
    await expect(buyer.call('clearPrepayment', { group, id }, { key: id })).rejects.toThrow(
      'no finished prepayment',
    )
  })

  it('does not include an offer of a rest that has paid nothing', async () => {
    const invoice = await arrived({ asset: 'cny' })
    const { receivable } = invoice
    await payByField(invoice, { amount: '300' })
    await write(buyer, 'makeOffer', { receivable, amount: '650', asset: 'cny', isRepayment: true })
    await write(seller, 'cancelReceivable', { receivable })
    const rest = await arrived({ asset: 'cny', amount: invoice.amount - 300 })
    expect(await confirmationOf(rest)).toBe('goes on')
    await clear(invoice.number)
  })
})

describe('after the loss of the journal, the record', () => {
  it('comes back from the chain', async () => {
    const states = [
      'prepaid',
      'partlyPaid',
      'repaid',
      'rejected',
      'endedByRest',
      'cancelledAfterParts',
    ] as const
    const invoices: Invoice[] = []
    for (const state of states) invoices.push(await invoiceThatIs(state))
    await buyer.gateway.close()
    rmSync(memberPath(members.initOf('buyer').folder, 'journal'), { recursive: true })
    buyer = open('buyer')
    const stops = []
    for (const one of invoices) stops.push((await begin(buyer, one, 'field', one.amount)).stop)
    expect(await prepaid()).toContain(invoices[0]!.number)
    expect(stops).toEqual(['repeated', 'overpaid', 'ended', 'ended', 'ended', 'ended'])
  })
})

describe('a request that waits for approval', () => {
  beforeAll(() => clear())
  const people = ['ann', 'bo'].map((name) => ({ name, credential: name, isPerson: true }))
  const known = { knownActors: people }
  const as = (at: number) => new ServiceClient(buyer.gateway, people[at]!)

  async function approveAll(): Promise<void> {
    for (const { id } of (await buyer.call('listOperations', { group, unfinished: true })).items)
      await as(1)
        .call('approveOperation', { group, id }, { key: id, ...known })
        .catch(problemOf)
  }

  beforeAll(async () => {
    const rule = { group, people: ['ann', 'bo'], limits: [] }
    await as(0).call('setApprovalRule', rule, { key: 'rule', ...known })
  })

  it('clears a prepayment only for two people of the rule', async () => {
    const invoiceNumber = 'TWO-90417'
    const request = { group, to: 'seller', amount: '17', asset: 'eur', invoiceNumber }
    const { id } = await as(0).call('pay', request, { key: invoiceNumber })
    await as(1).call('approveOperation', { group, id, wait: 60 }, { key: id, ...known })
    const clearAs = (by: ServiceClient) => by.call('clearPrepayment', { group, id }, { key: id })
    await expect(clearAs(buyer)).rejects.toThrow('only these users decide')
    for (const by of [as(0), as(0)]) await expect(clearAs(by)).rejects.toThrow('two people')
    expect(await prepaid()).toContain(invoiceNumber)
    await clearAs(as(1))
    expect(await prepaid()).not.toContain(invoiceNumber)
  })

  const sell = ({ receivable }: Invoice) => chain.sell(receivable)
  const MEANWHILE = {
    arrives: (invoice: Invoice) => arrive(invoice),
    'arrives and is sold': (invoice: Invoice) => arrive(invoice).then(() => sell(invoice)),
    'is sold': sell,
    'is confirmed': ({ receivable }: Invoice) => chain.confirm(receivable),
    'is cancelled': ({ receivable }: Invoice) => write(seller, 'cancelReceivable', { receivable }),
  }

  it.each([
    ['absent', 'arrives', 'field', -500, 'confirmed'],
    ['absent', 'arrives', 'column', -500, 'confirmed'],
    ['absent', 'arrives', 'field', 0, 'arrived'],
    ['absent', 'arrives', 'column', 0, 'seller, ends'],
    ['absent', 'arrives', 'column', 3, 'confirmed'],
    ['absent', 'arrives', 'reference', -500, 'reference'],
    ['absent', 'arrives and is sold', 'field', -500, 'confirmed'],
    ['absent', 'arrives and is sold', 'column', 0, 'bank, ends'],
    ['unconfirmed', 'is confirmed', 'field', -900, 'confirmed'],
    ['unconfirmed', 'is confirmed', 'column', -900, 'confirmed'],
    ['open', 'is sold', 'field', 0, 'bank, ends'],
    ['open', 'is sold', 'column', 0, 'bank, ends'],
    ['open', 'is cancelled', 'field', 0, 'ended'],
  ] as const)('for an %s invoice that %s, by %s with %i more: %s', async (...row) => {
    const [state, change, place, extra, expected] = row
    const invoice = await invoiceThatIs(state)
    const amount = invoice.amount + extra
    const { stop, end } = await begin(as(0), invoice, place, amount)
    expect(stop).toBeUndefined()
    await MEANWHILE[change](invoice)
    expect(await outcomeOf(invoice, amount, () => approveAll().then(end))).toBe(expected)
  })

  it.each(['field', 'column'] as const)(
    'stops a repayment, if it has the number in the %s',
    async (place) => {
      const invoice = newInvoice()
      await begin(as(0), invoice, place, 400)
      await arrive(invoice)
      expect(await shown(invoice)).toMatchObject({ waitingAmount: '400' })
      const { receivable } = invoice
      await expect(write(as(0), 'repayReceivable', { receivable })).rejects.toThrow('(unfinished)')
    },
  )
})
