/**
 * What a list shows and asks about invoices.
 * @module
 */
import type { InvoiceChoices, ListRow } from '@bcos-ts/service/internal'
import { useWords } from '../business/words.ts'
import { useListText } from './words.tsx'

/** The one refusal because of an invoice that a list can override. */
export const LIST_CHOICE = 'keepsInvoiceOpen' satisfies keyof InvoiceChoices

export const hasInvoiceNote = (row: ListRow): boolean =>
  row.invoiceNumber !== undefined || row.keepsInvoiceOpen === true

export function InvoiceNote({ row }: { readonly row: ListRow }) {
  const l = useListText()
  const { b, exactParty } = useWords()
  const { to, owner = to, receivable, invoiceNumber: number, isInstalment, keepsInvoiceOpen } = row
  const open = isInstalment === true ? 'instalment' : 'forInvoice'
  const notes = [
    number !== undefined && l(receivable === undefined ? open : 'repays', { number }),
    owner !== to && b('invoicedBy', { from: exactParty(to) }),
    keepsInvoiceOpen === true && l('resembles'),
  ]
  return <>{notes.filter(Boolean).join(' · ') || undefined}</>
}
