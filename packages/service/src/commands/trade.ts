/**
 * The commands for invoices, and for the offers that buy their receivables.
 * @module
 */
import { askYesNo, EXIT_FAILURE, isTty, UsageError } from '@bcos-ts/shell'
import type { Offer, Receivable } from '../api/types.ts'
import { moneyText } from '../business/amounts.ts'
import { partyText } from '../business/parties.ts'
import { fail } from '../errors.ts'
import {
  counted,
  type Desk,
  partyName,
  readPages,
  safe,
  sayIssuers,
  showList,
  signerOf,
  timeText,
} from './desk.ts'
import { prepareDocument, saveDocument, sentText } from './documents.ts'
import { moneyIn, moneyOf, type TypedMoney } from './money.ts'
import { perform } from './perform.ts'

const receivableOf = ({ client, group }: Desk, receivable: number): Promise<Receivable> =>
  client.call('getReceivable', { group, receivable })

export async function sendInvoice(
  desk: Desk,
  file: string,
  typedDebtor: string,
  others: readonly string[],
): Promise<number> {
  const debtor = partyName(typedDebtor)
  const document = await prepareDocument(desk, file, [debtor.split('/')[0] ?? '', ...others])
  return perform(desk, ['sendInvoice', document.request, debtor], async (step) => {
    const sent = await document.send(step)
    const request = { document: sent.result?.document ?? '', debtor, ...signerOf(desk) }
    const { result, terms } = await step('createReceivable', request)
    return `${sentText(sent)} as invoice ${result?.receivable}, which ${terms.debtor} can now confirm.`
  })
}

export async function printInvoices(desk: Desk, limit: number): Promise<void> {
  const { client, group } = desk
  const page = await readPages(limit, (paging) =>
    client.call('listReceivables', { group, ...paging }),
  )
  showList(desk, page, {
    head: ['invoice', 'document', 'creditor', 'debtor', 'confirmed', 'owner'],
    empty: 'The group has no invoice yet.',
    cellsOf: ({ number, documentName = '', creditor, debtor, isConfirmed, owner }) => [
      String(number),
      documentName,
      partyText(creditor),
      partyText(debtor),
      isConfirmed ? 'yes' : 'no',
      partyText(owner),
    ],
  })
}

export async function saveInvoice(desk: Desk, number: number, target?: string): Promise<void> {
  return saveDocument(desk, (await receivableOf(desk, number)).document, target)
}

/** A person at a terminal is asked first, because a mistyped number would confirm another debt. */
export async function confirmInvoice(
  desk: Desk,
  receivable: number,
  isAgreed: boolean,
): Promise<number> {
  const { terminal } = desk
  const { creditor, documentName, isConfirmed } = await receivableOf(desk, receivable)
  const debt = (name: string | undefined): string =>
    `the debt to ${creditor.name} for invoice ${receivable}${name === undefined ? '' : `, "${name}"`}`
  const isAsked = !isAgreed && !isConfirmed && isTty(terminal.input)
  if (isAsked && !(await askYesNo(terminal, safe(`Confirm ${debt(documentName)}?`)))) {
    terminal.say('Nothing is confirmed.')
    return EXIT_FAILURE
  }
  const request = { receivable, ...signerOf(desk) }
  return perform(desk, ['confirmReceivable', request], async (step) => {
    const { terms } = await step('confirmReceivable', request)
    return `Confirmed ${debt(terms.name ?? documentName)}.`
  })
}

export async function makeOffer(
  desk: Desk,
  receivable: number,
  given: TypedMoney & { readonly minutes: number },
): Promise<number> {
  const { minutes } = given
  const request = { receivable, ...(await moneyOf(desk, given)), minutes, ...signerOf(desk) }
  return perform(desk, ['makeOffer', request], async (step) => {
    const done = await step('makeOffer', request)
    const { to, debtor } = done.terms
    return `Offered ${moneyIn(done)} to ${to} for invoice ${receivable}, which ${debtor} owes. The money is locked for ${counted(minutes, 'minute')}.`
  })
}

export async function acceptOffer(
  desk: Desk,
  receivable: number,
  given: TypedMoney & { readonly buyer?: string | undefined },
): Promise<number> {
  const buyer = given.buyer === undefined ? undefined : partyName(given.buyer)
  const request = { receivable, ...(await moneyOf(desk, given)), buyer, ...signerOf(desk) }
  return perform(desk, ['acceptOffer', request], async (step) => {
    const done = await step('acceptOffer', request)
    // The sale has happened, so the name of its buyer is not worth a failure.
    const sold = await receivableOf(desk, receivable).catch(() => undefined)
    const to = sold === undefined || sold.owner.isOwn ? '' : ` to ${sold.owner.name}`
    return `Sold invoice ${receivable}${to} for ${moneyIn(done)}.`
  })
}

export async function printOffers(desk: Desk): Promise<void> {
  const page = await desk.client.call('listOffers', { group: desk.group })
  showList(desk, page, {
    head: ['invoice', 'from', 'to', 'price', 'state', 'until'],
    empty: 'This member has no open offer.',
    cellsOf: ({ receivable, delivery, from, to, amount, asset, state, expiresAt }) => [
      receivable === undefined ? `none, but ${delivery}` : String(receivable.number),
      partyText(from),
      partyText(to),
      moneyText(amount, asset),
      state,
      timeText(expiresAt),
    ],
  })
  sayIssuers(desk, page.items)
}

async function offersOf({ client, group }: Desk, number?: number): Promise<readonly Offer[]> {
  const { items } = await client.call('listOffers', { group })
  return items.filter(({ receivable }) => number === undefined || receivable?.number === number)
}

/** Ends the offers of one buyer for an invoice. */
export async function declineOffer(desk: Desk, number: number, buyer?: string): Promise<number> {
  const offers = (await offersOf(desk, number)).filter(
    ({ from, to }) =>
      to.isOwn && (buyer === undefined || partyName(from.name) === partyName(buyer)),
  )
  const buyers = [...new Set(offers.map(({ from }) => from.name))]
  if (buyers.length === 0)
    fail('SERVICE_NOT_FOUND', `this member has received no such open offer for invoice ${number}`)
  if (buyers.length > 1) throw new UsageError('--buyer', safe(`name one of ${buyers.join(', ')}`))
  return endOffers(desk, offers, 'Declined', 'to')
}

/** Frees the money of the own offers that have expired. */
export async function releaseOffers(desk: Desk, number?: number): Promise<number> {
  const own = (await offersOf(desk, number)).filter(({ from }) => from.isOwn)
  const offers = own.filter(({ state }) => state !== 'open')
  if (offers.length > 0) return endOffers(desk, offers, 'Released', 'from')
  const [open] = own
  return open === undefined
    ? fail('SERVICE_NOT_FOUND', 'no such offer of this member locks money')
    : fail(
        'SERVICE_REFUSED',
        safe(`until ${timeText(open.expiresAt)}, only ${open.to.name} can end the offer`),
      )
}

function endOffers(
  desk: Desk,
  offers: readonly Offer[],
  verb: string,
  signer: 'from' | 'to',
): Promise<number> {
  const requests = offers.map((offer) => ({
    offer: offer.id,
    account: desk.account ?? offer[signer].name.split('/')[1],
  }))
  return perform(desk, ['releaseOffer', requests], async (step) => {
    for (const request of requests) await step('releaseOffer', request)
    const returns = offers.map(
      ({ amount, asset, from }) => `${moneyText(amount, asset)} to ${from.name}`,
    )
    return `${verb} ${counted(offers.length, 'offer')}, and returned ${returns.join(', ')}.`
  })
}
