/**
 * The API's types for payment lists. A *list* is a CSV file or workbook of payments, together with its later versions.
 * A *batch* is a stored order to pay one version of that file.
 * @module
 */
import type { Explanation } from '../refusals/reasons.ts'
import type { Cause, Optional, Problem } from './basic-types.ts'
import type { InvoiceStop } from './invoice-types.ts'
import type { RowOptions } from './payment-options.ts'

/**
 * The options for reading an uploaded file of payments, and for choosing the payment list that it belongs to. `name` is
 * the file's name.
 */
export interface ListRequest
  extends
    RowOptions,
    Optional<{
      account: string
      asset: string
      batch: string
      continue: string
      columns: string
      skipLines: string
      sheet: string
      encoding: string
      decimalMark: '.' | ','
      repeatsRows: boolean
    }> {
  readonly name: string
}

/** The status of one row of a payment list. */
export type RowStatus =
  | 'notStarted'
  | 'awaitingApproval'
  | 'unknown'
  | 'paid'
  | 'paidBefore'
  | 'noEffect'
  | 'cancelled'

/**
 * One row of a payment list. If `receivable` is set, the row repays the invoice with that receivable number to its
 * present owner.
 */
export interface ListRow
  extends
    RowOptions,
    Optional<{
      reference: string
      serial: string
      receivable: number
      invoiceNumber: string
      owner: string
      /**
       * Whether this row of the payment list is an instalment: it pays part of the invoice `invoiceNumber` to the invoice's
       * `owner`.
       */
      isInstalment: boolean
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
 * The totals of a payment list for one asset. `dueRows` and `dueAmount` cover only the rows that remain to be paid, and
 * not those that were paid or begun before.
 */
export interface ListTotal extends Optional<{
  assetId: string
  issuer: string
  auditor: string
  notice: string
  noticeCause: Cause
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

/**
 * An earlier payment that a row of a new payment list may repeat: a row of another list, whether paid or still waiting,
 * or a single payment.
 */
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
 * One conflict between an uploaded payment list and an earlier payment: a line of the file may repeat that payment, or
 * the file no longer contains it. In the second case, `line` is absent.
 */
export interface ListDoubt extends Optional<{ line: number }> {
  readonly kind:
    | 'equal'
    | 'rewritten'
    | 'garbled'
    | 'similar'
    | 'serial'
    | 'changed'
    | 'twin'
    | 'missing'
  readonly payment: EarlierPayment
}

/**
 * Why an uploaded payment list is rejected: it conflicts with the earlier payments in `doubts`. Nothing is paid until
 * the user corrects the file, or repeats the request with the offered value of `continue` (same list as before) or
 * `batch` (a new list).
 */
export interface ListStop extends Optional<{ continue: string; batch: string }> {
  readonly reason: 'sameOrNew' | 'changedPayment' | 'paidElsewhere'
  readonly doubts: readonly ListDoubt[]
  readonly doubtCount: number
}

/**
 * The result of a dry run of a payment list: what paying the uploaded file would do. The file can be paid if the result
 * has a `digest`.
 */
export interface ListCheck extends Optional<{
  stop: ListStop
  digest: string
  list: string
  resumes: string
  header: readonly string[]
  layout: ListLayout
}> {
  readonly rows: readonly ListRow[]
  readonly refusals: readonly ListRefusal[]
  readonly totals: readonly ListTotal[]
  readonly notes: readonly string[]
  readonly needsApproval: boolean
  readonly replacedRows: number
}

/** A wrong file, row or total. */
export interface ListRefusal
  extends Explanation, Optional<{ line: number; invoice: InvoiceStop }> {}

/** How a file was read. `notes` has the same as sentences. */
export interface ListLayout {
  /** The columns whose header is not the name of their role. */
  readonly read: readonly {
    readonly header: string
    readonly role: 'receiver' | 'amount' | 'asset' | 'reference' | 'serial' | 'invoice'
  }[]
  readonly unreadColumns: readonly string[]
  readonly unreadLines: readonly number[]
  /** The lines with totals or counts, with which the rows agree. */
  readonly checkedLines: readonly number[]
  readonly hasDates: boolean
}

/** The values of {@link BatchState}. */
export const BATCH_STATES = [
  'awaitingApproval',
  'running',
  'finished',
  'declined',
  'cancelled',
  'replaced',
  'stopped',
] as const

/**
 * The state of a batch, which is a stored order to pay a payment list. Even after the batch was declined, cancelled,
 * replaced or stopped, payments that have begun can still finish.
 */
export type BatchState = (typeof BATCH_STATES)[number]

/** What the second person sees of a payment list when asked to approve its payment. */
export interface BatchSummary {
  readonly id: string
  /** The name that the user gave the payment list, or else the name of its file. */
  readonly name: string
  readonly totals: readonly ListTotal[]
}

/** A batch: a stored order to pay the rows of an uploaded payment list. Its rows never change. */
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
 * The payment list, file and row that a payment comes from. The payment's transaction carries this in encrypted form,
 * so it survives the loss of the journal. `edition` is a digest of all rows of the file. `period` is a digest of the
 * file's title lines and of the row's cells that are not part of the payment, such as a date.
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
}
