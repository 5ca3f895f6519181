/**
 * The types of the service's requests and answers. `schemas.ts` describes and validates each value.
 * @module
 */
import type { Audited, Cause, Gaps, Optional, Party, Problem } from './basic-types.ts'
import type { InvoiceSums } from './invoice-types.ts'
import type { ListBatch, ListCheck, ListRequest, ListRow } from './list-types.ts'
import type { PaymentOptions } from './payment-options.ts'
import type { ApprovalRule, Terms } from './terms.ts'
import type { AssetLink, Transfer, TransferPart, TransferRequests } from './transfer-types.ts'

export type * from './invoice-types.ts'
export type * from './transfer-types.ts'
export type { ApprovalRule, Cause, Party, PaymentOptions, Problem, Terms }

/** The permission that a route requires. The web console gives each role some of them. */
export type Right = 'read' | 'pay' | 'contracts' | 'manage'

/** The organisation whose service answers. */
export interface Member {
  readonly name: string
  readonly displayName: string
  readonly user: string
  readonly groups: readonly {
    readonly number: number
    readonly name: string
    readonly mayWrite: boolean
  }[]
}

/** An asset: money that a group knows by a name. */
export interface Asset
  extends Audited, Optional<{ assetId: string; issuer: Party; token: string; supply: string }> {
  readonly name: string
  readonly decimals: number
  readonly isHidden: boolean
}

/** What one account of the member has of one asset. */
export interface Balance extends Optional<{
  amount: string
  locked: string
  problem: string
  cause: Cause
}> {
  readonly account: string
  readonly asset: Asset
}

/**
 * The invoice that a payment has bought or repaid. `invoiceNumber` is present only if this member can decrypt the
 * invoice's terms.
 */
export interface PaidInvoice extends Optional<{ invoiceNumber: string }> {
  readonly receivable: number
  readonly creditor: Party
}

/** A payment that has happened. Without `from`, the money was newly issued. Without `to`, it was taken out of circulation. */
export interface Payment extends Optional<{
  /** What the payment was for. A `succession` moves the money of a retired account to the account that replaces it. */
  kind: 'issue' | 'payment' | 'sale' | 'repayment' | 'redemption' | 'succession'
  reference: string
  referenceProblem: 'invalid' | 'missingKey'
  from: Party
  to: Party
  amount: string
  smallestUnits: string
  assetId: string
  issuer: Party
  offer: string
  invoice: PaidInvoice
  transfer: TransferPart
}> {
  readonly asset: string
  readonly transaction: string
  readonly block: number
  readonly time: string
}

/**
 * What an account owns of an asset at one moment. `balance` includes `locked`, the part that is reserved for the
 * account's open offers.
 */
export interface Holding {
  readonly balance: string
  readonly locked: string
}

/** One line of a statement, with the balance after it. */
export interface Movement
  extends
    Holding,
    Pick<Payment, 'reference' | 'referenceProblem' | 'offer' | 'invoice' | 'transfer'> {
  readonly id: string
  readonly kind: NonNullable<Payment['kind']> | 'lock' | 'release'
  readonly time: string
  readonly block: number
  readonly amount: string
  readonly change: string
  readonly party?: Party | undefined
  /**
   * For a transfer between groups: the payer or receiver in the other group. `party` is then only the issuer that
   * carries the transfer.
   */
  readonly realParty?: string | undefined
  readonly movedBy?: Party | undefined
  readonly transaction?: string | undefined
}

/**
 * All that has happened to one asset of one account in a period. `underWay` are the transfers between groups that were in flight at
 * its end.
 */
export interface Statement extends Gaps {
  readonly account: string
  readonly accountId: string
  readonly asset: Asset
  readonly timeZone: string
  readonly start: string
  readonly end: string
  readonly createdAt: string
  readonly isFinal: boolean
  readonly opening: Holding
  readonly movements: readonly Movement[]
  readonly closing: Holding
  readonly underWay?: readonly Transfer[] | undefined
  readonly next?: string | undefined
}

/** The asset, account and period for which an account statement is requested. */
export interface StatementRequest {
  readonly asset: string
  readonly account?: string | undefined
  readonly member?: string | undefined
  readonly since?: string | undefined
  readonly until?: string | undefined
  readonly timeZone?: string | undefined
}

/** How a statement is written as a file. */
export interface StatementFormat {
  readonly format: 'csv' | 'camt053'
  readonly currency?: string | undefined
}

/** A document that one member has sent to others. Only its sender and its recipients can see its name. */
export interface Document extends Optional<{ name: string; size: number; number: number }> {
  readonly id: string
  readonly sender: Party
  /** The account that has signed the sending of the document, if that is not one of the sending member's named accounts. */
  readonly signer?: Party | undefined
  readonly recipients: readonly { readonly party: Party; readonly status: string }[]
  readonly isErased: boolean
  readonly time: string
}

