/**
 * `@bcos-ts/secure-link/national`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../national/index.ts'
export { decodeSession, encodeSession } from '../national/session.ts'
