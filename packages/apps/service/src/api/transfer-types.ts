/**
 * The API's types for transfers between groups, and for the links by which an asset's issuer offers to carry them.
 * `transfer-schemas.ts` describes and checks each value.
 * @module
 */
import type { Cause, GapCauses, Optional, Party } from './basic-types.ts'
import type { PaymentOptions } from './payment-options.ts'

/** Why an asset's issuer has refunded a transfer between groups instead of delivering it. */
export type ReturnReason = 'closed' | 'limit' | 'receiver' | 'unreadable' | 'unpaid' | 'decided'

/**
 * The three payments of a transfer between groups. With the `order`, the payer pays the asset's issuer in the payer's
 * group. The issuer then pays the receiver in the other group (`delivery`), or refunds the payer (`return`).
 */
export type TransferRole = 'order' | 'delivery' | 'return'

/** A link: the promise of an asset's issuer to pay out in another group what it receives in this one, up to a daily `limit`. */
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
 * The role of a payment in a transfer between groups. If the issuer pays the receiver (`delivery`), `party` is the
 * original payer. Otherwise it is the receiver in the other group.
 */
export interface TransferPart extends Optional<{ party: string; reason: ReturnReason }> {
  readonly id: string
  readonly role: TransferRole
  /** The address of the issuer's link contract in this group, which connects the asset with the other group. */
  readonly link: string
  /** The name of the group at the other end of the transfer. */
  readonly group: string
}

/** Money that goes from one group to another. */
export interface Transfer extends Optional<{
  to: string
  amount: string
  reference: string
  /** The hash of the transaction with which the issuer has paid the receiver, or refunded the payer. */
  payment: string
  isVerified: boolean
  reason: ReturnReason
  problem: string
  cause: Cause
  gaps: readonly string[]
  gapCauses: GapCauses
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

/**
 * The details of an operation that is part of a transfer between groups, or that changes the link of an asset to
 * another group.
 */
export interface TransferTerms extends Optional<{
  role: TransferRole
  id: string
  /** The address of the contract that links the asset to the other group. The contract is in the group of the operation. */
  link: string
  /** If the operation delivers a transfer between groups: the original payer. If it refunds one: the intended receiver. */
  party: string
  /**
   * Why the issuer refunds the transfer between groups. If this is set on the operation that would deliver the
   * transfer, that operation is cancelled instead of paid.
   */
  reason: ReturnReason
  otherAsset: string
  /**
   * Set when the issuer's people end a transfer between groups by hand: the hash of the transaction that they found to
   * have delivered it.
   */
  payment: string
}> {
  /** The number of the group at the other end of the transfer or link. */
  readonly group: number
}

/**
 * The request bodies for linking an asset to another group, for a transfer between groups, and for ending such a
 * transfer by hand.
 */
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
  } & PaymentOptions &
    Optional<{ account: string; reference: string }>
  readonly endTransfer: { readonly transfer: string } & Optional<{
    deliveredBy: string
    deliversAgain: boolean
  }>
}
