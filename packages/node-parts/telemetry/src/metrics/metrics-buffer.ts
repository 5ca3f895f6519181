import { type Metrics, type Recorder, recorderOf, type Series } from '@bcos-ts/common'

/** What a {@link MetricsBuffer} has collected, as plain data for another thread. */
export interface MetricChanges {
  readonly counts: ReadonlyMap<string, number>
  readonly gauges: ReadonlyMap<string, number>
  readonly series: readonly (readonly [series: Series, values: readonly number[]])[]
}

/** The metrics of a worker thread. Send what `take` returns to the main thread, which calls {@link applyMetricChanges}. */
export class MetricsBuffer implements Metrics {
  #counts = new Map<string, number>()
  #gauges = new Map<string, number>()
  readonly #series: (readonly [Series, number[]])[] = []
  /** A new series is sent also without values, so that a counter starts at 0. */
  #sentSeries = 0

  count(name: string, by = 1): void {
    this.#counts.set(name, (this.#counts.get(name) ?? 0) + by)
  }

  gauge(name: string, value: number): void {
    this.#gauges.set(name, value)
  }

  series(series: Series): Recorder {
    const values: number[] = []
    this.#series.push([series, values])
    if (series.type === 'histogram') return (value) => void values.push(value)
    if (series.type === 'gauge') return (value) => void (values[0] = value)
    return (value) => void (values[0] = (values[0] ?? 0) + value)
  }

  /** Empty, because the other thread has the totals. */
  snapshot(): Readonly<Record<string, number>> {
    return {}
  }

  /** The changes since the last call; `undefined` when there are none. */
  take(): MetricChanges | undefined {
    const [counts, gauges] = [this.#counts, this.#gauges]
    const series = this.#series
      .filter(([, values], i) => values.length > 0 || i >= this.#sentSeries)
      .map(([one, values]) => [one, values.splice(0)] as const)
    this.#sentSeries = this.#series.length
    if (counts.size + gauges.size + series.length === 0) return undefined
    this.#counts = new Map()
    this.#gauges = new Map()
    return { counts, gauges, series }
  }
}

/** Adds the changes of a {@link MetricsBuffer} to other metrics. */
export function applyMetricChanges(metrics: Metrics, changes: MetricChanges): void {
  for (const [name, by] of changes.counts) metrics.count(name, by)
  for (const [name, value] of changes.gauges) metrics.gauge(name, value)
  for (const [series, values] of changes.series) {
    const record = recorderOf(metrics, series)
    for (const value of values) record(value)
  }
}
