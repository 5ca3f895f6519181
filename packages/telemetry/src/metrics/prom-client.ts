/**
 * The four classes of `prom-client` that we use. Its main entry would load 70 more modules at each start of a node.
 * @module
 */
import type * as Library from 'prom-client'
// @ts-expect-error Only the main entry has types.
import counter from 'prom-client/lib/counter.js'
// @ts-expect-error Only the main entry has types.
import gauge from 'prom-client/lib/gauge.js'
// @ts-expect-error Only the main entry has types.
import histogram from 'prom-client/lib/histogram.js'
// @ts-expect-error Only the main entry has types.
import registry from 'prom-client/lib/registry.js'

export const Counter: typeof Library.Counter = counter
export const Gauge: typeof Library.Gauge = gauge
export const Histogram: typeof Library.Histogram = histogram
export type Histogram = Library.Histogram
export const Registry: typeof Library.Registry = registry
export type Registry = Library.Registry
