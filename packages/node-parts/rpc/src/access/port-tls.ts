import type { Socket } from 'node:net'
import { createServer, type Server } from 'node:tls'
import { type Clock, type Logger, messageOf } from '@bcos-ts/common/internal'
import { isLoopback } from '@bcos-ts/secure-link/internal'
import { checkTlsPair, flawOfSuccessor, type TlsPair } from './tls-chain.ts'

const HANDSHAKE_RECORD = 22
/** How long a refused pair of key and certificate is not checked again. A trial handshake is too costly to repeat whenever the files are read. */
const RETRY_MS = 10_000
const ADVICE = 'This port needs TLS: use https:// or wss://'
const ONLY_TLS = `HTTP/1.1 400 Bad Request\r\nConnection: close\r\nContent-Length: ${ADVICE.length}\r\n\r\n${ADVICE}`

/**
 * TLS of the JSON-RPC port. Clients on the same machine may also speak plain HTTP, because a public certificate does not
 * name the loopback address, and an expired one must not stop the node's own commands. That gives them no rights.
 */
export class PortTls {
  readonly #read: () => TlsPair
  readonly #log: Logger
  readonly #clock: Clock
  readonly #server: Server
  readonly #handshakes = new Map<string, (socket: Socket) => void>()
  #pair: TlsPair
  #problem: string | undefined
  #refused: { readonly pair: TlsPair; readonly untilMs: number } | undefined
  #isRenewing = false

  /**
   * Reads and checks the key and the certificate. Throws `RPC_ACCESS_FILE`, and what `read` throws. A certificate that clients refuse is
   * only logged.
   */
  constructor(read: () => TlsPair, log: Logger, clock: Clock) {
    this.#read = read
    this.#log = log
    this.#clock = clock
    this.#pair = read()
    void checkTlsPair(this.#pair, clock.nowMs()).then(({ flaw }) => this.#warnOf(flaw))
    this.#server = createServer({ ...this.#pair, ALPNProtocols: ['http/1.1'] }, (socket) =>
      this.#handshakes.get(endsOf(socket))?.(socket),
    )
    this.#server.on('tlsClientError', (_error, socket) => socket.destroy())
  }

  /** The certificates in use, in PEM. */
  get certificates(): string {
    return this.#pair.cert
  }

  /** Calls `onReady` with the stream that carries HTTP, or closes the socket. */
  accept(socket: Socket, limitMs: number, onReady: (stream: Socket) => void): void {
    const ends = endsOf(socket)
    const close = (): void => void socket.destroy()
    const deadline = setTimeout(close, limitMs)
    const forget = (): void => {
      clearTimeout(deadline)
      this.#handshakes.delete(ends)
      socket.off('end', close).off('close', forget)
    }
    const finish = (stream: Socket): void => {
      forget()
      onReady(stream)
    }
    socket.on('error', close).on('end', close).on('close', forget)
    socket.once('data', (first: Uint8Array) => {
      socket.pause().unshift(first)
      if (first[0] === HANDSHAKE_RECORD) {
        this.#handshakes.set(ends, finish)
        this.#server.emit('connection', socket)
        return
      }
      const { remoteAddress, localAddress } = socket
      if (isLoopback(remoteAddress) || remoteAddress === localAddress) finish(socket)
      else socket.end(ONLY_TLS)
      socket.resume()
    })
  }

  /** Uses a changed pair of key and certificate for new connections. A working pair stays until clients can use the new one. Never rejects. */
  async renew(): Promise<void> {
    if (this.#isRenewing) return
    this.#isRenewing = true
    try {
      const pair = this.#read()
      const nowMs = this.#clock.nowMs()
      if (isSame(pair, this.#pair)) return
      if (this.#refused && nowMs < this.#refused.untilMs && isSame(pair, this.#refused.pair)) return
      const next = await checkTlsPair(pair, nowMs)
      const used = await checkTlsPair(this.#pair, nowMs)
      const flaw =
        next.flaw ?? (used.flaw === undefined ? await flawOfSuccessor(next, used) : undefined)
      if (flaw !== undefined && used.endMs > nowMs) {
        const startsMs = next.path.map(({ validFrom }) => Date.parse(validFrom))
        const changesMs = [used.endMs, ...startsMs].filter((ms) => ms > nowMs)
        this.#refused = { pair, untilMs: Math.min(nowMs + RETRY_MS, ...changesMs) }
        throw new Error(`clients would refuse the new one: ${flaw}. A restart uses it anyway`)
      }
      const expires = new Date(next.endMs).toISOString()
      this.#server.setSecureContext(pair)
      this.#pair = pair
      this.#problem = undefined
      this.#log.info('The certificate of JSON-RPC is renewed', { expires })
      this.#warnOf(next.flaw)
    } catch (error) {
      const reason = messageOf(error)
      if (reason !== this.#problem) this.#log.warn('JSON-RPC keeps its certificate', { reason })
      this.#problem = reason
    } finally {
      this.#isRenewing = false
    }
  }

  #warnOf(reason: string | undefined): void {
    if (reason === undefined) return
    this.#log.warn('Clients will refuse the certificate of JSON-RPC', { reason })
  }
}

const isSame = (one: TlsPair, other: TlsPair): boolean =>
  one.key === other.key && one.cert === other.cert

function endsOf({ localAddress, remoteAddress, remotePort }: Socket): string {
  return `${localAddress} ${remoteAddress} ${remotePort}`
}
