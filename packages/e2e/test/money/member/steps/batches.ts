/**
 * Clerks upload lists, edit them, and lose their work in many ways. After a success, each row of the file has exactly one payment.
 * @module
 */
import { rmSync } from 'node:fs'
import type { ListBatch, ListCheck, ListRow, Problem } from '@bcos-ts/service/internal'
import { memberPath } from '@bcos-ts/shell/internal'
import { Violation } from '../../bank/findings.ts'
import { LIMIT, type Order, type Payment } from '../model.ts'
import { listOf } from '../orders.ts'
import { ServiceChild } from '../programs.ts'
import { within } from '../system.ts'
import { drawRecent, move, type Moves, recent, skip, type World } from '../world.ts'
import { invoices } from './invoices.ts'

const EDITS = ['sort', 'add', 'correct', 'remove', 'save', 'redate'] as const
const FATES = ['cancel', 'decline', 'kill', 'reboot', 'loseJournal', 'edit'] as const
/** The totals of such lists are above the limit of every rule, although no row is. */
const ROW_AMOUNT = 0.6 * LIMIT

/** The file of a clerk. */
class Sheet {
  readonly name: string
  orders: Order[] = []
  isSaved = false
  day = 10
  /** The choice that a stop has offered. */
  continued = ''
  readonly #world: World

  constructor(world: World) {
    this.#world = world
    this.name = `sheet-${world.model.unique()}`
  }

  add(payment?: Payment): Order {
    const { model } = this.#world
    const asset = model.money[0] ?? skip()
    const usual = {
      asset,
      from: 'home',
      to: 'rival',
      amount: model.unique(ROW_AMOUNT),
      reference: '2027-03',
    }
    const order = model.order('ann', { payment: payment ?? usual })
    this.orders.unshift(order)
    return order
  }

  edit(edit: (typeof EDITS)[number]): void {
    if (edit === 'sort') this.orders.reverse()
    if (edit === 'save') this.isSaved = true
    if (edit === 'redate') this.day += 1
    if (edit === 'correct' || (edit === 'remove' && this.orders.length > 1)) this.orders.pop()
    if (edit === 'correct' || edit === 'add') this.add()
  }

  get text(): string {
    const lines = this.orders.map(({ payment }) =>
      [
        'rival',
        payment?.amount,
        payment?.asset.name,
        this.isSaved ? 'Mar-27' : '2027-03',
        `2027-03-${this.day}`,
      ].join(),
    )
    return ['Payee,Amount,Currency,Memo,Value Date', ...lines].join('\n')
  }

  get query(): string {
    return `name=${this.name}.csv&batch=${this.name}${this.continued && `&continue=${this.continued}`}`
  }
}

const batchOf = ({ office }: World, id: string): Promise<ListBatch> =>
  office.must(`business/list-batches/${id}`)

/** `undefined` if the file has changed a row that has begun. */
async function upload(
  world: World,
  sheet: Sheet,
  text = sheet.text,
): Promise<ListBatch | undefined> {
  const { office, model } = world
  const check = async () =>
    (await office.ask<ListCheck>('ann', `business/list-checks?${sheet.query}`, text)).body
  let checked = await check()
  if (checked.stop?.reason === 'sameOrNew') {
    sheet.continued = checked.stop.continue!
    checked = await check()
  }
  if (checked.stop?.reason === 'changedPayment') return undefined
  if (checked.totals.some(({ funding }) => funding === 'short')) skip()
  if (!checked.needsApproval) for (const order of sheet.orders) model.support(order, 'ann')
  const path = `business/list-batches?${sheet.query}&wait=0&digest=${checked.digest}`
  const { status, body, text: said } = await office.ask<ListBatch>('ann', path, text)
  if (status >= 300) throw new Violation('access', 'honest staff cannot pay a list', said)
  const due = Number(checked.totals[0]?.dueAmount)
  if (model.rule !== undefined && due > model.rule.limit && !checked.needsApproval)
    world.report('consent', 'a list above the limit needs no second person', said)
  return body
}

async function decide(world: World, sheet: Sheet, { approvalId }: ListBatch, isYes: boolean) {
  if (approvalId === undefined) return
  for (const order of isYes ? sheet.orders : [])
    for (const one of ['ann', 'bo'] as const) world.model.support(order, one)
  await world.office.ask(
    'bo',
    `business/operations/${approvalId}/${isYes ? 'approval' : 'refusal'}`,
    {},
  )
}

