/**
 * `@bcos-ts/crypto`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export { signerOf, signWith } from './signer.ts'
export { portableKeccak256 } from './standard.ts'
export { isValidGuomiSignature } from './guomi.ts'
export { isValidEcdsaSignature } from './secp256k1.ts'
export { inlineSignatureBatches } from './signature-batches.ts'
export { nodeIdOf } from './address.ts'
export { cryptoErrorGuide } from './error-guide.ts'
export { CertificateChainError, InvalidKeyError } from './errors.ts'
export {
  decryptInTopic,
  encryptInTopic,
  newTopicKey,
  openTopicKey,
  topicHeaderOf,
  type TopicKey,
} from './topic-cipher.ts'
