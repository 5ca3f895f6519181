/**
 * Builds the refusals of the invoice checks in `check.ts`. Each has an English message, and structured facts from which a web page
 * builds a message in its own language.
 * @module
 */
import type { InvoiceChoice, InvoiceStop, InvoiceStopReason } from '../api/types.ts'
import type { InvoicePayment } from '../chain/action.ts'
import { moneyText } from '../chain/amounts.ts'
import { hiddenNameIn } from '../chain/asset-claims.ts'
import type { Debt } from '../chain/group-memory.ts'
import { ServiceError } from '../errors.ts'
import { isListRow } from '../store/list-rows.ts'
import { type InvoiceRecord, sumsOf } from './record.ts'
import { unitsFor } from './sums.ts'
import { NEW_INVOICES, restAdvice, termsText } from './terms-text.ts'

const PAYMENTS_SHOWN = 3

const OPTIONS: Readonly<Record<InvoiceChoice, string>> = {
  keepsInvoiceOpen: '--keep-invoice-open',
  allowsOverpayment: '--overpay',
  paysInFull: '--in-full',
}

/** Returns the end of an error message, which tells the user the option that overrides the refusal. */
const choiceText = (choice: InvoiceChoice): string =>
  `add ${OPTIONS[choice]} (${choice} in the API)`

/**
 * Refuses an operation because of an invoice, by throwing `SERVICE_REFUSED`. `choice` is the option with which the caller can
 * override the refusal.
 */
export function stop(
  reason: InvoiceStopReason,
  record: InvoiceRecord,
  choice?: InvoiceChoice,
): never {
  const { creditor, invoiceNumber, invoice } = record
  const facts: InvoiceStop = {
    reason,
    choice,
    creditor,
    invoiceNumber,
    ...(invoice && {
      receivable: invoice.number,
      state: invoice.ending ?? (invoice.isConfirmed ? 'confirmed' : 'unconfirmed'),
      owner: invoice.owner.name,
      amount: invoice.amount,
      asset: invoice.asset,
      ...sumsOf(invoice, record),
    }),
  }
  const words =
    invoice === undefined || reason === 'repeated'
      ? `the invoice ${JSON.stringify(invoiceNumber)} of ${creditor} may be paid already, so nothing was paid now: ${paymentsText(record)}. If this is a further payment for it`
      : WORDS[reason](invoice, record, facts)
  const message = choice === undefined ? words : `${words}, ${choiceText(choice)}`
  throw new ServiceError('SERVICE_REFUSED', message, {
    receivable: invoice?.number,
    invoice: facts,
  })
}

function nameOf(invoice: Debt): string {
  const { number, creditor, owner, ending, isConfirmed } = invoice
  const isSold = ending === undefined && isConfirmed && owner.name !== creditor.name && !owner.isOwn
  return `invoice ${number} of ${creditor.name}${termsText(invoice)}${isSold ? `, which ${owner.name} owns now` : ''}`
}

/** Names an invoice as the subject of a sentence. If the name ends with "which X owns now", this adds the closing comma. */
const subjectOf = (invoice: Debt): string => nameOf(invoice).replace(/ owns now$/, '$&,')

function paymentText(payment: InvoicePayment): string {
  const { terms, state, timeMs, line } = payment
  const { amount, asset, to = 'its owner', reference } = terms
  const money = `${moneyText(amount, asset)} to ${to}`
  if (line !== undefined) return `${money} in line ${line}`
  const when =
    state === 'succeeded'
      ? `on ${new Date(timeMs).toISOString().slice(0, 10)} (UTC)`
      : '(unfinished)'
  const text = reference ? ` with the reference ${JSON.stringify(reference)}` : ''
  return `${money} ${when}${isListRow(payment) ? ', in a list' : ''}${text}`
}

function paymentsText({ payments, endings, mentions }: InvoiceRecord): string {
  const all = [...payments, ...endings, ...mentions]
  const more = all.length > PAYMENTS_SHOWN ? `; and ${all.length - PAYMENTS_SHOWN} more` : ''
  return `other payments ${mentions.length > 0 ? 'may be meant for' : 'name'} it: ${all.slice(0, PAYMENTS_SHOWN).map(paymentText).join('; ')}${more}`
}

const endingText = ({ ending }: Debt): string =>
  ending === 'cancelled' ? 'its owner has cancelled' : `this member has ${ending}`

const repayText = ({ number, isConfirmed }: Debt): string =>
  `${isConfirmed ? 'Repay' : 'Confirm the invoice, and repay'} it with "bcos-ts invoice repay ${number}" (repayReceivable in the API)`

const restText = ({ number, assetId, isConfirmed }: Debt): string =>
  restAdvice(number, hiddenNameIn(assetId) !== undefined, isConfirmed)

