/**
 * What the service knows of the payments for an invoice. `invoice-schemas.ts` describes each value.
 * @module
 */

import type { Optional } from './optional.ts'
import type { InvoiceChoices } from './payment-options.ts'

export type { InvoiceChoices }

/** The sums of the payments for an invoice, as its debtor knows them. */
export interface InvoiceSums {
  readonly paidAmount: string
  readonly waitingAmount: string
  readonly mentionedAmount: string
  readonly openAmount: string
}

/** The values of {@link InvoiceStopReason}. */
export const INVOICE_STOP_REASONS = [
  'reference',
  'ended',
  'overpaid',
  'paidBefore',
  'unconfirmed',
  'confirmed',
  'arrived',
  'asset',
  'ambiguous',
  'own',
  'repeated',
  'similar',
] as const

/** Why an operation was refused because of an invoice. */
export type InvoiceStopReason = (typeof INVOICE_STOP_REASONS)[number]

/** The option with which a payment, a repayment, a confirmation or a sale overrides a refusal because of an invoice. */
export type InvoiceChoice = keyof InvoiceChoices | 'paysInFull'

/**
 * The details of why an operation was refused because of an invoice. If the creditor has not yet sent that invoice to
 * this member, only `reason`, `invoiceNumber` and `creditor` are known.
 */
export interface InvoiceStop
  extends
    Optional<InvoiceSums>,
    Optional<{
      choice: InvoiceChoice
      receivable: number
      state: 'unconfirmed' | 'confirmed' | 'repaid' | 'rejected' | 'cancelled'
      owner: string
      amount: string
      asset: string
    }> {
  readonly reason: InvoiceStopReason
  readonly invoiceNumber: string
  readonly creditor: string
}
