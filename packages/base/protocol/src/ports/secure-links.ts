import type { Certificate } from '@bcos-ts/common/crypto'

/** Receives the data of a link. */
export interface SecureLinkHandler {
  /** Data in order, split at any position. They may be kept. */
  onData(piece: Uint8Array): void
  /** Called exactly once, also after {@link SecureLink.close}. No other call follows. */
  onClose(reason: string): void
}

/** Result of a handshake, for display. */
export interface LinkParameters {
  readonly protocol: string
  readonly cipher: string
  readonly curve: string
}

/** A duplex byte stream to an authenticated peer. Methods never throw. */
export interface SecureLink {
  /** Certificates that the peer sent, its own first. */
  readonly certificates: readonly [Certificate, ...Certificate[]]
  readonly parameters: LinkParameters
  /** Address of the peer, without its port. */
  readonly address: string
  /** Remote end, `host:port`. */
  readonly remote: string
  /** Bytes that were written and not sent yet. */
  readonly pendingBytes: number
  /** Starts to read. Call it once. No data are received before. */
  open(handler: SecureLinkHandler): void
  /** Sends data. `onWritten` is called when they have been sent. Do not change the bytes before. */
  write(bytes: Uint8Array, onWritten?: () => void): void
  /** Sends all written data, then closes. A peer that does not read is disconnected after a time limit. */
  close(reason?: string): void
  /** Closes immediately. */
  abort(): void
}

/** Place of one inbound connection. */
export interface LinkPlace {
  /** The handshake has succeeded. */
  readonly onProven?: () => void
  /** Called once. */
  readonly onClosed: () => void
}

/** Decides about inbound connections and receives the accepted links. */
export interface LinkAcceptor {
  /** Called before the handshake. `undefined` refuses the connection; `drop` closes it later. */
  admit(address: string, drop: () => void): LinkPlace | undefined
  onLink(link: SecureLink): void
  /** A handshake failed. */
  onRefused?(remote: string, reason: string): void
}

/** The server that a client connects to. */
export interface LinkTarget {
  readonly host: string
  readonly port: number
}

/** Creates and accepts links to peers whose certificates lead to one authority. */
export interface SecureLinks {
  /** The certificate that this side presents. */
  readonly own: Certificate
  /** Resolves with the port, also for port 0. Rejects when the port cannot be opened. */
  listen(target: LinkTarget, acceptor: LinkAcceptor): Promise<number>
  /** Rejects when the connection or the handshake fails. */
  dial(target: LinkTarget): Promise<SecureLink>
  /** Stops listening and cancels handshakes. Existing links stay open. */
  close(): void
}
