/**
 * Authenticated peers for any Node.js program: certificates, connections over mutual TLS, messages and signatures.
 *
 * @example
 * ```ts
 * import { createAuthority, issueIdentity, startPeer } from '@bcos-ts/network/peer'
 *
 * const authority = createAuthority()
 * const alice = await startPeer({ identity: issueIdentity(authority) })
 * const bob = await startPeer({ identity: issueIdentity(authority) })
 * alice.onMessage((bytes, from) => console.log(bytes, from))
 * bob.send(await bob.connect(alice.address), Uint8Array.of(1, 2, 3))
 * ```
 * @module
 */
export {
  type AuthorityOptions,
  type CertificateOptions,
  certifyPeer,
  createAuthority,
  createPeerKeys,
  issueIdentity,
  type PeerAuthority,
  type PeerPublicKeys,
} from './authority.ts'
export {
  type Identity,
  type PeerCertificates,
  type PeerSecretKeys,
  publicKeyOf,
} from './identity.ts'
export type { Peer, PeerInit, WaitOptions } from './init.ts'
export { startPeer } from './peer.ts'
export type { PeerSigner } from './signer.ts'
