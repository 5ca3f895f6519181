/**
 * The *terms* of an operation are its validated request, with names and amounts in their normalised form. Each kind of
 * operation has its own.
 * @module
 */
import type { Audited, Optional } from './basic-types.ts'
import type { InvoiceChoices } from './invoice-types.ts'
import type { BatchSummary, ListPlace } from './list-types.ts'
import type { PaymentOptions } from './payment-options.ts'
import type { TransferTerms } from './transfer-types.ts'

/** An approval rule, which says which operations need a second person's approval. If `people` is empty, none does. */
export interface ApprovalRule extends Optional<{ exemptAccounts: readonly string[] }> {
  readonly people: readonly string[]
  readonly limits: readonly ({ readonly asset: string; readonly amount: string } & Optional<{
    perDay: string
  }>)[]
}

export type CommonTerms = Optional<{
  account: string
  reference: string
  isReferenceShared: boolean
}>

export interface MoneyTerms extends Optional<{ issuer: string }> {
  readonly amount: string
  readonly asset: string
}

/** The terms of an operation that spends money. The auditor can read a hidden amount. */
export type SpendingTerms = MoneyTerms & Audited

/** The invoice that an operation concerns. `name` is that of its document. */
export interface InvoiceTerms extends Optional<{
  name: string
  debtor: string
  /** The member whose invoice a payment names in `invoiceNumber`. */
  creditor: string
  invoiceNumber: string
  dueDate: string
  /** The amount of the invoice, in an operation that trades or cancels it, or pays a part of it. */
  owedAmount: string
  owedAsset: string
}> {
  readonly receivable: number
}

/** What ties a payment to an invoice. */
export type InvoiceTie = Optional<InvoiceTerms> &
  InvoiceChoices &
  Optional<{
    /** Whether the payment repays the invoice in full, and so closes the receivable with the number `receivable`. */
    endsInvoice: boolean
    /** The receivables of the invoices that a payment mentions, but that stay open after it. */
    keptInvoices: readonly number[]
  }>

export type PayTerms = CommonTerms &
  PaymentOptions &
  SpendingTerms &
  InvoiceTie & { readonly to: string } & Optional<{ transfer: TransferTerms; list: ListPlace }>

type InFull = Optional<{ paysInFull: boolean }>
type OfferTerms = InvoiceTerms & Optional<{ isRepayment: boolean }>
type OtherGroup = Readonly<{ toGroup: string; transfer: TransferTerms }>

interface KindTerms {
  openAccount: Optional<{ asset: string }>
  createAsset: Readonly<{ name: string; decimals: number }> & Optional<{ isPublic: boolean }>
  issue: MoneyTerms & Optional<{ to: string }>
  redeem: MoneyTerms
  pay: PayTerms
  sendDocument: Readonly<{ name: string; to: string }>
  createReceivable: Readonly<{ document: string; debtor: string }> &
    Optional<MoneyTerms & InvoiceTerms>
  confirmReceivable: InvoiceTerms &
    InFull &
    Optional<MoneyTerms & { document: string; to: string; lostUpTo: number }>
  shareReceivable: Readonly<{ receivable: number; to: string }>
  repayReceivable: InvoiceTerms & SpendingTerms & InFull
  rejectReceivable: InvoiceTerms & Optional<{ to: string }>
  cancelReceivable: InvoiceTerms
  makeOffer: OfferTerms & SpendingTerms & InvoiceChoices & Readonly<{ to: string; minutes: number }>
  acceptOffer: OfferTerms & MoneyTerms & InFull & Optional<{ buyer: string }>
  releaseOffer: Readonly<{ offer: string; to: string }>
  deploy: Readonly<{ name: string; contract: string }>
  call: Readonly<{ contract: string; address: string; function: string }>
  /** `limit` is the largest total that the issuer pays out per day for transfers between the two groups. */
  linkAsset: OtherGroup &
    Readonly<{ asset: string; limit: string }> &
    Optional<{ isCorrected: boolean }>
  transfer: PayTerms & OtherGroup
  endTransfer: SpendingTerms & { readonly transfer: TransferTerms } & Optional<{ to: string }>
  setApprovalRule: { readonly rule: ApprovalRule } & Optional<{
    /** The people who stay in the rule, but whose password or API token has changed. */
    renewed: readonly string[]
    /** Whether the owner of the member's folder has set the rule by a local command, without a second person. */
    isReset: boolean
  }>
}

export type TermsOf<TKind extends keyof KindTerms> = CommonTerms & KindTerms[TKind]

/** The intersection of a union. A function that accepts each member of the union needs all their fields. */
type AllOf<TUnion> = (TUnion extends unknown ? (one: TUnion) => void : never) extends (
  all: infer TAll,
) => void
  ? TAll
  : never

/** The terms of an operation of any kind, as the journal stores them and the API shows them. */
export type Terms = Optional<
  AllOf<TermsOf<keyof KindTerms>> & {
    arguments: readonly unknown[]
    /** The payment list whose payment this operation asks a second person to approve. */
    batch: BatchSummary
    /** The text of a vote in the alliance, or the summary of a payment list, that a second person must approve. */
    vote: string
  }
>
