/**
 * `@bcos-ts/crypto/pkcs11`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../pkcs11/index.ts'
export { isPkcs11Uri, readPkcs11Uri } from '../pkcs11/uri.ts'
