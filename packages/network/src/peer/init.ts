import type { Logger } from '@bcos-ts/common'
import type { NetworkError } from '../errors.ts'
import type { Identity } from './identity.ts'
import type { PeerSigner } from './signer.ts'

/** The options of `startPeer`. */
export interface PeerInit {
  readonly identity: Identity
  /** The address to listen on, `host:port`. Port 0 takes a free one, and the host `0.0.0.0` accepts other machines. @default '127.0.0.1:0' */
  readonly listen?: string
  /** Addresses to keep connected. The own address is ignored, and peers that are not listed can connect too. */
  readonly peers?: readonly string[]
  /** Decides whether a peer may connect. It is asked for each new connection with a valid certificate. @default every such peer is allowed */
  readonly isAllowed?: (publicKey: Uint8Array) => boolean
  /**
   * Maximum size of a queue of messages. `send` refuses messages while more waits for their receiver, and this peer reads none while more
   * waits for a listener. @default 67_108_864
   */
  readonly queueBytesMax?: number
  /** Gets failures that no call can throw. Repetitions are limited. @default a warning on stderr */
  readonly onProblem?: (error: NetworkError) => void
  /** Gets each opened and closed connection with the reason. @default none */
  readonly logger?: Logger
}

/** When a call stops waiting. */
export interface WaitOptions {
  /** How long the call waits, in ms. `Infinity` sets no limit. @default 30_000 */
  readonly timeoutMs?: number
}

/** A running peer. Its functions need no `this`, and each `on…` returns a function that removes the listener. */
export interface Peer {
  /** The 64 bytes by which other peers know this one. */
  readonly publicKey: Uint8Array
  /** The address on which this peer listens: `listen` with the port that is in use. */
  readonly address: string
  readonly signer: PeerSigner
  /** Queues a copy of the bytes. Returns `false`, and drops them, if that peer is not connected or its queue is full. */
  readonly send: (to: Uint8Array, bytes: Uint8Array) => boolean
  /** Sends to every connected peer, and returns for how many the bytes were queued. */
  readonly broadcast: (bytes: Uint8Array) => number
  /** Resolves when the queue for this peer is empty. Throws `NETWORK_NOT_CONNECTED` without a connection. */
  readonly drain: (to: Uint8Array) => Promise<void>
  /** Adds a listener for messages. TLS has proven the sender `from`. Messages that arrive while there is no listener wait for the next one. */
  readonly onMessage: (listener: (bytes: Uint8Array, from: Uint8Array) => unknown) => () => void
  readonly onConnection: (
    listener: (publicKey: Uint8Array, isConnected: boolean) => unknown,
  ) => () => void
  /** The public keys of the connected peers. */
  readonly connected: () => Uint8Array[]
  /** Resolves when this peer is connected, whichever side has dialled. Rejects with `NETWORK_NOT_CONNECTED`. */
  readonly waitFor: (publicKey: Uint8Array, options?: WaitOptions) => Promise<void>
  /**
   * Adds an address, and resolves with the public key of the peer there. Rejects with `NETWORK_DIAL_FAILED` after the
   * timeout, or when two attempts in a row are refused, and then removes the address that it has added.
   */
  readonly connect: (address: string, options?: WaitOptions) => Promise<Uint8Array>
  /** Adds an address to those that are kept connected, without waiting. */
  readonly addAddress: (address: string) => void
  /** Stops dialling an address. An open connection stays. */
  readonly removeAddress: (address: string) => void
  /** Closes the connection to a peer, which can connect again unless `isAllowed` refuses it. */
  readonly disconnect: (publicKey: Uint8Array) => void
  /** Closes the port and all connections. Queued messages have five more seconds to leave. */
  readonly stop: () => Promise<void>
}
