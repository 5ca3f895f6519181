/**
 * The same cryptography on what a Node process has: libsecp256k1, OpenSSL and WebAssembly. Import it from a
 * server; a library should take a `CryptoSuite` as a parameter.
 *
 * @example
 * ```ts
 * import { createNodeSuites } from '@bcos-ts/crypto/node'
 *
 * const { standard, guomi } = await createNodeSuites()
 * standard.engines // { secp256k1: 'x64 (native)', … }
 * ```
 * @module
 */
export { createNodeSuites, enginesInUse, nodeSm3, type NodeSuites } from './node-suites.ts'
export {
  createSignatureBatches,
  type SignatureBatchesOptions,
} from './batches/signature-batches.ts'
export { opensslSm2Multiplier } from './openssl-sm2-multiplier.ts'
export {
  nodeDiskCipherEngines,
  opensslSm4Cbc,
  opensslSm4CbcNoPadding,
  opensslSm4Ctr,
  opensslSm4Ecb,
  opensslSm4EcbNoPadding,
} from './openssl-ciphers.ts'
export { nodeSm2, type NodeSm2WithAgreement } from './node-sm2.ts'
export { nodePkcs7Engines } from './node-pkcs7.ts'
export { nodeSm3Kdf } from './node-sm3-kdf.ts'
export { nodeSm4Gcm } from './node-sm4-gcm.ts'
export { allVerifiers } from './outside-authority.ts'
export { rsaVerifier } from './rsa.ts'
export { type OsakaCurves, osakaCurves } from './osaka-curves.ts'
export type { CertificateVerifier } from '../certificate/signer.ts'
export type { Pkcs7Engines } from '../pkcs7/engines.ts'
export type { Sm3Kdf } from '../key-derivation.ts'
export type { CbcEngine } from '../cbc.ts'
export type { CtrEngine } from '../ctr.ts'
export type { HashFunction } from '../hash.ts'
export type { EcbEngine } from '../ecb.ts'
