import { asError, sleep, type Timers } from '@bcos-ts/common/internal'
import { isLastingRefusal } from '../access-refusal.ts'

/** A running subscription. */
export interface Subscription {
  /** Ends the subscription. Nothing is reported afterwards. */
  stop(): void
  /**
   * Resolves when the subscription was stopped or is complete. Rejects when it cannot continue and there is no
   * `onError`, and with an error that `onError` throws.
   */
  readonly ended: Promise<void>
}

/** What all kinds of subscription accept. */
export interface WatchOptions {
  /**
   * Receives errors. After an error of the listener, the same block or event is offered again until the listener accepts
   * it or you call `stop`. Without `onError`, such an error ends the subscription, and so does a refused token. It
   * continues after a lost connection, and ends when the node refuses its filter.
   */
  readonly onError?: (error: Error) => void
}

/** Pause before a listener that has failed is called again. It doubles. */
const AGAIN_FIRST_MS = 100
const AGAIN_MAX_MS = 5000
/** The number of refusals of the access token in a row that ends a subscription. Until then, `getToken` can replace a token that has just expired. */
const REFUSALS_MAX = 3

/** Ends a subscription and reports its errors. */
export class SubscriptionEnd {
  readonly ended: Promise<void>
  readonly #onError: ((error: Error) => void) | undefined
  readonly #onOver: () => void
  #resolve: () => void = () => {}
  #reject: (error: Error) => void = () => {}
  #isOver = false
  #refusals = 0

  /** `onOver` is called once, whatever the reason. */
  constructor({ onError }: WatchOptions, onOver: () => void) {
    this.#onError = onError
    this.#onOver = onOver
    this.ended = new Promise((resolve, reject) => {
      this.#resolve = resolve
      this.#reject = reject
    })
  }

  get isOver(): boolean {
    return this.#isOver
  }

  /** Calls a listener until it succeeds or the subscription is over, so that nothing is skipped. */
  async offer(listener: () => void | Promise<void>, timers: Timers): Promise<void> {
    for (let ms = AGAIN_FIRST_MS; !this.#isOver; ms = Math.min(2 * ms, AGAIN_MAX_MS)) {
      try {
        return await listener()
      } catch (error) {
        if (this.#onError === undefined) this.fail(error)
        else this.report(error)
      }
      if (!this.#isOver) await sleep(timers, ms)
    }
  }

  /** Whether the application receives the errors after which the subscription goes on. */
  get isHeard(): boolean {
    return this.#onError !== undefined
  }

  /** Notes that the node has served the subscription. */
  noteAnswer(): void {
    this.#refusals = 0
  }

  /** Passes an error to `onError`. If that throws, the subscription ends. Without `onError`, a token that stays refused ends it. */
  report(error: unknown): void {
    if (this.#isOver) return
    if (!this.isHeard && isLastingRefusal(error) && ++this.#refusals >= REFUSALS_MAX)
      return this.fail(error)
    try {
      this.#onError?.(asError(error))
    } catch (thrown) {
      this.#reject(asError(thrown))
      this.finish()
    }
  }

  finish(): void {
    if (this.#isOver) return
    this.#isOver = true
    this.#onOver()
    this.#resolve()
  }

  fail(error: unknown): void {
    if (this.#isOver) return
    this.#isOver = true
    this.#onOver()
    if (this.#onError === undefined) {
      this.#reject(asError(error))
      return
    }
    try {
      this.#onError(asError(error))
      this.#resolve()
    } catch (thrown) {
      this.#reject(asError(thrown))
    }
  }
}
