/** The development chain has no documents, so these invoices are created in the contracts. The member test sends and confirms real ones. */
import { fromHex, toHex } from '@bcos-ts/common'
import { deployer } from '@bcos-ts/fixtures/node/memory-chain'
import { GROUP as group, type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { runCommand } from '@bcos-ts/fixtures/service/run-command'
import { expectBalance, quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { devAccountOf } from '@bcos-ts/node/internal'
import { HIDDEN_ASSET_ADDRESS, HiddenWallet } from '@bcos-ts/privacy'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { accountOf, httpTransport, type NativeCall, Permission } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { Connection } from '../src/chain/connection.ts'
import { foldedNumber } from '../src/chain/invoice-numbers.ts'
import { ensureShared } from '../src/chain/shipped.ts'
import {
  commands,
  type Operation,
  type ReceivableFilter,
  type Requests,
  ServiceClient,
} from '../src/internal.ts'
import { claimOf } from '../src/invoices/claims.ts'
import { deliveryOf, expiryAfter } from '../src/invoices/deliveries.ts'
import { blindingOf, keptKey, openTerms, sealTerms } from '../src/invoices/sealed-terms.ts'
import STORED from './invoice-terms-v1.json' with { type: 'json' }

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
  members = await startMembers(['bank', 'buyer', 'seller'], { refusesUndoneWrites: false })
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

const move = (from: Member, to: string, receivable: number, contract = book) =>
  from.send(contract, 'transferFrom(address,address,uint256)', from.account.address, to, receivable)
const moneyOfBuyer = async (asset: string) =>
  (await buyer.service.call('listBalances', { group, asset })).items[0]!

async function withoutTerms(): Promise<number> {
  await seller.send(register, 'issue(address,bytes32)', buyer.account.address, DOCUMENT)
  return count()
}

async function confirmed(assetId = TERMS.assetId, invoiceNumber = TERMS.invoiceNumber) {
  book = await ensureShared(seller.own, 'InvoiceBook', seller.account)
  const { debt, sealed, key } = sealTerms(seller.own, { ...TERMS, assetId, invoiceNumber }, SALT)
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

/** A client sends the same bytes again when their receipt is late. That is no further call. */
const overtaken = new Set<unknown>()

/** Runs `work` when a service is about to send its next call of this function. */
function overtake(signature: string, work: () => Promise<unknown>): void {
  const selector = toHex(selectorOf(signature, bank.own.suite))
  onRequest = async (method, [, raw]) => {
    if (method !== 'sendRawTransaction' || !String(raw).includes(selector)) return
    if (overtaken.has(raw)) return
    overtaken.add(raw)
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
    expect(await listed(buyer, { open: true })).toEqual([])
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

  it('is open again if its debtor confirms it after a rejection', async () => {
    const receivable = await withoutTerms()
    await buyer.send(book, 'reject(uint256)', receivable)
    for (const one of [buyer, seller]) expect(await listed(one, { open: true })).toEqual([])
    await buyer.send(register, 'confirm(uint256)', receivable)
    for (const one of [buyer, seller])
      expect(await listed(one, { open: true })).toEqual([receivable])
    await write(seller.service, 'cancelReceivable', { receivable })
  })

  it('tells no member of the sale of a debt that it has not confirmed', async () => {
    const receivable = await withoutTerms()
    expect(await listed(bank, { open: true })).toEqual([])
    const { next: cursor } = await buyer.service.call('listMessages', { group, cursor: 'now' })
    await move(seller, bank.account.address, receivable, register)
    expect(await listed(bank, { open: true })).toEqual([receivable])
    expect((await buyer.service.call('listMessages', { group, cursor })).items).toEqual([])
    await buyer.send(book, 'reject(uint256)', receivable)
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
    for (const same of [
      ['A-77', '\u0410-77', '\u0430 077', '\u039177', 'Á-77'],
      ['7', '007', 'OO7', '0\u200b7'],
      ['2027-01-10', '2027/1/1O'],
    ])
      expect(new Set(same.map(foldedNumber)).size).toBe(1)
    const others = '1-11 11-1 17 107 170 0 S1 51 SO1 I1 L1 Б1 Д1 甲1 乙1'.split(' ')
    expect(new Set(others.map(foldedNumber)).size).toBe(others.length)
  })
})

describe('an owner that moves its invoice', () => {
  const REPAY = 'repay(bytes32,uint256)'
  const repay = (receivable: number) => write(buyer.service, 'repayReceivable', { receivable })

  it('gets nothing at an address without an account, and the debtor learns why', async () => {
    const [{ receivable }, before] = [await confirmed(), await moneyOfBuyer('cny')]
    await move(seller, '77'.repeat(20), receivable)
    await expect(repay(receivable)).rejects.toThrow(
      /owner of receivable \d+ cannot be paid: .*has no account in cny.*Nothing was paid or locked/,
    )
    expect(await moneyOfBuyer('cny')).toEqual(before)
  })

  it('locks the amount at most twice', async () => {
    const [{ receivable }, before] = [await confirmed(), await moneyOfBuyer('cny')]
    await write(seller.service, 'openAccount', { name: 'other', asset: 'cny' })
    const other = [...members.accounts.get('seller')!.keys()].at(-1)!
    overtake(REPAY, async () => {
      await move(seller, bank.account.address, receivable)
      overtake(REPAY, () => move(bank, other, receivable))
    })
    for (const _ of ['first', 'second'])
      await expect(repay(receivable)).rejects.toThrow('keeps changing its owner')
    expect(Number((await moneyOfBuyer('cny')).locked) - Number(before.locked)).toBe(200)
  })

  it('delays a debtor with too little other money only until the first offer ends', async () => {
    const { receivable } = await confirmed('hidden:usd')
    await write(buyer.service, 'pay', { to: 'seller', amount: '750', asset: 'usd' })
    await write(bank.service, 'openAccount', { name: 'main', asset: 'usd' })
    overtake(REPAY, () => move(seller, bank.account.address, receivable))
    await expect(repay(receivable)).rejects.toThrow(
      /only 50 usd, because the invoice was sold .* Repeat the repayment after \d{4}-/,
    )
    const { items } = await buyer.service.call('listOffers', { group })
    const { id: offer } = items.find((one) => one.receivable?.number === receivable)!
    await write(seller.service, 'releaseOffer', { offer })
    await repay(receivable)
    await expectBalance(bank.service, 'usd', '100')
    await expectBalance(seller.service, 'usd', '750')
  })
})

describe('a payment that names an open invoice', () => {
  const pay = (reference: string, more: Partial<Requests['pay']> = {}) =>
    write(buyer.service, 'pay', { to: 'seller', amount: '1', asset: 'eur', reference, ...more })
  async function shownInvoice(invoiceNumber: string, assetId = TERMS.assetId): Promise<number> {
    const { receivable } = await confirmed(assetId, invoiceNumber)
    await shown(buyer, receivable)
    return receivable
  }

  beforeAll(() => write(bank.service, 'issue', { asset: 'cny', amount: '1000', to: 'buyer' }))

  it('stops for every account of creditor and owner, until the invoice has ended', async () => {
    const first = { group, to: 'seller', amount: '1', asset: 'eur', reference: 'goods, a 0031' }
    const { id } = await buyer.service.call('pay', first, { key: 'early' })
    const receivable = await shownInvoice('A-31', token)
    const refusal = { code: 'SERVICE_REFUSED', details: { receivable } }
    for (const to of ['seller', 'Seller/other', `0x${seller.account.address}`])
      await expect(pay(first.reference, { to })).rejects.toMatchObject(refusal)
    const payments = [{ key: 'many', to: 'seller', amount: '1', asset: 'cny', reference: 'A31' }]
    await expect(buyer.service.call('payMany', { group, payments })).rejects.toMatchObject(refusal)
    expect(await buyer.service.call('pay', first, { key: 'early' })).toMatchObject({ id })
    await pay('A-31', { to: 'bank' })
    await pay('A-310')

    await move(seller, bank.account.address, receivable)
    await shown(buyer, receivable)
    for (const to of ['seller', 'bank'])
      await expect(pay('A-31', { to })).rejects.toThrow(`which bank owns now`)
    await expect(write(buyer.service, 'repayReceivable', { receivable })).rejects.toThrow(
      'with the reference "goods, a 0031"',
    )
    await write(buyer.service, 'repayReceivable', { receivable, paysInFull: true })
    await expect(pay('A-31')).rejects.toThrow('which this member has repaid')
    await pay('Interest on A-31', { keepsInvoiceOpen: true })
    await expect(pay('a31', { amount: '100', keepsInvoiceOpen: true })).rejects.toThrow('--overpay')
    const { items } = await bank.service.call('listPayments', { group, limit: 1 })
    expect(items).toMatchObject([{ invoice: { receivable, creditor: { name: 'seller' } } }])
  })

  it('stops for a short number in a text only if it has the amount of the invoice', async () => {
    await shownInvoice('12')
    await pay('12 chairs')
    await expect(pay('12 chairs', { amount: '100' })).rejects.toThrow('names the open invoice')
  })

  it('stops for the last digits of a number only with the amount of the invoice', async () => {
    await shownInvoice('INV-7101')
    await pay('Invoice 7101')
    for (const reference of ['Invoice 7101', 'INV-7100/7101'])
      await expect(pay(reference, { amount: '100' })).rejects.toThrow('names the open invoice')
  })

  it('can be paid all the same, after which the owner accepts the rest', async () => {
    const receivable = await shownInvoice('A-32')
    const part = await pay('A-32', { amount: '40', asset: 'cny', keepsInvoiceOpen: true })
    expect(part.text).toBe(`Pay 40 cny to seller, and keep receivable ${receivable} open`)
    await expect(write(buyer.service, 'repayReceivable', { receivable })).rejects.toThrow(
      /40 cny to seller .*--rest.*--in-full/,
    )
    const rest = { receivable, amount: '60', asset: 'cny' }
    for (const wrong of [{ amount: '100' }, { asset: 'usd' }])
      await expect(
        write(buyer.service, 'makeOffer', { ...rest, ...wrong, isRepayment: true }),
      ).rejects.toThrow('must be less than 100 cny')
    await write(buyer.service, 'makeOffer', { ...rest, isRepayment: true })
    for (const wrong of [{ amount: '100' }, { isRepayment: false }])
      await expect(write(seller.service, 'acceptOffer', { ...rest, ...wrong })).rejects.toThrow(
        'buyer offers 60 cny as the repayment',
      )
    expect((await write(seller.service, 'acceptOffer', rest)).text).toMatch(
      /^Accept 60 cny as the last payment .*"A-32", 100 cny/,
    )
    expect((await shown(buyer, receivable)).state).toBe('repaid')
    for (const { service } of [buyer, seller])
      expect((await service.call('listPayments', { group, limit: 1 })).items).toMatchObject([
        { kind: 'repayment', amount: '60', invoice: { receivable, invoiceNumber: 'A-32' } },
      ])
    const { items } = await bank.service.call('listPayments', { group, limit: 1, all: true })
    expect(JSON.stringify(items)).not.toContain('A-32')
  })

  it('lets the debtor insist on the whole amount, and names the way for a public asset', async () => {
    const receivable = await shownInvoice('A-33', token)
    await pay('interest on A-33', { keepsInvoiceOpen: true })
    const rest = { receivable, amount: '99', asset: 'eur', isRepayment: true }
    await expect(write(buyer.service, 'makeOffer', rest)).rejects.toThrow('owner to cancel it')
    await write(buyer.service, 'repayReceivable', { receivable, paysInFull: true })
  })

  it('becomes the repayment on a terminal, also for the same command after an interruption', async () => {
    const receivable = await shownInvoice('A-34', token)
    const typed = { to: 'seller', amount: '100', asset: 'eur', reference: 'A-34' }
    const run = (options: { readonly answer?: string; readonly isLost?: boolean }) =>
      runCommand((context) => commands.pay(context, typed), {
        client: buyer.service,
        folder: members.initOf('buyer').folder,
        ...options,
      })
    const before = Number((await moneyOfBuyer('eur')).amount)
    expect(await run({ answer: 'n' })).toMatchObject({ exitCode: 1 })
    await run({ answer: 'y', isLost: true })
    expect((await run({})).text).toMatch(
      `Repaid invoice ${receivable} with 100 eur to seller. This`,
    )
    expect(Number((await moneyOfBuyer('eur')).amount)).toBe(before - 100)
  })

  describe('in a list', () => {
    const uploadOf = (text: string, more = {}) => ({
      group,
      name: 'debts',
      asset: 'eur',
      content: btoa(text),
      ...more,
    })
    const check = (text: string, more = {}) => buyer.service.call('checkList', uploadOf(text, more))

    it('is refused, unless a column repays it', async () => {
      await shownInvoice('L-41', token)
      for (const [list, cause] of [
        ['seller,100,,goods L-41', 'names the open invoice'],
        ['to,amount,reference,Description\nseller,100,March,L-41', 'names the open invoice'],
        ['to,amount,Invoice No\nseller,140,L-41', 'takes no part'],
        ['to,amount,memo,invoice\nseller,40,part,L-41', 'takes no part'],
        ['to,amount,Invoice No\nseller,100,L-41\nseller,100,l41', '100 eur to seller in line 2'],
        ['to,amount,Invoice No\nseller,100,L-14', 'resembles one for'],
      ] as const)
        expect((await check(list)).refusals).toMatchObject([
          { message: expect.stringContaining(cause) },
        ])
      expect(await check('to,amount,Invoice No\nseller,7,outside')).toHaveProperty(
        'digest',
        expect.any(String),
      )
    })

    it('repays the present owner, and no other list pays it again', async () => {
      const receivable = await shownInvoice('L-42', token)
      await move(seller, bank.account.address, receivable)
      await shown(buyer, receivable)
      const list = 'to,amount,invoice\nseller,100,L-42'
      expect((await check(list)).rows).toMatchObject([{ receivable, owner: 'bank' }])
      const payList = () => buyer.service.call('payList', uploadOf(list), { key: 'debts' })
      await expect.poll(payList).toMatchObject({ outcome: 'paid' })
      const { items } = await bank.service.call('listPayments', { group, limit: 1 })
      expect(items).toMatchObject([{ kind: 'repayment', amount: '100', invoice: { receivable } }])
      expect((await check(list)).rows).toMatchObject([{ status: 'paidBefore', receivable }])
      const { stop } = await check(list, { batch: 'next' })
      expect((await check(list, { batch: stop?.batch })).refusals).toMatchObject([
        { message: expect.stringContaining('has repaid') },
      ])
    })
  })

  it('is found although it was requested before its invoice came', async () => {
    const people = ['ann', 'bo'].map((name) => ({ name, credential: name, isPerson: true }))
    const [ann, bo] = people.map((one) => new ServiceClient(buyer.service.gateway, one))
    const known = { knownActors: people }
    const approve = ({ id }: Operation) =>
      bo!.call('approveOperation', { group, id }, { key: id, ...known })
    const rule = { group, people: ['ann', 'bo'], limits: [] }
    await ann!.call('setApprovalRule', rule, { key: 'rule', ...known })
    const waiting = await write(ann!, 'pay', {
      to: 'seller',
      amount: '100',
      asset: 'cny',
      reference: 'A-35',
    })
    const receivable = await shownInvoice('A-35')
    await expect(write(ann!, 'repayReceivable', { receivable })).rejects.toThrow('(unfinished)')
    await expect(approve(waiting)).rejects.toThrow(`names the open invoice ${receivable}`)
    await approve(
      await ann!.call('setApprovalRule', { ...rule, people: [] }, { key: 'no-rule', ...known }),
    )
  })
})

/** A burst of all transactions would exceed the time for a request on a busy machine. */
async function inBatches(numbers: readonly number[], send: (number: number) => Promise<unknown>) {
  for (let at = 0; at < numbers.length; at += 20)
    await Promise.all(numbers.slice(at, at + 20).map(send))
}

it('lists the open invoices without reading the ended ones, or those of others', async () => {
  const [before, first] = [await listed(buyer, { open: true }), (await count()) + 1]
  const numbers = Array.from({ length: 260 }, (_, at) => first + at)
  await inBatches(numbers, withoutTerms)
  const kept = [256, 255]
  await inBatches(
    numbers.filter((one) => !kept.includes(one)),
    (one) => buyer.send(book, 'reject(uint256)', one),
  )
  let requests = 0
  onRequest = async () => void requests++
  expect(await listed(buyer, { open: true })).toEqual([...kept, ...before])
  expect(requests).toBeLessThan(50)
  expect(await listed(buyer, { awaiting: true })).toEqual(kept)
  expect(await listed(bank, { open: true })).toEqual([])

  const issue = () => bank.send(register, 'issue(address,bytes32)', bank.account.address, DOCUMENT)
  await inBatches(numbers.slice(0, 40), issue)
  expect(await listed(buyer, { awaiting: true })).toEqual(kept)
  const sent: string[] = []
  onRequest = async (_, params) => void sent.push(JSON.stringify(params))
  expect(await listed(buyer, { awaiting: true })).toEqual(kept)
  expect(sent.length).toBeLessThan(30)
  expect(sent.join()).not.toContain(
    toHex(selectorOf('statesOf(uint256[],address[])', bank.own.suite)),
  )
})

/** The code of a contract that passes its input on, and keeps only the first writes of that call (contracts-on-2x §1). */
function cuttingShort(target: string, writes: number): string {
  const call = (to: string) => `36 6000 6000 37 6000 6000 36 6000 6000 ${to} 5a f1 50`
  const inner = `6000 6000 6000 f0 50 ${call(`73${target.slice(2)}`)} 6000 6000 fd`
  const outer = toHex(Uint8Array.of(7 + inner.replaceAll(' ', '').length / 2))
  const stores = Array.from({ length: writes }, (_, at) => `43 600${at} 55`).join(' ')
  return `33 30 14 15 60${outer} 57 ${inner} 5b ${stores} ${call('30')}`
}

// It restricts deployments, so it comes last.
it('keeps all lists when a contract cuts its call short', async () => {
  const deploy = async (target: string, writes: number) =>
    (await members.client.send(seller.account, { data: deployer(cuttingShort(target, writes)) }))
      .contractAddress
  const [ofRegister, ofBook] = [await deploy(register, 1), await deploy(book, 3)]
  const { receivable } = await confirmed()
  await move(seller, ofBook, receivable)
  const { suite } = bank.account
  const owner = accountOf(devAccountOf(suite, 0).secretKey, suite)
  const permission = new Permission({ client: members.client, account: owner })
  await permission.grant('deployAndCreate', bank.account.address)
  await seller.send(ofBook, 'cancel(uint256)', receivable)
  await seller.send(
    ofBook,
    'issue(address,bytes32,bytes32,bytes,bytes)',
    ofBook,
    DOCUMENT,
    fromHex(SALT),
    DOCUMENT,
    DOCUMENT,
  )
  expect(await count()).toBe(receivable)
  await seller.send(ofRegister, 'issue(address,bytes32)', buyer.account.address, DOCUMENT)
  expect(await count()).toBe(receivable + 1)
  await expect(shown(buyer, receivable + 1)).rejects.toThrow('has no receivable')
  for (const filter of [{}, { open: true }])
    expect((await listed(buyer, filter))[0]).toBe(receivable)
})

it('fills a page of payments behind newer invoices', async () => {
  await write(bank.service, 'pay', { to: 'seller', amount: '7', asset: 'cny' })
  for (const _ of [1, 2]) await withoutTerms()
  expect(await listed(seller, { open: true })).toContain(await count())
  const { items } = await seller.service.call('listPayments', { group, limit: 1 })
  expect(items).toMatchObject([{ amount: '7' }])
})
