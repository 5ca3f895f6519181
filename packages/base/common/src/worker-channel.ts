/**
 * Typed calls between two threads, in Node.js or in a browser. `@bcos-ts/common/threads` starts threads of Node.js with
 * such a channel.
 * @module
 */
import { errorOf, type PlainError, plainErrorOf } from './plain-error.ts'

/** The functions that one side offers to the other. Their arguments and results must be plain data. */
export type Functions<T> = { readonly [TName in keyof T]: (...args: never[]) => unknown }

/** A call of a function. Without an id it gets no answer. */
export interface CallMessage {
  readonly id?: number
  readonly name: string
  readonly args: readonly unknown[]
}

/** The outcome of a call. */
export interface AnswerMessage {
  readonly id: number
  readonly result?: unknown
  readonly error?: PlainError
}

/** What the two ends of a {@link WorkerChannel} send to each other. */
export type ChannelMessage = CallMessage | AnswerMessage

/** Sends a message to the other thread, and moves these buffers with it. */
export type PostMessage = (message: ChannelMessage, transfer: ArrayBuffer[]) => void

const MOVED = new WeakMap<object, ArrayBuffer>()

/**
 * Marks an argument or a result, so that this buffer in it moves to the other thread instead of being copied. After the
 * first move, V8 checks every access to a typed array on the sending thread, so a thread that computes should copy.
 */
export function moved<T extends object>(value: T, buffer: ArrayBuffer): T {
  MOVED.set(value, buffer)
  return value
}

function buffersOf(values: readonly unknown[]): ArrayBuffer[] {
  return values.flatMap((value) => (typeof value === 'object' && value && MOVED.get(value)) || [])
}

interface PendingCall {
  resolve(result: unknown): void
  reject(error: Error): void
}

/** One end of a channel. Messages arrive in the order of sending. Errors keep their code, details and cause. */
export class WorkerChannel<TRemote extends Functions<TRemote>> {
  readonly #post: PostMessage
  readonly #pending = new Map<number, PendingCall>()
  #local: object
  #calls = 0
  #end: Error | undefined

  /** `local`: the functions that the other end can call. */
  constructor(post: PostMessage, local: object = {}) {
    this.#post = post
    this.#local = local
  }

  /** Number of calls without an answer yet. */
  get pending(): number {
    return this.#pending.size
  }

  /** Replaces the functions that the other end can call. */
  offer(local: object): void {
    this.#local = local
  }

  /** Calls a function of the other end. Rejects with its error, or with the reason of {@link close}. */
  call<TName extends keyof TRemote & string>(
    name: TName,
    ...args: Parameters<TRemote[TName]>
  ): Promise<Awaited<ReturnType<TRemote[TName]>>> {
    return new Promise((resolve, reject) => void this.request(name, args, { resolve, reject }))
  }

  /** The same with callbacks, which run inside {@link receive}. Returns the id of the call. */
  request(name: string, args: readonly unknown[], call: PendingCall): number {
    const id = (this.#calls += 1)
    if (this.#end === undefined) {
      this.#post({ id, name, args }, buffersOf(args))
      this.#pending.set(id, call)
    } else {
      call.reject(this.#end)
    }
    return id
  }

  /** Calls a function without waiting. An error in it is uncaught in the other thread. */
  send<TName extends keyof TRemote & string>(
    name: TName,
    ...args: Parameters<TRemote[TName]>
  ): void {
    if (this.#end === undefined) this.#post({ name, args }, buffersOf(args))
  }

  /** Pass every message of the other end to this function. */
  receive(message: ChannelMessage): void {
    if (!('name' in message)) this.#settle(message)
    else if (message.id === undefined) this.#run(message)
    else this.#answer(message.id, message)
  }

  /** Rejects pending and later calls. */
  close(reason: Error): void {
    this.#end ??= reason
    const pending = [...this.#pending.values()]
    this.#pending.clear()
    for (const call of pending) call.reject(this.#end)
  }

  #run({ name, args }: CallMessage): unknown {
    return Reflect.apply(Reflect.get(this.#local, name), this.#local, args)
  }

  #answer(id: number, call: CallMessage): void {
    const succeed = (result: unknown): void => this.#post({ id, result }, buffersOf([result]))
    const fail = (error: unknown): void => this.#post({ id, error: plainErrorOf(error) }, [])
    try {
      const result = this.#run(call)
      if (result instanceof Promise) result.then(succeed).catch(fail)
      else succeed(result)
    } catch (error) {
      fail(error)
    }
  }

  #settle({ id, result, error }: AnswerMessage): void {
    const call = this.#pending.get(id)
    this.#pending.delete(id)
    if (error === undefined) call?.resolve(result)
    else call?.reject(errorOf(error))
  }
}
