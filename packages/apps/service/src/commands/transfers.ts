/**
 * The commands that link an asset to another group, pay a receiver in that group, and show the state of such a
 * transfer.
 * @module
 */
import { sleep } from '@bcos-ts/common/internal'
import { EXIT_FAILURE, EXIT_OK, UsageError } from '@bcos-ts/shell/internal/client'
import type { Transfer } from '../api/types.ts'
import { moneyText } from '../chain/amounts.ts'
import { findGroup } from '../chain/group-names.ts'
import { partyText } from '../chain/party-text.ts'
import { REASONS, transferText } from '../chain/transfer-texts.ts'
import { refuse } from '../errors.ts'
import { LINK_ACCOUNT } from '../host.ts'
import { partyName, safe } from '../text.ts'
import {
  type MemberContext,
  readPages,
  sayIssuers,
  show,
  showList,
  timeText,
} from './member-context.ts'
import { moneyOf, type TypedMoney } from './money.ts'
import { paymentOf, type TypedPayment } from './pay.ts'
import { type Conclusion, EXIT_UNFINISHED, isOutage, perform } from './perform.ts'

const POLL_SECONDS = 2
const ID = /^0x[0-9a-f]{64}$/

interface TypedLink extends Omit<TypedMoney, 'amount'> {
  readonly toGroup: string
  readonly limit: string
  readonly corrected?: boolean | undefined
  readonly issue?: string | undefined
}

/** Looks up the command's group, and the other group if this member is in it. */
async function groupsOf(context: MemberContext, other: string) {
  const { groups, name } = await context.client.call('getMember', {})
  const here =
    findGroup(groups, context.group) ??
    refuse('notFoundForOperator', { message: 'the group has ended' })
  return { member: name, here, there: findGroup(groups, other) }
}

/**
 * The issuer's command that links an asset between two groups, so that holders can transfer it in both directions. That
 * takes one operation in each group, and each group's approval rule applies to its own operation.
 */
export async function linkAsset(context: MemberContext, given: TypedLink): Promise<number> {
  const { member, here, there } = await groupsOf(context, given.toGroup)
  if (there === undefined || there === here)
    throw new UsageError('--to-group', `name another group of this member than ${safe(here.name)}`)
  const { amount: limit, asset } = await moneyOf(context, { ...given, amount: given.limit })
  const { issue } = given
  const link = { limit, ...(given.corrected === true && { isCorrected: true }) }
  const issued = issue && (await moneyOf(context, { ...given, amount: issue })).amount
  const to = `${member}/${LINK_ACCOUNT}`
  return perform(context, ['linkAsset', asset, there.number, limit, issued], async (step) => {
    const { terms } = await step('linkAsset', { asset, toGroup: String(there.number), ...link })
    const otherAsset = terms.transfer?.otherAsset ?? ''
    const inOther = { group: String(there.number) }
    await step('linkAsset', { asset: otherAsset, toGroup: context.group, ...link }, inOther)
    const linked = `Linked ${terms.asset} in ${here.name} and ${there.name}, for up to ${moneyText(terms.limit, terms.asset)} a day in each direction.`
    if (!issued)
      return `${linked} Transfers are paid from the account ${to}, and returned while that has too little.`
    const done = await step('issue', { asset, amount: issued, to })
    await step('issue', { asset: otherAsset, amount: issued, to }, inOther)
    return `${linked} Issued ${moneyText(done.terms.amount, terms.asset)} to ${to} in each group.`
  })
}

async function isLinked(
  { client, group }: MemberContext,
  assetId: string,
  toGroup: string,
): Promise<boolean> {
  const { name } = await client.call('getAsset', { group, asset: assetId })
  const { items } = await client.call('listLinks', { group })
  return items.some((one) => one.isOpen && one.asset === name && one.toGroup === toGroup)
}

/**
 * The issuer's command that ends transfers of an asset to another group. It closes the link in this group, and also the
 * link for the opposite direction if this member may still write in the other group.
 */
export async function unlinkAsset(
  context: MemberContext,
  typed: string,
  toGroup: string,
): Promise<number> {
  const { client, group } = context
  const { here, there } = await groupsOf(context, toGroup)
  const { assetId: asset = '' } = await client.call('getAsset', { group, asset: typed })
  return perform(context, ['unlinkAsset', asset, there?.number ?? toGroup], async (step) => {
    const other = String(there?.number ?? toGroup)
    const { terms } = await step('linkAsset', { asset, toGroup: other, limit: '0' })
    const otherAsset = terms.transfer?.otherAsset ?? ''
    if (
      there?.mayWrite === true &&
      (await isLinked({ ...context, group: other }, otherAsset, here.name))
    )
      await step('linkAsset', { asset: otherAsset, toGroup: group, limit: '0' }, { group: other })
    return `Closed the link of ${terms.asset} between ${here.name} and ${terms.toGroup}. Transfers that have not begun there are returned.`
  })
}

