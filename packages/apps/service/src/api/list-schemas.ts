/**
 * The schemas of payment lists and their batches.
 * @module
 */
import { z } from 'zod'
import {
  answerOf,
  assetId,
  AUDITED,
  BY_ACCOUNT,
  CAUSE,
  flag,
  InvoiceStop,
  list,
  optionalText,
  Problem,
  shownAmount,
  text,
  time,
} from './fields.ts'
import { BATCH_STATES } from './list-types.ts'
import type * as Api from './list-types.ts'
import { LIST_OPTIONS, ROW_OPTIONS } from './payment-options.ts'

export const LIST_BYTES_MAX: number = 4 * 1024 * 1024
const BATCH_NAME_MAX = 1000

export const LIST_PARAMETERS: Readonly<Record<keyof Api.ListRequest, z.ZodType>> = {
  name: text('The name of the file, such as payments.csv.', 255),
  account: BY_ACCOUNT.account,
  asset: text('The asset of rows that name none.').optional(),
  batch: text('The name of the list. Each name pays its rows once.', BATCH_NAME_MAX).optional(),
  repeatsRows: flag(
    'With a new name in batch: pays rows again that earlier lists have paid, such as the rent of each month.',
  ),
  continue: text('The id of the list that this file continues.').optional(),
  columns: text('Such as "receiver=Name,amount=D,ignore=Fee".', 4000).optional(),
  skipLines: text('Lines to leave out, such as 2,40-42.', 4000).optional(),
  sheet: text('The sheet of a workbook.').optional(),
  encoding: text(
    'The encoding of a text file without a byte-order mark, such as gbk. By default utf-8.',
  ).optional(),
  decimalMark: z.enum(['.', ',']).describe('For amounts such as 1,234.').optional(),
  ...LIST_OPTIONS,
}

const count = (description: string): z.ZodNumber => z.int32().describe(description)
const STATUSES = {
  notStarted: count('Rows that can still be cancelled.'),
  awaitingApproval: count('Rows that were stored without a batch, and await their own approval.'),
  unknown: count('Rows that have begun.'),
  paid: count('Rows that have been paid since the batch was stored.'),
  paidBefore: count('Rows that were paid before.'),
  noEffect: count('Rows that have failed or were refused.'),
  cancelled: count('Rows that this batch will not pay.'),
}

export const ListRow: z.ZodType<Api.ListRow> = answerOf('ListRow', 'One payment of a list.', {
  line: z.int32(),
  to: z.string(),
  amount: shownAmount,
  asset: z.string(),
  reference: z.string().optional(),
  serial: z.string().optional(),
  receivable: count('The row repays this invoice to its present owner.').optional(),
  invoiceNumber: z.string().optional(),
  owner: optionalText('Who owned that invoice when the file was read.'),
  isInstalment: flag('The row pays a part of that invoice.'),
  ...ROW_OPTIONS,
  status: z.object(STATUSES).keyof(),
  key: z.string().describe('The idempotency key of its operation.'),
  time: time.optional(),
  transaction: z.string().optional(),
  isReferencePrivate: flag('The receiver has no key for the reference.'),
  problem: Problem.optional(),
})

const totals = list(
  answerOf('ListTotal', 'The rows of one asset.', {
    asset: z.string(),
    assetId,
    issuer: z.string().optional(),
    ...AUDITED,
    rows: z.int32(),
    amount: shownAmount,
    dueRows: count('The rows that the batch orders. The others are paid or have begun.'),
    dueAmount: shownAmount,
    balance: shownAmount.describe('In a check: what the account has.').optional(),
    funding: z
      .enum(['enough', 'short', 'uncertain'])
      .describe('In a check. If uncertain, the batch decides after the rows that have begun.')
      .optional(),
  }),
)

const ListDoubt = answerOf('ListDoubt', 'An earlier payment, and the line that resembles it.', {
  kind: z
    .enum(['equal', 'rewritten', 'garbled', 'similar', 'serial', 'changed', 'twin', 'missing'])
    .describe(
      'rewritten: it differs in a date, title or number. garbled: one of the two was read in a wrong encoding. similar: it shares the receiver. changed: the file lacks the payment, and the line could be its changed form. twin: the earlier file had more such rows.',
    ),
  line: z.int32().optional(),
  payment: answerOf('EarlierPayment', 'A payment, or a row that waits in a batch.', {
    to: z.string(),
    amount: shownAmount,
    asset: z.string(),
    reference: z.string().optional(),
    list: optionalText(
      'The name of its list. It is empty if the payment names no list, and absent for a single payment.',
    ),
    account: optionalText('The account that pays it.'),
    time,
  }),
})

