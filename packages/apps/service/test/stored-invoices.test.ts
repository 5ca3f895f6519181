// @module-tag system
/**
 * Release 0.5.0 has written the fixture. `buyer` owes `seller` these invoices, has prepaid 90 eur for INV-7009, and has a plain
 * payment of 150 eur that waits. Every payment needs a second person.
 *
 * ```text
 * receivable   amount              state                 paid   awaits approval
 * 1 INV-7001   1000 cny (hidden)   confirmed              400    250
 * 2 INV-7002   2000 eur            confirmed              500
 * 3 INV-7003   3000 eur            unconfirmed            600    350
 * 4 INV-7004   4000 eur            sold to `bank`, then   700   3300
 * 5 INV-7005   5000 eur            confirmed                    5000
 * ```
 */
import { GROUP as group, type Members } from '@bcos-ts/fixtures/service/members'
import { expectBalance, quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { memberPath } from '@bcos-ts/shell/internal'
import { knownCiphers } from '@bcos-ts/shell/internal/secrets'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type Api, type Kind, type Operation, ServiceClient } from '../src/internal.ts'
import { Journal } from '../src/store/journal.ts'
import { PEOPLE, read, start } from './stored-members.ts'

let members: Members
let [bank, buyer, seller] = [] as ServiceClient[] as [ServiceClient, ServiceClient, ServiceClient]

const open = (name: string) => members.open(name, { actor: PEOPLE[0]!, parts: { time: quickTime } })
const shown = (receivable: number) => buyer.call('getReceivable', { group, receivable })
const partlyPaidOf = async (one: ServiceClient) =>
  (await one.call('listReceivables', { group, partlyPaid: true })).items.map(({ number }) => number)

async function approved({ id }: Operation): Promise<Operation> {
  const second = new ServiceClient(buyer.gateway, PEOPLE[1]!)
  await second
    .call('approveOperation', { group, id }, { key: id, knownActors: PEOPLE })
    .catch((error: unknown) => expect(error).toMatchObject({ code: 'SERVICE_REFUSED' }))
  for (;;) {
    const operation = await buyer.call('getOperation', { group, id, wait: 30 })
    if (operation.outcome !== 'unknown') return operation
  }
}

const byBuyer = async <TKind extends Kind>(kind: TKind, request: Omit<Api[TKind][0], 'group'>) =>
  approved(await write(buyer, kind, request))

describe('the invoices of 0.5.0', { concurrent: false }, () => {
  beforeAll(async () => {
    ;({ members } = await start(read(new URL('fixtures/invoices-0.5.0.json.br', import.meta.url))))
    // After an upgrade, a journal is still the original.
    for (const name of members.accounts.keys()) {
      const path = memberPath(members.initOf(name).folder, 'journal')
      const journal = await Journal.open(path, () => {})
      await journal?.markAsOriginal().then(() => journal.close())
    }
    ;[bank, buyer, seller] = [open('bank'), open('buyer'), open('seller')]
  })
  afterAll(() => members.stop().then(() => knownCiphers.clear()))

  it('keep their parts, and debtor and owner list the confirmed ones', async () => {
    const invoices = await Promise.all([1, 2, 3, 4, 5].map(shown))
    expect(invoices.map(({ paidAmount }) => paidAmount)).toEqual(['400', '500', '600', '700', '0'])
    const lists = await Promise.all([buyer, seller, bank].map(partlyPaidOf))
    expect(lists).toEqual([[4, 2, 1], [2, 1], [4]])
  })

  it('have their prepayment listed', async () => {
    expect((await buyer.call('listPrepayments', { group })).items).toMatchObject([
      { terms: { invoiceNumber: 'INV-7009', amount: '90' } },
    ])
  })

  it('are neither sold nor confirmed after a part', async () => {
    await write(bank, 'issue', { asset: 'cny', amount: '2000' })
    for (const [receivable, parts] of [
      [1, '400 cny'],
      [2, '500 eur'],
    ] as const) {
      const sale = { receivable, amount: '900', asset: 'cny' }
      await write(seller, 'shareReceivable', { receivable, to: 'bank' })
      await write(bank, 'makeOffer', sale)
      await expect(write(seller, 'acceptOffer', sale)).rejects.toThrow(`has paid ${parts}`)
    }
    const terms = { receivable: 3, amount: '3000', asset: 'eur' }
    await expect(write(buyer, 'confirmReceivable', terms)).rejects.toThrow('may be paid already')
  })

  it.each([
    ['plain', 'succeeded', undefined],
    ['part-of-confirmed', 'refused', 'confirmed'],
    ['part-of-unconfirmed', 'succeeded', undefined],
    ['rest-of-sold', 'succeeded', undefined],
    ['whole', 'succeeded', undefined],
  ])('have the waiting payment %s, which ends as %s', async (key, state, reason) => {
    const [waiting] = (await buyer.call('listOperations', { group, key })).items
    expect(waiting?.state).toBe('awaitingApproval')
    const ended = await approved(waiting!)
    expect([ended.state, ended.problem?.invoice?.reason]).toEqual([state, reason])
    expect(await approved(waiting!)).toEqual(ended)
  })

  it('end with their rest, and each is paid once', async () => {
    const rest = { receivable: 1, amount: '600', asset: 'cny', isRepayment: true }
    await byBuyer('makeOffer', rest)
    await write(seller, 'acceptOffer', rest)
    await byBuyer('pay', { to: 'seller', amount: '1500', asset: 'eur', invoiceNumber: 'INV-7002' })
    await write(seller, 'cancelReceivable', { receivable: 2 })
    await write(bank, 'cancelReceivable', { receivable: 4 })
    expect(await Promise.all([1, 2, 3, 4, 5].map(shown))).toMatchObject([
      { state: 'repaid', paidAmount: '1000' },
      { state: 'cancelled', paidAmount: '2000' },
      { state: 'unconfirmed', paidAmount: '950' },
      { state: 'cancelled', paidAmount: '4000' },
      { state: 'repaid', paidAmount: '5000' },
    ])
    await expectBalance(seller, 'cny', '1000')
    await expectBalance(seller, 'eur', String(2000 + 950 + 5000 + 90 + 150))
    await expectBalance(bank, 'eur', '4000')
    expect(await Promise.all([buyer, seller, bank].map(partlyPaidOf))).toEqual([[], [], []])
  })
})
