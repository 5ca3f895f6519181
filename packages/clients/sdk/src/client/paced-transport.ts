/**
 * Slows requests down to the rate that a node or a gateway allows.
 * @module
 */
import {
  type Clock,
  isBcosError,
  type RandomSource,
  systemClock,
  systemRandom,
  systemTimers,
  type Timers,
} from '@bcos-ts/common'
import { hasReason } from '@bcos-ts/common/internal'
import { NoConnectionError } from '../errors.ts'
import type { PushTransport, Transport } from '../transport.ts'
import { hasLeft } from './refusal.ts'

/** The default of `rateTimeoutMs`. It is longer than the 17 minutes for which the largest request uses up the lowest rate. */
const RATE_TIMEOUT_MS_DEFAULT = 1_200_000
/** The time limit when the refusals do not say how long to wait. */
const BLIND_TIMEOUT_MS = 120_000
const PAUSE_MIN_MS = 100
const PAUSE_MAX_MS = 2000
/** A client counts as limited for this time after a refusal. */
const LIMITED_MS = 5000
const OVER_RATE = -40_011
/** The error code with which Ethereum nodes refuse a request for their rate. They use it for a search that is too large too. */
const ETHEREUM_LIMIT = -32_005

export interface PaceInit {
  readonly rateTimeoutMs?: number
  readonly timers?: Timers
  readonly clock?: Clock
  readonly random?: RandomSource
}

/** What the users of a paced transport can know about its queue. */
export interface Pace {
  /** Whether the rate has refused a request lately. */
  readonly isLimited: boolean
  /** A counter that grows whenever a request enters the queue. */
  readonly queuedCount: number
}

interface Job {
  readonly send: () => Promise<unknown>
  readonly isTransaction: boolean
  readonly resolve: (result: never) => void
  readonly reject: (error: unknown) => void
  /** The last refusal of this request. */
  refusal?: unknown
}

const pacers = new WeakMap<Transport, Pacer>()

/** Wraps a transport so that its requests wait and are repeated after a refusal for the rate. A paced transport is returned as it is. */
export function pacedTransport(transport: Transport, init: PaceInit = {}): Transport {
  if (pacers.has(transport)) return transport
  const pacer = new Pacer(init)
  const paced: Transport = {
    request: (method, params) => pacer.run(method, () => transport.request(method, params)),
    close: () => {
      pacer.close()
      return transport.close()
    },
    ...(transport.push !== undefined && { push: pacedPush(transport.push, pacer) }),
  }
  pacers.set(paced, pacer)
  return paced
}

/** The queue of a result of {@link pacedTransport}. */
export function paceOf(paced: Transport): Pace {
  return pacers.get(paced)!
}

function pacedPush(push: PushTransport, pacer: Pacer): PushTransport {
  return {
    submit: (method, params) => pacer.run(method, () => push.submit(method, params)),
    onBlock: (groupId, listener) => push.onBlock(groupId, listener),
    watchEvents: (request, handler) => push.watchEvents(request, handler),
    listen: (topic, listener) => push.listen(topic, listener),
    ask: (topic, payload, timeoutMs) => push.ask(topic, payload, timeoutMs),
    tell: (topic, payload) => push.tell(topic, payload),
    verifySubscribers: (topic, verify) => push.verifySubscribers(topic, verify),
  }
}

/** How long a refusal for the rate asks to wait: 0 when it does not say, and `undefined` for any other error. */
function waitMsOf(error: unknown): number | undefined {
  if (!isBcosError(error)) return undefined
  const { message, details } = error
  const { rpcCode, retryAfterMs, wasSent } = details
  const isOverRate =
    rpcCode === OVER_RATE ||
    retryAfterMs !== undefined ||
    (rpcCode === ETHEREUM_LIMIT && /QPS|\brate\b|too many requests/i.test(message)) ||
    (wasSent === false && hasReason(error, 'tooManyRequests'))
  if (!isOverRate) return undefined
  return Number(/try again in (\d+) ms/.exec(message)?.[1] ?? retryAfterMs ?? 0)
}

/** The queue of a paced transport. Requests pass freely until one is refused. Then they wait in order, and more run at once with each success. */
class Pacer implements Pace {
  queuedCount = 0
  readonly #timers: Timers
  readonly #clock: Clock
  readonly #random: RandomSource
  readonly #timeoutMs: number
  /** The waiting requests that have been refused. They come before those that have not been sent. */
  readonly #refused: Job[] = []
  readonly #unsent: Job[] = []
  /** The number of requests from the queue that are in progress, and its limit. */
  #running = 0
  #window = 1
  #blindMs = PAUSE_MIN_MS
  #refusedAtMs = -Infinity
  /** The time of the first refusal since the last other answer. */
  #stuckAtMs: number | undefined
  #cancelPause: (() => void) | undefined
  #isClosed = false

