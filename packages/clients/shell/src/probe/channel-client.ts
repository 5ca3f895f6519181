import { fromUtf8, messageOf, utf8 } from '@bcos-ts/common/internal'
import {
  type ChannelFrame,
  ChannelFrameDecoder,
  ChannelType,
  encodeChannelFrame,
  PUSH_SEQ,
} from '@bcos-ts/protocol/internal/channel'
import type { LinkTarget, SecureLink } from '@bcos-ts/protocol/internal/ports'
import type { Credentials } from '@bcos-ts/secure-link/internal'
import { ProbeFailedError } from '../errors.ts'
import { attemptTls } from './tls-probe.ts'

const SEQ_DIGITS = 32
const TIMEOUT_MS = 8000

export interface ChannelAnswer {
  readonly type: number
  readonly result: number
  readonly text: string
}

interface PendingRequest {
  readonly resolve: (answer: ChannelAnswer) => void
  readonly reject: (error: ProbeFailedError) => void
  readonly timer: NodeJS.Timeout
}

/** A Channel client for diagnosis (protocol/channel). */
export class ChannelClient {
  /** Pushed frames: receipts, events, notifications. */
  readonly pushed: ChannelAnswer[] = []
  readonly #link: SecureLink
  readonly #decoder = new ChannelFrameDecoder()
  readonly #waiting = new Map<string, PendingRequest>()
  #count = 0
  #end: string | undefined

  /** Uses an established link. */
  constructor(link: SecureLink) {
    this.#link = link
    link.open({
      onData: (piece) => this.#onData(piece),
      onClose: (reason) => this.#finish(reason),
    })
  }

  /** Throws {@link ProbeFailedError} when the connection fails. */
  static async connect(target: LinkTarget, credentials: Credentials): Promise<ChannelClient> {
    const attempt = await attemptTls(target, credentials)
    if (attempt.type === 'open') return new ChannelClient(attempt.link)
    throw new ProbeFailedError(attempt.reason)
  }

  /** Sends a frame and resolves with its answer. Throws {@link ProbeFailedError}. */
  ask(type: number, data: Uint8Array): Promise<ChannelAnswer> {
    if (this.#end !== undefined) return Promise.reject(new ProbeFailedError(this.#end))
    this.#count += 1
    const seq = this.#count.toString(16).padStart(SEQ_DIGITS, '0')
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        this.#waiting.delete(seq)
        reject(new ProbeFailedError(`no answer within ${TIMEOUT_MS / 1000} s`))
      }, TIMEOUT_MS)
      this.#waiting.set(seq, { resolve, reject, timer })
      this.#link.write(encodeChannelFrame({ type, seq, result: 0, data }))
    })
  }

  /** The text of a JSON-RPC answer. Throws {@link ProbeFailedError}. */
  async rpc(request: string): Promise<string> {
    return (await this.ask(ChannelType.rpc, utf8(request))).text
  }

  /** Sends a frame without an answer. */
  tell(type: number, data: Uint8Array): void {
    this.#link.write(encodeChannelFrame({ type, seq: PUSH_SEQ, result: 0, data }))
  }

  close(): void {
    this.#link.abort()
  }

  #onData(piece: Uint8Array): void {
    this.#decoder.push(piece)
    try {
      for (let next = this.#decoder.next(); next !== undefined; next = this.#decoder.next()) {
        this.#onFrame(next)
      }
    } catch (error) {
      this.#finish(`what answers does not speak the Channel protocol: ${messageOf(error)}`)
      this.#link.abort()
    }
  }

  #onFrame({ type, seq, result, data }: ChannelFrame): void {
    const answer: ChannelAnswer = { type, result, text: fromUtf8(data) }
    const waiting = this.#waiting.get(seq)
    if (waiting === undefined) {
      this.pushed.push(answer)
      return
    }
    this.#waiting.delete(seq)
    clearTimeout(waiting.timer)
    waiting.resolve(answer)
  }

  #finish(reason: string): void {
    this.#end ??= reason
    for (const { reject, timer } of this.#waiting.values()) {
      clearTimeout(timer)
      reject(new ProbeFailedError(this.#end))
    }
    this.#waiting.clear()
  }
}
