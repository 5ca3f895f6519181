/**
 * The edge between a host and a transport, which may be that of a program. A failure of the transport ends one attempt or
 * one connection, and an exception of the host never reaches the transport.
 * @module
 */
import { asError, catchRejection, isBcosError, messageOf } from '@bcos-ts/common/internal'
import { DialFailedError } from './errors.ts'
import type { Connection, ConnectionHandler, PeerIdentity, Transport } from './transport.ts'

type OnFailure = ((error: Error) => void) | undefined

/**
 * Wraps a transport so that its failures end only one attempt or connection. Exceptions of the host's own handlers go to `onFailure`, and
 * are thrown without it.
 */
export function containedTransport(transport: Transport, onFailure: OnFailure): Transport {
  const connect = async (remote: string, open: () => Promise<Connection>): Promise<Connection> => {
    try {
      return new ContainedConnection(await open(), onFailure)
    } catch (error) {
      throw isBcosError(error) ? error : new DialFailedError(remote, messageOf(error), error)
    }
  }
  const secure = transport.secure?.bind(transport)
  return {
    get self() {
      return transport.self
    },
    listen: async (onConnection) =>
      transport.listen((connection) => {
        try {
          onConnection(new ContainedConnection(connection, onFailure))
        } catch (error) {
          report(error, onFailure)
        }
      }),
    dial: async (endpoint) => connect(endpoint, async () => transport.dial(endpoint)),
    ...(secure !== undefined && {
      secure: async (pipe, role) => connect(pipe.remote, async () => secure(pipe, role)),
    }),
    close: async () => transport.close(),
  }
}

/** Passes an unexpected exception to `onFailure`, or throws it if there is none. */
function report(error: unknown, onFailure: OnFailure): void {
  if (onFailure === undefined) throw error
  onFailure(asError(error))
}

class ContainedConnection implements Connection {
  readonly peer: PeerIdentity
  readonly remote: string
  readonly #inner: Connection
  readonly #onFailure: OnFailure
  #handler: ConnectionHandler | undefined
  #hasFailed = false

  constructor(inner: Connection, onFailure: OnFailure) {
    this.peer = inner.peer
    this.remote = inner.remote
    this.#inner = inner
    this.#onFailure = onFailure
  }

  get pendingBytes(): number {
    try {
      return this.#inner.pendingBytes
    } catch (error) {
      this.#fail(error)
      return 0
    }
  }

  open(handler: ConnectionHandler): void {
    this.#handler = handler
    const events: ConnectionHandler = {
      onData: (piece) => {
        try {
          if (!this.#hasFailed) this.#handler?.onData(piece)
        } catch (error) {
          report(error, this.#onFailure)
        }
      },
      onClose: (reason) => this.#end(reason),
    }
    try {
      catchRejection(this.#inner.open(events), this.#fail)
    } catch (error) {
      this.#fail(error)
    }
  }

  write(bytes: Uint8Array): void {
    // Nothing is written after a failure: after a lost write, the peer would read the rest of the stream at a wrong position.
    if (this.#hasFailed) return
    try {
      catchRejection(this.#inner.write(bytes), this.#fail)
    } catch (error) {
      this.#fail(error)
    }
  }

  close(reason: string): void {
    try {
      catchRejection(this.#inner.close(reason), this.#fail)
    } catch (error) {
      this.#fail(error)
    }
  }

  readonly #fail = (error: unknown): void => {
    if (!this.#hasFailed) void this.#endSoon(`the transport has failed: ${messageOf(error)}`)
  }

  /** Ends a failed connection in a microtask, so that the host hears of the end only after its present call, as with a socket. */
  async #endSoon(reason: string): Promise<void> {
    this.#hasFailed = true
    await Promise.resolve()
    this.#end(reason)
    this.close(reason)
  }

  #end(reason: string): void {
    const handler = this.#handler
    this.#handler = undefined
    try {
      handler?.onClose(reason)
    } catch (error) {
      report(error, this.#onFailure)
    }
  }
}
