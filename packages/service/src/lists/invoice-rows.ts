/**
 * What the open invoices of the member mean for the rows of a list: a row repays one, pays beside it, or is refused.
 * @module
 */
import { isBcosError, messageOf } from '@bcos-ts/common'
import type { ListRow } from '../api/list-types.ts'
import type { ScopeWithStore } from '../business/action.ts'
import { moneyText } from '../business/amounts.ts'
import type { Debt, Debts } from '../business/group-memory.ts'
import { assertNotRepaid, namedDebtError, ownDebts } from '../invoices/debts.ts'
import { assertNoInstalment } from '../invoices/instalments.ts'
import { Slices } from '../operations/slices.ts'
import type { RowOrder } from './batch-store.ts'
import type { Row } from './listed-file.ts'

const REFERENCE_MAX = 200
const KEEP = '--keep-invoice-open'

export interface InvoiceOptions {
  readonly keepsInvoiceOpen: boolean
  /** Each number in the column of invoices must be that of an open one. */
  readonly repaysAll: boolean
}

export type Meaning =
  | { readonly refusal: string }
  | (Pick<RowOrder, 'kind' | 'request'> &
      Pick<ListRow, 'receivable' | 'invoiceNumber' | 'owner' | 'keepsInvoiceOpen'>)

/** Takes the open rows of one file. Throws `SERVICE_UNAVAILABLE` while the index is behind. */
export async function meaningsOf(
  scope: ScopeWithStore,
  rows: readonly Row[],
  options: InvoiceOptions,
): Promise<ReadonlyMap<Row, Meaning>> {
  // The kept debts can still have an invoice that the list before this one has repaid.
  scope.group.invoices.debts.forget('')
  const debts = await ownDebts(scope)
  const repaidIn = new Map<number, number>()
  const meanings = new Map<Row, Meaning>()
  const slices = new Slices()
  for (const row of rows) {
    await slices.enter()
    const meaning = meaningOf(row, debts, options)
    const repaid = 'refusal' in meaning ? {} : meaning
    meanings.set(row, (await refusalOf(scope, row, repaid, repaidIn)) ?? meaning)
  }
  return meanings
}

const namingText = ({ invoice, request, remarks }: Row): string =>
  [invoice, request.reference, remarks].filter(Boolean).join(' and ')

/** What earlier payments and the rows above have done for the same invoice. `repaidIn` has the line that repays each receivable. */
async function refusalOf(
  scope: ScopeWithStore,
  row: Row,
  { receivable, invoiceNumber }: Pick<ListRow, 'receivable' | 'invoiceNumber'>,
  repaidIn: Map<number, number>,
): Promise<Meaning | undefined> {
  const above = repaidIn.get(receivable ?? 0)
  if (above !== undefined)
    return { refusal: `line ${above} already repays the invoice "${invoiceNumber}"` }
  const terms = { ...row.request, asset: row.asset.name, receivable, invoiceNumber }
  try {
    if (receivable !== undefined)
      await assertNoInstalment(scope, terms, `run "bcos-ts invoice repay ${receivable} --in-full"`)
    else if (namingText(row) !== '')
      await assertNotRepaid(scope, { ...terms, reference: namingText(row) })
  } catch (error) {
    if (!isBcosError(error, 'SERVICE_REFUSED')) throw error
    return { refusal: messageOf(error) }
  }
  if (receivable !== undefined) repaidIn.set(receivable, row.line)
  return undefined
}

function meaningOf(row: Row, debts: Debts, options: InvoiceOptions): Meaning {
  const { to, amount, asset, reference, account } = row.request
  const [debt, other] =
    row.invoice === '' ? [] : debts.withNumber({ to, invoiceNumber: row.invoice })
  if (debt === undefined) return asPayment(row, debts, options)
  const invoice = `the invoice "${row.invoice}"`
  if (other !== undefined)
    return {
      refusal: `the receivables ${debt.number} and ${other.number} both have the number "${row.invoice}"; reject one, or repay the right one with "bcos-ts invoice repay"`,
    }
  if (debt.amount !== amount || debt.assetId !== row.asset.assetId)
    return options.keepsInvoiceOpen
      ? asPayment(row, debts, options, debt)
      : {
          refusal: `${invoice} is for exactly ${moneyText(debt.amount, debt.asset)}; correct the row, or add ${KEEP} to pay an instalment`,
        }
  if (!debt.isConfirmed)
    return {
      refusal: `${invoice} is not confirmed; run "bcos-ts invoice confirm ${debt.number}" first`,
    }
  return {
    kind: 'repayReceivable',
    request: { receivable: debt.number, amount, asset, reference, account },
    receivable: debt.number,
    invoiceNumber: debt.invoiceNumber,
    owner: debt.owner.name,
  }
}

/** The number in the column of invoices becomes the reference of a row that has none. That of an instalment begins with its invoice. */
function asPayment(row: Row, debts: Debts, options: InvoiceOptions, instalmentOf?: Debt): Meaning {
  const { request, invoice, remarks } = row
  const usual = { ...request, reference: request.reference ?? (invoice || undefined) }
  const [inReference] = debts.namedBy(usual)
  const named =
    inReference ??
    instalmentOf ??
    debts.namedBy({ ...request, reference: invoice })[0] ??
    // Further columns have all kinds of numbers, so they count only with the amount of the invoice.
    debts
      .namedBy({ ...request, reference: remarks })
      .find(({ amount }) => amount === request.amount)
  if (options.keepsInvoiceOpen && named !== undefined) {
    const text =
      inReference === undefined
        ? `${named.invoiceNumber} ${usual.reference ?? ''}`
        : (usual.reference ?? '')
    const reference = text.trim().slice(0, REFERENCE_MAX)
    return {
      kind: 'pay',
      request: { ...request, reference, keepsInvoiceOpen: true },
      keepsInvoiceOpen: true,
    }
  }
  if (named !== undefined)
    return {
      refusal: `${namedDebtError(named, `add ${KEEP}`).message}. A list repays the invoices whose numbers are in its column "invoice"`,
    }
  const refusal =
    invoice === '' || options.keepsInvoiceOpen ? undefined : whyNoOtherInvoice(row, debts, options)
  return refusal === undefined ? { kind: 'pay', request: usual } : { refusal }
}

/** The number is that of no open invoice. It can belong to an invoice outside the chain, or be mistyped. */
function whyNoOtherInvoice({ request, invoice }: Row, debts: Debts, { repaysAll }: InvoiceOptions) {
  const likely = debts.withAmount(request).at(-1)
  if (likely === undefined && !(repaysAll && !debts.isEmpty)) return undefined
  const hint =
    likely === undefined ? '' : `, but its open invoice "${likely.invoiceNumber}" has this amount`
  return `${request.to} has no open invoice "${invoice}"${hint}; correct the number, or add ${KEEP} if the row pays an invoice outside the chain`
}
