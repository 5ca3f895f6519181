/**
 * The interfaces of cryptography, for packages that use a suite or a certificate without installing an implementation.
 * `@bcos-ts/crypto` implements and exports them.
 * @module
 */
export type { ManyAtOnce, SignatureBatches } from './batches.ts'
export type { Certificate, Curve } from './certificate.ts'
export type * from './suite.ts'
