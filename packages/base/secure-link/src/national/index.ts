/**
 * The parts of both national protocols, with SM2, SM3 and SM4: TLCP 1.1, and the TLS 1.2 of 2.x chains. Node only.
 * @module
 */
export {
  type LinkCredentials,
  type NationalCredentials,
  readCredentials,
  type ReadCredentials,
  readTlcpCredentials,
  type TlcpCredentials,
} from './credentials.ts'
export type { NationalPeer } from './peer.ts'
export { CHAIN_TLS, type Profile, type SuiteName, TLCP } from './profile.ts'
export {
  type LinkSession,
  SessionCache,
  type SessionCacheOptions,
  type SessionStore,
} from './session.ts'
export { connectNational, NationalSocket } from './socket.ts'
export { NationalLink, type NationalLinkInit, type Turn } from './link.ts'
