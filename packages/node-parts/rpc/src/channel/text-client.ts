import type { Timers } from '@bcos-ts/common'
import type { PushTarget } from '../method.ts'
import type { ChannelSession } from './session.ts'

export interface TextClientParts {
  readonly timers: Timers
  /** Counts the bytes of notifications. */
  readonly count: (groupId: number, bytes: number) => void
  readonly unreadBytesMax: number
}

/** A session as the receiver of Ethereum's notifications. */
export class TextClient implements PushTarget {
  readonly session: ChannelSession
  readonly #parts: TextClientParts
  readonly #onClose: (() => void)[] = []
  #subscribing = 0

  constructor(session: ChannelSession, parts: TextClientParts) {
    this.session = session
    this.#parts = parts
  }

  get isPaused(): boolean {
    const { queuedBytes, grant } = this.session
    return (
      this.#subscribing > 0 ||
      queuedBytes > this.#parts.unreadBytesMax ||
      grant?.mayPush() === false
    )
  }

  push(text: string, groupId: number): void {
    this.#parts.count(groupId, text.length)
    this.session.grant?.chargePush(text.length)
    this.session.sendText(text)
  }

  /** Sends the answer to a request. No notification overtakes the id of its subscription. */
  async answer(request: string, handle: () => Promise<string>): Promise<void> {
    const count = request.includes('eth_subscribe') ? 1 : 0
    this.#subscribing += count
    this.session.sendText(await handle())
    this.#subscribing -= count
  }

  after(ms: number, run: () => void): () => void {
    return this.#parts.timers.after(ms, run)
  }

  close(reason: string): void {
    this.session.close(reason)
  }

  onClose(listener: () => void): void {
    if (this.session.isOpen) this.#onClose.push(listener)
    else listener()
  }

  /** Calls the listeners of `onClose` when the session has ended. */
  end(): void {
    for (const listener of this.#onClose.splice(0)) listener()
  }
}
