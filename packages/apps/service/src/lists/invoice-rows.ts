/**
 * Checks the rows of a payment list against the invoices that this member owes. Each row repays an invoice, is an
 * ordinary payment, or is refused.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import type { ListRefusal, ListRow } from '../api/list-types.ts'
import { type PaymentOptions, type RowOptions, withoutChoices } from '../api/payment-options.ts'
import type { Terms } from '../api/types.ts'
import type { ActionScope, InvoicePayment } from '../chain/action.ts'
import { foldedNumber } from '../chain/invoice-numbers.ts'
import { problemOf } from '../errors.ts'
import { checkPayment } from '../invoices/check.ts'
import { Slices } from '../operations/slices.ts'
import { isStableSerial } from '../store/list-rows.ts'
import type { RowOrder } from './batch-store.ts'
import type { Row } from './listed-file.ts'

export type Meaning =
  | { readonly refusal: Omit<ListRefusal, 'line'> }
  | (Pick<RowOrder, 'kind' | 'request'> &
      Pick<ListRow, 'receivable' | 'invoiceNumber' | 'owner' | 'isInstalment'> &
      RowOptions)

/**
 * Works out for each unpaid row of a payment list whether it repays an invoice, is an ordinary payment, or is refused.
 * Throws `SERVICE_UNAVAILABLE` while the node's index is behind.
 */
export async function meaningsOf(
  scope: ActionScope,
  rows: readonly Row[],
  options: RowOptions,
): Promise<ReadonlyMap<Row, Meaning>> {
  // Drop the cached open invoices, because another payment list may just have repaid one of them.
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
    const { meaning, terms } = await checkRow(withRowsAbove, row, options)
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

/**
 * Checks one row of a payment list against the invoices. `offered` are the options of the list, and `taken` those that
 * the row gets. An option that overrides a refusal is stored only with the rows that need it now, so that an invoice that
 * arrives later can still stop the other rows.
 */
async function checkRow(
  scope: ActionScope,
  row: Row,
  offered: PaymentOptions,
  taken: PaymentOptions = withoutChoices(offered),
): Promise<{ readonly meaning: Meaning; readonly terms?: Terms }> {
  const { request, asset, invoice, serial } = row
  // Search the row's serial number for invoice numbers too, unless it is a short number, which probably just counts the
  // rows.
  const remarks = isStableSerial(serial) ? `${serial} and ${row.remarks}` : row.remarks
  const invoiceNumber = foldedNumber(invoice) === '' ? undefined : invoice
  const given = { ...request, asset: asset.name, invoiceNumber }
  try {
    const payment = { ...given, asset: request.asset, remarks, ...taken }
    const terms = { ...given, ...(await checkPayment(scope, payment)) }
    return { meaning: meaningOf(row, terms, taken), terms }
  } catch (error) {
    if (!isBcosError(error, 'SERVICE_REFUSED')) throw error
    const { message, reason, values, invoice: stop } = problemOf(error)
    const choice = stop?.choice === 'paysInFull' ? undefined : stop?.choice
    if (choice !== undefined && offered[choice] === true && taken[choice] !== true)
      return checkRow(scope, row, offered, { ...taken, [choice]: true })
    // A payment list has no option that allows overpaying an invoice, because it would apply to every row. So advise the
    // user to make this row a single payment instead.
    const advice = choice === 'allowsOverpayment' ? ' to a single payment, and remove the row' : ''
    return { meaning: { refusal: { message: message + advice, reason, values, invoice: stop } } }
  }
}

/**
 * Builds the payment request for a row of a payment list that has passed the invoice check. If the row has no reference
 * text, its invoice number is used as that.
 */
function meaningOf({ request, invoice }: Row, terms: Terms, options: RowOptions): Meaning {
  const { receivable, invoiceNumber, to: owner } = terms
  if (terms.endsInvoice === true && receivable !== undefined) {
    const { amount, asset, reference, account } = request
    const repayment = { receivable, amount, asset, reference, account }
    return { kind: 'repayReceivable', request: repayment, receivable, invoiceNumber, owner }
  }
  const reference = terms.reference ?? (invoice || undefined)
  const payment = { ...request, reference, invoiceNumber, ...options }
  return receivable === undefined
    ? { kind: 'pay', request: payment, invoiceNumber, ...options }
    : {
        kind: 'pay',
        request: payment,
        invoiceNumber,
        isInstalment: true,
        ...withoutChoices(options),
      }
}
