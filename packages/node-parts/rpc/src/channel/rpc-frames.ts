import { fromUtf8 } from '@bcos-ts/common/internal'
import type { ChannelFrame } from '@bcos-ts/protocol/channel'
import { styledJson } from '@bcos-ts/protocol/json'
import { type RawRequest, readRawRequest } from '../dispatch/raw-requests.ts'
import { type DispatchParts, RawSubmission } from '../dispatch/raw-submissions.ts'
import { dispatchPartsOf, type JsonRpc } from '../json-rpc.ts'
import type { Call, RpcCaller } from '../method.ts'
import { Exchange, type ExchangeParts } from './exchange.ts'
import { type QueuedSubmission, RequestQueue } from './request-queue.ts'
import type { ChannelSession } from './session.ts'
import type { TextClient } from './text-client.ts'

/** Maximum size of a client's queued requests. A client with more is disconnected. */
const REQUESTS_BYTES_MAX = 134_217_728
/** Maximum size of a frame that is queued as a submission. Transactions in larger frames take their turn like other requests. */
const SUBMISSION_BYTES_MAX = 16_384
const SUBMISSION = /"method"\s*:\s*"sendRawTransaction(?:AndGetProof)?"/

export interface RpcFramesParts extends ExchangeParts {
  readonly rpc: JsonRpc
  readonly admit: NonNullable<RpcCaller['admit']>
}

/** Answers the JSON-RPC requests of one session. */
export class RpcFrames {
  readonly #session: ChannelSession
  readonly #parts: RpcFramesParts
  readonly #requests: RequestQueue
  #sender: Sender | undefined

  constructor(session: ChannelSession, parts: RpcFramesParts) {
    this.#session = session
    this.#parts = parts
    this.#requests = new RequestQueue(parts.timers, () => parts.rpc.whenSubmitted())
  }

  onFrame({ seq, data }: ChannelFrame): void {
    const exchange = new Exchange(this.#session, seq, this.#parts)
    const sender = this.#currentSender()
    const request = sender && data.length <= SUBMISSION_BYTES_MAX ? readRawRequest(data) : undefined
    if (request === undefined) this.#queueJson(data, exchange)
    else this.#requests.add(new FrameSubmission(request, data.length, exchange, sender!))
    this.#checkSize()
  }

  /** Queues the JSON-RPC request in a text message of a WebSocket. */
  onText(message: Uint8Array, socket: TextClient, path: string | undefined): void {
    const answer = (): Promise<void> => {
      const text = fromUtf8(message)
      const caller = Object.assign(this.#caller('now'), { path, socket })
      return socket.answer(text, () => this.#parts.rpc.handle(text, caller))
    }
    this.#requests.add({ bytes: message.length, answer })
    this.#checkSize()
  }

  /** Drops the queued requests when the session has ended. */
  end(): void {
    this.#requests.clear()
  }

  #checkSize(): void {
    if (this.#requests.waitingBytes > REQUESTS_BYTES_MAX)
      this.#session.close('too many requests wait')
  }

  #queueJson(data: Uint8Array, exchange: Exchange): void {
    const bytes = data.length
    if (bytes <= SUBMISSION_BYTES_MAX) this.#queueText(fromUtf8(data), exchange)
    else this.#requests.add({ bytes, answer: () => this.#answer(fromUtf8(data), exchange) })
  }

  /**
   * Queues a request, as a submission if its text looks like one. A request that only looks like a transaction gains nothing but an earlier
   * start.
   */
  #queueText(text: string, exchange: Exchange): void {
    const [requests, bytes] = [this.#requests, text.length]
    const answer = (): Promise<void> => this.#answer(text, exchange)
    const start = (): void => void answer().then(requests.onSubmitted)
    const isSubmission = text.startsWith('{') && SUBMISSION.test(text)
    requests.add(isSubmission ? { bytes, start } : { bytes, answer })
  }

  #answer(text: string, exchange: Exchange): Promise<void> {
    const pushes: Partial<RpcCaller> = {
      admit: (method, groupId) => {
        exchange.groupId = groupId ?? 0
        this.#parts.admit(method, groupId)
      },
      onReceipt: (receipt) => exchange.pushText(styledJson(receipt)),
      onReceiptText: (receipt) => exchange.pushText(receipt),
    }
    const caller = Object.assign(this.#caller(this.#refusals), pushes)
    return this.#parts.rpc.handle(text, caller).then((answer) => exchange.answer(answer))
  }

  get #refusals(): RpcCaller['refusals'] {
    return this.#session.version === 3 ? 'later' : 'now'
  }

  #caller(refusals: RpcCaller['refusals']): RpcCaller {
    const { client, grant, managementRefusal, mayUseDocuments } = this.#session
    const [groups, chargeAnswer] = [grant?.groups, grant?.chargeAnswer]
    return {
      refusals,
      client,
      groups,
      rate: grant?.rate,
      chargeAnswer,
      managementRefusal,
      mayUseDocuments,
      admit: this.#parts.admit,
    }
  }

  /** The state that the transactions of this session share. It is built again when a handshake has changed how refusals are sent. */
  #currentSender(): Sender | undefined {
    const parts = dispatchPartsOf(this.#parts.rpc)
    if (parts === undefined) return undefined
    if (this.#sender?.call.caller.refusals !== this.#refusals) {
      const call = parts.callOf(this.#caller(this.#refusals))
      this.#sender = { parts, call, requests: this.#requests }
    }
    return this.#sender
  }
}

/** What the transactions of a session share. */
interface Sender {
  readonly parts: DispatchParts
  readonly call: Call
  readonly requests: RequestQueue
}

class FrameSubmission extends RawSubmission implements QueuedSubmission {
  readonly bytes: number
  readonly #exchange: Exchange
  readonly #requests: RequestQueue
  #startMs: number | undefined

  constructor(request: RawRequest, bytes: number, exchange: Exchange, sender: Sender) {
    super(request, sender.call, sender.parts)
    this.bytes = bytes
    this.#exchange = exchange
    this.#requests = sender.requests
    exchange.groupId = request.groupId
    this.onOutcome = exchange.pushOutcome.bind(exchange, sender.call.suite)
  }

  start(): void {
    if (!this.admit()) return
    // oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
    this.#startMs = performance.now()
    this.submit()
  }

  protected answer(text: string): void {
    const line = `${text}\n`
    if (this.#startMs !== undefined)
      this.parts.measure(this.groupId, this.bytes, line, this.#startMs)
    this.#exchange.answer(line)
    this.#requests.onSubmitted()
  }
}
