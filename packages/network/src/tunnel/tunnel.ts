import { ByteQueue, EMPTY_BYTES } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import type { BytePipe, ConnectionHandler } from '@bcos-ts/protocol/ports'
import type { Session } from '../session.ts'
import {
  costOf,
  encodeSegment,
  Kind,
  PacketType,
  PIECE_BYTES,
  type Segment,
  TUNNEL_PROTOCOL,
  WINDOW_BYTES,
} from './messages.ts'

/** The cost of the pieces, in bytes, that one receipt confirms to the sender in a tunnel. */
const RECEIPT_BYTES = WINDOW_BYTES / 4
/** The interval of the ticks of tunnels. Ticks are counted instead of time, so that a node that was busy does not blame the relay. */
export const TICK_MS = 1000
const QUIET_TICKS_MAX = 5
/** Time limit for the answer to a ping through a tunnel. It is long because a ping waits behind all other data. */
const PING_MS = 30_000
const PING = { protocolId: TUNNEL_PROTOCOL, packetType: PacketType.ping, payload: EMPTY_BYTES }

export interface TunnelInit {
  readonly relay: Session
  /** The node at the other end. Until the handshake has proved it, this is only what the relay says. */
  readonly peer: NodeId
  readonly number: number
  readonly onClose: (reason: string) => void
}

/** One end of a stream of bytes through a relay. Data wait here until the other end has confirmed earlier ones. */
export class Tunnel implements BytePipe {
  readonly relay: Session
  readonly peer: NodeId
  readonly number: number
  /** The session that runs inside the tunnel, after the handshake. */
  session: Session | undefined
  readonly #onClose: TunnelInit['onClose']
  readonly #queue = new ByteQueue()
  #handler: ConnectionHandler | undefined
  #isOpen = true
  #room = WINDOW_BYTES
  #unconfirmed = 0
  #quietTicks = 0
  #readBytes = 0

  constructor({ relay, peer, number, onClose }: TunnelInit) {
    this.relay = relay
    this.peer = peer
    this.number = number
    this.#onClose = onClose
  }

  get remote(): string {
    return this.relay.remote
  }

  get pendingBytes(): number {
    return this.#queue.length
  }

  open(handler: ConnectionHandler): void {
    this.#handler = handler
  }

  write(bytes: Uint8Array): void {
    if (!this.#isOpen) return
    this.#queue.push(bytes)
    this.#flush()
  }

  close(reason: string): void {
    if (!this.#isOpen) return
    this.#isOpen = false
    this.#onClose(reason)
    this.#send(Kind.close)
    this.session?.close(reason)
    this.#handler?.onClose(reason)
  }

  receive({ kind, data }: Segment): void {
    if (kind === Kind.close) {
      this.close('the tunnel was closed by the peer or the relay')
    } else if (kind === Kind.receipt) {
      this.#room = Math.min(this.#room + RECEIPT_BYTES, WINDOW_BYTES)
      this.#flush()
    } else if (kind === Kind.data) {
      this.#unconfirmed += costOf(data)
      if (this.#unconfirmed >= RECEIPT_BYTES) this.#send(Kind.receipt)
      this.#unconfirmed %= RECEIPT_BYTES
      this.#handler?.onData(data)
    }
  }

  /**
   * Pings the other end, and closes a tunnel that stays quiet. The relay can forge segments, so only what arrives inside the session shows
   * that the tunnel works.
   */
  tick(): void {
    const { session } = this
    const readBytes = session?.readBytes ?? 0
    this.#quietTicks = readBytes > this.#readBytes ? 0 : this.#quietTicks + 1
    this.#readBytes = readBytes
    if (this.#quietTicks >= QUIET_TICKS_MAX) this.close('nothing arrives through the relay')
    else session?.request(PING, PING_MS).catch(() => this.close('the relay delays the data'))
  }

  #flush(): void {
    while (this.#isOpen && this.#room > 0 && this.#queue.length > 0) {
      const piece = this.#queue.take(Math.min(this.#queue.length, PIECE_BYTES))
      this.#room -= costOf(piece)
      this.#send(Kind.data, piece)
    }
  }

  #send(kind: number, data: Uint8Array = EMPTY_BYTES): void {
    const { peer, number } = this
    this.relay.sendEncoded(encodeSegment(PacketType.toRelay, { peer, number, kind, data }))
  }
}
