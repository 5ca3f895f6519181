/**
 * The forms of the requests about invoices.
 * @module
 */
import { z } from 'zod'
import {
  amount,
  asset,
  BY_ACCOUNT,
  dueDate,
  invoiceNumber,
  named,
  party,
  receivable,
  text,
} from './fields.ts'
import type { Kind, Requests } from './types.ts'

const MONEY = { amount: amount.optional(), asset: asset.optional() }

export const INVOICE_BODIES: {
  readonly [TKind in Extract<Kind, `${string}Receivable`>]: z.ZodType<Requests[TKind]>
} = {
  createReceivable: named(
    'ReceivableRequest',
    'A claim for an invoice that the debtor has been sent. Its terms are invoiceNumber, amount, asset and dueDate: give all of them, or none.',
    z.strictObject({
      document: text('The id or the number of the invoice.'),
      debtor: party('Who owes the money'),
      ...BY_ACCOUNT,
      invoiceNumber: invoiceNumber.optional(),
      ...MONEY,
      dueDate: dueDate.optional(),
    }),
  ),
  confirmReceivable: named(
    'NewConfirmation',
    'The acknowledgement of a debt. For an invoice with terms, it must name their amount and asset.',
    z.strictObject({ receivable, ...BY_ACCOUNT, ...MONEY }),
  ),
  shareReceivable: named(
    'NewReader',
    'A further member that reads the terms of an invoice, but not its document.',
    z.strictObject({ receivable, to: party('The reader'), ...BY_ACCOUNT }),
  ),
  repayReceivable: named(
    'NewRepayment',
    'The repayment of an invoice with terms. With amount or asset, it happens only if the terms have these.',
    z.strictObject({ receivable, ...MONEY, ...BY_ACCOUNT }),
  ),
  rejectReceivable: named(
    'NewRejection',
    'Ends an invoice that its debtor has not confirmed.',
    z.strictObject({ receivable, ...BY_ACCOUNT }),
  ),
  cancelReceivable: named(
    'NewCancellation',
    'Ends a claim without a payment.',
    z.strictObject({ receivable, ...BY_ACCOUNT }),
  ),
}
