import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import type { Certificate } from '@bcos-ts/crypto/certificate'
import type { LinkParameters, LinkTarget } from '@bcos-ts/protocol/internal/ports'
import type { LinkFailedError } from './failure.ts'

/** Certificates of the peer and parameters of the connection. */
export interface Proof {
  readonly certificates: readonly [Certificate, ...Certificate[]]
  readonly parameters: LinkParameters
}

/** The client starts the handshake. */
export type LinkRole = 'client' | 'server'

/** A socket of either protocol. */
export type SecureStream = Duplex & {
  readonly remoteAddress?: string | undefined
  readonly remotePort?: number | undefined
}

/** Exactly one of the two is called once. Neither is called after this side destroyed the connection. */
export interface HandshakeHandler {
  onProven(stream: SecureStream, proof: Proof): void
  onFailed(error: LinkFailedError): void
}

/** Implements one TLS protocol. */
export interface LinkEngine {
  readonly own: Certificate
  /** Returns the connection while its handshake is in progress. */
  connect(target: LinkTarget, handler: HandshakeHandler): SecureStream
  accept(socket: Socket, handler: HandshakeHandler): void
  /** The same over a stream that is no socket. */
  secure(stream: Duplex, role: LinkRole, handler: HandshakeHandler): void
}
