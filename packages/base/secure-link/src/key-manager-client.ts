/**
 * Client of a key manager (protocol/key-files §2).
 * @module
 */
import {
  type Clock,
  isHex,
  type Logger,
  messageOf,
  type Metrics,
  monotonicClock,
  noMetrics,
  recorderOf,
  silentLogger,
  sleep,
  systemTimers,
  type Timers,
} from '@bcos-ts/common/internal'

/** Where a key manager listens. */
export interface KeyManagerAddress {
  readonly host: string
  readonly port: number
}

/** How a program waits for a key manager. */
export interface KeyManagerOptions {
  readonly logger?: Logger
  /** Counts failed attempts. */
  readonly metrics?: Metrics
  /**
   * Time to wait for a key manager that is not reachable, ms. After a power failure it may start later than the node.
   * @default 60_000
   */
  readonly waitMs?: number
  /** Measures that time. @default monotonicClock */
  readonly clock?: Clock
  readonly timers?: Timers
}

const WAIT_MS = 60_000
const RETRY_MS = 1000
const ANSWER_MS = 10_000
/** A proxy answers with these while the key manager behind it is away. */
const GATEWAY_STATUSES: ReadonlySet<number> = new Set([502, 503, 504])
/** C++ nodes send this id. */
const REQUEST_ID = 83

interface Question {
  readonly method: 'decDataKey' | 'encDataKey'
  readonly text: string
  /** Makes the error of the caller's package. */
  readonly errorOf: (address: string, reason: string, cause?: unknown) => Error
}

/** Resolves with the hexadecimal digits of the answer. It waits for a key manager that is away, but not for one that refuses. */
export async function askKeyManager(
  keyManager: KeyManagerAddress,
  { method, text: asked, errorOf }: Question,
  options: KeyManagerOptions,
): Promise<string> {
  const { logger = silentLogger, waitMs = WAIT_MS } = options
  const { clock = monotonicClock, timers = systemTimers } = options
  const countFailure = recorderOf(options.metrics ?? noMetrics, {
    name: 'bcos_key_manager_failures_total',
    type: 'counter',
  })
  countFailure(0)
  const { host, port } = keyManager
  const address = host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
  const untilMs = clock.nowMs() + waitMs
  for (let isFirst = true; ; isFirst = false) {
    const attempt = new AbortController()
    const cancel = timers.after(ANSWER_MS, () =>
      attempt.abort(new Error(`no answer within ${ANSWER_MS / 1000} s`)),
    )
    let refusal: Error | undefined
    try {
      const { dataKey, info } = await post(address, { method, params: [asked] }, attempt.signal)
      if (isText(dataKey) && isHex(dataKey)) return dataKey
      refusal = errorOf(address, isText(info) ? info : 'its answer has no data key')
      throw refusal
    } catch (error) {
      countFailure(1)
      if (error === refusal) throw error
      if (clock.nowMs() >= untilMs) throw errorOf(address, reasonOf(error), error)
      if (isFirst) logger.warn('Waiting for the key manager', { address, reason: reasonOf(error) })
    } finally {
      cancel()
    }
    await sleep(timers, RETRY_MS)
  }
}

const isText = (value: unknown): value is string => typeof value === 'string' && value !== ''

async function post(
  address: string,
  call: object,
  signal: AbortSignal,
): Promise<ReturnType<typeof answerIn>> {
  const response = await fetch(`http://${address}/`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ id: REQUEST_ID, jsonrpc: '2.0', ...call }),
    signal,
  })
  const text = await response.text()
  if (GATEWAY_STATUSES.has(response.status)) throw new Error(`HTTP status ${response.status}`)
  return answerIn(text)
}

/** `fetch` only says that it failed. The reason is in the cause. */
function reasonOf(error: unknown): string {
  const cause = error instanceof Error ? error.cause : undefined
  return messageOf(cause ?? error)
}

function answerIn(text: string): { readonly dataKey?: unknown; readonly info?: unknown } {
  try {
    const answer: unknown = JSON.parse(text)
    const isObject = typeof answer === 'object' && answer !== null
    if (!isObject || !('result' in answer)) return {}
    const { result } = answer
    return typeof result === 'object' && result !== null ? result : {}
  } catch {
    return {}
  }
}
