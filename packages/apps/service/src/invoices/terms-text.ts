import type { ListRow } from '../api/list-types.ts'
import type { InvoiceTerms } from '../api/terms.ts'
import type { Receivable, Terms } from '../api/types.ts'
import { moneyText } from '../chain/amounts.ts'

/** Formats the number, amount and due date of an invoice for the end of a sentence. Empty for an invoice without terms. */
export function termsText({
  invoiceNumber,
  amount,
  asset,
  dueDate,
}: Pick<Terms, 'invoiceNumber' | 'amount' | 'asset' | 'dueDate'>): string {
  if (invoiceNumber === undefined) return ''
  return ` (no. ${JSON.stringify(invoiceNumber)}, ${moneyText(amount, asset)}, due on ${dueDate})`
}

/**
 * Returns the fields that describe an invoice in an operation whose own amount is not the invoice's: an offer, a sale
 * or a cancellation.
 */
export const owedTerms = (invoice: Receivable): InvoiceTerms => ({
  receivable: invoice.number,
  name: invoice.documentName,
  debtor: invoice.debtor.name,
  invoiceNumber: invoice.invoiceNumber,
  dueDate: invoice.dueDate,
  owedAmount: invoice.amount,
  owedAsset: invoice.asset,
})

/** Formats the number, amount and due date of the invoice that {@link owedTerms} has stored in an operation. */
export const owedText = (terms: Terms): string =>
  termsText({ ...terms, amount: terms.owedAmount, asset: terms.owedAsset })

/** Says what a payment does to invoices, for the end of the sentence that describes it. */
export function tieText(terms: Terms): string {
  const { invoiceNumber, creditor, receivable, keepsInvoiceOpen, keptInvoices = [] } = terms
  const named =
    invoiceNumber === undefined
      ? ''
      : ` for invoice ${JSON.stringify(invoiceNumber)} of ${creditor}`
  if (terms.allowsOverpayment === true) return `${named}, even if that overpays an invoice`
  if (terms.endsInvoice === true) return `${named}, or to its next owner, and end it`
  if (receivable !== undefined) return `${named}, which stays open`
  if (keptInvoices.length > 0)
    return `${named}, and keep receivable ${keptInvoices.join(' and ')} open`
  return keepsInvoiceOpen === true
    ? `${named}, and keep any invoice open that the reference names`
    : named
}

export const concernsInvoice = (row: ListRow): boolean =>
  Boolean(row.invoiceNumber ?? row.keepsInvoiceOpen)

/** Says what a row of a payment list does to invoices, for a cell of a table. */
export function rowTieText(row: ListRow): string {
  const { receivable, invoiceNumber = '', owner, isInstalment, keepsInvoiceOpen } = row
  const to = owner === undefined ? '' : `, to ${owner}`
  if (receivable !== undefined) return `repays ${invoiceNumber}${to}`
  if (isInstalment === true) return `part of ${invoiceNumber}`
  const absent = invoiceNumber && `${invoiceNumber}, not on the chain`
  return keepsInvoiceOpen === true ? `${invoiceNumber} (--keep-invoice-open)`.trim() : absent
}

/** Returns the end of an error message, which tells a debtor how to settle an invoice by paying only its remainder. */
export const restAdvice = (receivable: number, isHidden: boolean, isConfirmed = false): string =>
  isHidden
    ? `offer the rest with "bcos-ts invoice repay ${receivable} AMOUNT ASSET --rest" (makeOffer with isRepayment in the API)`
    : `pay the owner the rest with --invoice (invoiceNumber in the API), and ${isConfirmed ? 'ask it to run "bcos-ts invoice cancel' : 'run "bcos-ts invoice reject'} ${receivable}"`

/** The way to a smaller amount for a confirmed invoice in a public asset, which has no offers. */
export const NEW_INVOICES = 'ask its owner to cancel it, and its creditor to send new invoices'
