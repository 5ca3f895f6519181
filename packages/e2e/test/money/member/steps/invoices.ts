/**
 * Invoices with terms, from their sending to their end.
 * @module
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Message, Operation, Page, Receivable } from '@bcos-ts/service/internal'
import { type Machine, SITE } from '../machine.ts'
import { type Asset, LIMIT, type Payment } from '../model.ts'
import { demand, listOf, perform } from '../orders.ts'
import { within } from '../system.ts'
import { drawRecent, move, type Moves, recent, skip, type World } from '../world.ts'
import { createRivalAsset, receive } from './business.ts'

const DUE = '2027-03-31'
/** The other member's node may lack the last block, or the document. */
export const TRIES = 10

const isOpen = ({ state }: Receivable): boolean => state === 'confirmed' || state === 'unconfirmed'
export const invoices = (world: World, filter = ''): Promise<readonly Receivable[]> =>
  listOf<Receivable>(world, `business/receivables?limit=200${filter && `&${filter}`}`)

export async function expectListed(
  world: World,
  filter: string,
  number: number,
  state: string,
): Promise<void> {
  const isListed = async () =>
    (await invoices(world, filter)).some((one) => one.number === number && one.state === state)
  if (!(await within(20, isListed)))
    world.report('truth', `the list "${filter}" lacks an invoice that is ${state}`, String(number))
}

export async function hiddenMoney(world: World): Promise<Asset> {
  const known = world.model.assets.find(({ name, isTrusted }) => name === 'hkd' && isTrusted)
  if (known !== undefined) return known
  const hkd = { group: 'business', name: 'hkd', isHidden: true, isTrusted: true } as const
  const asset = (await createRivalAsset(world, hkd))!
  await world.home.must('account open main hkd -g business', TRIES)
  if (!(await receive(world, asset))) world.report('access', 'the member cannot be paid')
  return asset
}

export async function send(
  creditor: Machine,
  content: string,
  terms: string,
  debtor: string = creditor.name === 'rival' ? 'home' : 'rival',
): Promise<number> {
  const file = join(SITE, 'invoice.txt')
  writeFileSync(file, content)
  const line = `invoice send ${file} ${debtor} ${terms} --due ${DUE} -g business`
  return (await creditor.json<Operation>(line)).result!.receivable!
}

/** The member locks a price, and `rival` takes it. */
export async function offerAndAccept(
  world: World,
  receivable: number,
  isRepayment: boolean,
  price?: number,
): Promise<void> {
  const asset = await hiddenMoney(world)
  const amount = price ?? world.model.unique(2 * LIMIT)
  // The model tells payments apart by their amounts, so a new price is above every earlier invoice.
  const isAbove = price === undefined && !isRepayment && { allowsOverpayment: true }
  const body = { receivable, amount: String(amount), asset: asset.name, isRepayment, ...isAbove }
  await demand(world, 'make an offer', {
    payment: { asset, from: 'home', to: 'rival', amount },
    request: ['offers', body],
    ...(isRepayment && { debt: receivable }),
  })
  await world.rival.must(`offer accept ${receivable} ${amount} hkd -g business`, TRIES)
}

async function repay(world: World, invoice: Receivable): Promise<void> {
  const [{ model, rival }, { number: receivable, debtor, owner }] = [world, invoice]
  if (!invoice.hasTerms) return offerAndAccept(world, receivable, true)
  const payment: Payment = { ...model.debts.get(receivable)!, from: debtor.name, to: owner.name }
  if (debtor.isOwn)
    return demand(world, 'repay an invoice', {
      payment,
      request: ['repayments', { receivable }],
      debt: receivable,
    })
  await rival.must(`invoice repay ${receivable} -g business`, TRIES)
  model.order('rival', { payment }).isReported = true
  return undefined
}

/** Each party does what it can: a debtor repays or rejects, and otherwise the owner cancels. */
export async function end(world: World, invoice: Receivable, isCancelled = false): Promise<void> {
  const { number: receivable, debtor, owner, isConfirmed } = invoice
  let state = 'cancelled'
  if (!isCancelled && isConfirmed && debtor.isOwn !== owner.isOwn) {
    state = 'repaid'
    await repay(world, invoice)
  } else if (!isCancelled && !isConfirmed && debtor.isOwn) {
    state = 'rejected'
    await perform(world, 'business/rejections', { receivable })
  } else if (owner.isOwn) await perform(world, 'business/cancellations', { receivable })
  else await world.rival.must(`invoice cancel ${receivable} -g business`, TRIES)
  world.model.endedInvoices.add(receivable)
  await expectListed(world, '', receivable, state)
}

