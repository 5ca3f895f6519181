/**
 * The commands for the offers that buy receivables.
 * @module
 */
import { UsageError } from '@bcos-ts/shell/internal/client'
import type { Offer } from '../api/types.ts'
import { moneyText } from '../chain/amounts.ts'
import { partyText } from '../chain/party-text.ts'
import { refuse } from '../errors.ts'
import { owedText } from '../invoices/terms-text.ts'
import { counted, partyName, safe } from '../text.ts'
import { receivableOf } from './invoices.ts'
import { type MemberContext, sayIssuers, showList, signerOf, timeText } from './member-context.ts'
import { moneyIn, moneyOf, type TypedMoney } from './money.ts'
import { perform } from './perform.ts'

export async function makeOffer(
  context: MemberContext,
  receivable: number,
  given: TypedMoney & { readonly minutes: number; readonly overpay?: boolean },
): Promise<number> {
  const { minutes } = given
  const request = {
    receivable,
    ...(await moneyOf(context, given)),
    minutes,
    ...signerOf(context),
    ...(given.overpay === true && { allowsOverpayment: true }),
  }
  return perform(context, ['makeOffer', request], async (step) => {
    const done = await step('makeOffer', request)
    const { to, debtor } = done.terms
    return `Offered ${moneyIn(done)} to ${to} for invoice ${receivable}, which ${debtor} owes${owedText(done.terms)}. The money is locked for ${counted(minutes, 'minute')}.`
  })
}

export async function acceptOffer(
  context: MemberContext,
  receivable: number,
  given: TypedMoney & { readonly buyer?: string | undefined; readonly inFull?: boolean },
): Promise<number> {
  const buyer = given.buyer === undefined ? undefined : partyName(given.buyer)
  const request = {
    receivable,
    ...(await moneyOf(context, given)),
    buyer,
    ...signerOf(context),
    ...(given.inFull === true && { paysInFull: true }),
  }
  return perform(context, ['acceptOffer', request], async (step) => {
    const done = await step('acceptOffer', request)
    // The sale has succeeded, so failing to read the name of its buyer must not fail the command.
    const sold = await receivableOf(context, receivable).catch(() => undefined)
    if (sold?.state === 'repaid' && sold.owner.isOwn)
      return `Accepted ${moneyIn(done)} as the repayment of invoice ${receivable}${owedText(done.terms)}.`
    const to = sold === undefined || sold.owner.isOwn ? '' : ` to ${sold.owner.name}`
    return `Sold invoice ${receivable}${to} for ${moneyIn(done)}.`
  })
}

export async function printOffers(context: MemberContext): Promise<void> {
  const page = await context.client.call('listOffers', { group: context.group })
  showList(context, page, {
    head: ['invoice', 'from', 'to', 'price', 'owed', 'state', 'until'],
    empty: 'This member has no open offer.',
    cellsOf: ({ receivable, isRepayment, delivery, from, to, amount, asset, state, expiresAt }) => [
      receivable === undefined
        ? `none, but ${delivery}`
        : `${receivable.number}${isRepayment ? ' (repayment)' : ''}`,
      partyText(from),
      partyText(to),
      moneyText(amount, asset),
      receivable?.amount === undefined ? '' : moneyText(receivable.amount, receivable.asset),
      state,
      timeText(expiresAt),
    ],
  })
  sayIssuers(context, page.items)
}

async function offersOf(
  { client, group }: MemberContext,
  number?: number,
): Promise<readonly Offer[]> {
  const { items } = await client.call('listOffers', { group })
  return items.filter(({ receivable }) => number === undefined || receivable?.number === number)
}

/** Declines the offers that one buyer has made for an invoice of this member, which frees the buyer's money. */
export async function declineOffer(
  context: MemberContext,
  number: number,
  buyer?: string,
): Promise<number> {
  const offers = (await offersOf(context, number)).filter(
    ({ from, to }) =>
      to.isOwn && (buyer === undefined || partyName(from.name) === partyName(buyer)),
  )
  const buyers = [...new Set(offers.map(({ from }) => from.name))]
  if (buyers.length === 0) refuse('noSuchOffer', { receivable: number })
  if (buyers.length > 1) throw new UsageError('--buyer', safe(`name one of ${buyers.join(', ')}`))
  return endOffers(context, offers, 'Declined', 'to')
}

/** Frees the money of this member's offers that have expired. */
export async function releaseOffers(context: MemberContext, number?: number): Promise<number> {
  const own = (await offersOf(context, number)).filter(({ from }) => from.isOwn)
  const offers = own.filter(({ state }) => state !== 'open')
  if (offers.length > 0) return endOffers(context, offers, 'Released', 'from')
  const [open] = own
  return open === undefined
    ? refuse('noLockingOffer')
    : refuse('offerBinds', { time: timeText(open.expiresAt), name: safe(open.to.name) })
}

function endOffers(
  context: MemberContext,
  offers: readonly Offer[],
  verb: string,
  signer: 'from' | 'to',
): Promise<number> {
  const requests = offers.map((offer) => ({
    offer: offer.id,
    account: context.account ?? offer[signer].name.split('/')[1],
  }))
  return perform(context, ['releaseOffer', requests], async (step) => {
    for (const request of requests) await step('releaseOffer', request)
    const returns = offers.map(
      ({ amount, asset, from }) => `${moneyText(amount, asset)} to ${from.name}`,
    )
    return `${verb} ${counted(offers.length, 'offer')}, and returned ${returns.join(', ')}.`
  })
}
