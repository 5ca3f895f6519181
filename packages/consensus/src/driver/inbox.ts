import { FRAME_BYTES_MAX, type NodeId } from '@bcos-ts/protocol/internal'
import type { P2pMessage } from '@bcos-ts/protocol/ports'

/** Maximum number of queued messages per peer. */
export const PEER_MESSAGES_MAX = 512
/** Maximum bytes of queued messages per peer: at least one frame of the largest size. */
export const PEER_BYTES_MAX: number = FRAME_BYTES_MAX

export interface Incoming {
  readonly from: NodeId
  readonly message: P2pMessage
}

interface Load {
  messages: number
  bytes: number
}

/** Queue of received messages, with a limit per peer. A peer that floods this node only loses its own messages. */
export class Inbox {
  /** Number of queued messages to process before a timeout takes effect; `undefined` while the view has time left. */
  #unheard: number | undefined
  #queue: Incoming[] = []
  #next = 0
  readonly #loads = new Map<NodeId, Load>()

  get size(): number {
    return this.#queue.length - this.#next
  }

  /** Returns `false` and drops the message when the peer's queue is full. */
  push(incoming: Incoming): boolean {
    const { from, message } = incoming
    const load = this.#loads.get(from) ?? { messages: 0, bytes: 0 }
    const bytes = load.bytes + message.payload.length
    if (load.messages >= PEER_MESSAGES_MAX || bytes > PEER_BYTES_MAX) return false
    this.#loads.set(from, { messages: load.messages + 1, bytes })
    this.#queue.push(incoming)
    return true
  }

  shift(): Incoming | undefined {
    const incoming = this.#queue[this.#next]
    if (incoming === undefined) return undefined
    this.#next++
    if (this.#next === this.#queue.length) {
      this.#queue = []
      this.#next = 0
    }
    this.#release(incoming)
    return incoming
  }

  #release({ from, message }: Incoming): void {
    const load = this.#loads.get(from)
    if (load === undefined) return
    load.messages--
    load.bytes -= message.payload.length
    if (load.messages === 0) this.#loads.delete(from)
  }

  /**
   * Whether to delay a view's timeout, because messages that arrived before it are still queued. A node that was busy with a large block
   * may have the votes of the others in its queue. Each `true` allows one more message to be processed.
   */
  delaysTimeout(isTimedOut: boolean): boolean {
    const unheard = isTimedOut ? (this.#unheard ?? this.size) : 0
    this.#unheard = unheard === 0 ? undefined : unheard - 1
    return unheard > 0
  }
}
