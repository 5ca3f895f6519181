/**
 * `@bcos-ts/crypto/der`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../der/index.ts'
export { OID } from '../der/oid.ts'
export { bitString, integer, octetString, sequence } from '../der/write.ts'
export { fromBase64 } from '../der/pem.ts'
