/**
 * Payments that name an invoice of the member.
 * @module
 */
import type {
  ListBatch,
  ListCheck,
  Operation,
  Payment as ShownPayment,
  Problem,
} from '@bcos-ts/service/internal'
import { type Order, LIMIT } from '../model.ts'
import { approve, demand, listOf, request } from '../orders.ts'
import { within } from '../system.ts'
import { drawRecent, move, type Moves, recent, skip, type World } from '../world.ts'
import {
  end,
  expectListed,
  hiddenMoney,
  invoices,
  offerAndAccept,
  send,
  TRIES,
} from './invoices.ts'

async function expectRefusal(
  world: World,
  route: string,
  body: object,
  words: string,
): Promise<Problem> {
  const {
    status,
    text,
    body: problem,
  } = await world.office.ask<Problem>('ann', `business/${route}`, body)
  if (status !== 422 || !text.includes(words))
    world.report('once', 'an invoice can be paid twice', text)
  return problem
}

const INSTALMENTS = ['none', 'beforeConfirmation', 'beforeSale'] as const
const PLACES = ['field', 'reference', 'column', 'furtherColumn'] as const

/** Two honest people pay a list of one row, unless the service stops them. */
async function tryRow(world: World, order: Order, header: string, cells: string): Promise<void> {
  const { office, model } = world
  const { amount, asset } = order.payment!
  const text = `Payee,Amount,Currency,${header}\nrival,${amount},${asset.name},${cells}`
  const query = `name=${order.key}.csv&batch=${order.key}`
  const { digest } = (await office.ask<ListCheck>('ann', `business/list-checks?${query}`, text))
    .body
  if (digest === undefined) return
  for (const one of ['ann', 'bo'] as const) model.support(order, one)
  const { body } = await office.ask<ListBatch>('ann', `business/list-batches?${query}`, text)
  if (body.approvalId !== undefined)
    await office.ask('bo', `business/operations/${body.approvalId}/approval`, {})
  const batch = () => office.must<ListBatch>(`business/list-batches/${body.id}`)
  await within(60, async () => (await batch()).outcome !== 'unknown')
}

