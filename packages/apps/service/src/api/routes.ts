/**
 * The definition of the API: each route with its path, its required right and its schemas.
 * @module
 */
import type { z } from 'zod'
import { BY_ACCOUNT, dueDate, flag, hash, text, whole } from './fields.ts'
import { Offer, Receivable } from './invoice-schemas.ts'
import { LIST_BYTES_MAX, LIST_PARAMETERS, ListBatch, ListCheck, ListRow } from './list-schemas.ts'
import { Party } from './party-schema.ts'
import * as Schema from './schemas.ts'
import { BODIES, pageOf } from './schemas.ts'
import { FORMAT_PARAMETERS, Statement, STATEMENT_PARAMETERS } from './statement-schemas.ts'
import { AssetLink, Transfer } from './transfer-schemas.ts'
import type { Kind, Right, RouteName } from './types.ts'

/** The prefix of all paths of the API. */
export const API_PATH = '/api/v1'

export interface Route {
  readonly method: 'GET' | 'POST'
  readonly path: string
  readonly summary: string
  readonly right: Right
  /** The schemas of the parameters. Those that the path does not name are in the query string. */
  readonly parameters: Readonly<Record<string, z.ZodType>>
  /**
   * The schema of the JSON body, or `content` if the body is an uploaded document or payment list. With `bodyBytesMax`,
   * the handler gets that upload in Base64.
   */
  readonly body?: z.ZodType | 'content'
  readonly bodyBytesMax?: number
  readonly answer: z.ZodType | 'content'
  /**
   * Set for a route that writes, and so needs an idempotency key and is logged. The route `payMany` does not have this
   * flag, because each of its payments carries its own key.
   */
  readonly isWrite?: true | undefined
  /** Set if the HTTP status of the answer says whether the operation has succeeded. */
  readonly reportsOutcome?: true
  /** Set for a route that only reads, but is still recorded in the audit log of user actions. */
  readonly isLogged?: true
}

const LONG_BODY_BYTES = 4 * 1024 * 1024
const group = text('The name or the number of a group.')
const id = text('The id of the operation.')
const document = text('The id or the number of the document.')
const wait = (seconds: number) =>
  whole(`Seconds to wait for the outcome. By default: ${seconds}.`, 0, 60).optional()
const paged = {
  cursor: text('next of the previous page.', 1000).optional(),
  limit: whole('Items in a page. By default: 50.', 1, 200).optional(),
}

/** How long a write waits for its outcome by default. */
export const WAIT_SECONDS = 30

function read(
  path: string,
  summary: string,
  answer: Route['answer'],
  parameters: Route['parameters'] = {},
): Route {
  return {
    method: 'GET',
    path: `/groups/{group}${path}`,
    summary,
    right: 'read',
    parameters: { group, ...parameters },
    answer,
  }
}

function write(
  path: string,
  summary: string,
  body: NonNullable<Route['body']>,
  right: Right = 'pay',
): Route {
  const retry = flag(
    'Starts the operation of this key again, if it has failed or its outcome is never.',
  )
  const route = read(path, summary, Schema.Operation, { wait: wait(WAIT_SECONDS), retry })
  return { ...route, method: 'POST', right, body, isWrite: true, reportsOutcome: true }
}

/** A write that decides on something that is stored, and so has no body. */
function decide(...route: Parameters<typeof read>): Route {
  return { ...read(...route), method: 'POST', right: 'pay', isWrite: true }
}

