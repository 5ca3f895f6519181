/**
 * The drafts that pay an invoice, and the orders that the user can give instead when the service has refused one because of an invoice.
 * @module
 */
import type {
  InvoiceChoice,
  InvoiceReason,
  InvoiceStop,
  Receivable,
  Terms,
} from '@bcos-ts/service/internal'
import type { Draft } from '../../net/orders.ts'
import { memberOf } from '../../net/server.ts'
import { differenceOf, isPositive } from '../../state/amounts.ts'
import type { Refusal } from '../../state/causes.ts'
import { isOpenState } from './cause-text.ts'
import type { BusinessText } from './words.ts'

type Invoice = Omit<InvoiceStop, 'reason'>

/** An order that the user can give instead of a stopped one. */
export interface Way {
  readonly text: BusinessText
  readonly draft: Draft
  /** Whether this way is the main choice. An order that overrides a stop never is. */
  readonly isMain: boolean
}

/** Whether the request of this kind of order has a choice. A payment and a transfer have all choices but `paysInFull`. */
function hasChoice(kind: Draft['kind'], choice: InvoiceChoice): boolean {
  if (choice === 'paysInFull') return kind === 'repayReceivable' || kind === 'confirmReceivable'
  if (kind === 'makeOffer') return choice === 'allowsOverpayment'
  return kind === 'pay' || kind === 'transfer'
}

/** The refusals that have no facts of an invoice, with the button and the choice that overrule each. */
const OVERRULED: Partial<
  Record<InvoiceReason, (values: Refusal['values']) => [BusinessText, Terms]>
> = {
  possibleCopy: (values) => ['insist_confirm', { lostUpTo: Number(values?.['lostUpTo']) }],
  priceAboveInvoice: () => ['insist_offer', { allowsOverpayment: true }],
  restOfOpenInvoice: () => ['insist_confirm', { paysInFull: true }],
  partlyPaidSale: () => ['insist_sale', { paysInFull: true }],
  unreadPayments: () => ['insist_sale', { paysInFull: true }],
}

export const isWhole = (invoice: Pick<Terms, 'amount'>, { amount = '0' }: Terms): boolean =>
  !isPositive(differenceOf(amount, invoice.amount ?? '0').replace('-', ''))

/** The repayment of an invoice with terms. */
export function repaymentOf(
  { number, amount, asset, invoiceNumber, dueDate, documentName: name }: Receivable,
  others: Pick<Terms, 'account' | 'reference' | 'paysInFull'>,
): Draft {
  const body = { receivable: number, amount, asset, ...others }
  const terms = { ...body, invoiceNumber, dueDate, name }
  return { kind: 'repayReceivable', path: 'repayments', body, terms }
}

/** A payment for an invoice, which only its creditor and its number identify. */
export function paymentFor(invoice: Invoice, { amount, asset, account, reference }: Terms): Draft {
  const { creditor, invoiceNumber, receivable, state } = invoice
  const to = (state === 'confirmed' && invoice.owner) || creditor
  const payment = { amount, asset, account, reference, invoiceNumber }
  const endsInvoice = asset === invoice.asset && isWhole(invoice, payment)
  const owed = { owedAmount: invoice.amount, owedAsset: invoice.asset }
  return {
    kind: 'pay',
    path: 'payments',
    body: { ...payment, to: endsInvoice ? creditor : to },
    terms: { ...payment, ...owed, to, creditor, receivable, endsInvoice },
  }
}

function mainWayOf({ kind, terms }: Draft, stop: InvoiceStop): Omit<Way, 'isMain'> | undefined {
  const { reason, state, receivable, openAmount: amount } = stop
  if (kind === 'confirmReceivable' && reason === 'paidBefore') {
    const { account, to, name, invoiceNumber } = terms
    const body = { receivable, account }
    const rejection = { body, terms: { ...body, to, name, invoiceNumber } }
    return { text: 'reject', draft: { kind: 'rejectReceivable', path: 'rejections', ...rejection } }
  }
  if (kind !== 'pay' || !isOpenState(state)) return undefined
  const isPayable = state === 'unconfirmed' || isWhole(stop, terms)
  if (reason === 'reference' && isPayable)
    return { text: 'payForInvoice', draft: paymentFor(stop, terms) }
  return reason === 'overpaid' && isPositive(amount) && !isPositive(stop.mentionedAmount)
    ? { text: 'payOpenAmount', draft: paymentFor(stop, { ...terms, amount }) }
    : undefined
}

/**
 * The alternatives that the user is offered when the service has refused an order because of an invoice. Each is a new order, with a
 * confirmation of its own.
 */
export function waysOn(order: Draft, { reason, values, invoice: stop }: Refusal): readonly Way[] {
  const { kind, path, body, decision } = order
  if (decision !== undefined) return []
  // If the invoice has ended, a payment for it no longer ends it, and goes to the receiver that the request names.
  const ended = { endsInvoice: false, to: memberOf(body, 'to') || order.terms.to }
  const terms = stop?.reason === 'ended' ? { ...order.terms, ...ended } : order.terms
  const insisting = (text: BusinessText, choice: Terms): Way => ({
    text: kind === 'confirmReceivable' ? 'insist_confirm' : text,
    draft: { kind, path, body: { ...body, ...choice }, terms: { ...terms, ...choice } },
    isMain: false,
  })
  const [, overrule] = Object.entries(OVERRULED).find(([one]) => one === reason) ?? []
  if (overrule !== undefined) return [insisting(...overrule(values))]
  if (stop === undefined) return []
  const main = mainWayOf(order, stop)
  const choice = stop.choice && hasChoice(kind, stop.choice) ? stop.choice : undefined
  return [
    ...(main === undefined ? [] : [{ ...main, isMain: true }]),
    ...(choice === undefined ? [] : [insisting(`insist_${choice}`, { [choice]: true })]),
  ]
}
