/** The refusals about invoices and offers. `invoices/stops.ts` words those that have the facts of an invoice. */
export const INVOICE_REFUSALS = {
  confirmedAlready: ['SERVICE_REFUSED', 'receivable {receivable} is confirmed already'],
} as const
