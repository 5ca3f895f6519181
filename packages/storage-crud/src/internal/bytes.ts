/**
 * `@bcos-ts/storage-crud/bytes`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../bytes/index.ts'
export { ENCRYPTION_MARK, encryptedStore } from '../bytes/encrypted-store.ts'
