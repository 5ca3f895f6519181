/**
 * Metrics with labels and histograms, through `prom-client`.
 * @module
 */
import { createMetrics, type Metrics, type Recorder, type Series } from '@bcos-ts/common/internal'
import type { NodeService } from '@bcos-ts/protocol/ports'
import type * as Library from 'prom-client'
import { Counter, Gauge, Histogram, Registry } from '#prom-client'
import { FAMILIES, type Family } from './families.ts'
import { type Sample, samplesOfNode, samplesOfSnapshot } from './samples.ts'

const SECONDS = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60]

/** A counter or gauge. `prom-client` would hash the labels for each value, so it gets only the totals. */
interface Total {
  readonly series: Series
  /** `NaN` for a gauge that was never set. */
  value: number
}

/** The metrics of a node. Pass them to `createNode`, and serve the text of {@link scrapeMetrics}. */
export class PrometheusMetrics implements Metrics {
  /** Contains the histograms. Metrics that a program registers here are exported too. */
  readonly registry: Library.Registry = new Registry()
  readonly #plain = createMetrics()
  readonly #totals = new Map<string, Total>()

  count(name: string, by?: number): void {
    this.#plain.count(name, by)
  }

  gauge(name: string, value: number): void {
    this.#plain.gauge(name, value)
  }

  series(series: Series): Recorder {
    const { name, type, labels = {} } = series
    if (type === 'histogram') {
      const histogram = this.#histogram(series)
      return (value) => histogram.observe(labels, value)
    }
    const id = JSON.stringify([name, labels])
    const total = this.#totals.get(id) ?? { series, value: type === 'counter' ? 0 : Number.NaN }
    this.#totals.set(id, total)
    if (type === 'counter') return (value) => void (total.value += value)
    return (value) => void (total.value = value)
  }

  snapshot(): Readonly<Record<string, number>> {
    const values = { ...this.#plain.snapshot() }
    for (const { series, value } of this.#present()) {
      for (const key of series.keys ?? []) values[key] = (values[key] ?? 0) + value
    }
    return values
  }

  /** All metrics at this moment, with further values. */
  collect(samples: readonly Sample[] = []): Library.Registry {
    const registry = Registry.merge([this.registry])
    for (const sample of samples) this.#add(registry, sample, { type: 'gauge', help: sample[0] })
    for (const { series, value } of this.#present()) {
      const { name, type, labels, help = name } = series
      this.#add(registry, [name, value, labels], { type, help })
    }
    return registry
  }

  #present(): readonly Total[] {
    return [...this.#totals.values()].filter(({ value }) => !Number.isNaN(value))
  }

  #add(registry: Library.Registry, [name, value, labels = {}]: Sample, otherwise: Family): void {
    // The default metrics of `prom-client` have the same names as those of the process here.
    if (this.registry.getSingleMetric(name) !== undefined) return
    const { type, help } = FAMILIES[name] ?? otherwise
    const config = { name, help, labelNames: Object.keys(labels), registers: [registry] }
    const metric =
      registry.getSingleMetric(name) ??
      (type === 'counter' ? new Counter(config) : new Gauge(config))
    if (metric instanceof Counter) metric.inc(labels, value)
    else if (metric instanceof Gauge) metric.set(labels, value)
  }

  #histogram({ name, labels = {}, help, buckets = SECONDS }: Series): Histogram {
    const known = this.registry.getSingleMetric(name)
    if (known instanceof Histogram) return known
    return new Histogram({
      name,
      help: help ?? FAMILIES[name]?.help ?? name,
      labelNames: Object.keys(labels),
      buckets: [...buckets],
      registers: [this.registry],
    })
  }
}

/** The answer to `GET /metrics`. Only {@link PrometheusMetrics} have histograms and the counters of synchronisation. */
export async function scrapeMetrics(
  node: NodeService,
  metrics: Metrics,
  further: readonly Sample[] = [],
): Promise<string> {
  const snapshot = metrics.snapshot()
  const samples = [...samplesOfNode(node, snapshot), ...further]
  const registry =
    metrics instanceof PrometheusMetrics
      ? metrics.collect(samples)
      : new PrometheusMetrics().collect([...samples, ...samplesOfSnapshot(node, snapshot)])
  // Each line is a comment or a sample.
  return (await registry.metrics()).replaceAll('\n\n', '\n')
}