export const DEBTS: Moves = {
  /** A payment run names an invoice in any state, with more than is open of it. Nobody insists. */
  payTooMuch: move({
    needs: ['bill', 'endInvoice', 'payInParts'],
    weights: { orders: 2, losses: 2 },
    draw: (random) => ({ which: drawRecent(random), place: random.pick(PLACES) }),
    async take(world, { which, place }) {
      const { model } = world
      const owed = (await invoices(world)).filter(
        ({ number, debtor }) =>
          debtor.isOwn && model.debts.has(number) && !model.forgottenDebts.has(number),
      )
      const { number: debt, invoiceNumber = '' } = recent(owed, which) ?? skip()
      const { asset } = model.debts.get(debt)!
      const amount = model.unique(2 * LIMIT)
      const reference = place === 'reference' ? `Run, ${invoiceNumber}` : 'Cables'
      const payment = { asset, from: 'home', to: 'rival', amount, reference }
      const body = { to: 'rival', amount: String(amount), asset: asset.name, reference }
      const named = place === 'field' ? { ...body, invoiceNumber } : body
      if (place === 'column' || place === 'furtherColumn') {
        const header = place === 'column' ? 'Memo,Invoice No' : 'Memo,Belegnummer'
        const row = model.order('ann', { payment, debt })
        return tryRow(world, row, header, `${reference},${invoiceNumber}`)
      }
      const order = model.order('ann', { payment, debt, request: ['payments', named] })
      await request(world, order, 'ann')
      if (order.shown !== undefined) await approve(world, order, 'bo')
      // The staff does not repeat an order that an invoice has stopped.
      order.isSent = order.isReported === true
      return undefined
    },
  }),

  /** The member pays in advance. The invoice arrives later, and a clerk who does not know of that payment confirms it. */
  prepay: move({
    weights: { orders: 1, losses: 1 },
    draw: (random) => ({ isDeposit: random.chance(0.5) }),
    async take(world, { isDeposit }) {
      const { model, rival } = world
      const asset = model.money[0] ?? skip()
      const amount = model.unique(LIMIT)
      const reference = `Advance for P-${amount}`
      const money = { amount: String(amount), asset: asset.name }
      await demand(world, 'pay in advance', {
        payment: { asset, from: 'home', to: 'rival', amount, reference },
        request: ['payments', { ...money, to: 'rival', reference }],
      })
      const owed = { ...money, amount: String(amount + Number(isDeposit)) }
      const terms = `--number P-${amount} --amount ${owed.amount} --asset ${asset.name}`
      const receivable = await send(rival, `Prepaid ${amount}`, terms)
      await expectListed(world, 'awaiting=true', receivable, 'unconfirmed')
      await expectRefusal(world, 'confirmations', { receivable, ...owed }, 'was not confirmed')
      const invoice = (await invoices(world)).find(({ number }) => number === receivable)
      await end(world, invoice!, true)
    },
  }),

  /** A prepayment has a mistyped invoice number. It stops the invoice with its amount, until enough people have cleared it. */
  clearPrepayment: move({
    weights: { orders: 1, rules: 1, losses: 1 },
    draw: () => ({}),
    async take(world) {
      const { model, office, rival } = world
      const asset = model.money[0] ?? skip()
      const amount = model.unique(LIMIT)
      const invoiceNumber = `Typo-${amount}-0`
      const money = { amount: String(amount), asset: asset.name }
      await demand(world, 'pay in advance', {
        payment: { asset, from: 'home', to: 'rival', amount, reference: invoiceNumber },
        request: ['payments', { ...money, to: 'rival', invoiceNumber }],
      })
      const terms = `--number C-${amount} --amount ${amount} --asset ${asset.name}`
      const receivable = await send(rival, `Mistyped ${amount}`, terms)
      await expectListed(world, 'awaiting=true', receivable, 'unconfirmed')
      const find = async () =>
        (await listOf<Operation>(world, 'business/prepayments')).find(
          (one) => one.terms.invoiceNumber === invoiceNumber,
        )
      const { id } = (await find()) ?? world.report('truth', 'a prepayment is not listed') ?? skip()
      const people = model.rule === undefined ? (['ann'] as const) : (['ann', 'bo'] as const)
      for (const person of people) {
        await expectRefusal(world, 'confirmations', { receivable, ...money }, 'was not confirmed')
        await office.ask(person, `business/prepayments/${id}/clearance`, {})
      }
      const isListed = people.every((one) => model.rule?.people.includes(one) !== false)
      if (isListed && (await find()) !== undefined) world.report('access', 'a prepayment stays')
      return end(
        world,
        (await invoices(world)).find(({ number }) => number === receivable)!,
        true,
      )
    },
  }),

  /** A confirmed invoice takes no instalment. The member pays one for an unconfirmed invoice, and the creditor accepts the rest. */
  payInParts: move({
    needs: ['bill'],
    weights: { orders: 2, rules: 1, losses: 2 },
    draw: (random) => ({ which: drawRecent(random) }),
    async take(world, { which }) {
      const { model, rival } = world
      const owed = (await invoices(world, 'open=true')).filter(
        ({ number, debtor, owner }) => debtor.isOwn && !owner.isOwn && model.debts.has(number),
      )
      const confirmed = recent(owed, which) ?? skip()
      const { asset, amount: whole } = model.debts.get(confirmed.number)!
      const amount = model.unique(LIMIT)
      const body = { to: 'rival', amount: String(amount), asset: asset.name }
      const named = { ...body, amount: String(whole), reference: `货款 ${confirmed.invoiceNumber}` }
      const problem = await expectRefusal(world, 'payments', named, 'names the open invoice')
      if (problem.receivable === undefined) world.report('truth', 'a refusal lacks its invoice')
      const forced = { ...body, invoiceNumber: confirmed.invoiceNumber, allowsOverpayment: true }
      await expectRefusal(world, 'payments', forced, '"reason":"confirmed"')
      if (asset.token === undefined && confirmed.creditor.name === 'rival') {
        const again = `--number ${confirmed.invoiceNumber} --amount ${whole} --asset ${asset.name}`
        const copy = await send(rival, `Copy ${amount}`, again)
        await expectListed(world, 'awaiting=true', copy, 'unconfirmed')
        const offer = { receivable: copy, amount: '1', asset: asset.name, isRepayment: true }
        await expectRefusal(world, 'offers', offer, '"reason":"confirmedCopy"')
        await end(
          world,
          (await invoices(world)).find(({ number }) => number === copy)!,
        )
      }

      const rest = model.unique(LIMIT / 2)
      const total = amount + rest
      const invoiceNumber = `T-${total}`
      const terms = `--number ${invoiceNumber} --amount ${total} --asset ${asset.name}`
      const receivable = await send(rival, `In parts ${total}`, terms)
      await expectListed(world, 'awaiting=true', receivable, 'unconfirmed')
      const payPart = (part: number) =>
        demand(world, 'pay an instalment', {
          payment: { asset, from: 'home', to: 'rival', amount: part, reference: invoiceNumber },
          request: ['payments', { ...body, amount: String(part), invoiceNumber }],
        })
      await payPart(amount)
      const confirmation = { receivable, amount: String(total), asset: asset.name }
      await expectRefusal(world, 'confirmations', confirmation, 'was not confirmed')
      if (asset.token !== undefined) {
        await payPart(rest)
        const invoice = (await invoices(world)).find(({ number }) => number === receivable)
        return end(world, invoice!)
      }

      await offerAndAccept(world, receivable, true, rest)
      model.endedInvoices.add(receivable)
      const isNamed = async () =>
        (await listOf<ShownPayment>(world, 'business/payments')).some(
          (one) => one.kind === 'repayment' && one.invoice?.invoiceNumber === invoiceNumber,
        )
      if (!(await within(20, isNamed))) world.report('truth', 'a repayment names no invoice')
      return undefined
    },
  }),

  /** The member buys what `ally` owes `rival`. The debtor has tried an instalment, of which only the other two know. */
  buyFromCreditor: move({
    shapes: ['guide'],
    weights: { orders: 2, losses: 1 },
    draw: (random) => ({ instalment: random.pick(INSTALMENTS) }),
    async take(world, { instalment }) {
      const { model, rival } = world
      const [ally, asset] = [world.machine('ally'), await hiddenMoney(world)]
      const [part, rest] = [model.unique(3 * LIMIT), model.unique(4 * LIMIT)]
      const amount = part + rest
      let funds = amount + model.unique(5 * LIMIT)
      const isDone = async (line: string) => (await ally.run(`${line} -g business`)).code === 0
      const book = (from: string, to: string, paid: number, reference = 'funds'): void => {
        const payment = { asset, from, to, amount: paid, reference }
        Object.assign(model.order('rival', { payment }), { isReported: true, effects: 1 })
        if (from === 'ally') funds -= paid
      }
      if (!(await isDone('account open main hkd'))) skip()
      await rival.must(`pay ally ${funds} hkd --reference funds -g business`, TRIES)
      book('rival', 'ally', funds)
      const terms = `--also home --number S-${amount} --amount ${amount} --asset hkd`
      const receivable = await send(rival, `For sale ${amount}`, terms, 'ally')
      await within(20, async () =>
        (await ally.run('invoice list -g business')).text.includes(`S-${amount}`),
      )

      const tryPart = async (time: (typeof INSTALMENTS)[number]): Promise<void> => {
        if (instalment === time && (await isDone(`pay rival ${part} hkd --invoice S-${amount}`)))
          book('ally', 'rival', part, `S-${amount}`)
      }
      await tryPart('beforeConfirmation')
      if (await isDone(`invoice confirm ${receivable} ${amount} hkd`)) {
        await tryPart('beforeSale')
        await expectListed(world, '', receivable, 'confirmed')
        const shown = (await invoices(world)).find((one) => one.number === receivable)?.amount
        await offerAndAccept(world, receivable, false)
        // The check of the balances finds a repayment of another amount.
        if (await isDone(`invoice repay ${receivable}`)) book('ally', 'home', Number(shown))
        else world.report('truth', 'a buyer does not collect what it was shown', shown)
      } else {
        if (instalment !== 'beforeConfirmation') world.report('access', 'a debtor cannot confirm')
        await ally.must(`invoice repay ${receivable} ${rest} hkd --rest -g business`, TRIES)
        await rival.must(`offer accept ${receivable} ${rest} hkd -g business`, TRIES)
        book('ally', 'rival', rest)
      }
      await ally.must(`pay rival ${funds} hkd --reference funds -g business`, TRIES)
      book('ally', 'rival', funds)
    },
  }),
}
