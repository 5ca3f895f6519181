import type { Timers } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import type { RaftMessage } from './messages.ts'
import type { RaftState } from './state.ts'
import { diskWaitMs, HEARTBEAT_MS } from './timing.ts'

type Send = (to: readonly NodeId[], message: RaftMessage) => void

/**
 * Repeats the last sign of life of a node while it waits for its disk or its application. The protocol takes no step in
 * that time, and a copy of a message is as safe as the message.
 */
export class Keepalive {
  readonly #timers: Timers
  readonly #send: Send
  #last: { readonly to: readonly NodeId[]; readonly message: RaftMessage } | undefined

  constructor(timers: Timers, send: Send) {
    this.#timers = timers
    this.#send = send
  }

  /** Keeps a message as the sign of life to repeat. It must have no block. */
  note(to: readonly NodeId[], message: RaftMessage): void {
    this.#last = { to, message }
  }

  /** Waits for the work. `onHung` is called when it takes so long that this node falls silent. */
  async during<T>(work: Promise<T>, state: RaftState, onHung: () => void): Promise<T> {
    const last = this.#last
    let repeats = diskWaitMs(state) / HEARTBEAT_MS
    const repeat = (): void => {
      if (last?.message.term === state.term) this.#send(last.to, last.message)
      if (--repeats > 0) cancel = this.#timers.after(HEARTBEAT_MS, repeat)
      else onHung()
    }
    let cancel = this.#timers.after(HEARTBEAT_MS, repeat)
    try {
      return await work
    } finally {
      cancel()
    }
  }
}