export async function printLinks(context: MemberContext): Promise<void> {
  showList(context, await context.client.call('listLinks', { group: context.group }), {
    head: ['asset', 'issuer', 'to group', 'limit of a day'],
    empty: 'No asset of this group is linked. Its issuer does that with: bcos-ts asset link',
    cellsOf: ({ asset, issuer, toGroup, limit, isOpen }) => [
      asset,
      partyText(issuer),
      toGroup,
      isOpen ? moneyText(limit, asset) : 'closed',
    ],
  })
}

/**
 * Polls a transfer between groups until it is delivered or refunded, or the time of `--wait` is over. If the service is
 * unavailable, the first request throws, while later ones are retried.
 */
async function awaitEnd(context: MemberContext, id: string): Promise<Transfer> {
  const { client, group, clock, timers, terminal, waitSeconds } = context
  const endMs = clock.nowMs() + 1000 * waitSeconds
  const read = () =>
    client.call('getTransfer', { group, id, wait: Math.min(POLL_SECONDS, waitSeconds) })
  let transfer = await read()
  let shown = ''
  while (transfer.state === 'waiting' && clock.nowMs() < endMs) {
    const last = transfer
    const line = safe(`${transferText(last)} …`)
    if (line !== shown) terminal.status(line)
    shown = line
    transfer = await read().catch(async (error: unknown) => {
      if (!isOutage(error)) throw error
      await sleep(timers, 1000 * POLL_SECONDS)
      return last
    })
  }
  return transfer
}

function conclusionOf(transfer: Transfer): Conclusion {
  const { id, state } = transfer
  const text = `${transferText(transfer)}.`
  if (state !== 'waiting')
    return { sentence: text, exitCode: state === 'delivered' ? EXIT_OK : EXIT_FAILURE, transfer }
  const sentence = `${text} The transfer ends as delivered or returned, so do not pay it in another way. Its id is ${id}.`
  return { sentence, exitCode: EXIT_UNFINISHED, transfer }
}

export async function payAcross(
  context: MemberContext,
  given: TypedPayment & { readonly toGroup: string },
): Promise<number> {
  const { there } = await groupsOf(context, given.toGroup)
  const request = {
    to: partyName(given.to),
    toGroup: partyName(there?.name ?? given.toGroup),
    ...(await paymentOf(context, given)),
  }
  return perform(context, ['transfer', request], async (step) => {
    const { transaction = '' } = await step('transfer', request)
    return conclusionOf(await awaitEnd(context, transaction))
  })
}

function idOf(name: string, typed: string): string {
  const id = typed.trim().toLowerCase()
  if (!ID.test(id)) throw new UsageError(name, 'it is 0x and 64 hexadecimal digits')
  return id
}

export async function printTransfer(context: MemberContext, typed: string): Promise<number> {
  const transfer = await awaitEnd(context, idOf('id', typed))
  const { sentence, exitCode } = conclusionOf(transfer)
  const { payment, isVerified } = transfer
  const source = isVerified === true ? 'This member has read' : 'The issuer reports'
  show(
    context,
    payment === undefined ? sentence : `${sentence} ${source} the payment ${payment}.`,
    transfer,
  )
  for (const gap of context.isJson ? [] : (transfer.gaps ?? []))
    context.terminal.say(`warning: ${safe(gap)}`)
  return exitCode
}

export async function printTransfers(
  context: MemberContext,
  all: boolean,
  limit: number,
): Promise<void> {
  const { client, group } = context
  const page = await readPages(limit, (paging) =>
    client.call('listTransfers', { group, all, ...paging }),
  )
  showList(context, page, {
    head: ['time', 'from', 'to', 'amount', 'state', 'reference'],
    empty: `${all ? 'The group' : 'This member'} has no transfer between groups yet.`,
    cellsOf: ({ state, reason, ...one }) => [
      timeText(one.time),
      `${one.from} in ${one.fromGroup}`,
      `${one.to ?? '?'} in ${one.toGroup}`,
      moneyText(one.amount, one.asset),
      reason === undefined ? state : `${state}: ${REASONS[reason]}`,
      one.reference ?? '',
    ],
  })
  for (const one of context.isJson ? [] : page.items.filter(({ state }) => state === 'waiting'))
    context.terminal.say(safe(`${one.id}: ${transferText(one)}.`))
  sayIssuers(context, page.items)
}

/**
 * The issuer's command that ends a stuck transfer between groups by hand. With `deliveredBy`, it reports that this
 * transaction has paid the receiver. With `deliversAgain`, it repeats a lost delivery. Otherwise it refunds the payer.
 */
export function endTransfer(
  context: MemberContext,
  typed: string,
  deliveredBy: string | undefined,
  deliversAgain?: true,
): Promise<number> {
  const transfer = idOf('id', typed)
  const request = {
    transfer,
    deliveredBy: deliveredBy && idOf('--delivered-by', deliveredBy),
    deliversAgain,
  }
  return perform(context, ['endTransfer', request], async (step) => {
    const { text, terms } = await step('endTransfer', request, { isRetry: true })
    if (terms.transfer?.role !== undefined) return `${text}: done.`
    const end = await awaitEnd(context, transfer)
    const isAsChosen = end.state === (deliversAgain ? 'delivered' : 'returned')
    return { ...conclusionOf(end), ...(isAsChosen && { exitCode: EXIT_OK }) }
  })
}