  constructor(init: PaceInit) {
    this.#timers = init.timers ?? systemTimers
    this.#clock = init.clock ?? systemClock
    this.#random = init.random ?? systemRandom
    this.#timeoutMs = init.rateTimeoutMs ?? RATE_TIMEOUT_MS_DEFAULT
  }

  get isLimited(): boolean {
    return this.#hasQueue || this.#clock.nowMs() - this.#refusedAtMs < LIMITED_MS
  }

  get #hasQueue(): boolean {
    return this.#refused.length + this.#unsent.length > 0
  }

  run<T>(method: string, send: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const job = { send, isTransaction: /^(?:eth_)?send/.test(method), resolve, reject }
      if (!this.#hasQueue) void this.#start(job, 0)
      else {
        this.queuedCount += 1
        this.#unsent.push(job)
      }
    })
  }

  close(): void {
    this.#isClosed = true
    this.#fail('the client was closed', 'open a new one')
  }

  async #start(job: Job, places: number): Promise<void> {
    this.#running += places
    try {
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- `run` has paired the two functions
      job.resolve((await job.send()) as never)
      this.#onAnswer()
    } catch (error) {
      const waitMs = this.#isClosed ? undefined : waitMsOf(error)
      if (waitMs === undefined) {
        rejectJob(job, error)
        this.#onAnswer()
      } else this.#onRefusal(job, error, waitMs)
    }
    this.#running -= places
    this.#startDue()
  }

  #onAnswer(): void {
    this.#stuckAtMs = undefined
    this.#blindMs = PAUSE_MIN_MS
    if (this.#cancelPause === undefined && this.#hasQueue) this.#window += 0.5
  }

  #onRefusal(job: Job, error: unknown, waitMs: number): void {
    const nowMs = this.#clock.nowMs()
    // A request that was refused from the queue keeps its place at the head.
    if (job.refusal === undefined) this.#refused.push(job)
    else this.#refused.unshift(job)
    if (job.refusal === undefined || hasLeft(error)) job.refusal = error
    this.queuedCount += 1
    this.#refusedAtMs = nowMs
    this.#window = 1
    if (this.#cancelPause !== undefined) return
    const pauseMs = Math.max(waitMs, waitMs > 0 ? PAUSE_MIN_MS : this.#blindMs)
    const limitMs = Math.min(this.#timeoutMs, waitMs > 0 ? Infinity : BLIND_TIMEOUT_MS)
    this.#stuckAtMs ??= nowMs
    if (nowMs + pauseMs - this.#stuckAtMs > limitMs)
      return this.#fail('its rate lets no request pass', 'ask its operator for a higher rate')
    this.#blindMs = Math.min(2 * this.#blindMs, PAUSE_MAX_MS)
    // The pause gets a random part, so that programs that share a token do not always return in the same order.
    const jitterMs = (this.#random.bytes(1)[0]! / 256) * PAUSE_MIN_MS
    this.#cancelPause = this.#timers.after(pauseMs + jitterMs, () => {
      this.#cancelPause = undefined
      this.#startDue()
    })
  }

  #startDue(): void {
    while (this.#cancelPause === undefined && this.#running + 1 <= this.#window) {
      const job = this.#refused.shift() ?? this.#unsent.shift()
      if (job === undefined) return
      void this.#start(job, 1)
    }
  }

  /** Ends all waiting requests. Those that have been sent get their refusal. */
  #fail(reason: string, advice: string): void {
    this.#cancelPause?.()
    this.#cancelPause = undefined
    this.#stuckAtMs = undefined
    for (const job of [...this.#refused.splice(0), ...this.#unsent.splice(0)])
      job.reject(
        job.refusal ?? new NoConnectionError('the node', reason, { wasSent: false, advice }),
      )
  }
}

/**
 * Ends a request with an error. A transaction that was sent and refused before gets that refusal instead of an error which says that it was
 * never sent, because a refusal does not prove that no node has it.
 */
function rejectJob({ isTransaction, refusal, reject }: Job, error: unknown): void {
  reject(isTransaction && refusal !== undefined && !hasLeft(error) ? refusal : error)
}