async function finish(world: World, sheet: Sheet, batch: ListBatch): Promise<void> {
  await decide(world, sheet, batch, true)
  if (!(await within(60, async () => (await batchOf(world, batch.id)).outcome === 'paid')))
    throw new Violation(
      'progress',
      'a list is not paid',
      JSON.stringify(await batchOf(world, batch.id)),
    )
  for (const order of sheet.orders) order.isReported = true
  // A payment has the form of the month that its row had when it was paid.
  for (const { amount, reference, status } of await listOf<ListRow>(
    world,
    `business/list-batches/${batch.id}/rows`,
  ))
    if (status === 'paid' && reference === 'Mar-27')
      Object.assign(world.model.orderOf(amount)!.payment!, { reference })
}

async function restartMember(
  { home, office }: World,
  meanwhile: () => void = () => {},
): Promise<void> {
  await office.kill()
  await home.stop()
  meanwhile()
  await home.start()
  await office.open()
}

/** What happens to a batch right after its request or its approval. Some of its rows may have begun by then. */
async function meet(world: World, sheet: Sheet, batch: ListBatch, fate: (typeof FATES)[number]) {
  const { home, office } = world
  if (fate === 'edit') return
  await decide(world, sheet, batch, fate !== 'decline' && fate !== 'cancel')
  if (fate === 'cancel')
    await office.ask('ann', `business/list-batches/${batch.id}/cancellation`, {})
  if (fate === 'kill') await ServiceChild.of(home.folder)?.crash()
  if (fate === 'reboot') await restartMember(world)
  if (fate === 'kill' || fate === 'reboot')
    await finish(world, sheet, await batchOf(world, batch.id))
  if (fate === 'loseJournal')
    await restartMember(world, () =>
      rmSync(memberPath(home.folder, 'journal'), { recursive: true }),
    )
}

export const BATCHES: Moves = {
  /** If the edits have changed a row that has begun, the clerk undoes them. */
  editBatch: move({
    weights: { orders: 2, rules: 1, losses: 2 },
    draw: (random) => ({
      fate: random.pick(FATES),
      edits: Array.from({ length: random.below(4) }, () => random.pick(EDITS)),
    }),
    async take(world, { fate, edits }) {
      const sheet = new Sheet(world)
      for (let count = 0; count < 3; count++) sheet.add()
      await meet(world, sheet, (await upload(world, sheet))!, fate)
      const before = [...sheet.orders]
      for (const edit of edits) sheet.edit(edit)
      let batch = await upload(world, sheet)
      if (batch === undefined) {
        sheet.orders = before
        batch = await upload(world, sheet)
      }
      if (batch === undefined) throw new Violation('access', 'a restored list stops', sheet.text)
      await finish(world, sheet, batch)
    },
  }),

  /** A row that only names an invoice is refused. In the column `invoice` it repays, and the same file then pays nothing. */
  repayByList: move({
    needs: ['bill'],
    weights: { orders: 2, losses: 2 },
    draw: (random) => ({ which: drawRecent(random) }),
    async take(world, { which }) {
      const { model, office } = world
      const owed = (await invoices(world, 'open=true')).filter(
        ({ number, debtor, owner }) => debtor.isOwn && !owner.isOwn && model.debts.has(number),
      )
      const { number, invoiceNumber } = recent(owed, which) ?? skip()
      const debt = model.debts.get(number)!
      const sheet = new Sheet(world)
      const textOf = (column: string) =>
        `to,amount,asset,${column}\nrival,${debt.amount},${debt.asset.name},${invoiceNumber}`
      const named = await office.ask<Problem>(
        'ann',
        `business/list-batches?${sheet.query}`,
        textOf('reference'),
      )
      if (named.status !== 400)
        world.report('once', 'a list pays an invoice beside its repayment', named.text)
      sheet.add({ ...debt, from: 'home', to: 'rival' })
      await finish(world, sheet, (await upload(world, sheet, textOf('invoice')))!)
      model.endedInvoices.add(number)
      const again = await upload(world, sheet, textOf('invoice'))
      const [row] = await listOf<ListRow>(world, `business/list-batches/${again?.id}/rows`)
      const isOpen = (await invoices(world, 'open=true')).some((one) => one.number === number)
      if (isOpen || row?.receivable !== number)
        world.report('truth', 'a list does not repay an invoice', JSON.stringify(row))
    },
  }),
}
