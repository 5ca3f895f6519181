/**
 * The layout of hidden payments, and the signatures that carry them. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { OFFER_LIFE_MS_MAX, OFFER_MINUTES_MAX } from '../hidden/limits.ts'
export { GroupSignature, HIDDEN_ASSET_ADDRESS, HiddenSignature } from '../hidden/signatures.ts'
export {
  AMOUNTS_BYTES,
  AT,
  creditFor,
  POINT_BYTES,
  pointsOf,
  recordedAmountsOf,
  STATEMENT_POINTS,
} from '../hidden/statement.ts'
