import { copyOfArgument, isThenable } from '@bcos-ts/common/internal'
import { HostFailedError, InvalidOrdererError } from '../errors.ts'
import type { MemberName, OrdererInit, OrdererSnapshots } from './init.ts'

export interface ApplicationInit {
  readonly init: OrdererInit<MemberName>
  /** The number of the last batch. */
  readonly head: () => number
  /** A promise of `deliver` was rejected. */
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

  /**
   * Returns the promise of an async `deliver`, for which the next value must wait. Without snapshots nothing waits for
   * it, because such a program may await `order` there.
   */
  deliver(value: Uint8Array, position: number): Promise<unknown> | undefined {
    if (this.#failure !== undefined) throw this.#failure
    this.isStarted = true
    try {
      const result: unknown = this.#init.init.deliver(new Uint8Array(value), position)
      return isThenable(result) ? this.#watch(Promise.resolve(result), position) : undefined
    } catch (error) {
      throw this.#fail(`delivering the value at position ${position}`, error)
    }
  }

  save(): Promise<Uint8Array> {
    return this.#call('saving a snapshot', async (snapshots) =>
      copyOfArgument(await snapshots.save(), 'the result of save'),
    )
  }

  /** The application may keep and change `data`. */
  load(data: Uint8Array): Promise<void> {
    return this.#call('loading a snapshot', async (snapshots) => snapshots.load(data))
  }

  /** Throws unless the application can load a snapshot. */
  requireSnapshots(): OrdererSnapshots {
    const { snapshots } = this.#init.init
    if (snapshots !== undefined) return snapshots
    throw new InvalidOrdererError(
      'a snapshot has replaced the log, so it needs the option snapshots',
    )
  }

  async #call<T>(action: string, call: (snapshots: OrdererSnapshots) => Promise<T>): Promise<T> {
    const snapshots = this.requireSnapshots()
    if (this.#failure !== undefined) throw this.#failure
    this.isStarted = true
    try {
      return await call(snapshots)
    } catch (error) {
      throw this.#fail(action, error)
    }
  }

  #watch(result: Promise<unknown>, position: number): Promise<unknown> | undefined {
    const checked = result.catch((error: unknown) => {
      throw this.#fail(`delivering the value at position ${position}`, error)
    })
    if (this.#init.init.snapshots !== undefined) return checked
    checked.catch(this.#init.onFailure)
    return undefined
  }

  #fail(action: string, error: unknown): Error {
    return (this.#failure ??= new HostFailedError(action, this.#init.head(), error))
  }
}
