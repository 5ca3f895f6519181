/**
 * `@bcos-ts/crypto/certificate`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../certificate/index.ts'
export {
  authorityKeyIdentifier,
  basicConstraints,
  type Extension,
  keyUsage,
  type KeyUse,
  subjectKeyIdentifier,
} from '../certificate/extension.ts'
export { issueChannelCa, issueChannelLeaf } from '../certificate/issue.ts'
export { nameText } from '../certificate/name.ts'
export { type CertificateSigner, ecVerifiers } from '../certificate/signer.ts'
