import type { Metrics } from '@bcos-ts/common'
import type { NodeService } from '@bcos-ts/protocol/ports'
import { FAMILIES } from './metrics/families.ts'
import { samplesOfNode, samplesOfSnapshot } from './metrics/samples.ts'

/**
 * The state of a node in the text format of Prometheus, without histograms.
 * @deprecated Use `scrapeMetrics` of `@bcos-ts/telemetry/prometheus`.
 */
export function metricsText(node: NodeService, metrics: Metrics): string {
  const snapshot = metrics.snapshot()
  const samples = [...samplesOfNode(node, snapshot), ...samplesOfSnapshot(node, snapshot)]
  let text = ''
  for (const [name, { type, help }] of Object.entries(FAMILIES)) {
    const own = samples.filter(([of]) => of === name)
    if (own.length > 0) text += `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n`
    for (const [, value, labels = {}] of own) {
      const pairs = Object.entries(labels).map(([label, one]) => `${label}="${one}"`)
      text += `${name}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${value}\n`
    }
  }
  return text
}
