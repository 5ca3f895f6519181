/**
 * Sends transactions to Channel ports in the way of java-sdk.
 * @module
 */
import { fromUtf8, messageOf, utf8 } from '@bcos-ts/common/internal'
import {
  blockTopicOf,
  type ChannelFrame,
  ChannelFrameDecoder,
  ChannelType,
  encodeChannelFrame,
} from '@bcos-ts/protocol/internal/channel'
import type { LinkTarget, SecureLink } from '@bcos-ts/protocol/internal/ports'
import { secureLinks } from '@bcos-ts/secure-link'
import { BenchFailedError, readSdkFiles } from '@bcos-ts/shell/internal'
import type { BatchOutcome } from './rpc-sender.ts'
import type { SignedCall } from './transaction-source.ts'

/** The Channel ports of a chain. */
export interface ChannelTarget {
  readonly endpoints: readonly LinkTarget[]
  /** Folder with the certificates of an SDK, as `build-chain` writes it. */
  readonly sdkFolder: string
  /** Another client than the bench's own, such as an SDK in another language. */
  readonly senderOf?: ((init: ChannelSenderInit) => ReceiptSender) | undefined
}

/** A client that gets receipts pushed. */
export interface ReceiptSender {
  connect(): Promise<void>
  /** Resolves when the client can take more, with the refusals that are known by then. */
  send(calls: readonly SignedCall[]): Promise<BatchOutcome>
  /** Throws after a connection has ended, because its receipts are lost. */
  assertConnected(): void
  close(): void
}

/** Where a client connects, and whom it tells of receipts. */
export interface ChannelSenderInit extends ChannelTarget {
  readonly groupId: number
  /** `refusal` is the node's message for a transaction that is in no block. */
  readonly onReceipt: (call: SignedCall, refusal: string | undefined) => void
}

/** A submission whose answer or receipt is missing. C++ nodes send them in either order. */
interface Submission {
  readonly call: SignedCall
  onAnswer: ((refusal: string | undefined) => void) | undefined
  isSettled: boolean
}

const HANDSHAKE = '{"maximumSupport":3,"minimumSupport":1,"clientType":"java-sdk"}'
const HEARTBEAT = '{"heartBeat":0}'
const HEARTBEAT_MS = 2000
const SEQ_DIGITS = 32
const OTHER_SEQ = 'f'.repeat(SEQ_DIGITS)

/** One connection to each node, one transaction a frame, one frame a TLS record, and pushed receipts. */
export class ChannelSender implements ReceiptSender {
  readonly #init: ChannelSenderInit
  readonly #connections: Connection[] = []
  /** By the number in their seq. */
  readonly #open = new Map<number, Submission>()
  #sent = 0
  #heartbeat: NodeJS.Timeout | undefined
  #failure: BenchFailedError | undefined
  /** Of everything that waits for a node. */
  readonly #rejections = new Set<(error: Error) => void>()
  #onHandshake: (() => void) | undefined

  constructor(init: ChannelSenderInit) {
    this.#init = init
  }

