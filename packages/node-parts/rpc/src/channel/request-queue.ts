import type { Timers } from '@bcos-ts/common'

/** Time after which the next request starts although its predecessor still waits, for example for a thread. */
const HEAD_START_MS = 1
/** Maximum number of requests of one client in progress. It is higher than the number of contract calls that may wait for a thread. */
const OPEN_MAX = 256
/** Maximum number of unanswered transactions of one client. Such transactions pile up while another thread executes a block. */
const SUBMISSIONS_MAX = 2048

/** A request that has not started. */
export interface QueuedRequest {
  readonly bytes: number
  readonly answer: () => Promise<void>
}

/** A small `sendRawTransaction`. It calls {@link RequestQueue.onSubmitted} after its answer, and never inside of `start`. */
export interface QueuedSubmission {
  readonly bytes: number
  start(): void
}

interface Link {
  readonly request: QueuedRequest | QueuedSubmission
  next: Link | undefined
}

/**
 * The requests of one client. They start in order and one at a time, so that clients get equal shares. A request that
 * waits does not hold back later ones. Transactions in a row start together, because they are verified together.
 */
export class RequestQueue {
  readonly #timers: Timers
  readonly #whenSubmitted: () => Promise<void>
  #first: Link | undefined
  #last: Link | undefined
  #waitingBytes = 0
  #open = 0
  #submissions = 0
  #isAfterSubmission = false
  /** Whether the next request waits for its predecessor. */
  #isHeld = false
  #isWoken = false

  /** `whenSubmitted` resolves when the transactions that were submitted so far are visible to later requests. */
  constructor(timers: Timers, whenSubmitted: () => Promise<void>) {
    this.#timers = timers
    this.#whenSubmitted = whenSubmitted
  }

  /** Size of the requests that have not started. */
  get waitingBytes(): number {
    return this.#waitingBytes
  }

  add(request: QueuedRequest | QueuedSubmission): void {
    const isNext = this.#first === undefined && !this.#isHeld
    if (isNext && 'start' in request && this.#hasRoom(request)) return this.#submit(request)
    const link: Link = { request, next: undefined }
    if (this.#last === undefined) this.#first = link
    else this.#last.next = link
    this.#last = link
    this.#waitingBytes += request.bytes
    this.#wake()
  }

  /** Drops the requests that have not started. */
  clear(): void {
    this.#first = undefined
    this.#last = undefined
  }

  #hasRoom(request: Link['request']): boolean {
    return 'start' in request ? this.#submissions < SUBMISSIONS_MAX : this.#open < OPEN_MAX
  }

  /** Starts the due requests in a microtask, because no request is answered inside of the read event (protocol/channel §10). */
  #wake(): void {
    if (this.#isWoken || this.#first === undefined) return
    this.#isWoken = true
    void Promise.resolve().then(this.#startDue)
  }

  readonly #startDue = (): void => {
    this.#isWoken = false
    while (this.#first !== undefined && !this.#isHeld) {
      const { request, next } = this.#first
      if (!this.#hasRoom(request)) return
      this.#first = next
      if (next === undefined) this.#last = undefined
      this.#waitingBytes -= request.bytes
      if ('start' in request) this.#submit(request)
      else void this.#run(request.answer)
    }
  }

  #submit(submission: QueuedSubmission): void {
    this.#submissions += 1
    this.#isAfterSubmission = true
    submission.start()
  }

  readonly onSubmitted = (): void => {
    this.#submissions -= 1
    this.#wake()
  }

  async #run(answer: QueuedRequest['answer']): Promise<void> {
    this.#isHeld = true
    this.#open += 1
    if (this.#isAfterSubmission) await this.#whenSubmitted()
    this.#isAfterSubmission = false
    let isHolding = true
    const startNext = (): void => {
      if (isHolding) this.#isHeld = false
      isHolding = false
      this.#wake()
    }
    const cancel = this.#timers.after(HEAD_START_MS, startNext)
    await answer()
    this.#open -= 1
    cancel()
    startNext()
  }
}