type ShownTerms = Optional<{
  invoiceNumber: string
  amount: string
  asset: string
  dueDate: string
}>

/** Filters for listing receivables. With any of them, the listing has only open receivables that this member owes or owns. */
export type ReceivableFilter = Optional<{
  open: boolean
  awaiting: boolean
  dueBy: string
  partlyPaid: boolean
}>

/** A claim to the payment of an invoice. */
export interface Receivable
  extends
    ShownTerms,
    Optional<InvoiceSums>,
    Optional<{
      documentName: string
      state: 'unconfirmed' | 'confirmed' | 'repaid' | 'rejected' | 'cancelled'
      hasTerms: boolean
      assetId: string
      issuer: Party
    }> {
  readonly number: number
  readonly creditor: Party
  readonly debtor: Party
  readonly owner: Party
  readonly document: string
  readonly isConfirmed: boolean
}

/** An offer: a hidden payment that is locked until its receiver makes the agreed call, the `delivery`. */
export interface Offer extends Optional<{
  amount: string
  receivable: Receivable
  isRepayment: boolean
  /** For the receiver of an open offer of a rest: the debtor's earlier payments that name the invoice. */
  receivedParts: readonly Money[]
  hasUnreadParts: boolean
  assetId: string
  issuer: Party
}> {
  readonly id: string
  readonly state: 'open' | 'expired' | 'void' | 'settled' | 'released'
  readonly from: Party
  readonly to: Party
  readonly asset: string
  readonly delivery: string
  readonly expiresAt: string
}

type ByAccount = Optional<{ account: string; reference: string }>
interface Money {
  readonly amount: string
  readonly asset: string
}
type OfReceivable = ByAccount & { readonly receivable: number }
type Arguments = Optional<{ arguments: readonly unknown[] }>

/** A call of a function of a published contract. */
export type ContractCall = ByAccount &
  Arguments & { readonly contract: string; readonly function: string }

/** The request of each kind of operation. */
export interface Requests extends TransferRequests {
  readonly openAccount: { readonly name: string } & Optional<{ asset: string }>
  readonly createAsset: ByAccount & {
    readonly name: string
    readonly decimals: number
  } & Optional<{ isPublic: boolean }>
  readonly redeem: ByAccount & Money
  readonly issue: ByAccount & Money & Optional<{ to: string }>
  readonly pay: ByAccount &
    Money &
    PaymentOptions & { readonly to: string } & Optional<{ invoiceNumber: string }>
  readonly sendDocument: ByAccount & { readonly name: string; readonly to: string }
  readonly createReceivable: ByAccount &
    ShownTerms & { readonly document: string; readonly debtor: string }
  readonly confirmReceivable: OfReceivable &
    Optional<Money & { lostUpTo: number; paysInFull: boolean }>
  readonly shareReceivable: OfReceivable & { readonly to: string }
  readonly repayReceivable: OfReceivable & Optional<Money & { paysInFull: boolean }>
  readonly rejectReceivable: OfReceivable
  readonly cancelReceivable: OfReceivable
  readonly makeOffer: OfReceivable &
    Money &
    Optional<{ minutes: number; isRepayment: boolean; allowsOverpayment: boolean }>
  readonly acceptOffer: OfReceivable &
    Money &
    Optional<{ buyer: string; isRepayment: boolean; paysInFull: boolean }>
  readonly releaseOffer: ByAccount & { readonly offer: string }
  readonly deploy: ByAccount &
    Arguments & { readonly name: string; readonly artifact: Readonly<Record<string, unknown>> }
  readonly call: ContractCall
  readonly setApprovalRule: ApprovalRule
}

/** Payments, each with its idempotency key. */
export interface PaymentBatch {
  readonly payments: readonly (Requests['pay'] & { readonly key: string })[]
}

/** The kind of an operation, such as `pay`. */
export type Kind = keyof Requests

/** What a successful operation has created or returned. */
export type Result = Optional<{
  address: string
  document: string
  receivable: number
  offer: string
  values: readonly unknown[]
  digest: string
  isReferencePrivate: boolean
  transfer: string
}>

/** The values of {@link State}. */
export const STATES = [
  'awaitingApproval',
  'preparing',
  'sent',
  'succeeded',
  'failed',
  'refused',
  'declined',
] as const

/** The state of an operation. */
export type State = (typeof STATES)[number]

/** An operation: one write request to the member's service, such as a payment. It takes effect at most once. */
export interface Operation extends Optional<{
  key: string
  approvalId: string
  transaction: string
  block: number
  result: Result
  problem: Problem
}> {
  readonly id: string
  readonly kind: Kind | 'vote' | 'payList' | 'unreadable'
  readonly outcome: 'committed' | 'never' | 'unknown'
  readonly state: State
  readonly text: string
  readonly terms: Terms
  readonly requestedBy: string
  readonly approvedBy: readonly string[]
  readonly time: string
}

