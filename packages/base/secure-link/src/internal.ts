/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export * from './index.ts'
export { readBodyBytes } from './body-bytes.ts'
export { isAddressRange, isLoopback, shareOf, TrustedProxies } from './client-address.ts'
export {
  askKeyManager,
  type KeyManagerAddress,
  type KeyManagerOptions,
} from './key-manager-client.ts'
export { serveLoopback } from './loopback-server.ts'
export type { Credentials } from './credentials.ts'
export { httpErrorGuide, secureLinkErrorGuide } from './error-guide.ts'
export { LinkFailedError, type LinkFailureKind } from './failure.ts'
export { StreamLink } from './link.ts'
