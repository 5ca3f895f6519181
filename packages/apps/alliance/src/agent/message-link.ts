import {
  ByteQueue,
  fromUtf8,
  isBcosError,
  parseJsonText,
  type Timers,
  utf8,
} from '@bcos-ts/common/internal'
import type { SecureLink } from '@bcos-ts/protocol/internal/ports'

const HEAD_BYTES = 4
const SILENCE_MS = 30_000

export interface MessageLinkInit {
  readonly timers: Timers
  /** The largest accepted message, in bytes. A longer one closes the link. */
  readonly bytesMax: number
  readonly onMessage: (message: unknown) => void
  readonly onClose: (reason: string) => void
}

/** Sends and receives length-prefixed JSON messages over a secure link. Closes the link after 30 seconds of silence. */
export class MessageLink {
  readonly #link: SecureLink
  readonly #init: MessageLinkInit
  readonly #received = new ByteQueue()
  #cancel: () => void = () => {}

  constructor(link: SecureLink, init: MessageLinkInit) {
    this.#link = link
    this.#init = init
    this.#expect()
    link.open({
      onData: (piece) => this.#onData(piece),
      onClose: (reason) => {
        this.#cancel()
        init.onClose(reason)
      },
    })
  }

  send(message: unknown): void {
    const body = utf8(JSON.stringify(message))
    const head = new Uint8Array(HEAD_BYTES)
    new DataView(head.buffer).setUint32(0, body.length)
    this.#link.write(head)
    this.#link.write(body)
  }

  close(): void {
    this.#link.close()
  }

  #expect(): void {
    this.#cancel()
    this.#cancel = this.#init.timers.after(SILENCE_MS, () => this.#link.abort())
  }

  #onData(piece: Uint8Array): void {
    this.#expect()
    this.#received.push(piece)
    for (;;) {
      const length = this.#received.peekUint32(0)
      if (length === undefined) return
      if (length > this.#init.bytesMax) return this.#link.abort()
      if (this.#received.length < HEAD_BYTES + length) return
      const whole = this.#received.take(HEAD_BYTES + length)
      if (!this.#deliver(whole.subarray(HEAD_BYTES))) return this.#link.abort()
    }
  }

  #deliver(body: Uint8Array): boolean {
    try {
      this.#init.onMessage(parseJsonText(fromUtf8(body)))
      return true
    } catch (error) {
      if (!isBcosError(error)) throw error
      return false
    }
  }
}
