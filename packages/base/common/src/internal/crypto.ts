/**
 * `@bcos-ts/common/crypto`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../crypto/index.ts'
export type { SignatureBatch, SignedBatch, Signers } from '../crypto/batches.ts'
export {
  type NameAttribute,
  type DistinguishedName,
  type Extension,
  type BasicConstraints,
  KEY_USES,
  type KeyUse,
  type CertificateKey,
} from '../crypto/certificate.ts'
