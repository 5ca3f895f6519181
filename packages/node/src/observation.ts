import type { Metrics } from '@bcos-ts/common'
import type { NodeService } from '@bcos-ts/protocol/ports'
import type { HttpServerInit } from '@bcos-ts/rpc/http'
import { healthOf } from '@bcos-ts/telemetry'
import { healthProbes } from '@bcos-ts/telemetry/internal'
import { scrapeMetrics } from '@bcos-ts/telemetry/prometheus'

/** What a node serves to monitoring: `/metrics`, `/health` and `/ready`. */
export function observation(
  node: NodeService,
  metrics: Metrics,
): Pick<HttpServerInit, 'scrape' | 'probes'> {
  return {
    scrape: () => scrapeMetrics(node, metrics),
    probes: healthProbes((groupId) => healthOf(node, groupId)),
  }
}
