import type { Metrics } from '@bcos-ts/common'

export interface MetricsChanges {
  readonly counts: ReadonlyMap<string, number>
  readonly gauges: ReadonlyMap<string, number>
}

/** Collects the metrics of a group for the thread of its node. */
export class SentMetrics implements Metrics {
  #counts = new Map<string, number>()
  #gauges = new Map<string, number>()

  count(name: string, by = 1): void {
    this.#counts.set(name, (this.#counts.get(name) ?? 0) + by)
  }

  gauge(name: string, value: number): void {
    this.#gauges.set(name, value)
  }

  /** The other thread has the totals. */
  snapshot(): Readonly<Record<string, number>> {
    return {}
  }

  /** Changes since the last call. */
  take(): MetricsChanges | undefined {
    const [counts, gauges] = [this.#counts, this.#gauges]
    if (counts.size + gauges.size === 0) return undefined
    this.#counts = new Map()
    this.#gauges = new Map()
    return { counts, gauges }
  }
}
