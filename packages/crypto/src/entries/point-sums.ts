/**
 * Sums of multiples of many points of secp256k1, which zero-knowledge proofs consist of. The time depends on the factors:
 * never pass secrets that are used more than once.
 * @module
 */
export { type PointSums, portablePointSums } from '../point-sums.ts'