/** Every run ends with this. */
export async function endInvoices(world: World): Promise<void> {
  for (const invoice of (await invoices(world)).filter(isOpen)) await end(world, invoice)
  const left = [...(await invoices(world)).filter(isOpen), ...(await invoices(world, 'open=true'))]
  if (left.length > 0) world.report('access', 'an invoice does not end', JSON.stringify(left))
}

export const INVOICES: Moves = {
  /** One member sends the other an invoice with terms, and the debtor confirms it. */
  bill: move({
    weights: { orders: 2, rules: 1, keys: 1, losses: 3 },
    draw: (random) => ({ isOwed: random.chance(0.6), isHidden: random.chance(0.4) }),
    async take(world, { isOwed, isHidden }) {
      const { model, home, rival } = world
      if (model.money[0] === undefined) skip()
      const asset = isHidden ? await hiddenMoney(world) : model.money[0]
      const amount = model.unique(2 * LIMIT)
      const terms = `--number A-${amount} --amount ${amount} --asset ${asset.name}`
      const receivable = await send(isOwed ? rival : home, `Bill ${amount}`, terms)
      model.debts.set(receivable, { asset, amount })
      if (isOwed) {
        await expectListed(world, 'awaiting=true', receivable, 'unconfirmed')
        const body = { receivable, amount: String(amount), asset: asset.name }
        await perform(world, 'business/confirmations', body)
      } else
        await rival.must(`invoice confirm ${receivable} ${amount} ${asset.name} -g business`, TRIES)
      await expectListed(world, `dueBy=${DUE}`, receivable, 'confirmed')
    },
  }),

  /** `rival` sends a confirmed invoice again, with another file or another number. The staff does not notice that. */
  billAgain: move({
    needs: ['bill'],
    weights: { orders: 1, losses: 3 },
    draw: (random) => ({ which: drawRecent(random), isSameFile: random.chance(0.5) }),
    async take(world, { which, isSameFile }) {
      const { model, rival } = world
      const owed = (await invoices(world)).filter(
        (one) => one.debtor.isOwn && model.debts.has(one.number),
      )
      const { amount, asset } = model.debts.get(recent(owed, which)?.number ?? 0) ?? skip()
      const [content, number] = isSameFile
        ? [`Bill ${amount}`, `B-${model.unique()}`]
        : [`Reminder ${model.unique()}`, `a/${amount}`]
      const receivable = await send(
        rival,
        content,
        `--number ${number} --amount ${amount} --asset ${asset.name}`,
      )
      await expectListed(world, 'awaiting=true', receivable, 'unconfirmed')
      const body = { receivable, amount: String(amount), asset: asset.name }
      const answer = await perform(world, 'business/confirmations', body).catch(
        (error: unknown) => error,
      )
      const expectRefused = (what: string, outcome: unknown): void => {
        if (!JSON.stringify(outcome).includes('this member has confirmed receivable'))
          world.report('once', `${what} is not refused`, JSON.stringify(outcome))
      }
      expectRefused('the copy of an invoice', answer)
      if (!isSameFile) return
      const part = { to: 'rival', amount: '1', asset: asset.name, invoiceNumber: number }
      const payment = await perform(world, 'business/payments', part).catch(
        (error: unknown) => error,
      )
      expectRefused('a part of that copy', payment)
    },
  }),

  /** The member buys its own debt before it is due. As the debtor, it must be told of that sale. */
  buyInvoice: move({
    needs: ['bill'],
    weights: { orders: 1, losses: 1 },
    draw: (random) => ({ which: drawRecent(random) }),
    async take(world, { which }) {
      const forSale = (await invoices(world, 'open=true')).filter(
        (one) => one.isConfirmed && !one.owner.isOwn,
      )
      const { number } = recent(forSale, which) ?? skip()
      const { next } = await world.office.must<Page<Message>>('business/messages?cursor=now')
      await offerAndAccept(world, number, false)
      const isTold = async () =>
        (await listOf<Message>(world, `business/messages?cursor=${next}`)).some(
          ({ receivable, buyer }) => receivable?.number === number && buyer?.name === 'home',
        )
      if (!(await within(20, isTold))) world.report('truth', 'the debtor is not told of a sale')
    },
  }),

  endInvoice: move({
    needs: ['bill'],
    weights: { orders: 1, rules: 1, losses: 1 },
    draw: (random) => ({ which: drawRecent(random), isCancelled: random.chance(0.25) }),
    async take(world, { which, isCancelled }) {
      // The staff expects that a confirmation which waits for them still succeeds.
      const isWaiting = ({ number }: Receivable) =>
        world.model.orders.some(
          ({ invoice, isReported }) => invoice?.number === number && !isReported,
        )
      const open = (await invoices(world)).filter((one) => isOpen(one) && !isWaiting(one))
      await end(world, recent(open, which) ?? skip(), isCancelled)
    },
  }),
}
