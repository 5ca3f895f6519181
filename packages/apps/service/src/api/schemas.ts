/**
 * The schemas of the API's values. They validate requests, and become the schemas of the OpenAPI document.
 * @module
 */
import { z } from 'zod'
import {
  amount,
  answerOf,
  anyObject,
  asset,
  assetId,
  AUDITED,
  block,
  BY_ACCOUNT,
  Cause,
  flag,
  GAPS,
  invoiceNumber,
  list,
  NAMED,
  named,
  NEW_NAME,
  NEW_NAME_RULE,
  newName,
  optionalText,
  party,
  PAYMENT_KINDS,
  Problem,
  PROBLEM,
  REFERENCE,
  requestOf,
  shownAmount,
  text,
  time,
  values,
  whole,
} from './fields.ts'
import { INVOICE_BODIES, Offer, PaidInvoice, Receivable } from './invoice-schemas.ts'
import { BatchSummary, ListPlace } from './list-schemas.ts'
import { Party } from './party-schema.ts'
import { REQUEST_OPTIONS, TERMS_OPTIONS } from './payment-options.ts'
import { Transfer, TRANSFER_BODIES, TransferPart, TransferTerms } from './transfer-schemas.ts'
import { MESSAGE_KINDS, STATES } from './types.ts'
import type * as Api from './types.ts'

const PAYMENT = {
  to: party('The receiver'),
  amount,
  asset,
  ...BY_ACCOUNT,
  invoiceNumber: invoiceNumber
    .describe(
      'The invoice of the receiver that the payment is for. The whole amount of a confirmed one goes to its present owner, and ends it.',
    )
    .optional(),
  ...REQUEST_OPTIONS,
}

export const KEY_PATTERN: RegExp = /^[!-~]{1,255}$/
const BATCH_MAX = 1000

export const PaymentBatch: z.ZodType<Api.PaymentBatch> = requestOf(
  'PaymentBatch',
  'Payments that succeed or fail each by itself.',
  {
    payments: z
      .array(
        requestOf('BatchPayment', 'A payment with its idempotency key.', {
          key: z.string().regex(KEY_PATTERN, 'must be 1 to 255 visible ASCII characters'),
          ...PAYMENT,
        }),
      )
      .min(1)
      .max(BATCH_MAX)
      .readonly(),
  },
)

export const Member: z.ZodType<Api.Member> = answerOf(
  'Member',
  'The organisation whose service answers.',
  {
    name: z.string(),
    displayName: z.string(),
    user: z.string().describe('The name of the caller.'),
    groups: list(
      answerOf('Group', 'A ledger of the member.', {
        number: z.int32(),
        name: z.string(),
        mayWrite: z.boolean(),
      }),
    ),
  },
)

export const Asset: z.ZodType<Api.Asset> = answerOf(
  'Asset',
  'Money that a group knows by a name.',
  {
    name: z.string(),
    assetId,
    decimals: z.int32(),
    isHidden: z.boolean().describe('Whether only the parties and the auditor read its amounts.'),
    token: optionalText('The address of a public asset.'),
    supply: shownAmount.describe('What has been issued and not redeemed.').optional(),
    ...AUDITED,
    ...GAPS,
    issuer: Party.optional(),
  },
)

export const Balance: z.ZodType<Api.Balance> = answerOf(
  'Balance',
  'What one account has of one asset.',
  {
    account: z.string(),
    asset: Asset,
    amount: shownAmount.describe('What the account can pay. Absent with a problem.').optional(),
    locked: shownAmount.describe('What its open offers keep.').optional(),
    problem: z.string().optional(),
    cause: Cause.optional(),
  },
)

export const Payment: z.ZodType<Api.Payment> = answerOf(
  'Payment',
  'Money that has moved. Without from it was issued, and without to it was withdrawn.',
  {
    kind: z.enum(PAYMENT_KINDS).optional(),
    ...REFERENCE,
    from: Party.optional(),
    to: Party.optional(),
    asset: z.string(),
    assetId,
    issuer: Party.optional(),
    amount: shownAmount.describe('Absent if no viewing key of this member reads it.').optional(),
    smallestUnits: optionalText('The amount as the chain counts it.'),
    offer: optionalText('The offer that the payment has settled.'),
    invoice: PaidInvoice.optional(),
    transfer: TransferPart.optional(),
    transaction: z.string(),
    block,
    time,
  },
)

