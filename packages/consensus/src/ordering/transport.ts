import { messageOf } from '@bcos-ts/common'
import { catchRejection } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import type { Context } from './context.ts'
import { originOfRequest, SILENT_BEATS_MAX } from './heartbeat.ts'
import type { MemberName, OrdererOptions } from './init.ts'
import {
  decodeMessage,
  encodeMessage,
  type Form,
  type Message,
  OrdererMessage,
} from './messages.ts'

/** What the messages of a member have shown. Times are heartbeats of this member. */
interface Sender {
  /** `undefined` until a message of this log has come. The last heartbeat decides, so a member can change its release. */
  isTagged?: boolean
  /** When its first message of another log came. */
  otherLogSince?: number
  /** When it last showed that its bare messages may be of another log. */
  ambiguousAt?: number
}

/** The user's `send` and `receive` for one log. Chooses the form for each member, and drops the messages of other logs. */
export class Transport {
  /** Set when this member, its log or another member needs bundles. It is never cleared. */
  usesBundles: boolean
  readonly #init: OrdererOptions<MemberName, unknown>
  readonly #context: Context
  readonly #senders = new Map<NodeId, Sender>()
  #beat = 0

  constructor(init: OrdererOptions<MemberName, unknown>, context: Context) {
    this.#init = init
    this.#context = context
    this.usesBundles = init.snapshots !== undefined || init.protocol === 'raft'
  }

  /** `undefined` while the release of the member is unknown. It then gets tagged messages. */
  readsTags(id: NodeId): boolean | undefined {
    return this.#senders.get(id)?.isTagged
  }

  encode(type: number, isTagged: boolean, ...payload: Uint8Array[]): Uint8Array {
    const { usesBundles } = this
    return encodeMessage({ type, isTagged, usesBundles }, this.#context.logId, ...payload)
  }

  /** `undefined` for this member and for a stranger. */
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
   * Returns `false` if the transport refuses. An exception counts as a lost message. Otherwise a member that the
   * transport does not know would stop the group for good.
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

  /** The message, if it is of this log. `from` is `undefined` for a stranger. Throws a typed error for malformed bytes. */
  read(bytes: Uint8Array, from: NodeId | undefined): (Message & Form) | undefined {
    const { logId } = this.#context
    const sender = this.#senderOf(from)
    const message = decodeMessage(bytes, logId)
    if (message === undefined) {
      sender.otherLogSince ??= this.#beat
      return undefined
    }
    if (message.isTagged) {
      sender.isTagged = true
      return message
    }
    if (message.type === OrdererMessage.request) {
      const { isOfThisLog, isOfEarlierRelease } = originOfRequest(message.payload, logId)
      // A later release sends a tagged heartbeat too.
      if (!isOfEarlierRelease) return undefined
      if (isOfThisLog) sender.isTagged = false
      else sender.otherLogSince ??= this.#beat
      if (!isOfThisLog) sender.ambiguousAt = this.#beat
      return isOfThisLog ? message : undefined
    }
    const isAmbiguous = this.#beat - (sender.ambiguousAt ?? -Infinity) <= SILENT_BEATS_MAX
    // The proof of a change names its log.
    const isOfThisLog = sender.isTagged === false && !isAmbiguous
    return isOfThisLog || message.type === OrdererMessage.change ? message : undefined
  }

  /** Several logs may share a transport. So only a member that runs none with this name is worth a warning. */
  onHeartbeat(): void {
    const { keyring, warnOnce } = this.#context
    this.#beat++
    for (const [id, { isTagged, otherLogSince = Infinity }] of this.#senders) {
      if (isTagged !== undefined || this.#beat - otherLogSince < SILENT_BEATS_MAX) continue
      warnOnce(
        `Member ${keyring.get(id)?.position} runs another log. Give all the same members in the same order, and the same name, protocol and hash`,
      )
    }
  }

  #senderOf(id: NodeId | undefined): Sender {
    const sender = (id === undefined ? undefined : this.#senders.get(id)) ?? {}
    if (id !== undefined) this.#senders.set(id, sender)
    return sender
  }

  readonly #warnOfSend = (error: unknown): void =>
    this.#context.warnOnce('send has thrown, so a member gets no messages', messageOf(error))
}
