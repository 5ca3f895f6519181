import type { Metrics } from '@bcos-ts/common'
import type { NodeService } from '@bcos-ts/protocol/ports'
import type { HttpServerInit } from '@bcos-ts/rpc/http'
import { healthOf } from '@bcos-ts/telemetry'
import { scrapeMetrics } from '@bcos-ts/telemetry/prometheus'

/** What a node serves to monitoring: `/metrics`, `/health` and `/ready`. */
export function observation(
  node: NodeService,
  metrics: Metrics,
): Pick<HttpServerInit, 'scrape' | 'probes'> {
  return {
    scrape: () => scrapeMetrics(node, metrics),
    probes: {
      // A node that answers needs no restart, whatever its groups lack.
      '/health': () => ({ isOk: true, details: healthOf(node) }),
      '/ready': (query) => {
        const group = query.get('group')
        const details = healthOf(node, group === null ? undefined : Number(group))
        return { isOk: details.isReady, details }
      },
    },
  }
}
