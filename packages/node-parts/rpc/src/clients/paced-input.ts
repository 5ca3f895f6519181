import { type Timers, utf8 } from '@bcos-ts/common'
import { type ChannelFrame, ChannelType, decodeChannelFrame } from '@bcos-ts/protocol/channel'
import type { Grant } from '../access/grant.ts'
import { tooMuch } from '../access/refusal.ts'
import type { ClientBytes } from './client-memory.ts'

/** The types of the control frames, which a client needs to keep its connection and its subscriptions. */
const CONTROL: ReadonlySet<number> = new Set([
  ChannelType.heartbeat,
  ChannelType.handshake,
  ChannelType.subscribe,
  ChannelType.registerEvent,
  ChannelType.unregisterEvent,
])
const CONTROL_BYTES_MAX = 4096
/** The cost of one control frame, as the number of refusals that are as much work. */
const CONTROL_WEIGHT = 50
/** The number of bytes whose reading is as much work as one refusal. */
const BYTES_OF_A_REFUSAL = 16_384

export interface PacedInputParts {
  readonly grant: Grant
  readonly timers: Timers
  readonly socket: { pause(): void; resume(): void }
  /** Counts the memory of messages that wait. */
  readonly held: ClientBytes
  readonly deliver: (message: Uint8Array, isText: boolean) => void
  readonly answer: (frame: ChannelFrame) => void
}

/**
 * Slows down a WebSocket whose client sends more than its rate allows. A request in a frame is refused without being
 * parsed, and learns how long to wait. Other messages wait, and the socket is not read in the meantime.
 */
export class PacedInput {
  readonly #parts: PacedInputParts
  /** The messages that wait for the client's rate: the rest of the last read from the socket. */
  readonly #waiting: (readonly [message: Uint8Array, isText: boolean])[] = []
  #cancel: (() => void) | undefined

  constructor(parts: PacedInputParts) {
    this.#parts = parts
  }

  add(message: Uint8Array, isText: boolean): void {
    if (this.#cancel === undefined && this.#take(message, isText)) return
    this.#waiting.push([message, isText])
    this.#parts.held.hold(message.length)
  }

  /** Counts a ping or a pong. */
  addControl(): void {
    const { grant } = this.#parts
    if (!grant.takeBytes(0)) this.#pause(grant.chargeExcess(1))
  }

  end(): void {
    this.#cancel?.()
    this.#waiting.length = 0
    this.#parts.held.end()
    this.#parts.socket.resume()
  }

  /** Passes a message on, or refuses it. Returns `false` when the message must wait. */
  #take(message: Uint8Array, isText: boolean): boolean {
    const { grant, deliver, answer } = this.#parts
    if (grant.takeBytes(message.length)) {
      deliver(message, isText)
      return true
    }
    const frame = isText ? undefined : decodeChannelFrame(message)
    if (frame?.type === ChannelType.rpc) {
      answer({ ...frame, result: 0, data: utf8(tooMuch(grant.inputWaitMs()).body) })
      this.#pause(grant.chargeExcess(1 + message.length / BYTES_OF_A_REFUSAL))
    } else if (CONTROL.has(frame?.type ?? 0) && message.length <= CONTROL_BYTES_MAX) {
      deliver(message, false)
      this.#pause(grant.chargeExcess(CONTROL_WEIGHT))
    } else {
      this.#pause(Math.max(1, grant.inputWaitMs()))
      return false
    }
    return true
  }

  #pause(ms: number): void {
    if (ms === 0 || this.#cancel !== undefined) return
    this.#parts.socket.pause()
    this.#cancel = this.#parts.timers.after(ms, () => this.#resume())
  }

  #resume(): void {
    this.#cancel = undefined
    while (this.#cancel === undefined && this.#waiting.length > 0) {
      const [message, isText] = this.#waiting[0]!
      if (!this.#take(message, isText)) break
      this.#waiting.shift()
      this.#parts.held.release(message.length)
    }
    if (this.#cancel === undefined) this.#parts.socket.resume()
  }
}