export const Document: z.ZodType<Api.Document> = answerOf(
  'Document',
  'A document for some members.',
  {
    id: z.string(),
    number: z.int32().describe('Its position in the group, from 0.').optional(),
    name: optionalText('Absent unless the node of this member has the content.'),
    size: z.int32().optional(),
    sender: Party,
    signer: Party.optional().describe(
      'The key that has sent it, if that is no named account of the sender.',
    ),
    recipients: list(
      answerOf('Recipient', 'A member that gets a document.', {
        party: Party,
        status: z.string().describe('waiting, received, missing or wrong.'),
      }),
    ),
    isErased: z.boolean(),
    ...GAPS,
    time,
  },
)

export const ApprovalRule: z.ZodType<Api.ApprovalRule> = requestOf(
  'ApprovalRule',
  'Which operations need two people. Without people, none does.',
  {
    people: z.array(text('A user or an API token.')).max(200).readonly(),
    limits: z
      .array(
        requestOf('Limit', 'What one person may pay. An asset without a limit always needs two.', {
          asset,
          amount,
          perDay: amount
            .describe(
              'The sum of such payments on one day, in UTC. A new rule without it gets the value of amount.',
            )
            .optional(),
        }),
      )
      .max(200)
      .readonly(),
    exemptAccounts: z
      .array(text('An account whose own balance one person can spend.'))
      .max(200)
      .readonly()
      .optional(),
  },
)

export const Terms: z.ZodType<Api.Terms> = named(
  'Terms',
  'The request of an operation, with names and amounts in their usual form.',
  z
    .object({
      account: z.string(),
      reference: z.string(),
      isReferenceShared: z.boolean().describe('Receiver and regulator shall read the reference.'),
      to: z.string(),
      amount: z.string(),
      asset: z.string(),
      issuer: z.string().describe('Who issues the asset.'),
      ...AUDITED,
      name: z.string(),
      decimals: z.int32(),
      isPublic: z.boolean(),
      document: z.string(),
      debtor: z.string(),
      receivable: z.int32(),
      invoiceNumber: z.string(),
      dueDate: z.string(),
      owedAmount: z.string().describe('The amount of an invoice that is traded or cancelled.'),
      owedAsset: z.string(),
      creditor: z.string().describe('The member whose invoice a payment names.'),
      endsInvoice: z.boolean().describe('The payment is the repayment of that invoice.'),
      ...TERMS_OPTIONS,
      keptInvoices: list(z.int32()).describe(
        'The receivables that a payment names, and does not end.',
      ),
      paysInFull: z.boolean(),
      isCorrected: z.boolean(),
      lostUpTo: z.int32(),
      isRepayment: z.boolean(),
      minutes: z.int32(),
      buyer: z.string(),
      offer: z.string(),
      contract: z.string(),
      address: z.string(),
      function: z.string(),
      arguments: values,
      toGroup: z.string(),
      limit: z.string().describe('What a link delivers on one day.'),
      transfer: TransferTerms,
      list: ListPlace,
      batch: BatchSummary,
      rule: ApprovalRule,
      renewed: list(z.string()).describe('The people of a rule whose password or token is new.'),
      isReset: z
        .boolean()
        .describe('The owner of the folder has set the rule without a second person.'),
      vote: z.string().describe('What the member would vote for, or the sentence of a batch.'),
    })
    .partial(),
)

export const Result: z.ZodType<Api.Result> = named(
  'Result',
  'What an operation has created or returned.',
  z
    .object({
      address: z.string(),
      document: z.string(),
      receivable: z.int32(),
      offer: z.string(),
      values,
      digest: z.string().describe('The SHA-256 hash of a confirmed invoice.'),
      isReferencePrivate: z.boolean().describe('The receiver has no key for the reference.'),
      transfer: z.string().describe('The id of a new transfer, which has yet to be delivered.'),
      ...GAPS,
    })
    .partial(),
)

const ContractCall = requestOf('ContractCall', 'A call of a published contract.', {
  contract: text('Its published name, MEMBER/NAME, or its address.'),
  function: text('The name or the signature of the function.', 1000),
  arguments: values.optional(),
  ...BY_ACCOUNT,
})

