/**
 * What other packages of bcos-ts need. It is no part of the public interface.
 * @module
 */
export * from './index.ts'
export type { LinkOrder } from './chain/chain-plan.ts'
export { type LinkablePayment, type LinkOutcome, PaymentQueue } from './chain/payment-queue.ts'
export { OwnAccount } from './hidden/own-account.ts'
export { bytesAt, readAmount } from './hidden/audit.ts'
export { readAccount, readAuditor } from './hidden/contract.ts'
export { idOf as idOfInvoice } from './hidden/invoice.ts'
export { countRecords, readRecord, type StoredRecord } from './hidden/records.ts'
export { findHiddenDecimals } from './settlement/decimals.ts'
export { discloseLogged } from './settlement/disclosure.ts'
export { handSecret, takeSecret } from './settlement/handed-secret.ts'
export { type KeyRing, readKeyChanges, readKeyRing, sharedSecret } from './settlement/key-ring.ts'
export {
  isLogOf,
  type LoggedPayment,
  nameOfListed,
  paymentsIn,
} from './settlement/logged-payments.ts'
export {
  type OpenedReference,
  referenceKeyOf,
  type ReferenceParties,
  SealedReference,
  sealReference,
} from './settlement/reference.ts'
export {
  type AuditorCheck,
  checkAuditor,
  fund,
  PENDING_PAYMENTS_MAX,
  releaseEndedOffers,
  type GroupTime,
  offerExpiry,
  offerStateAt,
} from './settlement/paying.ts'
export { amountOf, offerIds, readOffer, type StoredOffer } from './settlement/read-offers.ts'
export { findSettlementAccount } from './settlement/settlement-account.ts'
export { encodeTerms } from './settlement/terms.ts'
export { codeOf, findVault } from './settlement/vault.ts'
export { takeOverHidden } from './settlement/take-over.ts'
export { partyAmounts } from './settlement/party-amounts.ts'
export { hiddenAssetVersion } from './hidden/contract.ts'
export type { HiddenDisclosure } from './settlement/disclosure.ts'
export type { HiddenEvent } from './settlement/report.ts'
export { readHiddenPayment } from './hidden/audit.ts'
export { privacyErrorGuide } from './error-guide.ts'
