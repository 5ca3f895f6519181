/**
 * `@bcos-ts/shell/probe`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../probe/index.ts'
export { ChannelClient } from '../probe/channel-client.ts'
export type { PeerCertificates, TlsAttempt, TlsFacts } from '../probe/tls-probe.ts'
