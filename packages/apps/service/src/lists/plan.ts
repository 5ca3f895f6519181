/**
 * Turns the rows of a checked payment list into the rows that its batch stores, each with its idempotency key and
 * payment request.
 * @module
 */
import { assert } from '@bcos-ts/common'
import type { ListCheck, ListPlace, ListRow, RowStatus } from '../api/list-types.ts'
import type { State } from '../api/types.ts'
import type { OperationRecord } from '../operations/record.ts'
import { mapInSlices } from '../operations/slices.ts'
import type { StoredRow } from './batch-store.ts'
import type { Decision } from './decision.ts'
import type { History } from './history.ts'
import type { Meaning } from './invoice-rows.ts'
import { contentOf, keyMaker } from './keys.ts'
import type { ListedFile, Row } from './listed-file.ts'
import type { ListedPayment } from './reading/payments.ts'

export interface PlanParts {
  readonly batchId: string
  readonly file: ListedFile
  readonly decision: Decision
  readonly history: History
  /** What each unpaid row of the payment list does: repay an invoice, make an ordinary payment, or get refused. */
  readonly meanings: ReadonlyMap<Row, Meaning>
  /** The current auditor of each hidden asset, keyed by the `asset` value in a row's request. */
  readonly auditors: ReadonlyMap<string, string | undefined>
}

const STATUSES: Readonly<Record<State, RowStatus>> = {
  awaitingApproval: 'awaitingApproval',
  preparing: 'unknown',
  sent: 'unknown',
  succeeded: 'paid',
  failed: 'noEffect',
  refused: 'noEffect',
  declined: 'noEffect',
}

/** Returns those fields of a payment list's row that come from the operation which pays it, such as status and transaction. */
export function resultOf(operation: OperationRecord): Partial<ListRow> & Pick<ListRow, 'status'> {
  const { kind, state, timeMs, transaction, result, problem, terms } = operation
  return {
    status: STATUSES[state],
    time: new Date(timeMs).toISOString(),
    transaction: state === 'succeeded' ? transaction : undefined,
    isReferencePrivate: result?.isReferencePrivate,
    problem,
    ...(terms.receivable !== undefined && {
      invoiceNumber: terms.invoiceNumber,
      ...(kind === 'pay' && terms.endsInvoice !== true
        ? { isInstalment: true }
        : { receivable: terms.receivable }),
    }),
  }
}

export const shownRow = ({ line, request, asset, serial }: ListedPayment): ListRow => ({
  line,
  to: request.to,
  amount: request.amount,
  asset: asset.name,
  reference: request.reference,
  serial: serial || undefined,
  status: 'notStarted',
  key: '',
})

/**
 * Builds the stored form of each row of the uploaded payment list, in the file's order, and collects the reasons why
 * rows are refused.
 */
export async function planOf(
  parts: PlanParts,
): Promise<Pick<ListCheck, 'refusals'> & { readonly rows: StoredRow[] }> {
  const { file, decision, history, meanings, auditors } = parts
  const { list, resumed } = decision
  const keptKeyOf = (row: Row): string | undefined =>
    list.kept.rewritten.has(row) ? undefined : list.kept.pairs.get(row)?.key
  const replaced = new Set<unknown>(list.earlierBatches.map(({ id }) => id))
  const reserved = new Set([
    ...file.rows.map(keptKeyOf),
    ...history.entries
      .filter(({ terms }) => !replaced.has(terms.list?.batchId))
      .map(({ key }) => key),
  ])
  const nextKey = keyMaker((key) => reserved.has(key) || history.isUsed(key))
  const refusals: ListCheck['refusals'][number][] = []
  const rows = await mapInSlices(file.rows, (row): StoredRow => {
    const { operation, key: paidKey = '' } = list.pairs.get(row) ?? {}
    if (operation !== undefined) {
      const result = resultOf(operation)
      return {
        ...shownRow(row),
        ...result,
        key: paidKey,
        status: result.status === 'paid' ? 'paidBefore' : result.status,
      }
    }
    const key = keptKeyOf(row) ?? nextKey(contentOf(list.batch, row), row.serial)
    const meaning = meanings.get(row)
    assert(meaning !== undefined, 'each open row has a meaning')
    if ('refusal' in meaning) {
      // If the file only resumes an unfinished upload with the same rows, those rows are already accepted, so do not refuse
      // the file. Each row is checked against the invoices again when its payment begins.
      if (resumed === undefined) refusals.push({ line: row.line, ...meaning.refusal })
      return { ...shownRow(row), key }
    }
    const { kind, request, ...invoice } = meaning
    // Store the receiver and the reference as the file has them, for comparing later versions of the file. The real payment
    // can get others because of its invoice, even one that arrives while the row waits to be paid.
    const hasInvoice = invoice.invoiceNumber !== undefined
    const place = {
      ...placeOf(parts, row),
      ...(hasInvoice && { to: row.request.to }),
      ...((hasInvoice || request.reference !== row.request.reference) && {
        reference: row.request.reference ?? '',
      }),
    }
    const order = { kind, request, list: place, auditor: auditors.get(row.request.asset) }
    return { ...shownRow(row), ...invoice, reference: request.reference, key, order }
  })
  return { rows, refusals }
}

const unlessOne = (count = 1): number | undefined => (count > 1 ? count : undefined)

function placeOf({ batchId, file, decision: { list } }: PlanParts, row: Row): ListPlace {
  return {
    id: list.id,
    batch: list.batch,
    file: file.name,
    edition: file.contentDigest,
    rows: file.rows.length,
    serial: row.serial,
    period: row.cellsDigest,
    details: row.details,
    copies: unlessOne(file.copies.get(row)),
    dateCopies: unlessOne(file.dateCopies.get(row)),
    invoice: row.invoice || undefined,
    batchId,
    isChosen: file.continued === undefined ? undefined : true,
  }
}
