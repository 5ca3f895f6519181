/**
 * Transfers between groups, and the links that they need. `transfer-schemas.ts` describes and checks each value.
 * @module
 */
import type { Optional, Party } from './basic-types.ts'

/** Why an issuer has returned a transfer. */
export type ReturnReason = 'closed' | 'limit' | 'receiver' | 'unreadable' | 'unpaid' | 'decided'

/** Of the payments of a transfer, the `order` pays the issuer. The issuer then makes the `delivery`, or the `return`. */
export type TransferRole = 'order' | 'delivery' | 'return'

/** An asset that its issuer pays out in another group. */
export interface AssetLink {
  readonly address: string
  readonly asset: string
  readonly issuer: Party
  readonly toGroup: string
  readonly limit: string
  readonly isOpen: boolean
  readonly receivers: readonly string[]
}

/**
 * The role of a payment in a transfer between groups. `party` is the original payer for a delivery, and otherwise the receiver in
 * the other group.
 */
export interface TransferPart extends Optional<{ party: string; reason: ReturnReason }> {
  readonly id: string
  readonly role: TransferRole
  /** The address of the link in this group. */
  readonly link: string
  /** The name of the other group. */
  readonly group: string
}

/** Money that goes from one group to another. */
export interface Transfer extends Optional<{
  to: string
  amount: string
  reference: string
  /** The hash of the delivery or the return. */
  payment: string
  isVerified: boolean
  reason: ReturnReason
  problem: string
  gaps: readonly string[]
}> {
  readonly id: string
  readonly state: 'waiting' | 'delivered' | 'returned'
  readonly from: string
  readonly fromGroup: string
  readonly toGroup: string
  readonly asset: string
  readonly issuer: Party
  readonly time: string
}

/** The terms of an operation that belongs to a transfer between groups, or that changes a link. */
export interface TransferTerms extends Optional<{
  role: TransferRole
  id: string
  /** The address of the link in the group of the operation. */
  link: string
  /** The original payer for a delivery. For a return, the receiver that the transfer has not reached. */
  party: string
  /** Why the transfer is returned. A delivery that has a reason is cancelled instead of paid. */
  reason: ReturnReason
  otherAsset: string
  /** The hash of the delivery, when people end the transfer by hand and have found it. */
  payment: string
}> {
  /** The number of the other group. */
  readonly group: number
}

/** The requests for links and transfers. */
export interface TransferRequests {
  readonly linkAsset: {
    readonly asset: string
    readonly toGroup: string
    readonly limit: string
  } & Optional<{ isCorrected: boolean }>
  readonly transfer: {
    readonly to: string
    readonly toGroup: string
    readonly amount: string
    readonly asset: string
  } & Optional<{
    account: string
    reference: string
    keepsInvoiceOpen: boolean
    allowsOverpayment: boolean
  }>
  readonly endTransfer: { readonly transfer: string } & Optional<{ deliveredBy: string }>
}
