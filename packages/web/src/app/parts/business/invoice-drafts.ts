/**
 * The drafts that pay an invoice, and the ways on after an invoice has stopped an order.
 * @module
 */
import type { InvoiceChoice, InvoiceStop, Receivable, Terms } from '@bcos-ts/service/internal'
import type { Draft } from '../../net/orders.ts'
import { differenceOf, isPositive } from '../../state/amounts.ts'
import type { Refusal } from '../../state/causes.ts'
import { isOpenState } from './cause-text.ts'
import type { BusinessText } from './words.ts'

type Invoice = Omit<InvoiceStop, 'reason'>

/** An order that the user can give instead of a stopped one. */
export interface Way {
  readonly text: BusinessText
  readonly draft: Draft
  /** An order that overrides a stop is never the main one. */
  readonly isMain: boolean
}

const CHOICES: Partial<Record<Draft['kind'], readonly InvoiceChoice[]>> = {
  pay: ['keepsInvoiceOpen', 'allowsOverpayment'],
  transfer: ['keepsInvoiceOpen', 'allowsOverpayment'],
  makeOffer: ['allowsOverpayment'],
  repayReceivable: ['paysInFull'],
  confirmReceivable: ['paysInFull'],
}

const memberOf = (name: string): string | undefined => name.split('/')[0]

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

/** A payment for an invoice. The service makes it only to the member that its confirmation has named. */
export function paymentFor(invoice: Invoice, { amount, asset, account, reference }: Terms): Draft {
  const { creditor, invoiceNumber, receivable, state } = invoice
  const owner = (state === 'confirmed' && invoice.owner) || creditor
  const payment = { amount, asset, account, reference, invoiceNumber }
  // Only its creditor and its number identify an invoice.
  const to = memberOf(owner) === memberOf(creditor) ? owner : creditor
  const endsInvoice = asset === invoice.asset && isWhole(invoice, payment)
  const owed = { owedAmount: invoice.amount, owedAsset: invoice.asset }
  return {
    kind: 'pay',
    path: 'payments',
    body: { ...payment, to, owner },
    terms: { ...payment, ...owed, to: owner, creditor, receivable, endsInvoice },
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
  if (reason === 'reference') return { text: 'payForInvoice', draft: paymentFor(stop, terms) }
  if (reason === 'ownerChanged') return { text: 'payOwner', draft: paymentFor(stop, terms) }
  return reason === 'overpaid' && isPositive(amount) && !isPositive(stop.mentionedAmount)
    ? { text: 'payOpenAmount', draft: paymentFor(stop, { ...terms, amount }) }
    : undefined
}

/** Each way is a new order, with a confirmation of its own. */
export function waysOn(order: Draft, { message, invoice: stop }: Refusal): readonly Way[] {
  const { kind, path, decision } = order
  if (decision !== undefined) return []
  // The service then pays only the receiver that the confirmation shows.
  const isForInvoice = kind === 'pay' && order.terms.invoiceNumber !== undefined
  const body = isForInvoice ? { ...order.body, owner: order.terms.to } : order.body
  const terms = stop?.reason === 'ended' ? { ...order.terms, endsInvoice: false } : order.terms
  const insisting = (text: BusinessText, choice: Terms): Way => ({
    text: kind === 'confirmReceivable' ? 'insist_confirm' : text,
    draft: { kind, path, body: { ...body, ...choice }, terms: { ...terms, ...choice } },
    isMain: false,
  })
  const [, lostUpTo] = /^this may be a copy .*"--lost-up-to (\d+)"/.exec(message) ?? []
  if (lostUpTo !== undefined) return [insisting('insist_confirm', { lostUpTo: Number(lostUpTo) })]
  if (stop === undefined) return []
  const main = mainWayOf(order, stop)
  const choice = CHOICES[kind]?.find((one) => one === stop.choice)
  return [
    ...(main === undefined ? [] : [{ ...main, isMain: true }]),
    ...(choice === undefined ? [] : [insisting(`insist_${choice}`, { [choice]: true })]),
  ]
}
