/**
 * What the service takes and answers about lists. A *list* is a file of payments with its later versions. A *batch* is one stored
 * order to pay a version.
 * @module
 */
import type { Optional, Problem } from './basic-types.ts'
import type { InvoiceStop } from './invoice-types.ts'

/** How a file is read, and which list it belongs to. `name` is the name of the file. */
export interface ListRequest extends Optional<{
  account: string
  asset: string
  batch: string
  continue: string
  columns: string
  skipLines: string
  sheet: string
  decimalMark: '.' | ','
  keepsInvoiceOpen: boolean
}> {
  readonly name: string
}

/** The status of one row of a list. */
export type RowStatus =
  | 'notStarted'
  | 'awaitingApproval'
  | 'unknown'
  | 'paid'
  | 'paidBefore'
  | 'noEffect'
  | 'cancelled'

/** One payment of a list. With `receivable`, it repays that invoice to its present owner. */
export interface ListRow extends Optional<{
  reference: string
  serial: string
  receivable: number
  invoiceNumber: string
  owner: string
  /** Whether the row pays a part of the invoice `invoiceNumber` to `owner`. */
  isInstalment: boolean
  keepsInvoiceOpen: boolean
  time: string
  transaction: string
  isReferencePrivate: boolean
  problem: Problem
}> {
  readonly line: number
  readonly to: string
  readonly amount: string
  readonly asset: string
  readonly status: RowStatus
  readonly key: string
}

/**
 * The totals of a list for one asset. `dueRows` and `dueAmount` cover only the rows that the batch orders, and not those that were
 * paid or begun before.
 */
export interface ListTotal extends Optional<{
  assetId: string
  issuer: string
  auditor: string
  notice: string
  /** The balance of the paying account. Only the result of `checkList` has it. */
  balance: string
  funding: 'enough' | 'short' | 'uncertain'
}> {
  readonly asset: string
  readonly rows: number
  readonly amount: string
  readonly dueRows: number
  readonly dueAmount: string
}

/** A payment of an earlier list, a row that waits in a batch, or a single payment. */
export interface EarlierPayment extends Optional<{
  reference: string
  list: string
  account: string
}> {
  readonly to: string
  readonly amount: string
  readonly asset: string
  readonly time: string
}

/**
 * One conflict between a file and an earlier payment, which the file may repeat or has dropped. `line` is absent if the file lacks
 * that payment.
 */
export interface ListDoubt extends Optional<{ line: number }> {
  readonly kind: 'equal' | 'rewritten' | 'similar' | 'serial' | 'changed' | 'twin' | 'missing'
  readonly payment: EarlierPayment
}

/**
 * The rejection of a file, with its conflicts in `doubts`. Nothing is paid until the user corrects the file, or sends the offered
 * value of `continue` or `batch`.
 */
export interface ListStop extends Optional<{ continue: string; batch: string }> {
  readonly reason: 'sameOrNew' | 'changedPayment' | 'paidElsewhere'
  readonly doubts: readonly ListDoubt[]
  readonly doubtCount: number
}

/** The result of a dry run: what paying a file would do. The file can be paid if the result has a `digest`. */
export interface ListCheck extends Optional<{
  stop: ListStop
  digest: string
  list: string
  resumes: string
  header: readonly string[]
}> {
  readonly rows: readonly ListRow[]
  readonly refusals: readonly (Optional<{ line: number; invoice: InvoiceStop }> & {
    readonly message: string
  })[]
  readonly totals: readonly ListTotal[]
  readonly notes: readonly string[]
  readonly needsApproval: boolean
  readonly replacedRows: number
}

/** The state of a batch. Even after it was declined, cancelled, replaced or stopped, rows that have begun can still finish. */
export type BatchState =
  | 'awaitingApproval'
  | 'running'
  | 'finished'
  | 'declined'
  | 'cancelled'
  | 'replaced'
  | 'stopped'

/** What an approver sees of a batch. */
export interface BatchSummary {
  readonly id: string
  /** The name of the list, or else that of its file. */
  readonly name: string
  readonly totals: readonly ListTotal[]
}

/** A stored order to pay the rows of a file. Its rows never change. */
export interface ListBatch
  extends BatchSummary, Optional<{ approvalId: string; endedBy: string; problem: Problem }> {
  readonly list: string
  readonly file: string
  readonly account: string
  readonly state: BatchState
  readonly outcome: 'paid' | 'incomplete' | 'unknown'
  readonly counts: Readonly<Record<RowStatus, number>>
  readonly requestedBy: string
  readonly approvedBy: readonly string[]
  readonly time: string
}

/**
 * The list, file and row that a payment comes from. Its transaction carries this in encrypted form, so it survives the loss of the
 * journal.
 *
 * `edition` is a digest of all rows of the file, and `period` one of its titles and the row's unread cells. `formerContents` are
 * the digests in the idempotency keys that release 0.2.0 would give the row.
 */
export interface ListPlace {
  readonly id: string
  readonly batch: string
  readonly file: string
  readonly edition: string
  readonly rows: number
  readonly serial: string
  readonly period: string
  readonly details?: string | undefined
  readonly copies?: number | undefined
  readonly dateCopies?: number | undefined
  readonly batchId?: string | undefined
  readonly to?: string | undefined
  readonly reference?: string | undefined
  readonly invoice?: string | undefined
  readonly isChosen?: boolean | undefined
  readonly formerContents?: readonly string[] | undefined
}
