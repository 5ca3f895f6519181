/**
 * What other packages of bcos-ts need. It is no part of the public interface.
 * @module
 */
export { readAmount } from './hidden/audit.ts'
export { readAccount } from './hidden/contract.ts'
export { discloseLogged } from './settlement/disclosure.ts'
export { type KeyRing, readKeyRing } from './settlement/key-ring.ts'
export { type LoggedPayment, paymentsIn } from './settlement/logged-payments.ts'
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
export { findVault } from './settlement/vault.ts'
export { takeOverHidden } from './settlement/take-over.ts'
