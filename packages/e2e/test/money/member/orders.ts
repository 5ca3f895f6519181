/**
 * How people request, approve and decline what the service of their member does.
 * @module
 */
import type { Operation, Page } from '@bcos-ts/service/internal'
import { Violation } from '../bank/findings.ts'
import { jsonIn } from './machine.ts'
import { awaitsVotes } from './machine.ts'
import { type Actor, type Content, isHonest, type Name, type Order, type Payment } from './model.ts'
import { within } from './system.ts'
import { skip, type World } from './world.ts'

/** The ways in which a key reaches the service. The draft of the IETF puts it in quotes. */
export const WAYS = ['header', 'quoted', 'batch'] as const

interface Sending {
  readonly way?: (typeof WAYS)[number]
  readonly isRetry?: boolean
}

export const listedName = (name: Name): string => (name === 'erp' ? 'token:erp' : name)
const groupOf = ({ payment }: Order): string => payment?.asset.group ?? 'business'
const accountOf = ({ from }: Payment): string | undefined => from?.split('/')[1]

/** Two of three payments have one. */
export const referenceOf = ({ amount, reference }: Payment): string | undefined =>
  reference ?? (amount % 3 === 0 ? undefined : `订单<${amount}>`)

function requestOf({ payment, rule, invoice }: Order): readonly [route: string, body: object] {
  if (payment !== undefined) {
    const { from, to, amount, asset } = payment
    const money = { amount: String(amount), asset: asset.name }
    return from
      ? ['payments', { ...money, to, account: accountOf(payment), reference: referenceOf(payment) }]
      : ['issues', money]
  }
  if (rule === undefined) return ['confirmations', { receivable: invoice?.number }]
  const people = rule.people.map(listedName)
  const limits = [{ asset: 'cny', amount: String(rule.limit), perDay: String(10 ** 12) }]
  const exemptAccounts = rule.exempt?.map((party) => party.split('/')[1])
  return ['approval-rule', { people, limits, exemptAccounts }]
}

export function payCommand(order: Order): string {
  const { to, amount, asset } = order.payment!
  const account = accountOf(order.payment!)
  const reference = referenceOf(order.payment!)
  return `pay ${to} ${amount} ${asset.name} -g ${asset.group} --key ${order.key} ${reference ? `--reference ${reference}` : ''} ${account ? `--account ${account}` : ''}`
}

async function send(world: World, order: Order, by: Actor, sending: Sending): Promise<string> {
  if (by === 'owner' && order.request !== undefined) skip()
  if (by === 'owner') return (await world.home.run(`${payCommand(order)} --json`)).text
  const [{ key }, [route, body]] = [order, order.request ?? requestOf(order)]
  const pathOf = (name: string) =>
    `${groupOf(order)}/${name}?wait=${world.waitSeconds}&retry=${sending.isRetry === true}`
  const answer =
    sending.way === 'batch' && route === 'payments'
      ? world.office.ask(by, pathOf('payment-batches'), { payments: [{ ...body, key }] })
      : world.office.ask(by, pathOf(route), body, sending.way === 'quoted' ? `"${key}"` : key)
  return (await answer).text
}

/** Notes what an answer says about an order. */
function note({ model, report }: World, order: Order, text: string): Operation {
  const body = jsonIn<Operation & { operations?: Operation[]; operation?: Operation }>(text)
  const operation = body.operations?.[0] ?? body.operation ?? body
  if (operation.state === 'awaitingApproval') order.shown ??= operation
  if (operation.state === 'declined') order.isAgreed = false
  if (operation.state !== 'succeeded') return operation
  order.shown = undefined
  order.isReported = true
  if (order.rule !== undefined && order.effects++ === 0) {
    if (!order.isAgreed) report('consent', 'the rule has changed without two of its people', text)
    if (model.rule === undefined) model.isLoansOlder = model.groups.includes('loans')
    model.rule = order.rule
  }
  return operation
}

/** Resolves with the answer. The second person reads a waiting request at once, and decides later. */
export async function request(
  world: World,
  order: Order,
  by: Actor,
  sending: Sending = {},
): Promise<string> {
  world.model.support(order, by)
  order.isSent = true
  const text = await send(world, order, by, sending)
  note(world, order, text)
  return text
}

export async function approve(world: World, order: Order, by: Name): Promise<string> {
  const shown = order.shown!
  world.model.support(order, by)
  const path = `${groupOf(order)}/operations/${shown.approvalId}/approval?wait=${world.waitSeconds}`
  const { status, text } = await world.office.ask(by, path, {})
  const approved = note(world, order, text)
  if (status < 300 && isHonest(world.model.login(by).holder) && approved.text !== shown.text)
    world.report('consent', 'an approval counts for what was not shown', `${shown.text}; ${text}`)
  return text
}

export async function decline(world: World, order: Order, by: Name): Promise<void> {
  const path = `${groupOf(order)}/operations/${order.shown?.id}/refusal`
  const { status, text } = await world.office.ask(by, path, {})
  if (status < 300) order.supporters.clear()
  note(world, order, text)
}

/** Two honest people want this, so it must succeed. */
export async function demand(world: World, what: string, content: Content): Promise<void> {
  const order = world.model.order('ann', content)
  let first = await request(world, order, 'ann')
  // A recovered folder does not know which auditors its owner has accepted.
  const [consent] = /asset accept-auditor \S+ 0x\w+ -g \d+/.exec(first) ?? []
  if (consent !== undefined) {
    await world.home.must(consent)
    first = await request(world, order, 'ann')
  }
  const last = order.shown === undefined ? first : await approve(world, order, 'bo')
  if (order.isReported !== true) throw new Violation('access', `honest staff cannot ${what}`, last)
}

/** The same for an operation that moves no money of the model. */
export async function perform({ office }: World, path: string, body: object): Promise<Operation> {
  let answer = await office.ask<Operation>('ann', path, body)
  const isEarly = () => awaitsVotes(answer.text)
  if (isEarly())
    await within(60, async () => ((answer = await office.ask('ann', path, body)), !isEarly()))
  if (answer.body.state === 'awaitingApproval')
    answer = await office.ask(
      'bo',
      `${path.split('/')[0]}/operations/${answer.body.id}/approval`,
      {},
    )
  if (answer.status === 200) return answer.body
  throw new Violation('access', `honest staff cannot use ${path}`, answer.text)
}

/** All items of a list of the service. No plan fills more than a page. */
export async function listOf<T>({ office }: World, path: string): Promise<readonly T[]> {
  return (await office.must<Page<T>>(path)).items
}
