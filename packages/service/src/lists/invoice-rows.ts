/**
 * What the invoices of the member mean for the rows of a list: a row repays one, is an ordinary payment, or is refused.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import type { ListCheck, ListRow } from '../api/list-types.ts'
import type { Terms } from '../api/types.ts'
import type { ActionScope, InvoicePayment } from '../business/action.ts'
import { problemOf } from '../errors.ts'
import { checkPayment } from '../invoices/check.ts'
import { foldedNumber } from '../invoices/numbers.ts'
import { choiceText } from '../invoices/stops.ts'
import { Slices } from '../operations/slices.ts'
import type { RowOrder } from './batch-store.ts'
import { isLasting } from './keys.ts'
import type { Row } from './listed-file.ts'

export type Meaning =
  | { readonly refusal: Omit<ListCheck['refusals'][number], 'line'> }
  | (Pick<RowOrder, 'kind' | 'request'> &
      Pick<ListRow, 'receivable' | 'invoiceNumber' | 'owner' | 'keepsInvoiceOpen' | 'isInstalment'>)

/** Takes the open rows of one file. Throws `SERVICE_UNAVAILABLE` while the index is behind. */
export async function meaningsOf(
  scope: ActionScope,
  rows: readonly Row[],
  keepsInvoiceOpen: boolean,
): Promise<ReadonlyMap<Row, Meaning>> {
  // The kept debts can still have an invoice that the list before this one has repaid.
  scope.group.invoices.debts.forget('')
  const above = new Map<string, InvoicePayment[]>()
  const waitingRows = (folded: string) => [
    ...scope.waitingRows(folded),
    ...(above.get(folded) ?? []),
  ]
  const withRowsAbove = { ...scope, waitingRows }
  const meanings = new Map<Row, Meaning>()
  const slices = new Slices()
  for (const row of rows) {
    await slices.enter()
    const { meaning, terms } = await checkRow(withRowsAbove, row, keepsInvoiceOpen)
    meanings.set(row, meaning)
    const folded = foldedNumber(terms?.invoiceNumber ?? '')
    if (terms === undefined || !(/\d/.test(folded) || terms.receivable !== undefined)) continue
    const { line } = row
    const payment = {
      key: `line ${line}`,
      kind: 'pay',
      state: 'preparing',
      timeMs: 0,
      line,
    } as const
    above.set(folded, [...(above.get(folded) ?? []), { ...payment, terms }])
  }
  return meanings
}

/** A row gets the choice of its list only if it needs that. An invoice that arrives later can then still stop it. */
async function checkRow(
  scope: ActionScope,
  row: Row,
  mayInsist: boolean,
  keepsInvoiceOpen?: true,
): Promise<{ readonly meaning: Meaning; readonly terms?: Terms }> {
  const { request, asset, invoice, serial } = row
  // A short serial number only counts the rows.
  const remarks = isLasting(serial) ? `${serial} and ${row.remarks}` : row.remarks
  const invoiceNumber = foldedNumber(invoice) === '' ? undefined : invoice
  const given = { ...request, asset: asset.name, invoiceNumber }
  try {
    const payment = { ...given, asset: request.asset, remarks, keepsInvoiceOpen }
    const terms = { ...given, ...(await checkPayment(scope, payment)) }
    return { meaning: meaningOf(row, terms), terms }
  } catch (error) {
    if (!isBcosError(error, 'SERVICE_REFUSED')) throw error
    const { message, invoice: stop } = problemOf(error)
    if (mayInsist && stop?.choice === 'keepsInvoiceOpen') return checkRow(scope, row, false, true)
    // A choice for a whole list must not overpay any invoice in it.
    const single = `remove the row, make it a single payment, and ${choiceText('allowsOverpayment')}`
    const text = message.replace(choiceText('allowsOverpayment'), single)
    return { meaning: { refusal: { message: text, invoice: stop } } }
  }
}

/** The number in the column of invoices becomes the reference of a row that has none. */
function meaningOf({ request, invoice }: Row, terms: Terms): Meaning {
  const { receivable, invoiceNumber, to: owner, keepsInvoiceOpen } = terms
  if (terms.endsInvoice === true && receivable !== undefined) {
    const { amount, asset, reference, account } = request
    const repayment = { receivable, amount, asset, reference, account }
    return { kind: 'repayReceivable', request: repayment, receivable, invoiceNumber, owner }
  }
  const reference = terms.reference ?? (invoice || undefined)
  // A row is paid only to the receiver that its approver has seen.
  const named = invoiceNumber === undefined ? {} : { invoiceNumber, owner }
  const payment = { ...request, reference, ...named, keepsInvoiceOpen }
  return receivable === undefined
    ? { kind: 'pay', request: payment, invoiceNumber, keepsInvoiceOpen }
    : { kind: 'pay', request: payment, invoiceNumber, owner, isInstalment: true }
}