const clearText = ({ mentions }: InvoiceRecord): string =>
  mentions.some(({ terms }) => terms.invoiceNumber !== undefined)
    ? 'If one of them is a prepayment, or a part of an ended invoice, that your books have accounted for, clear it: "bcos-ts invoice list --open" shows its number for "bcos-ts invoice clear NUMBER". '
    : ''

type Wording = (invoice: Debt, record: InvoiceRecord, facts: InvoiceStop) => string

/**
 * The error message for each reason to refuse a payment because of an invoice. If the caller can override the refusal,
 * the text ends with a clause such as "To pay it all the same", and `stop` appends the option to use.
 */
const WORDS: Readonly<Record<Exclude<InvoiceStopReason, 'repeated'>, Wording>> = {
  reference: (invoice, _, { openAmount }) =>
    invoice.ending === undefined
      ? `the reference names the open ${nameOf(invoice)}, so nothing was paid. ${openAmount === invoice.amount ? `${repayText(invoice)}. ` : ''}${invoice.isConfirmed ? 'To repay it in a list, put its number into the column "invoice"' : 'To pay a part of it, give its number with --invoice (invoiceNumber in the API), or in the column "invoice" of a list'}. If the payment is for something else`
      : `the reference names ${nameOf(invoice)}, which ${endingText(invoice)}, so nothing was paid. If the payment is for something else`,
  ended: (invoice) =>
    `${endingText(invoice)} ${nameOf(invoice)}, so nothing was paid. To pay for it all the same`,
  overpaid: (invoice, record, { openAmount }) => {
    const hasOthers = record.payments.length + record.endings.length + record.mentions.length > 0
    const cause =
      record.mentions.length > 0 ||
      record.payments.some(({ terms }) => unitsFor(invoice, terms) === 0n)
        ? `${subjectOf(invoice)} may be paid already, in whole or in part`
        : `the amount is more than the open ${moneyText(openAmount, invoice.asset)} of ${nameOf(invoice)}`
    return `${cause}, so nothing was paid${hasOthers ? `; ${paymentsText(record)}` : ''}. ${clearText(record)}To pay it all the same`
  },
  paidBefore: (invoice, record) => {
    const { number, isConfirmed } = invoice
    const paid = `${subjectOf(invoice)} may be paid already`
    return isConfirmed
      ? `${paid}, so nothing was paid now: ${paymentsText(record)}. If nothing is left to pay, ask the owner to run "bcos-ts invoice cancel ${number}". If a part is left, ${restText(invoice)}. If all is left`
      : `${paid} in whole or in part, so it was not confirmed: ${paymentsText(record)}. A buyer of a confirmed invoice expects all of it. ${clearText(record)}If nothing is left to pay, run "bcos-ts invoice reject ${number}". If a part is left, ${restText(invoice)}, or reject it, and ask the creditor to invoice only that part under a new number. If you owe all of it besides these payments`
  },
  confirmed: (invoice, record, { openAmount }) => {
    const whole = openAmount === invoice.amount
    const inParts = `To pay it in parts, ${NEW_INVOICES}`
    const isHidden = hiddenNameIn(invoice.assetId) !== undefined
    const ways = whole
      ? `${repayText({ ...invoice, isConfirmed: true })}. ${inParts}${isHidden ? `. If less is owed, ${restText(invoice)}` : ''}`
      : `Of it, ${moneyText(openAmount, invoice.asset)} are open, because ${paymentsText(record)}. To end it, ${restText(invoice)}`
    return `${subjectOf(invoice)} is confirmed, so it takes no part, and nothing was paid. ${ways}`
  },
  unconfirmed: (invoice) =>
    `${subjectOf(invoice)} is not confirmed, so its payment would not end it; run "bcos-ts invoice confirm ${invoice.number}" first`,
  arrived: (invoice) =>
    `${subjectOf(invoice)} has arrived since this payment was requested, so nothing was paid. ${repayText(invoice)}`,
  asset: (invoice) =>
    `${subjectOf(invoice)} is in another asset, so nothing was paid. To pay it all the same`,
  ambiguous: (invoice, { rival }) =>
    `the invoices ${invoice.number} and ${rival?.number} both have the number ${JSON.stringify(invoice.invoiceNumber)}; reject a copy, name the creditor as the receiver, or repay the right one with "bcos-ts invoice repay"`,
  own: (invoice) => `this member owns ${nameOf(invoice)} itself; cancel it instead`,
  similar: (invoice) =>
    `the receiver has no invoice with exactly this number, but the payment resembles one for ${nameOf(invoice)}${invoice.ending === undefined ? '' : `, which ${endingText(invoice)}`}, so nothing was paid. Name the creditor, and one invoice by its whole number. If the payment is for another invoice`,
}
