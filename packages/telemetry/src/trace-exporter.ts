import {
  every,
  type Logger,
  messageOf,
  type RandomSource,
  type Startable,
  type Timers,
} from '@bcos-ts/common'
import type { HashText } from '@bcos-ts/protocol'
import { type Attribute, type Span, spansOf, text } from './spans.ts'
import type { TimedBlock, TransactionTimes } from './transaction-times.ts'

const PERIOD_MS = 5000
const TIMEOUT_MS = 10_000
/** Spans of one request. */
const BATCH = 512
/** Spans that wait for a collector. When there are more, new ones are dropped. */
const WAITING_MAX = 8192

/** Where a {@link TraceExporter} sends traces, and how many. */
export interface TraceExporterInit {
  /** Address of the collector without path, such as `http://127.0.0.1:4318`. */
  readonly endpoint: string
  /** Share of transactions, 0 to 1. All nodes select the same ones. */
  readonly share: number
  readonly node: { readonly name: string; readonly id: string }
}

export interface TraceExporterComponents {
  readonly timers: Timers
  readonly random: RandomSource
  readonly logger: Logger
}

/** Sends traces of transactions to an OpenTelemetry collector (OTLP over HTTP, JSON). */
export class TraceExporter implements Startable {
  readonly #init: TraceExporterInit
  readonly #random: RandomSource
  readonly #timers: Timers
  readonly #log: Logger
  readonly #resource: readonly Attribute[]
  #waiting: Span[] = []
  #sending: Promise<void> | undefined
  #isFailing = false
  #stopSending = (): void => {}

  constructor(init: TraceExporterInit, { timers, random, logger }: TraceExporterComponents) {
    this.#init = init
    this.#random = random
    this.#timers = timers
    this.#log = logger.child('TRACES')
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
    this.#stopSending = every(this.#timers, PERIOD_MS, () => void this.#send())
  }

  async stop(): Promise<void> {
    this.#stopSending()
    await this.#sending
    if (!this.#isFailing) await this.#send()
  }

  #add(groupId: number, { committed, timesOf }: TimedBlock): void {
    const { transactions, receipts } = committed.block
    for (const [index, { hashText: hash }] of transactions.entries()) {
      if (!this.#isSelected(hash) || this.#waiting.length >= WAITING_MAX) continue
      const times = timesOf(hash)
      if (times === undefined) continue
      const status = receipts[index]?.status ?? 0
      this.#waiting.push(
        ...spansOf({ hash, groupId, status, times }, this.#init.node.name, this.#random),
      )
    }
  }

  #isSelected(hash: HashText): boolean {
    return Number.parseInt(hash.slice(-8), 16) < this.#init.share * 2 ** 32
  }

  #send(): Promise<void> {
    this.#sending ??= this.#sendAll().finally(() => (this.#sending = undefined))
    return this.#sending
  }

  async #sendAll(): Promise<void> {
    while (this.#waiting.length > 0) {
      const spans = this.#waiting.slice(0, BATCH)
      const failure = await this.#post(spans)
      if (failure !== undefined) {
        if (!this.#isFailing) {
          this.#log.warn('The collector does not accept traces', {
            endpoint: this.#init.endpoint,
            reason: failure,
          })
        }
        this.#isFailing = true
        return
      }
      if (this.#isFailing) this.#log.info('The collector accepts traces again')
      this.#isFailing = false
      this.#waiting = this.#waiting.slice(spans.length)
    }
  }

  /** Returns the reason of a failure. */
  async #post(spans: readonly Span[]): Promise<string | undefined> {
    const scopeSpans = [{ scope: { name: 'bcos-ts' }, spans }]
    const resourceSpans = [{ resource: { attributes: this.#resource }, scopeSpans }]
    try {
      const response = await fetch(new URL('/v1/traces', this.#init.endpoint), {
        method: 'POST',
        headers: { 'Content-Type': 'application/json' },
        body: JSON.stringify({ resourceSpans }),
        signal: AbortSignal.timeout(TIMEOUT_MS),
      })
      await response.body?.cancel()
      return response.ok ? undefined : `HTTP status ${response.status}`
    } catch (error) {
      return messageOf(error instanceof Error ? (error.cause ?? error) : error)
    }
  }
}