const PAYMENTS = pageOf(Schema.Payment)
const upload = write('/documents', 'Send a document to some members', 'content')
const WRITES: Readonly<Record<Kind, Route>> = {
  openAccount: write(
    '/accounts',
    'Create a named account, or open it in an asset',
    BODIES.openAccount,
  ),
  createAsset: write('/assets', 'Create an asset', BODIES.createAsset, 'contracts'),
  issue: write('/issues', 'Issue money of an own asset', BODIES.issue, 'contracts'),
  redeem: write('/redemptions', 'Give money back to its issuer', BODIES.redeem),
  pay: write('/payments', 'Pay', BODIES.pay),
  linkAsset: write(
    '/links',
    'Link an own asset with another group, or close its link',
    BODIES.linkAsset,
    'contracts',
  ),
  transfer: write('/transfers', 'Pay a name in another group, through the issuer', BODIES.transfer),
  endTransfer: write(
    '/transfer-endings',
    'Decide on a transfer that the service of its issuer cannot end',
    BODIES.endTransfer,
    'contracts',
  ),
  sendDocument: {
    ...upload,
    parameters: {
      ...upload.parameters,
      name: text('The name of the document, such as that of its file.', 255),
      to: text(
        'The names of the recipients, with commas between them. Regulators get it too.',
        4000,
      ),
      ...BY_ACCOUNT,
    },
  },
  createReceivable: write(
    '/receivables',
    'Create a receivable for an invoice',
    BODIES.createReceivable,
  ),
  confirmReceivable: write(
    '/confirmations',
    'Confirm a receivable, as its debtor',
    BODIES.confirmReceivable,
  ),
  shareReceivable: write(
    '/readers',
    'Show the terms of a receivable to a buyer, as its owner',
    BODIES.shareReceivable,
  ),
  repayReceivable: write(
    '/repayments',
    'Pay the present owner of a receivable, and end it',
    BODIES.repayReceivable,
  ),
  rejectReceivable: write(
    '/rejections',
    'Reject a receivable, as its debtor',
    BODIES.rejectReceivable,
  ),
  cancelReceivable: write(
    '/cancellations',
    'Cancel a receivable, as its owner',
    BODIES.cancelReceivable,
  ),
  makeOffer: write('/offers', 'Offer hidden money for a receivable', BODIES.makeOffer),
  acceptOffer: write(
    '/acceptances',
    'Sell a receivable for the money of an offer',
    BODIES.acceptOffer,
  ),
  releaseOffer: write('/releases', 'Decline or release an offer', BODIES.releaseOffer),
  deploy: {
    ...write('/deployments', 'Deploy a contract', BODIES.deploy, 'contracts'),
    bodyBytesMax: LONG_BODY_BYTES,
  },
  call: {
    ...write('/calls', 'Send a transaction to a published contract', BODIES.call, 'contracts'),
    bodyBytesMax: LONG_BODY_BYTES,
  },
  setApprovalRule: write(
    '/approval-rule',
    'Require a second person; a change of this rule needs one too',
    BODIES.setApprovalRule,
    'manage',
  ),
}

const batchId = text('The id of the batch.')
const LIST_UPLOAD = {
  method: 'POST',
  right: 'pay',
  body: 'content',
  bodyBytesMax: LIST_BYTES_MAX,
} as const
const LISTS = {
  checkList: {
    ...read(
      '/list-checks',
      'Show what paying a CSV file or workbook would do',
      ListCheck,
      LIST_PARAMETERS,
    ),
    ...LIST_UPLOAD,
  },
  payList: {
    ...read('/list-batches', 'Store a CSV file or workbook as a batch, and pay it', ListBatch, {
      ...LIST_PARAMETERS,
      digest: text('That of checkList. With it, only the rows of that check are paid.').optional(),
      wait: wait(WAIT_SECONDS),
    }),
    ...LIST_UPLOAD,
    isWrite: true,
    reportsOutcome: true,
  },
  listBatches: read(
    '/list-batches',
    'List the batches of lists, the newest first',
    pageOf(ListBatch),
    {
      ...paged,
      unfinished: flag('Only those whose outcome is unknown.'),
    },
  ),
  getBatch: read('/list-batches/{id}', 'Show a batch', ListBatch, { id: batchId, wait: wait(0) }),
  listBatchRows: read(
    '/list-batches/{id}/rows',
    'List the rows of a batch with their results',
    pageOf(ListRow),
    {
      id: batchId,
      cursor: paged.cursor,
      limit: whole('Rows in a page. By default: 50.', 1, 2000).optional(),
    },
  ),
  cancelBatch: decide(
    '/list-batches/{id}/cancellation',
    'Cancel the rows of a batch that have not begun',
    ListBatch,
    { id: batchId },
  ),
} as const