/** The schema of each operation's request body. `sendDocument` has none, because its body is the document. */
export const BODIES: {
  readonly [TKind in Exclude<Api.Kind, 'sendDocument'>]: z.ZodType<Api.Requests[TKind]>
} = {
  openAccount: requestOf('NewAccount', 'An account, which is created unless it exists.', {
    name: newName,
    asset: asset.describe('A hidden asset in which it shall receive money.').optional(),
  }),
  createAsset: requestOf('AssetRequest', 'A new asset, which only this account issues.', {
    name: z
      .string()
      .regex(new RegExp(`^([^/]{1,64}/)?${NEW_NAME}$`), NEW_NAME_RULE)
      .describe('NAME, or MEMBER/NAME with the own name if another member has taken NAME.'),
    decimals: whole(
      'Digits after the point. A hidden asset has fewer than 2^64 smallest units.',
      0,
      18,
    ),
    isPublic: flag('Makes it an ERC-20 token, whose amounts all members see.'),
    ...BY_ACCOUNT,
  }),
  redeem: requestOf('RedemptionRequest', 'Money for its issuer. All members see the amount.', {
    asset,
    amount,
    ...BY_ACCOUNT,
  }),
  issue: requestOf('NewIssue', 'New money. All members see the amount.', {
    asset,
    amount,
    to: party('Who gets it; by default the issuer').optional(),
    ...BY_ACCOUNT,
  }),
  pay: requestOf('PaymentRequest', 'A payment.', PAYMENT),
  ...INVOICE_BODIES,
  ...TRANSFER_BODIES,
  deploy: requestOf('NewDeployment', 'A contract, whose name and ABI are published.', {
    name: text('The name under which members call it.', 64),
    artifact: anyObject.describe('The file of bcos-ts compile, Hardhat or Foundry.'),
    arguments: values.optional(),
    ...BY_ACCOUNT,
  }),
  call: ContractCall,
  setApprovalRule: ApprovalRule,
}

export const Operation: z.ZodType<Api.Operation> = answerOf(
  'Operation',
  'One write of the member. It takes effect at most once.',
  {
    id: z.string(),
    key: optionalText('Its idempotency key.'),
    approvalId: optionalText('While it awaits approval: an id that approves only this content.'),
    kind: z
      .custom<Api.Operation['kind']>()
      .meta({ type: 'string' })
      .describe('The operationId of its route, or vote. With payList, two people allow a batch.'),
    outcome: z
      .enum(['committed', 'never', 'unknown'])
      .describe(
        'committed: its transaction is in a block, and state says whether it has succeeded. never: no block will have it. unknown: it may still take effect.',
      ),
    state: z.enum(STATES),
    text: z.string().describe('What it does, in one sentence.'),
    terms: Terms,
    requestedBy: z.string(),
    approvedBy: list(z.string()),
    time,
    transaction: z.string().optional(),
    block: block.optional(),
    result: Result.optional(),
    problem: Problem.optional(),
  },
)

const operations = list(Operation).describe('Those of a batch, in the order of its payments.')

export const BatchOutcome: z.ZodType = answerOf(
  'BatchOutcome',
  'Where the payments of a batch stand.',
  { operations },
)

export const Failure: z.ZodType = answerOf(
  'Failure',
  'The answer to a request that has not succeeded.',
  {
    ...PROBLEM,
    operation: Operation.optional(),
    operations: operations.optional(),
  },
)

export const Message: z.ZodType<Api.Message> = answerOf(
  'Message',
  'News for the member. It has the one member that belongs to its kind.',
  {
    id: z.string().describe('The same in each delivery.'),
    kind: z.enum(MESSAGE_KINDS),
    text: z.string(),
    operation: Operation.optional(),
    payment: Payment.optional(),
    offer: Offer.optional(),
    document: Document.optional(),
    receivable: Receivable.optional(),
    transfer: Transfer.optional(),
    buyer: Party.optional().describe('The new owner, if the news is the sale of a receivable.'),
  },
)

export const EvidenceFile: z.ZodType<Api.EvidenceFile> = answerOf(
  'EvidenceFile',
  'What a third party verifies without a node.',
  {
    evidence: anyObject.describe('The content of a file of bcos-ts evidence.'),
    disclosure: anyObject.describe('The proof of a hidden amount.').optional(),
  },
)

export function pageOf<T>(item: z.ZodType<T>): z.ZodType<Api.Page<T>> {
  return answerOf(`${NAMED.get(item)?.id}Page`, 'Part of a list.', {
    items: list(item),
    next: optionalText('The cursor of the next page. The list is complete without it.'),
    ...GAPS,
  })
}