/** The kinds of a {@link Message}. */
export const MESSAGE_KINDS = [
  'receipt',
  'payment',
  'redemption',
  'offer',
  'document',
  'receivable',
  'transfer',
] as const

/** One entry of the member's message feed, which is in the order of the chain. */
export interface Message extends Optional<{
  operation: Operation
  payment: Payment
  offer: Offer
  document: Document
  receivable: Receivable
  buyer: Party
  transfer: Transfer
}> {
  readonly id: string
  readonly kind: (typeof MESSAGE_KINDS)[number]
  readonly text: string
}

/** One page of a listing. `next` is the cursor of the next page, and is absent on the last one. */
export interface Page<T> extends Gaps, Optional<{ next: string }> {
  readonly items: readonly T[]
}

/**
 * Proof of a transaction. `evidence` has the format of the files of `bcos-ts evidence`. `disclosure` proves the amount
 * of a hidden payment, and is the result of `discloseHiddenPayment`.
 */
export interface EvidenceFile extends Optional<{ disclosure: Readonly<Record<string, unknown>> }> {
  readonly evidence: Readonly<Record<string, unknown>>
}

type InGroup<T = unknown> = { readonly group: string } & T
type Paged<T = unknown> = InGroup<Optional<{ cursor: string; limit: number }> & T>
type ById = InGroup<{ readonly id: string }>
type Followed = ById & Optional<{ wait: number }>
type Written<T> = InGroup<T & Optional<{ wait: number; retry: boolean }>>
/** The input of a route that takes a payment list. `content` is the file in Base64. Over HTTP, the file is the request body. */
type ListUpload<T = unknown> = InGroup<ListRequest & { readonly content: string } & T>
type Write<TKind extends Kind> = [Written<Requests[TKind]>, Operation]

/** The input and the answer of each route. */
export type Api = { readonly [TKind in Kind]: Write<TKind> } & {
  readonly payMany: [Written<PaymentBatch>, { readonly operations: readonly Operation[] }]
  readonly checkList: [ListUpload, ListCheck]
  readonly payList: [ListUpload<Optional<{ digest: string; wait: number }>>, ListBatch]
  readonly listBatches: [Paged<Optional<{ unfinished: boolean }>>, Page<ListBatch>]
  readonly getBatch: [Followed, ListBatch]
  readonly listBatchRows: [Paged<{ readonly id: string }>, Page<ListRow>]
  readonly cancelBatch: [ById, ListBatch]
  readonly getMember: [object, Member]
  readonly listParties: [InGroup, Page<Party>]
  readonly listRedemptions: [Paged, Page<Payment>]
  readonly listAssets: [InGroup, Page<Asset>]
  readonly getAsset: [InGroup<{ readonly asset: string }>, Asset]
  readonly listBalances: [InGroup<Optional<{ asset: string }>>, Page<Balance>]
  readonly listPayments: [Paged<Optional<{ transaction: string; all: boolean }>>, Page<Payment>]
  readonly listLinks: [InGroup, Page<AssetLink>]
  readonly listTransfers: [Paged<Optional<{ all: boolean }>>, Page<Transfer>]
  readonly getTransfer: [Followed, Transfer]
  readonly getStatement: [Paged<StatementRequest>, Statement]
  readonly getStatementFile: [Paged<StatementRequest & StatementFormat>, Statement]
  readonly listDocuments: [Paged, Page<Document>]
  readonly getDocument: [InGroup<{ readonly document: string }>, Document]
  readonly readDocument: [InGroup<{ readonly document: string }>, Document]
  readonly listReceivables: [Paged<ReceivableFilter>, Page<Receivable>]
  readonly getReceivable: [InGroup<{ readonly receivable: number }>, Receivable]
  readonly listPrepayments: [Paged, Page<Operation>]
  readonly clearPrepayment: [ById, Operation]
  readonly listOffers: [InGroup, Page<Offer>]
  readonly query: [InGroup<ContractCall>, Result]
  readonly getEvidence: [
    InGroup<{ readonly transaction: string } & Optional<{ disclose: boolean }>>,
    EvidenceFile,
  ]
  readonly listOperations: [Paged<Optional<{ key: string; unfinished: boolean }>>, Page<Operation>]
  readonly getOperation: [Followed, Operation]
  readonly approveOperation: [Followed, Operation]
  readonly declineOperation: [ById, Operation]
  readonly getApprovalRule: [InGroup, ApprovalRule]
  readonly listMessages: [
    InGroup<Optional<{ cursor: string }>>,
    Page<Message> & { readonly next: string },
  ]
}

/** The name of a route, which is also its `operationId`. */
export type RouteName = keyof Api
