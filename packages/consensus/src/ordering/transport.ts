import { catchRejection, messageOf } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import type { Context } from './context.ts'
import { SILENT_BEATS_MAX } from './heartbeat.ts'
import type { MemberName, OrdererOptions } from './init.ts'
import { decodeMessage, encodeMessage, type Message } from './messages.ts'

/** The user's `send` and `receive` for one log. Drops the messages of other logs. */
export class Transport {
  readonly #init: OrdererOptions<MemberName, unknown>
  readonly #context: Context
  /** The members that have sent a message of this log. */
  readonly #heard = new Set<NodeId>()
  /** For each member, the heartbeat at which its first message of another log came. */
  readonly #otherLogSince = new Map<NodeId, number>()
  #beat = 0

  constructor(init: OrdererOptions<MemberName, unknown>, context: Context) {
    this.#init = init
    this.#context = context
  }

  encode(type: number, ...payload: Uint8Array[]): Uint8Array {
    return encodeMessage(type, this.#context.logId, ...payload)
  }

  /** The name by which the program knows another member, or `undefined` for this member and for a stranger. */
  nameOf(id: NodeId): MemberName | undefined {
    const member = id === this.#context.self ? undefined : this.#context.keyring.get(id)
    return typeof this.#init.self === 'number' ? member?.position : member?.key
  }

  /** The name of any known member, which the program may keep and change. */
  copyOfName(id: NodeId): MemberName {
    const { position, key } = this.#context.keyring.get(id)!
    return typeof this.#init.self === 'number' ? position : Uint8Array.prototype.slice.call(key)
  }

  /**
   * Sends through the user's `send`, and returns `false` if that refuses. An exception counts as a lost message. Otherwise a member that
   * the transport does not know would stop the group for good.
   */
  send(to: MemberName, message: Uint8Array): boolean {
    try {
      const result: unknown = this.#init.send(to, message)
      catchRejection(result, this.#warnOfSend)
      return result !== false
    } catch (error) {
      this.#warnOfSend(error)
      return false
    }
  }

  /** The message, if it is of this log. `from` is `undefined` for a stranger. */
  read(bytes: Uint8Array, from: NodeId | undefined): Message | undefined {
    const message = decodeMessage(bytes, this.#context.logId)
    if (from === undefined) return message
    if (message !== undefined) this.#heard.add(from)
    else if (!this.#otherLogSince.has(from)) this.#otherLogSince.set(from, this.#beat)
    return message
  }

  /** Warns of a member that sends only messages of other logs. Several logs may share a transport, so such messages alone are no mistake. */
  onHeartbeat(): void {
    const { keyring, warnOnce } = this.#context
    this.#beat++
    for (const [id, since] of this.#otherLogSince) {
      if (this.#heard.has(id) || this.#beat - since < SILENT_BEATS_MAX) continue
      warnOnce(
        `Member ${keyring.get(id)?.position} runs another log. Give all the same members in the same order, and the same name, protocol and hash`,
      )
    }
  }

  readonly #warnOfSend = (error: unknown): void =>
    this.#context.warnOnce('send has thrown, so a member gets no messages', messageOf(error))
}