export const ROUTES: Readonly<Record<RouteName, Route>> = {
  getMember: {
    ...read('', 'Show this member and its groups', Schema.Member),
    path: '/member',
    parameters: {},
  },
  ...WRITES,
  payMany: {
    ...write('/payment-batches', 'Make up to 1,000 payments', Schema.PaymentBatch),
    answer: Schema.BatchOutcome,
    bodyBytesMax: LONG_BODY_BYTES,
    isWrite: undefined,
  },
  ...LISTS,
  listParties: read('/parties', 'List the members and their named accounts', pageOf(Party)),
  listAssets: read('/assets', 'List the assets', pageOf(Schema.Asset)),
  listRedemptions: read(
    '/redemptions',
    'List the redemptions of the assets of this member, the newest first',
    PAYMENTS,
    paged,
  ),
  getAsset: read('/assets/{asset}', 'Show an asset', Schema.Asset, {
    asset: text('Its name or address.'),
  }),
  listBalances: read(
    '/balances',
    'List the balances of the accounts of the service',
    pageOf(Schema.Balance),
    {
      asset: text('Only this asset.').optional(),
    },
  ),
  listPayments: read(
    '/payments',
    'List payments from and to this member, the newest first',
    PAYMENTS,
    {
      ...paged,
      all: flag('Also those between other members. An auditor reads their amounts.'),
      transaction: hash('Only those of this transaction, between any members.').optional(),
    },
  ),
  listLinks: read('/links', 'List the assets that can be paid to other groups', pageOf(AssetLink)),
  listTransfers: read(
    '/transfers',
    'List the transfers between groups from and to this member, the newest first',
    pageOf(Transfer),
    { ...paged, all: flag('Also those of other members. An auditor reads them.') },
  ),
  getTransfer: read(
    '/transfers/{id}',
    'Show whether a transfer is delivered or returned',
    Transfer,
    { id: hash('Its id, or the hash of its delivery in this group.'), wait: wait(0) },
  ),
  getStatement: read('/statement', 'Get the statement of an account for a period', Statement, {
    ...STATEMENT_PARAMETERS,
    cursor: paged.cursor,
    limit: whole(
      'The number of payments in one page. A page always includes all payments of its last block.',
      1,
      10_000,
    ).optional(),
  }),
  getStatementFile: read('/statement/file', 'Get a statement as CSV or camt.053', 'content', {
    ...STATEMENT_PARAMETERS,
    ...FORMAT_PARAMETERS,
  }),
  listDocuments: read(
    '/documents',
    'List the documents of this member, the newest first',
    pageOf(Schema.Document),
    paged,
  ),
  getDocument: read('/documents/{document}', 'Show a document', Schema.Document, { document }),
  readDocument: {
    ...read('/documents/{document}/content', 'Read the content of a document', 'content', {
      document,
    }),
    isLogged: true,
  },
  listReceivables: read(
    '/receivables',
    'List the receivables of the group, the newest first',
    pageOf(Receivable),
    {
      ...paged,
      open: flag('Only those that this member owes or owns, and that have not ended.'),
      awaiting: flag('Only those that this member has to confirm or reject.'),
      partlyPaid: flag('Only its open, confirmed ones for which the debtor has paid something.'),
      dueBy: dueDate
        .describe('Only its open, confirmed ones that are due by this date, such as 2027-03-31.')
        .optional(),
    },
  ),
  getReceivable: read('/receivables/{receivable}', 'Show a receivable', Receivable, {
    receivable: whole('Its number.', 1),
  }),
  listPrepayments: read(
    '/prepayments',
    'List the payments with an invoice number that no invoice has claimed',
    pageOf(Schema.Operation),
    paged,
  ),
  clearPrepayment: decide(
    '/prepayments/{id}/clearance',
    'Say that the books have accounted for a prepayment, so that it stops no invoice',
    Schema.Operation,
    { id },
  ),
  listOffers: read(
    '/offers',
    'List the offers from and to the service that still keep money',
    pageOf(Offer),
  ),
  query: {
    ...read('/queries', 'Call a published contract without a transaction', Schema.Result),
    method: 'POST',
    body: BODIES.call,
  },
  getEvidence: {
    ...read(
      '/transactions/{transaction}/evidence',
      'Get evidence of a transaction',
      Schema.EvidenceFile,
      {
        transaction: hash('Its hash.'),
        disclose: flag('Also proves the amount of its hidden payment.'),
      },
    ),
    isLogged: true,
  },
  listOperations: read(
    '/operations',
    'List the operations, the newest first',
    pageOf(Schema.Operation),
    {
      ...paged,
      key: text('Only the one with this idempotency key.', 255).optional(),
      unfinished: flag('Only those whose outcome is unknown, the oldest first.'),
    },
  ),
  getOperation: read('/operations/{id}', 'Show an operation', Schema.Operation, {
    id,
    wait: wait(0),
  }),
  approveOperation: {
    ...decide(
      '/operations/{id}/approval',
      'Approve an operation as a second person',
      Schema.Operation,
      {
        id: text(
          'The approvalId that the person has read. The id also works, unless the request has changed.',
        ),
        wait: wait(WAIT_SECONDS),
      },
    ),
    reportsOutcome: true,
  },
  declineOperation: {
    ...decide(
      '/operations/{id}/refusal',
      'Decline an operation that waits for approval',
      Schema.Operation,
      { id },
    ),
    reportsOutcome: true,
  },
  getApprovalRule: read(
    '/approval-rule',
    'Show which operations need a second person',
    Schema.ApprovalRule,
  ),
  listMessages: read(
    '/messages',
    'List receipts, received payments, offers, documents, sold or ended receivables, and ended transfers, the oldest first',
    pageOf(Schema.Message),
    {
      cursor: text(
        'next of the previous page, which this list always has; or "now". By default: the first block.',
      ).optional(),
    },
  ),
}

export const isRouteName = (name: string): name is RouteName => Object.hasOwn(ROUTES, name)
