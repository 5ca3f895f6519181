/**
 * The interfaces of cryptography, for packages that use a suite or a certificate without installing an implementation.
 * `@bcos-ts/crypto` implements and exports them.
 * @module
 */
export type * from './batches.ts'
export * from './certificate.ts'
export type * from './suite.ts'
