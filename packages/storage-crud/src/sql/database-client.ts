import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads'
import type { Logger } from '@bcos-ts/common'
import { StorageNotOpenError } from '../errors.ts'
import { DatabaseUnavailableError, receiveError } from './errors.ts'
import {
  type Answer,
  type FromThread,
  type Request,
  type RequestMessage,
  Signal,
  type ThreadData,
} from './messages.ts'

/** The thread answers a read after 4 s at the latest, unless the server does not answer at all. */
const WAIT_MS = 8000
const CLOSE_MS = 5000

export interface DatabaseClientInit {
  readonly data: Omit<ThreadData, 'signals'>
  readonly threadFile: URL
  readonly logger: Logger
  /** Another process has taken over the database, or it has lost commits. */
  readonly onLost: (error: Error) => void
}

interface Pending {
  readonly resolve: (answer: Answer) => void
  readonly reject: (error: Error) => void
}

/** Asks the thread that owns the connections, and waits for it either asynchronously or not. */
export class DatabaseClient {
  readonly #init: DatabaseClientInit
  readonly #signals = new Int32Array(new SharedArrayBuffer(4 * Signal.length))
  readonly #pending = new Map<number, Pending>()
  readonly #worker: Worker
  readonly #port: MessagePort
  readonly #name: string
  #ids = 0
  #isClosed = false

  constructor(init: DatabaseClientInit) {
    const { data, threadFile } = init
    const { port1, port2 } = new MessageChannel()
    this.#init = init
    this.#port = port1
    this.#name = `${data.system}://${data.address.host}:${data.address.port}/${data.address.database}`
    Atomics.store(this.#signals, Signal.isReadable, 1)
    // The thread needs no flags of the process. Some of them would load uncompiled sources.
    this.#worker = new Worker(threadFile, {
      workerData: { ...data, signals: this.#signals, port: port2 },
      transferList: [port2],
      execArgv: [],
      name: 'database',
    })
    this.#port.on('message', (message: FromThread) => this.#receive(message))
    this.#worker.on('error', (error) => this.#fail(error.message))
    this.#worker.on('exit', () => this.#fail('its thread has ended'))
  }

  ask(request: Request): Promise<Answer> {
    return new Promise((resolve, reject) => {
      if (this.#isClosed) reject(new StorageNotOpenError('SQL'))
      else this.#pending.set(this.#send(request, false), { resolve, reject })
    })
  }

  tell(request: Request): void {
    if (!this.#isClosed) this.#send(request, false)
  }

  /** Blocks this thread until the answer arrives. Throws `STORAGE_UNAVAILABLE` at once during an outage. */
  askNow(request: Request): Answer {
    if (this.#isClosed) throw new StorageNotOpenError('SQL')
    if (Atomics.load(this.#signals, Signal.isReadable) === 0) {
      throw new DatabaseUnavailableError(this.#name, 'it does not answer')
    }
    let seen = Atomics.load(this.#signals, Signal.answers)
    const id = this.#send(request, true)
    const endMs = performance.now() + WAIT_MS
    for (;;) {
      const answer = this.#answerAmongReceived(id)
      if (answer !== undefined) return answer
      const leftMs = endMs - performance.now()
      if (leftMs <= 0) break
      Atomics.wait(this.#signals, Signal.answers, seen, leftMs)
      seen = Atomics.load(this.#signals, Signal.answers)
    }
    Atomics.store(this.#signals, Signal.isReadable, 0)
    throw new DatabaseUnavailableError(this.#name, `no answer in ${WAIT_MS / 1000} s`)
  }

  /** Other messages are handled in the next turn of the event loop, as without waiting. */
  #answerAmongReceived(id: number): Answer | undefined {
    for (;;) {
      const received: { readonly message: FromThread } | undefined = receiveMessageOnPort(
        this.#port,
      )
      if (received === undefined) return undefined
      const { message } = received
      if ('id' in message && message.id === id) {
        if ('error' in message) throw receiveError(message.error)
        return message.answer
      }
      setImmediate(() => this.#receive(message))
    }
  }

  #send(request: Request, isAwaited: boolean): number {
    const message: RequestMessage = { id: (this.#ids += 1), isAwaited, request }
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread, not a window
    this.#port.postMessage(message)
    return message.id
  }

  #receive(message: FromThread): void {
    if ('level' in message) {
      this.#init.logger.log(message.level, message.message, message.fields)
    } else if ('lost' in message) {
      this.#init.onLost(receiveError(message.lost))
    } else {
      const pending = this.#pending.get(message.id)
      this.#pending.delete(message.id)
      if ('error' in message) pending?.reject(receiveError(message.error))
      else pending?.resolve(message.answer)
    }
  }

  #fail(reason: string): void {
    this.#isClosed = true
    Atomics.store(this.#signals, Signal.isReadable, 0)
    for (const { reject } of this.#pending.values()) {
      reject(new DatabaseUnavailableError(this.#name, reason))
    }
    this.#pending.clear()
  }

  /** Gives the database free for the next process. */
  async close(): Promise<void> {
    if (this.#isClosed) return
    const closing = this.ask({ type: 'close' }).catch(() => {})
    const timer = setTimeout(() => void this.#worker.terminate(), CLOSE_MS)
    await closing
    this.#isClosed = true
    await this.#worker.terminate()
    clearTimeout(timer)
    this.#port.close()
  }
}