const ListStop = answerOf(
  'ListStop',
  'Why nothing is paid until the file is corrected, or one of the choices is taken.',
  {
    reason: z
      .enum(['sameOrNew', 'changedPayment', 'paidElsewhere'])
      .describe(
        'sameOrNew: continue skips the paid rows, and batch pays every row. changedPayment: restore the paid rows. paidElsewhere: remove the paid rows, or call them new debts with the choice.',
      ),
    doubts: list(ListDoubt).describe('Up to 20.'),
    doubtCount: z.int32(),
    continue: optionalText('A value for the parameter of this name.'),
    batch: optionalText('A value for the parameter of this name.'),
  },
)

export const ListCheck: z.ZodType<Api.ListCheck> = answerOf(
  'ListCheck',
  'What paying a file would do.',
  {
    digest: optionalText(
      'For payList. It is absent after a refusal or a stop, and for too low a balance.',
    ),
    list: optionalText('The id of the list.'),
    resumes: optionalText('The unfinished batch that has these rows already.'),
    rows: list(ListRow),
    refusals: list(
      answerOf('ListRefusal', 'A wrong row or total.', {
        line: z.int32().optional(),
        message: z.string(),
        ...CAUSE,
        invoice: InvoiceStop.optional(),
      }),
    ),
    stop: ListStop.optional(),
    totals,
    notes: list(z.string()).describe('How the file was read.'),
    layout: answerOf('ListLayout', 'The facts of the notes, for programs.', {
      read: list(
        answerOf('ListColumn', 'A column whose header is not the name of its role.', {
          header: z.string(),
          role: z.enum(['receiver', 'amount', 'asset', 'reference', 'serial', 'invoice']),
        }),
      ),
      unreadColumns: list(z.string()),
      unreadLines: list(z.int32()),
      checkedLines: list(z.int32()).describe('The totals and counts with which the rows agree.'),
      hasDates: z.boolean(),
    }).optional(),
    header: list(z.string())
      .describe('The cells of the header, or else of the fullest line at the top of the file.')
      .optional(),
    needsApproval: z.boolean(),
    replacedRows: count('Rows of an earlier version that wait, and that this file cancels.'),
  },
)

const SUMMARY = {
  id: z.string(),
  name: z.string().describe('The name of the list, or else that of its file.'),
  totals,
}

export const BatchSummary: z.ZodType<Api.BatchSummary> = answerOf(
  'BatchSummary',
  'The batch of a list that an operation allows.',
  SUMMARY,
)

export const ListBatch: z.ZodType<Api.ListBatch> = answerOf(
  'ListBatch',
  'A stored order to pay the rows of a file. Its rows never change.',
  {
    ...SUMMARY,
    list: z.string().describe('The id of the list, for the parameter continue.'),
    file: z.string(),
    account: z.string(),
    state: z
      .enum(BATCH_STATES)
      .describe('replaced: by a later version of the file. stopped: problem has the cause.'),
    outcome: z
      .enum(['paid', 'incomplete', 'unknown'])
      .describe('paid: each row has one payment. unknown: rows may still be paid.'),
    counts: answerOf('RowCounts', 'The rows in each status.', STATUSES),
    approvalId: optionalText('For approveOperation and declineOperation.'),
    requestedBy: z.string(),
    approvedBy: list(z.string()),
    endedBy: optionalText('Who has cancelled or replaced it.'),
    problem: Problem.optional(),
    time,
  },
)

export const ListPlace: z.ZodType<Api.ListPlace> = answerOf(
  'ListPlace',
  'Where a payment of a list comes from. Other members cannot read it.',
  {
    id: z.string().describe('The identity of the list.'),
    batch: z.string().describe('The name from --batch, or an empty text.'),
    file: z.string().describe('The name of the file, without folder and extension.'),
    edition: z.string().describe('A digest of all rows that the file had.'),
    rows: z.int().describe('How many rows the file had.'),
    serial: z.string().describe('The serial number of the row, or an empty text.'),
    period: z.string().describe('A digest of the titles and of the unread cells in the row.'),
    details: z.string().optional().describe('A digest of the unread cells that are no dates.'),
    copies: z.int().optional().describe('How often the file had this row, if more than once.'),
    dateCopies: z.int().optional().describe('The same, if dates and serial numbers are ignored.'),
    batchId: z.string().optional().describe('The batch that has ordered the payment.'),
    to: z
      .string()
      .optional()
      .describe('The receiver in the row, if the row pays the owner of an invoice.'),
    reference: z
      .string()
      .optional()
      .describe('The reference in the row, if the payment has another.'),
    invoice: z.string().optional().describe('The cell of the row in the column of invoices.'),
    isChosen: flag('The user has chosen the list with --continue.'),
  },
)
