/**
 * `@bcos-ts/crypto/node`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../node/index.ts'
export { nativeEcdsa } from '../node/native-ecdsa.ts'
export { opensslSm2 } from '../node/openssl-sm2.ts'
export { opensslSm3 } from '../node/openssl-sm3.ts'
export { nodeBlockEngines, opensslAes256Cbc } from '../node/openssl-ciphers.ts'
export { authoritySigner } from '../node/outside-authority.ts'
export { generateRsaKey, type RsaKey } from '../node/rsa.ts'
export { createNodeSuite } from '../node/node-suites.ts'