  /** Throws `CLI_BENCH_FAILED` and `CLI_FILE_UNREADABLE`. */
  async connect(): Promise<void> {
    const { endpoints, sdkFolder, groupId } = this.#init
    for (const endpoint of endpoints) {
      const connection = new Connection(await dial(endpoint, sdkFolder), {
        onFrame: (frame) => this.#onFrame(frame),
        onClose: (error) => this.#fail(error),
      })
      this.#connections.push(connection)
      await this.#wait<void>((resolve) => {
        this.#onHandshake = resolve
        connection.send(ChannelType.handshake, OTHER_SEQ, HANDSHAKE)
      })
      connection.send(ChannelType.subscribe, OTHER_SEQ, JSON.stringify([blockTopicOf(groupId)]))
    }
    this.#heartbeat = setInterval(() => {
      for (const one of this.#connections) one.send(ChannelType.heartbeat, OTHER_SEQ, HEARTBEAT)
    }, HEARTBEAT_MS)
  }

  /** Sends to the nodes in turn, and resolves when each transaction has its answer. */
  send(calls: readonly SignedCall[]): Promise<BatchOutcome> {
    return this.#wait((resolve) => {
      const outcome: (string | undefined)[] = calls.map(() => undefined)
      let missing = calls.length
      for (const [index, call] of calls.entries()) {
        this.#submit(call, (refusal) => {
          outcome[index] = refusal
          missing -= 1
          if (missing === 0) resolve(outcome)
        })
      }
    })
  }

  assertConnected(): void {
    if (this.#failure !== undefined) throw this.#failure
  }

  close(): void {
    clearInterval(this.#heartbeat)
    for (const connection of this.#connections) connection.close()
  }

  #submit(call: SignedCall, onAnswer: Submission['onAnswer']): void {
    const id = (this.#sent += 1)
    this.#open.set(id, { call, onAnswer, isSettled: false })
    this.#connections[id % this.#connections.length]?.send(
      ChannelType.rpc,
      String(id).padStart(SEQ_DIGITS, '0'),
      `{"jsonrpc":"2.0","method":"sendRawTransaction","params":[${this.#init.groupId},"${call.text}"],"id":${id}}`,
    )
  }

  #wait<T>(start: (resolve: (value: T) => void) => void): Promise<T> {
    return new Promise((resolve, reject) => {
      this.assertConnected()
      this.#rejections.add(reject)
      start((value) => {
        this.#rejections.delete(reject)
        resolve(value)
      })
    })
  }

  #fail(error: BenchFailedError): void {
    this.#failure ??= error
    for (const reject of this.#rejections) reject(error)
  }

  #onFrame({ type, seq, data }: ChannelFrame): void {
    if (type === ChannelType.handshake) this.#onHandshake?.()
    const id = Number(seq)
    const submission = this.#open.get(id)
    if (submission === undefined) return
    const text = fromUtf8(data)
    if (type === ChannelType.rpc) {
      const refusal = text.includes('"result"') ? undefined : errorOf(text)
      submission.onAnswer?.(refusal)
      submission.onAnswer = undefined
      submission.isSettled ||= refusal !== undefined
    } else if (type === ChannelType.receipt) {
      submission.isSettled = true
      // The receipt of a refusal has a hash of zeros.
      const isMined = text.includes(submission.call.hash, text.lastIndexOf('"transactionHash"'))
      this.#init.onReceipt(submission.call, isMined ? undefined : statusOf(text))
    }
    if (submission.isSettled && submission.onAnswer === undefined) this.#open.delete(id)
  }
}

function errorOf(answer: string): string {
  const { error }: { error?: { message?: string } } = JSON.parse(answer)
  return error?.message ?? 'refused without a word'
}

function statusOf(receipt: string): string {
  const { status, statusMsg }: { status: string; statusMsg?: string } = JSON.parse(receipt)
  return statusMsg ?? status
}

async function dial(endpoint: LinkTarget, sdkFolder: string): Promise<SecureLink> {
  const credentials = await readSdkFiles(sdkFolder, endpoint)
  try {
    return await secureLinks({ credentials }).dial(endpoint)
  } catch (error) {
    const name = `${endpoint.host}:${endpoint.port}`
    const remedy = 'use the Channel port, and SDK certificates of this chain'
    throw new BenchFailedError(
      `no Channel connection to ${name}: ${messageOf(error)}; ${remedy}`,
      error,
    )
  }
}

interface ConnectionHandler {
  readonly onFrame: (frame: ChannelFrame) => void
  readonly onClose: (error: BenchFailedError) => void
}

/** Writes each frame after the previous one was sent, so that it gets its own TLS record. */
class Connection {
  readonly #link: SecureLink
  readonly #queue: Uint8Array[] = []

  constructor(link: SecureLink, { onFrame, onClose }: ConnectionHandler) {
    this.#link = link
    const decoder = new ChannelFrameDecoder()
    link.open({
      onData: (piece) => {
        decoder.adopt(piece)
        for (let next = decoder.next(); next !== undefined; next = decoder.next()) onFrame(next)
      },
      onClose: (reason) =>
        onClose(new BenchFailedError(`the connection to ${link.remote} has ended: ${reason}`)),
    })
  }

  send(type: number, seq: string, text: string): void {
    this.#queue.push(encodeChannelFrame({ type, seq, result: 0, data: utf8(text) }))
    if (this.#queue.length === 1) this.#writeFirst()
  }

  close(): void {
    this.#link.abort()
  }

  #writeFirst(): void {
    const [first] = this.#queue
    if (first === undefined) return
    this.#link.write(first, () => {
      this.#queue.shift()
      this.#writeFirst()
    })
  }
}
