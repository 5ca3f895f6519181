/**
 * TLCP 1.1 (GB/T 38636-2020), the Chinese national standard for secure connections, with the manners of `node:tls`.
 *
 * @example
 * ```ts
 * import { connectTlcp } from '@bcos-ts/secure-link/tlcp'
 *
 * const socket = connectTlcp({ host: 'example.cn', port: 443, ca }, () => socket.end('hello'))
 * ```
 * @module
 */
export {
  type LinkCredentials,
  readTlcpCredentials,
  type TlcpCredentials,
} from '../national/credentials.ts'
export type { NationalPeer } from '../national/peer.ts'
export type { SuiteName } from '../national/profile.ts'
export {
  type LinkSession,
  SessionCache,
  type SessionCacheOptions,
  type SessionStore,
} from '../national/session.ts'
export type { NationalSocket } from '../national/socket.ts'
export { connectTlcp, type TlcpConnectOptions } from './connect.ts'
export { createTlcpServer, TlcpServer, type TlcpServerOptions } from './server.ts'
