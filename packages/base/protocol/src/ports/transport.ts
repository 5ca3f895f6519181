import type { NodeId } from '../primitives.ts'

/** Identity of a peer, proven by its certificate. */
export interface PeerIdentity {
  readonly nodeId: NodeId
  /** Common name of the issuer of its certificate. */
  readonly agency: string
  /** Common name of its certificate. */
  readonly nodeName: string
}

/** Receives the data of a connection. */
export interface ConnectionHandler {
  /** Data in order, split at any position. They may be kept. */
  onData(piece: Uint8Array): void
  /** Called exactly once, also after {@link Connection.close}, with the first reason. No other call follows. */
  onClose(reason: string): void
}

/** A duplex byte stream to an authenticated peer. Methods should not throw: a host closes a connection that does. */
export interface Connection {
  readonly peer: PeerIdentity
  /** Remote end, `host:port`. */
  readonly remote: string
  /** Bytes that were written and not sent yet. */
  readonly pendingBytes: number
  /** Starts to read. Call it once. No data are received before. */
  open(handler: ConnectionHandler): void
  /** Do not change the bytes afterwards. Has no effect on a closed connection. */
  write(bytes: Uint8Array): void
  /** Sends all written data, then closes. A peer that does not read is disconnected after a time limit. */
  close(reason: string): void
}

/** A duplex byte stream that proves nothing about its other end. Closing it drops the data that wait. */
export type BytePipe = Omit<Connection, 'peer'>

/** Creates connections. They are returned after the handshake, with a proven identity. */
export interface Transport {
  /** The identity of this node, as peers see it. */
  readonly self: PeerIdentity
  /** Starts to accept connections. Resolves with the address that peers can dial. Throws `NETWORK_LISTEN_FAILED`. */
  listen(onConnection: (connection: Connection) => void): Promise<string>
  /**
   * Throws `DialFailedError` of `@bcos-ts/network` (`NETWORK_DIAL_FAILED`), or `NETWORK_INVALID_ENDPOINT`. A host takes any
   * other exception as a failed attempt too, and dials again later.
   */
  dial(endpoint: string): Promise<Connection>
  /**
   * Opens the pipe and makes the handshake over it, without a time limit. The connection ends with the pipe. Tunnels need
   * this. Throws `NETWORK_DIAL_FAILED`.
   */
  secure?(pipe: BytePipe, role: 'client' | 'server'): Promise<Connection>
  /** Stops listening and cancels handshakes. Existing connections stay open. */
  close(): Promise<void>
}
