/** One time series: a metric with the values of its labels. Plain data, so that threads can send it. */
export interface Series {
  /** The name for Prometheus, such as `bcos_p2p_bytes_total`. */
  readonly name: string
  /** A recorded value is added to a counter, replaces that of a gauge, and is an observation of a histogram. */
  readonly type: 'counter' | 'gauge' | 'histogram'
  /** All series of a metric have the same label names. */
  readonly labels?: Readonly<Record<string, string | number>>
  /** The keys of {@link Metrics.snapshot} under which a counter or gauge also appears. @default none */
  readonly keys?: readonly string[]
  /** What the metric measures. */
  readonly help?: string
  /** Upper bounds of the buckets of a histogram. @default from 1 ms to 60 s, in seconds */
  readonly buckets?: readonly number[]
}

/** Records a value of one series. */
export type Recorder = (value: number) => void

/** Receives what a program counts and measures. Names carry their unit, such as `p2p_bytes_in`. */
export interface Metrics {
  count(name: string, by?: number): void
  gauge(name: string, value: number): void
  snapshot(): Readonly<Record<string, number>>
  /** Supports labels and histograms. Parts call it through `recorderOf`. */
  series?(series: Series): Recorder
}

/** Counters and gauges in memory, without labels and histograms. */
export function createMetrics(): Metrics {
  const values = new Map<string, number>()
  return {
    count: (name, by = 1) => void values.set(name, (values.get(name) ?? 0) + by),
    gauge: (name, value) => void values.set(name, value),
    snapshot: () => Object.fromEntries(values),
  }
}

/** Ignores all values. */
export const noMetrics: Metrics = { count: () => {}, gauge: () => {}, snapshot: () => ({}) }

/** The recorder of a series; keep it for all values. Metrics without labels receive them under the keys of the series. */
export function recorderOf(metrics: Metrics, series: Series): Recorder {
  if (metrics.series !== undefined) return metrics.series(series)
  const { type, keys = [] } = series
  return (value) => {
    for (const key of keys) {
      if (type === 'counter') metrics.count(key, value)
      else metrics.gauge(key, value)
    }
  }
}

/** Records values of one series for each id, such as a group. A series is created at its first value, and stays. */
export function recorderById(
  metrics: Metrics,
  seriesOf: (id: number) => Series,
): (id: number, value: number) => void {
  const recorders = new Map<number, Recorder>()
  return (id, value) => {
    let record = recorders.get(id)
    if (record === undefined) recorders.set(id, (record = recorderOf(metrics, seriesOf(id))))
    record(value)
  }
}
