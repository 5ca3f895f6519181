import { Emitter } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'

/** What a kept message costs beyond its bytes, so that empty ones fill the inbox too. */
const OVERHEAD_BYTES = 256

interface Message {
  readonly payload: Uint8Array
  readonly from: NodeId
}

/** Passes messages to the listeners, and keeps them in order while there is none. */
export class Inbox {
  readonly #bytesMax: number
  readonly #onFull: () => void
  readonly #messages = new Emitter<Message>()
  readonly #listeners = new Set<object>()
  #kept: Message[] = []
  #keptBytes = 0
  #room: { readonly promise: Promise<void>; readonly resolve: () => void } | undefined

  constructor(bytesMax: number, onFull: () => void) {
    this.#bytesMax = bytesMax
    this.#onFull = onFull
  }

  /** While the inbox is full: a promise of room, until which the connections must read nothing. */
  get room(): Promise<void> | undefined {
    return this.#room?.promise
  }

  add(message: Message): void {
    if (this.#listeners.size > 0 && this.#kept.length === 0) return this.#messages.emit(message)
    // The payload is copied, because it can be a view of a much larger piece.
    this.#kept.push({ ...message, payload: new Uint8Array(message.payload) })
    this.#keptBytes += message.payload.length + OVERHEAD_BYTES
    if (this.#keptBytes <= this.#bytesMax || this.#room !== undefined) return
    this.#room = Promise.withResolvers()
    this.#onFull()
  }

  listen(listener: (message: Message) => void): () => void {
    const remove = this.#messages.on(listener)
    this.#listeners.add(listener)
    // Kept messages are delivered in a microtask, so that the caller first has the function that removes the listener, and can add further
    // listeners.
    queueMicrotask(() => this.#deliverKept())
    return () => {
      remove()
      this.#listeners.delete(listener)
    }
  }

  clear(): void {
    this.#kept = []
  }

  #deliverKept(): void {
    let count = 0
    for (let next; this.#listeners.size > 0 && (next = this.#kept[count]); count++) {
      this.#keptBytes -= next.payload.length + OVERHEAD_BYTES
      this.#messages.emit(next)
    }
    this.#kept.splice(0, count)
    if (this.#keptBytes > this.#bytesMax) return
    this.#room?.resolve()
    this.#room = undefined
  }
}
