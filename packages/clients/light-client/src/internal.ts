/**
 * `@bcos-ts/light-client`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export { lightErrorGuide } from './error-guide.ts'
export { signersOf, type TrustLevel } from './signers.ts'
