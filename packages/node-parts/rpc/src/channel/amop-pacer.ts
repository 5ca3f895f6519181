import { CHANNEL_HEADER_BYTES, type ChannelFrame } from '@bcos-ts/protocol/internal/channel'
import type { ClientBytes, ClientMemory } from '../clients/client-memory.ts'
import type { ChannelSession } from './session.ts'

/** The memory of a waiting message, without its data. */
const OVERHEAD_BYTES = 512
const TOO_MANY = 'too many AMOP messages wait for the rate of this client'

type Direction = 'sent' | 'pushed'

interface Message {
  readonly frame: ChannelFrame
  readonly pass: () => void
}

interface Backlog extends Readonly<Record<Direction, Set<Message>>> {
  readonly held: ClientBytes
  bytes: number
  /** The direction whose message is passed next. The directions take turns, so that a busy topic does not hold back the client's own messages. */
  next: Direction
}

/** Charges AMOP messages to the rate of their client, and keeps them in order while it is used up. */
export class AmopPacer {
  readonly #backlogs = new Map<ChannelSession, Backlog>()
  readonly #memory: ClientMemory
  readonly #bytesMax: number

  /** A client with more than `bytesMax` in waiting messages is disconnected. */
  constructor(memory: ClientMemory, bytesMax: number) {
    this.#memory = memory
    this.#bytesMax = bytesMax
  }

  /** Whether a further message of this client would wait. */
  isWaiting(session: ChannelSession): boolean {
    return this.#backlogs.has(session) || session.grant?.mayPush() === false
  }

  /** Calls `pass` when the client's rate allows the message. For a pushed message, `pass` is also called when the session has ended. */
  add(session: ChannelSession, direction: Direction, frame: ChannelFrame, pass: () => void): void {
    if (!session.isOpen || !this.isWaiting(session)) {
      this.charge(session, frame)
      return pass()
    }
    const backlog = this.#backlogs.get(session) ?? this.#open(session)
    const bytes = OVERHEAD_BYTES + frame.data.length
    backlog[direction].add({ frame, pass })
    backlog.bytes += bytes
    backlog.held.hold(bytes)
    if (backlog.bytes > this.#bytesMax) session.refuse(TOO_MANY)
  }

  /** Charges a message that cannot wait. */
  charge(session: ChannelSession, { data }: Pick<ChannelFrame, 'data'>): void {
    session.grant?.chargePush(CHANNEL_HEADER_BYTES + data.length)
  }

  /** Passes the waiting messages that the rates of their clients allow. Call this about every second. */
  resume(): void {
    for (const [session, backlog] of this.#backlogs) {
      while (session.isOpen && backlog.bytes > 0 && session.grant?.mayPush() !== false)
        this.#passNext(session, backlog)
      if (backlog.bytes === 0) this.#backlogs.delete(session)
    }
  }

  /** Releases the waiting messages of a session that has ended. */
  forget(session: ChannelSession): void {
    const backlog = this.#backlogs.get(session)
    if (backlog === undefined) return
    this.#backlogs.delete(session)
    backlog.held.end()
    for (const { pass } of backlog.pushed) pass()
  }

  #open(session: ChannelSession): Backlog {
    const held = this.#memory.open(session.remote, () => session.refuse(TOO_MANY))
    const backlog: Backlog = { sent: new Set(), pushed: new Set(), held, bytes: 0, next: 'sent' }
    this.#backlogs.set(session, backlog)
    return backlog
  }

  #passNext(session: ChannelSession, backlog: Backlog): void {
    const messages = backlog[backlog.next]
    backlog.next = backlog.next === 'sent' ? 'pushed' : 'sent'
    const [message] = messages
    if (message === undefined) return
    const bytes = OVERHEAD_BYTES + message.frame.data.length
    messages.delete(message)
    backlog.bytes -= bytes
    backlog.held.release(bytes)
    this.charge(session, message.frame)
    message.pass()
  }
}
