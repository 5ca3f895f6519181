/**
 * Signed and enveloped messages with SM2, SM3 and SM4: GB/T 35275-2017, and its models PKCS#7 and CMS (RFC 5652).
 * @module
 */
export { messageToPem } from './content-info.ts'
export type { Pkcs7Engines } from './engines.ts'
export {
  openEnvelope,
  type OpenEnvelopeOptions,
  sealEnvelope,
  type SealEnvelopeOptions,
} from './envelope.ts'
export { signMessage, type SignMessageOptions } from './sign.ts'
export {
  type VerifiedMessage,
  type VerifiedSigner,
  verifyMessage,
  type VerifyMessageOptions,
} from './verify.ts'
