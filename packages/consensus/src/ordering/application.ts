import { concatBytes } from '@bcos-ts/common'
import { copyOfArgument, isThenable } from '@bcos-ts/common/internal'
import { HostFailedError, InvalidOrdererError } from '../errors.ts'
import type { MemberName, OrdererOptions, FormattedSnapshots } from './init.ts'
import type { KeptCalls } from './kept-calls.ts'

/** The state in a snapshot: the bytes that the program's `save` has returned, followed by the kept calls. */
export interface SavedState {
  readonly data: Uint8Array
  readonly callsSize: number
}

export interface ApplicationInit {
  readonly kept: KeptCalls
  readonly init: OrdererOptions<MemberName, unknown>
  /** The number of the last batch. */
  readonly head: () => number
  /** Called when a promise of the program's `deliver` is rejected. */
  readonly onFailure: (error: Error) => void
}

/** Calls the user's `deliver`, `save` and `load`. After a failure of one, it calls none again. */
export class Application {
  /** Whether the application has received anything. */
  isStarted = false
  readonly #init: ApplicationInit
  #failure: Error | undefined

  constructor(init: ApplicationInit) {
    this.#init = init
  }

  /** The formats of snapshots that the program can write and read. */
  get formats(): readonly number[] {
    return this.#init.init.snapshots?.formats ?? [1]
  }

  /** Whether the next value waits for an async `deliver`. Without snapshots it does not, so a program may await `order` inside `deliver`. */
  get isAwaited(): boolean {
    return this.#init.init.snapshots !== undefined
  }

  /** Returns the result of `deliver`, as a real promise if that is async. */
  deliver(value: Uint8Array, position: number, author: MemberName | undefined): unknown {
    if (this.#failure !== undefined) throw this.#failure
    this.isStarted = true
    try {
      const result = this.#init.init.deliver(new Uint8Array(value), position, author)
      return isThenable(result) ? this.#watch(Promise.resolve(result), position) : result
    } catch (error) {
      throw this.#fail(`delivering the value at position ${position}`, error)
    }
  }

  async save(format: number): Promise<SavedState> {
    this.#requireFormat(format)
    const own = await this.#call('saving a snapshot', async (snapshots) => {
      // A program that declares no formats gets no argument, because its `save` may have an optional parameter with another meaning.
      const saved: Uint8Array | Promise<Uint8Array> =
        snapshots.formats === undefined ? Object(snapshots).save() : snapshots.save(format)
      return copyOfArgument(await saved, 'the result of save')
    })
    const calls = this.#init.kept.encode()
    return { data: calls.length === 0 ? own : concatBytes(own, calls), callsSize: calls.length }
  }

  /** Gives a snapshot to the application, which may keep and change `data`. */
  async load(
    { data, callsSize }: SavedState,
    about: { position: number; format: number },
  ): Promise<void> {
    this.#requireFormat(about.format)
    const end = data.length - callsSize
    this.#init.kept.load(data.subarray(end))
    const own = callsSize === 0 ? data : data.slice(0, end)
    await this.#call('loading a snapshot', async (snapshots) => snapshots.load(own, about))
  }

  #requireFormat(format: number): void {
    if (this.formats.includes(format)) return
    throw new InvalidOrdererError(
      `it needs snapshots of format ${format}, and its program has only ${this.formats.join(' and ')}; start a program that names ${format} in snapshots.formats`,
    )
  }

  /** Throws unless the application can load a snapshot. */
  requireSnapshots(): FormattedSnapshots {
    const { snapshots } = this.#init.init
    if (snapshots !== undefined) return snapshots
    throw new InvalidOrdererError(
      'a snapshot has replaced the log, so it needs the option snapshots',
    )
  }

  async #call<T>(action: string, call: (snapshots: FormattedSnapshots) => Promise<T>): Promise<T> {
    const snapshots = this.requireSnapshots()
    if (this.#failure !== undefined) throw this.#failure
    this.isStarted = true
    try {
      return await call(snapshots)
    } catch (error) {
      throw this.#fail(action, error)
    }
  }

  #watch(result: Promise<unknown>, position: number): Promise<unknown> {
    const checked = result.catch((error: unknown) => {
      throw this.#fail(`delivering the value at position ${position}`, error)
    })
    if (!this.isAwaited) checked.catch(this.#init.onFailure)
    return checked
  }

  #fail(action: string, error: unknown): Error {
    return (this.#failure ??= new HostFailedError(action, this.#init.head(), error))
  }
}
