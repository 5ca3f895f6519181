/**
 * Worker threads of Node.js with a typed channel. All packages start their threads here.
 * @module
 */
/// <reference types="node" preserve="true" />
import { writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import {
  getEnvironmentData,
  MessageChannel,
  type MessagePort,
  receiveMessageOnPort,
  setEnvironmentData,
  Worker,
  workerData,
} from 'node:worker_threads'
import { type Clock, monotonicClock } from './clock.ts'
import type { ErrorGuide } from './error-guide.ts'
import { BcosError, messageOf } from './errors.ts'
import { whileWaiting } from './interruption.ts'
import { errorOf, type PlainError, plainErrorOf } from './plain-error.ts'
import { systemTimers, type Timers } from './timers.ts'
import { type ChannelMessage, type Functions, WorkerChannel } from './worker-channel.ts'

/** Time for a silent thread to end by itself. */
const STOP_MS = 2000
/** Time for a thread to load its modules and open, also on an overloaded machine. */
const OPEN_MS = 120_000
const CORES_MAX = 1024

/** Every object has this function, so every thread answers it. */
const PING = 'toString'

/** How a thread starts. */
export interface ThreadInit {
  /** A module that calls {@link serveThread}. */
  readonly entry: URL
  /** For debuggers and errors. On Linux, `top -H` shows its first 15 characters. */
  readonly name: string
  /** Plain data for the function that opens the thread. */
  readonly data?: unknown
  /** The functions that the thread can call. */
  readonly offers?: object
  /** The thread has opened and answers calls. */
  readonly onReady?: () => void
  /** The thread could not open, or has ended without {@link Thread.stop}. */
  readonly onLost?: (reason: Error) => void
  /** Whether the process stays alive for the thread. @default only while a call is pending */
  readonly keepsAlive?: boolean
  /** Flags of Node.js. @default those of the process */
  readonly execArgv?: readonly string[]
  /** Memory for new objects. Less saves memory, and costs more collections. @default that of Node.js */
  readonly youngMiB?: number
  /** The thread is lost when it has not opened after this time. @default 120_000 */
  readonly openMs?: number
  readonly timers?: Timers
  /** Measures the time limit of a {@link BlockingCall}. @default monotonicClock */
  readonly clock?: Clock
}

/** A call whose caller blocks for the answer. */
export interface BlockingCall<TResult> {
  /** Returns `undefined` after the time limit. Throws the error of the call. */
  wait(limitMs: number): { readonly result: TResult } | undefined
}

/** A call got no answer because its thread has ended. */
export class ThreadEndedError extends BcosError<'THREAD_ENDED', { readonly thread: string }> {
  constructor(thread: string, reason: string, cause?: unknown) {
    super('THREAD_ENDED', `the thread "${thread}" ${reason}`, { details: { thread }, cause })
  }
}

/** `BCOS_TS_CORES` is not a number of cores. */
export class InvalidCoresError extends BcosError<
  'THREAD_INVALID_CORES',
  { readonly value: string }
> {
  constructor(value: string) {
    const text = `BCOS_TS_CORES is "${value}": give a whole number from 1 to ${CORES_MAX}, or all`
    super('THREAD_INVALID_CORES', text, { details: { value } })
  }
}

/**
 * The number of cores for which a process plans its threads: `BCOS_TS_CORES`, or all that it may use within its
 * CPU quota. Throws `THREAD_INVALID_CORES`.
 */
export function plannedCores(value: string = process.env['BCOS_TS_CORES'] ?? ''): number {
  const text = value.trim().toLowerCase()
  if (text === '' || text === 'all') return availableParallelism()
  const cores = /^\d+$/.test(text) ? Number(text) : 0
  if (cores < 1 || cores > CORES_MAX) throw new InvalidCoresError(value)
  return cores
}

/** Help for the errors of threads. */
export const threadErrorGuide: Readonly<
  Record<'THREAD_ENDED' | 'THREAD_INVALID_CORES', ErrorGuide>
> = {
  THREAD_INVALID_CORES: {
    cause: 'The environment variable `BCOS_TS_CORES` is not a number of cores.',
    evidence: 'The node does not start, and the message shows the value.',
    remedy: 'Set it to a whole number from 1 to 1024, or remove it to use all cores.',
  },
  THREAD_ENDED: {
    cause: 'A worker thread has failed, ran out of memory, or was stopped before it answered.',
    evidence: 'The message names the thread and the reason.',
    remedy:
      'Repeat the request. If the thread runs a module of own parts, look there for the error that the message names.',
  },
}

interface StartData<TData> {
  readonly name: string
  readonly data: TData
  readonly port: MessagePort
  /** Counts the messages of the thread, for callers that block. */
  readonly sent: Int32Array
}

type FromThread = ChannelMessage | { readonly opened: true } | { readonly failure: PlainError }

/** A worker thread. Calls can begin at once: they wait until it has opened. */
export class Thread<TRemote extends Functions<TRemote>> {
  readonly #init: ThreadInit
  readonly #worker: Worker
  readonly #port: MessagePort
  readonly #channel: WorkerChannel<TRemote>
  readonly #sent = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
  readonly #exit: Promise<void>
  readonly #opening: NodeJS.Timeout
  /** Messages that arrived while a caller was blocked. */
  readonly #deferred: FromThread[] = []
  #state: 'starting' | 'ready' | 'stopping' | 'ended' = 'starting'
  #failure: Error | undefined
  #onActivity = (): void => {}

  constructor(init: ThreadInit) {
    const { entry, name, data, execArgv, youngMiB, openMs = OPEN_MS } = init
    const { port1, port2 } = new MessageChannel()
    this.#init = init
    this.#port = port1
    this.#channel = new WorkerChannel(
      (message, list) => port1.postMessage(message, list),
      init.offers,
    )
    this.#worker = new Worker(entry, {
      name,
      workerData: { name, data, port: port2, sent: this.#sent } satisfies StartData<unknown>,
      transferList: [port2],
      ...(youngMiB !== undefined && { resourceLimits: { maxYoungGenerationSizeMb: youngMiB } }),
      ...(execArgv !== undefined && { execArgv: [...execArgv] }),
    })
    port1.on('message', (message: FromThread) => {
      this.#flush()
      this.#receive(message)
    })
    port1.unref()
    this.#worker.on('error', (error) => {
      this.#failure ??= new ThreadEndedError(name, `failed: ${messageOf(error)}`, error)
    })
    this.#exit = new Promise((resolve) => {
      this.#worker.once('exit', (code) => {
        resolve()
        this.#onExit(code)
      })
    })
    this.#opening = setTimeout(() => this.#assertOpen(openMs), openMs).unref()
    this.#keepAlive()
  }

  /** Whether the thread has opened and still takes calls. */
  get isReady(): boolean {
    return this.#state === 'ready'
  }

  /** Resolves when the thread has opened. Rejects like {@link call}. */
  async opened(): Promise<void> {
    if (this.isReady) return
    await new Promise((resolve, reject) => {
      this.#channel.request(PING, [], { resolve, reject })
      this.#keepAlive()
    })
  }

  /** Rejects with the error of the function, with that of opening the thread, or with `THREAD_ENDED`. */
  call<TName extends keyof TRemote & string>(
    name: TName,
    ...args: Parameters<TRemote[TName]>
  ): Promise<Awaited<ReturnType<TRemote[TName]>>> {
    const result = this.#channel.call(name, ...args)
    this.#keepAlive()
    return result
  }

  /** Calls a function without waiting. An error in it ends the thread. */
  send<TName extends keyof TRemote & string>(
    name: TName,
    ...args: Parameters<TRemote[TName]>
  ): void {
    this.#channel.send(name, ...args)
  }

  /** Begins a call for synchronous code. Other messages of the thread are handled after the wait, in their order. */
  begin<TName extends keyof TRemote & string>(
    name: TName,
    ...args: Parameters<TRemote[TName]>
  ): BlockingCall<Awaited<ReturnType<TRemote[TName]>>> {
    let answer: { readonly result: Awaited<ReturnType<TRemote[TName]>> } | undefined
    let failure: Error | undefined
    const id = this.#channel.request(name, args, {
      resolve: (result: Awaited<ReturnType<TRemote[TName]>>) => (answer = { result }),
      reject: (error) => (failure = error),
    })
    return {
      wait: (limitMs) => {
        if (answer === undefined && failure === undefined) this.#block(id, limitMs)
        if (failure !== undefined) throw failure
        return answer
      },
    }
  }

  /**
   * Lets the thread answer the calls in its queue, close what it has opened, and end. It is terminated when it has been
   * silent for `graceMs`.
   */
  async stop(graceMs: number = STOP_MS): Promise<void> {
    if (this.#state === 'ended') return
    const { timers = systemTimers } = this.#init
    const terminate = (): void => void this.#worker.terminate()
    this.#state = 'stopping'
    this.#keepAlive()
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread, not a window
    this.#port.postMessage('stop')
    if (graceMs === 0) terminate()
    let cancel = timers.after(graceMs, terminate)
    this.#onActivity = () => {
      cancel()
      cancel = timers.after(graceMs, terminate)
    }
    await this.#exit
    cancel()
  }

  #block(id: number, limitMs: number): void {
    const { clock = monotonicClock } = this.#init
    const endMs = clock.nowMs() + limitMs
    const isAnswer = (message: FromThread): boolean =>
      'id' in message && message.id === id && !('name' in message)
    for (;;) {
      const seen = Atomics.load(this.#sent, 0)
      this.#drain()
      const index = this.#deferred.findIndex(isAnswer)
      const leftMs = endMs - clock.nowMs()
      if (index >= 0 || leftMs <= 0) {
        if (index >= 0) this.#receive(this.#deferred.splice(index, 1)[0]!)
        if (this.#deferred.length > 0) setImmediate(() => this.#flush())
        return
      }
      whileWaiting(() => Atomics.wait(this.#sent, 0, seen, leftMs))
    }
  }

  #drain(): void {
    for (let one; (one = receiveMessageOnPort(this.#port));) this.#deferred.push(one.message)
  }

  #flush(): void {
    for (let message; (message = this.#deferred.shift());) this.#receive(message)
  }

  #receive(message: FromThread): void {
    if ('failure' in message) {
      this.#failure = errorOf(message.failure)
      void this.#worker.terminate()
    } else if (!('opened' in message)) {
      this.#channel.receive(message)
      if (!('name' in message)) this.#onActivity()
      this.#keepAlive()
    } else if (this.#state === 'starting') {
      this.#state = 'ready'
      this.#init.onReady?.()
    }
  }

  #assertOpen(openMs: number): void {
    this.#drain()
    this.#flush()
    if (this.#state !== 'starting') return
    this.#failure ??= new ThreadEndedError(
      this.#init.name,
      `did not open within ${openMs / 1000} s`,
    )
    void this.#worker.terminate()
  }

  #onExit(code: number): void {
    clearTimeout(this.#opening)
    this.#drain()
    this.#flush()
    const { name, onLost } = this.#init
    const isStopped = this.#state === 'stopping'
    const ending = isStopped ? 'was stopped' : `ended with code ${code}`
    const reason = this.#failure ?? new ThreadEndedError(name, ending)
    this.#state = 'ended'
    this.#port.close()
    this.#channel.close(reason)
    if (!isStopped) onLost?.(reason)
  }

  #keepAlive(): void {
    const isNeeded = this.#state === 'stopping' || this.#channel.pending > 0
    if (isNeeded || this.#init.keepsAlive === true) this.#worker.ref()
    else this.#worker.unref()
  }
}

/** What a thread offers. `close` is called when it is stopped. */
export type Served<T> = T & { close?(): void | Promise<void> }

/**
 * Call it in the module of a thread. `open` gets the data of the {@link Thread} and a channel to its owner, and returns
 * the functions of the thread. An error of `open` becomes the error of all calls.
 */
export async function serveThread<TData, TOwner extends Functions<TOwner>>(
  open: (data: TData, owner: WorkerChannel<TOwner>) => Served<object> | Promise<Served<object>>,
): Promise<void> {
  const { name, data, port, sent }: StartData<TData> = workerData
  showName(name)
  const post = (message: FromThread, transfer: ArrayBuffer[] = []): void => {
    port.postMessage(message, transfer)
    Atomics.add(sent, 0, 1)
    Atomics.notify(sent, 0)
  }
  const owner = new WorkerChannel<TOwner>(post)
  let served: Served<object>
  try {
    served = await open(data, owner)
  } catch (error) {
    post({ failure: plainErrorOf(error) })
    return
  }
  const close = async (): Promise<void> => {
    await served.close?.()
    // Ends this thread, whatever timers and sockets a part has left open.
    process.exit(0)
  }
  owner.offer(served)
  port.on('message', (message: ChannelMessage | 'stop') => {
    if (message === 'stop') void close()
    else owner.receive(message)
  })
  post({ opened: true })
}

/** Names this thread for the tools of Linux. */
function showName(name: string): void {
  try {
    if (process.platform === 'linux') writeFileSync('/proc/thread-self/comm', name, { flag: 'r+' })
  } catch {
    // Without /proc, no tool shows the name.
  }
}

/** An integer for `Atomics`, which this thread shares with all that it starts after its first call with this name. */
export function sharedInteger(name: string): Int32Array {
  const inherited = getEnvironmentData(name)
  if (inherited instanceof Int32Array) return inherited
  const integer = new Int32Array(new SharedArrayBuffer(4))
  setEnvironmentData(name, integer)
  return integer
}
