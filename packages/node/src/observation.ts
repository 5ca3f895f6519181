import { join, resolve } from 'node:path'
import { damageOfGroup } from '@bcos-ts/chain-data/internal'
import { isBcosError, type Metrics, systemClock } from '@bcos-ts/common'
import { certificatesFromPem } from '@bcos-ts/crypto/certificate'
import type { NodeService } from '@bcos-ts/protocol/ports'
import type { HttpServerInit } from '@bcos-ts/rpc/http'
import { healthOf } from '@bcos-ts/telemetry'
import {
  healthProbes,
  type Machine,
  samplesOfHealth,
  samplesOfMachine,
} from '@bcos-ts/telemetry/internal'
import { scrapeMetrics } from '@bcos-ts/telemetry/prometheus'
import type { NodeFiles } from './node-files.ts'

/** The files of a node, with the certificates of the JSON-RPC port if it has TLS. */
type FilesInUse = NodeFiles & { readonly rpc?: string | undefined }

/** What a node serves to monitoring: `/metrics`, `/health` and `/ready`. `files` has the certificates in use. */
export function observation(
  node: NodeService,
  metrics: Metrics,
  files?: () => FilesInUse,
): Pick<HttpServerInit, 'scrape' | 'probes'> {
  return {
    scrape: async () => {
      const machine = files === undefined ? [] : await samplesOfMachine(machineOf(files(), node))
      return scrapeMetrics(node, metrics, [...samplesOfHealth(node), ...machine])
    },
    probes: healthProbes((groupId) => healthOf(node, groupId)),
  }
}

function machineOf(
  { folder, config, node, channel, rpc }: FilesInUse,
  service: NodeService,
): Machine {
  const data = resolve(folder, config.group.dataPath)
  const groups = [...service.groups().map(({ id }) => id), ...(service.waitingGroups?.() ?? [])]
  return {
    folders: {
      node: folder,
      data,
      log: resolve(folder, config.log.path),
    },
    expiriesMs: {
      node: expiriesOf(() => node.certificate),
      channel: expiriesOf(() => channel.certificate),
      authority: [node, channel].flatMap(({ ca }) => expiriesOf(() => ca)),
      ...(rpc !== undefined && { rpc: expiriesOf(() => rpc) }),
    },
    damagedFiles: new Map(groups.map((id) => [id, damageOfGroup(join(data, `group${id}`)).length])),
    token: node.tokenKey?.token,
    nowMs: systemClock.nowMs(),
  }
}

/** When these certificates expire. An unreadable certificate must not take all other metrics with it. */
function expiriesOf(read: () => string): readonly number[] {
  try {
    return certificatesFromPem(read()).map(({ notAfterMs }) => notAfterMs)
  } catch (error) {
    if (!isBcosError(error)) throw error
    return []
  }
}
