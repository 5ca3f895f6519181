import { asError } from '../as-error.ts'

/** A running subscription. */
export interface Subscription {
  /** Ends the subscription. Nothing is reported afterwards. */
  stop(): void
  /**
   * Resolves when the subscription was stopped or is complete. Rejects when it cannot continue and there is no
   * `onError`.
   */
  readonly ended: Promise<void>
}

/** What all kinds of subscription accept. */
export interface WatchOptions {
  /**
   * Receives errors. The subscription continues after a lost connection and after an error of the listener. It ends
   * when the node refuses it.
   */
  readonly onError?: (error: Error) => void
}

/** Ends a subscription and reports its errors. */
export class SubscriptionEnd {
  readonly ended: Promise<void>
  readonly #onError: ((error: Error) => void) | undefined
  readonly #onOver: () => void
  #resolve: () => void = () => {}
  #reject: (error: Error) => void = () => {}
  #isOver = false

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

  report(error: unknown): void {
    if (!this.#isOver) this.#onError?.(asError(error))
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
    this.#onError(asError(error))
    this.#resolve()
  }
}
