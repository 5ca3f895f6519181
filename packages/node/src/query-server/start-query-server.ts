/**
 * A server for queries that shares the databases of a node. Any number of them can run beside the node, on other
 * machines too. They need no keys of the chain, and protect their port as the node does.
 * @module
 */
import { createDataEncryption, requestDataKey } from '@bcos-ts/chain-data/internal'
import {
  every,
  type Logger,
  messageOf,
  silentLogger,
  startAll,
  stopAll,
  systemTimers,
} from '@bcos-ts/common/internal'
import { createNodeSuites, enginesInUse } from '@bcos-ts/crypto/node'
import { JsonRpc } from '@bcos-ts/rpc'
import { HttpServer, type HttpServerInit } from '@bcos-ts/rpc/http'
import { healthProbes } from '@bcos-ts/telemetry/internal'
import { PrometheusMetrics, scrapeMetrics } from '@bcos-ts/telemetry/prometheus'
import { serviceOfGroups } from '@bcos-ts/workers/internal'
import { contractsOfParts } from '../chain-crypto.ts'
import { versionOf } from '../create-node.ts'
import { NothingToServeError } from '../errors.ts'
import { readNodeFolder } from '../groups/node-folder.ts'
import { partsOfNode } from '../parts/load-parts.ts'
import { portAccess } from '../port-access.ts'
import { QueryGroup } from './query-group.ts'

/** The time between two looks for a new block. */
const REFRESH_MS = 250

/** The node whose databases are read, and the address for clients. */
export interface QueryServerInit {
  /** `config.ini` of the node. Only `conf/group.N.genesis` and `conf/group.N.ini` are needed beside it. */
  readonly configFile: string
  readonly host: string
  /** The port for clients. 0 selects a free one. */
  readonly port: number
  readonly logger?: Logger
}

/** A running server for queries. */
export interface QueryServer {
  readonly port: number
  readonly hasTls?: boolean
  readonly groupIds: readonly number[]
  stop(): Promise<void>
}

/** Starts a server for queries on the databases of a node. Throws `NODE_NOTHING_TO_SERVE` when no group of the node uses a database server. */
export async function startQueryServer(init: QueryServerInit): Promise<QueryServer> {
  const { configFile, host, port, logger = silentLogger } = init
  const { folder, config, registry } = readNodeFolder(configFile)
  const suites = await createNodeSuites()
  const suite = config.chain.isGuomi ? suites.guomi : suites.standard
  const parts = await partsOfNode({ folder, config })
  const execution = {
    suite,
    contracts: contractsOfParts(suites, parts),
    virtualMachine: parts?.virtualMachine,
  }
  const groups = registry.ids().flatMap((id) => {
    const settings = registry.read(id)
    const { database } = settings.config.storage
    const ofGroup = { ...execution, logger: logger.child(`g:${id}`) }
    return database === undefined ? [] : [new QueryGroup(settings, database, ofGroup)]
  })
  if (groups.length === 0) {
    const reason = 'no group of this node keeps its data in MySQL, PostgreSQL or MongoDB'
    throw new NothingToServeError(configFile, reason)
  }
  const identity = { agency: '', nodeName: 'query server', endpoint: '' }
  const about = { nodeId: '', version: versionOf(config), identity, chainId: config.chain.id }
  const node = serviceOfGroups({ ...about, engines: enginesInUse(suites) }, groups)
  const rpc = new JsonRpc({ node, suite, rules: config.rules, isManagementOff: true }, logger, {
    methods: parts?.rpcMethods,
    ethereum: config.rpc.ethereum,
  })
  const dataKey = config.rpc.tls && config.encryption && (await requestDataKey(config.encryption))
  const metrics = new PrometheusMetrics()
  const http = new HttpServer(
    {
      host,
      port,
      ...portAccess({ folder, config }, dataKey && createDataEncryption(suite, dataKey)),
      scrape: () => scrapeMetrics(node, metrics),
      probes: probesOf(groups),
    },
    { rpc, logger, metrics },
  )
  await startAll([...groups, http])
  const stopRefreshing = groups.map((group) => follow(group, logger))
  return {
    port: http.port,
    hasTls: config.rpc.tls !== undefined,
    groupIds: groups.map(({ id }) => id),
    stop: async () => {
      for (const stop of stopRefreshing) stop()
      await stopAll([...groups, http])
    },
  }
}

function probesOf(groups: readonly QueryGroup[]): Required<HttpServerInit>['probes'] {
  const details = () => ({
    isReady: groups.every(({ isFresh }) => isFresh),
    groups: groups.map(({ id, chain, isFresh }) => ({
      group: id,
      block: chain.height(),
      ...(!isFresh && { problem: 'the database cannot be read' }),
    })),
  })
  return healthProbes(details)
}

/** Refreshes the group regularly, so that it answers from the latest block. A database that does not answer is asked again. */
function follow(group: QueryGroup, logger: Logger): () => void {
  let isBusy = false
  const refresh = async (): Promise<void> => {
    if (isBusy) return
    isBusy = true
    try {
      await group.refresh()
    } catch (error) {
      logger.warn('The database cannot be read', { group: group.id, reason: messageOf(error) })
    }
    isBusy = false
  }
  return every(systemTimers, REFRESH_MS, () => void refresh())
}
