import {
  Backoff,
  type Clock,
  type Logger,
  type Metrics,
  noMetrics,
  randomBelow,
  type RandomSource,
  type Recorder,
  recorderOf,
  type Startable,
  systemClock,
  systemTimers,
  type Timers,
} from '@bcos-ts/common/internal'
import type { HashText } from '@bcos-ts/protocol'
import { OtlpClient, type Outcome } from './otlp-client.ts'
import { type Attribute, type Span, spansOf, text } from './spans.ts'
import type { TimedBlock, TransactionTimes } from './transaction-times.ts'

const PERIOD_MS = 5000
/** Pauses after failures double up to this. */
const BACKOFF_MAX_MS = 60_000
const RETRY_AFTER_MAX_MS = 3_600_000
/** Spans of one request. */
const BATCH = 512
/** Spans that wait for a collector. When there are more, new ones are dropped. */
const WAITING_MAX = 8192

/** Where a {@link TraceExporter} sends traces, and how many. */
export interface TraceExporterInit {
  /** Address of the collector, such as `http://127.0.0.1:4318`. `/v1/traces` is appended unless it ends so. */
  readonly endpoint: string
  /**
   * Headers of each request, for authentication.
   * @default those of `OTEL_EXPORTER_OTLP_TRACES_HEADERS`, or else of `OTEL_EXPORTER_OTLP_HEADERS`
   */
  readonly headers?: Readonly<Record<string, string>>
  /** Share of transactions, 0 to 1. All nodes select the same ones. */
  readonly share: number
  readonly node: { readonly name: string; readonly id: string }
}

export interface TraceExporterComponents {
  readonly timers: Timers
  readonly random: RandomSource
  readonly logger: Logger
  readonly clock?: Clock
  /** For the deadline of a request. @default systemTimers */
  readonly deadlines?: Timers
  readonly metrics?: Metrics | undefined
}

/** Sends traces of transactions to an OpenTelemetry collector (OTLP over HTTP, JSON). */
export class TraceExporter implements Startable {
  readonly #init: TraceExporterInit
  readonly #random: RandomSource
  readonly #timers: Timers
  readonly #log: Logger
  readonly #resource: readonly Attribute[]
  readonly #client: OtlpClient
  readonly #countFailure: Recorder
  readonly #countLost: Recorder
  #waiting: Span[] = []
  #sending: Promise<void> | undefined
  #last: Outcome = { type: 'accepted' }
  readonly #backoff = new Backoff({ firstMs: PERIOD_MS, maxMs: BACKOFF_MAX_MS })
  #isDropping = false
  #isStarted = false
  #cancelTimer = (): void => {}

  constructor(
    init: TraceExporterInit,
    {
      timers,
      random,
      logger,
      clock = systemClock,
      metrics = noMetrics,
      deadlines = systemTimers,
    }: TraceExporterComponents,
  ) {
    this.#init = init
    this.#random = random
    this.#timers = timers
    this.#log = logger.child('TRACES')
    this.#client = new OtlpClient(init.endpoint, init.headers, {
      clock,
      timers: deadlines,
      log: this.#log,
    })
    this.#countFailure = recorderOf(metrics, {
      name: 'bcos_collector_failures_total',
      type: 'counter',
    })
    this.#countFailure(0)
    this.#countLost = recorderOf(metrics, { name: 'bcos_lost_spans_total', type: 'counter' })
    this.#countLost(0)
    this.#resource = [
      text('service.name', 'bcos-ts'),
      text('service.instance.id', init.node.id),
      text('host.name', init.node.name),
    ]
  }

  /** Exports the transactions of a group. The returned function ends it. */
  watch(groupId: number, times: TransactionTimes): () => void {
    return times.onCommit((block) => this.#add(groupId, block))
  }

  start(): void {
    this.#isStarted = true
    this.#sendAfter(PERIOD_MS)
  }

  async stop(): Promise<void> {
    this.#isStarted = false
    this.#cancelTimer()
    await this.#sending
    if (this.#last.type !== 'later') await this.#sendAll()
    const spans = this.#waiting.splice(0).length
    if (spans === 0) return
    this.#countLost(spans)
    this.#log.warn('Traces are dropped, because the node stops', { spans })
  }

  #add(groupId: number, { committed, timesOf }: TimedBlock): void {
    const { transactions, receipts } = committed.block
    for (const [index, { hashText: hash }] of transactions.entries()) {
      if (!this.#isSelected(hash)) continue
      const times = timesOf(hash)
      if (times === undefined) continue
      const status = receipts[index]?.status ?? 0
      const spans = spansOf({ hash, groupId, status, times }, this.#init.node.name, this.#random)
      if (this.#waiting.length < WAITING_MAX) {
        this.#waiting.push(...spans)
        continue
      }
      if (!this.#isDropping) this.#log.warn('Traces are dropped, because too many wait')
      this.#isDropping = true
      this.#countLost(spans.length)
    }
  }

  #isSelected(hash: HashText): boolean {
    return Number.parseInt(hash.slice(-8), 16) < this.#init.share * 2 ** 32
  }

  #sendAfter(delayMs: number): void {
    if (!this.#isStarted) return
    this.#cancelTimer = this.#timers.after(delayMs, () => {
      this.#sending = this.#sendAll().then((pauseMs) => this.#sendAfter(pauseMs))
    })
  }

  /** Returns the pause until the next request. */
  async #sendAll(): Promise<number> {
    while (this.#waiting.length > 0) {
      const spans = this.#waiting.slice(0, BATCH)
      const scopeSpans = [{ scope: { name: 'bcos-ts' }, spans }]
      const resourceSpans = [{ resource: { attributes: this.#resource }, scopeSpans }]
      const outcome = await this.#client.post({ resourceSpans })
      if (outcome.type !== 'accepted') this.#countFailure(1)
      this.#note(outcome)
      if (outcome.type === 'later') return this.#pause(outcome.retryAfterMs)
      if (outcome.type === 'refused')
        this.#countLost(Math.min(outcome.count ?? spans.length, spans.length))
      this.#backoff.reset()
      this.#waiting = this.#waiting.slice(spans.length)
    }
    return PERIOD_MS
  }

  /** The random part keeps the nodes of a chain from coming back together. */
  #pause(retryAfterMs: number | undefined): number {
    if (retryAfterMs !== undefined) {
      return Math.min(Math.max(retryAfterMs, PERIOD_MS), RETRY_AFTER_MAX_MS)
    }
    const pauseMs = this.#backoff.next()
    return pauseMs + randomBelow(this.#random, pauseMs / 2)
  }

  /** Logs changes only. */
  #note(outcome: Outcome): void {
    const isChange = outcome.type !== this.#last.type
    this.#last = outcome
    if (!isChange) return
    if (outcome.type === 'accepted') {
      this.#isDropping = false
      this.#log.info('The collector accepts traces again')
      return
    }
    this.#log.warn('The collector does not accept traces', {
      endpoint: this.#client.place,
      reason: outcome.reason,
      spans: outcome.type === 'later' ? 'sent again later' : 'dropped',
    })
  }
}
