import { existsSync, writeSync } from 'node:fs'
import { hostname } from 'node:os'
import { join, resolve } from 'node:path'
import type { DataEncryption } from '@bcos-ts/chain-data/internal'
import {
  assert,
  createLogger,
  Emitter,
  type Logger,
  silentLogger,
  type Startable,
  startAll,
  systemClock,
  systemRandom,
  systemTimers,
  toHex,
} from '@bcos-ts/common/internal'
import type { KeyPair } from '@bcos-ts/crypto'
import {
  createNodeSuites,
  createSignatureBatches,
  enginesInUse,
  type NodeSuites,
} from '@bcos-ts/crypto/node'
import { openPrivateKey } from '@bcos-ts/crypto/pkcs11'
import { formatEndpoint, parseEndpoint } from '@bcos-ts/network/internal'
import { tlsTransport } from '@bcos-ts/network/tls'
import { InvalidOptionError } from '@bcos-ts/protocol/internal/parts'
import type { GroupEntrance, GroupService } from '@bcos-ts/protocol/ports'
import { ChannelServer, TlsListener } from '@bcos-ts/rpc/channel'
import { HttpServer } from '@bcos-ts/rpc/http'
import { answerMemory, backupDownloads, lintRights } from '@bcos-ts/rpc/internal'
import { WebSocketListener } from '@bcos-ts/rpc/websocket'
import { FileSink, Statistics, TraceExporter } from '@bcos-ts/telemetry'
import { PrometheusMetrics } from '@bcos-ts/telemetry/prometheus'
import { reloadNodeLists, SdkAllowLists } from './access-lists.ts'
import { certificateWatch } from './certificate-watch.ts'
import { type ChainContracts, contractsOfParts } from './chain-crypto.ts'
import type { LogConfig } from './config/node-config.ts'
import { type BcosNode, createNode, type ServerServices } from './create-node.ts'
import { FileSignals } from './file-signals.ts'
import { groupRegistryOf } from './groups/file-registry.ts'
import { openManagement } from './management-token.ts'
import { type NodeFiles, readNodeFiles } from './node-files.ts'
import { observation } from './observation.ts'
import { openKeys } from './open-keys.ts'
import { assertUsed } from './parts/group-parts.ts'
import { checkAtStart, partsOfNode } from './parts/load-parts.ts'
import type { ReplaceableParts } from './parts/replaceable-parts.ts'
import { localToken, ownPortAccess } from './port-access.ts'
import { type NodePorts, withPorts } from './ports.ts'
import { reloadNetwork, type ReloadNetworkParts } from './reload-network.ts'
import { savePeers } from './save-peers.ts'
import { withFixedGroups } from './standby.ts'

const SYSTEM = { clock: systemClock, timers: systemTimers, random: systemRandom }

/** A running node. */
export interface RunningNode {
  stop(): Promise<void>
  /** Resolves with the reason when the node cannot continue. Stop it and end the process. */
  readonly failure: Promise<Error>
  /** Reads `log.level` of `config.ini` again. Logs why it cannot. */
  reloadLogLevel?(): void
}

/** The result of {@link startNode}. */
export interface StartedNode extends RunningNode {
  /** The ports in use, also those that the system has chosen. */
  readonly ports: NodePorts
  /** The groups that run now. */
  groups(): readonly GroupService[]
  /**
   * How a program submits transactions to a running group and asks it, on whichever thread the group runs. Use it instead of
   * the `pool` of {@link groups}, which cannot report a refusal for a group with its own thread.
   */
  entrance(groupId: number): GroupEntrance | undefined
  /** Ends all connections to other nodes at once. Only `stop` may follow. */
  disconnect?(): Promise<void>
}

/** Custom contracts, replaced parts and other options of a node that starts from its files. */
export interface StartOptions extends ReplaceableParts {
  /** Path or URL of a module that exports `defineParts({ … })`. @default `parts.module` of `config.ini` */
  readonly parts?: string | URL | undefined
  /** Refuses to manage groups at run time, because a second process of this node would not know the changes. */
  readonly hasStandby?: boolean
  /** Replaces ports of `config.ini`. 0 selects a free one. */
  readonly ports?: Partial<NodePorts>
  /** The cores for which the node plans its threads. @default `BCOS_TS_CORES`, or all */
  readonly cores?: number | undefined
  /**
   * How many groups get their own thread without `tx_execute.own_thread`. If this is set to any number, groups that wait for an HSM or a
   * database server get a thread too. @default none
   */
  readonly groupThreadsMax?: number | undefined
  /** @default `chainContracts(suites)`: those of a 2.9 chain */
  readonly contracts?: (suites: NodeSuites) => ChainContracts
}

/** Starts a node from its `config.ini`. Resolves when it serves clients. Throws a typed error when it cannot start. */
export async function startNode(
  configFile: string,
  { hasStandby = false, ports = {}, ...options }: StartOptions = {},
): Promise<StartedNode> {
  const { cores } = options
  if (cores !== undefined && !(Number.isInteger(cores) && cores >= 1)) {
    throw new InvalidOptionError('cores', 'a whole number from 1', cores)
  }
  const stored = withPorts(readNodeFiles(configFile), ports)
  const files = hasStandby ? withFixedGroups(stored) : stored
  const log = openLog(files.folder, files.config.log)
  try {
    return await start(files, log, options)
  } catch (error) {
    log.logger.log('fatal', 'The node could not start', { reason: String(error) })
    log.close()
    throw error
  }
}

const OPEN_DATA = 'Other users of this machine may read the data: run "chmod o= FOLDER"'

async function start(
  storedFiles: NodeFiles,
  log: OpenLog,
  { contracts, parts: module, ...functions }: StartOptions,
): Promise<StartedNode> {
  const { config } = storedFiles
  const { logger } = log
  logWarnings(storedFiles, logger)
  const registry = groupRegistryOf(storedFiles, functions.cores)
  for (const folder of registry.protectData()) logger.warn(OPEN_DATA, { folder })
  const parts = await partsOfNode(storedFiles, module)
  assertUsed(parts, registry)
  await checkAtStart(parts, { contracts })
  const suites = await createNodeSuites()
  const suite = config.chain.isGuomi ? suites.guomi : suites.standard
  const metrics = new PrometheusMetrics()
  const { files, encryption } = await openKeys(storedFiles, suite, { logger, metrics })
  const engines = enginesInUse(suites)
  const batches = createSignatureBatches(suite, { cores: functions.cores })
  logger.info('Engines in use', { ...engines, ...(parts && { parts: parts.module }) })
  const failures = new Emitter<Error>()
  const failure = new Promise<Error>((resolveFailure) => void failures.on(resolveFailure))
  const keys = openPrivateKey(files.node.key)
  const traces = tracesOf(config, keys, { logger, metrics })
  const { host, port } = config.p2p.listen
  const transport = tlsTransport({ listen: formatEndpoint(host, port), ...files.node })
  const unlock = async (locked: NodeFiles): Promise<NodeFiles> =>
    (await openKeys(locked, suite, { logger, metrics })).files
  let clients: ClientServers | undefined
  const node = createNode({
    encryption,
    traces,
    ...functions,
    parts,
    config,
    registry,
    suite,
    engines,
    signatures: batches,
    keys,
    contracts: contracts?.(suites) ?? contractsOfParts(suites, parts),
    transport,
    savePeers: async (endpoints) => savePeers(config.file, endpoints),
    servers: (services) => {
      clients = createServers(files, services, { transport, unlock }, encryption)
      return traces === undefined ? clients.all : [traces, ...clients.all]
    },
    ...SYSTEM,
    logger,
    metrics,
    onFailure: (error) => {
      logger.log('fatal', 'The node is stopping', { reason: error.message })
      failures.emit(error)
    },
  })
  await startAll([{ start: () => {}, stop: () => batches.close() }, node])
  return {
    ports: portsInUse(node, clients),
    groups: () => node.service.groups(),
    entrance: (groupId) => node.entrance(groupId),
    disconnect: () => node.network.stop(),
    failure,
    reloadLogLevel: () => reloadLogLevel(config.file, log),
    stop: async () => {
      await node.stop()
      await batches.close()
      log.close()
    },
  }
}

function portsInUse({ network }: BcosNode, clients: ClientServers | undefined): NodePorts {
  assert(clients !== undefined, 'createNode creates the servers')
  const p2p = parseEndpoint(network.endpoint).port
  return { http: clients.http.port, channel: clients.listener.port, p2p }
}

function logWarnings({ config, folder }: NodeFiles, logger: Logger): void {
  for (const warning of config.warnings) logger.warn(warning)
  for (const [name, rights] of Object.entries(config.rpc.access ?? {})) {
    for (const warning of lintRights(rights)) logger.warn(`rpc.${name}_methods: ${warning}`)
  }
  const data = resolve(folder, config.group.dataPath)
  if (!existsSync(data) && existsSync(join(folder, 'data'))) {
    logger.warn('The data folder is new, and the data in data/ are not used', { folder: data })
  }
}

function tracesOf(
  { telemetry }: NodeFiles['config'],
  { publicKey }: KeyPair,
  reports: Pick<ServerServices, 'logger' | 'metrics'>,
): TraceExporter | undefined {
  if (telemetry === undefined) return undefined
  const node = { id: toHex(publicKey), name: hostname() }
  const parts = { timers: systemTimers, random: systemRandom, ...reports }
  return new TraceExporter({ ...telemetry, node }, parts)
}

interface ClientServers {
  readonly all: readonly Startable[]
  readonly http: HttpServer
  readonly listener: TlsListener
}

/** Whether SDKs of other agencies are refused. Without such agencies, `ca.crt` alone decides on RSA certificates (protocol/channel §5). */
function checksAgency({ config, channel }: NodeFiles): boolean {
  const hasOthers = !config.chain.isRsaChannel || channel.otherAgencies !== undefined
  return config.certificates.checkIssuer && hasOthers
}

/** Creates the servers for clients. They start last and stop first, because they depend on everything else. */
function createServers(
  files: NodeFiles,
  { node, groups, network, rpc, flow, settingsOf, setForwarding, logger, metrics }: ServerServices,
  reload: Pick<ReloadNetworkParts, 'transport' | 'unlock'>,
  encryption: DataEncryption | undefined,
): ClientServers {
  const { config } = files
  // The certificates in use, which a signal can replace.
  const used = { node: files.node, channel: files.channel }
  const listener = new TlsListener(
    { ...config.rpc.channel, ...files.channel, isAgencyChecked: checksAgency(files) },
    { logger },
  )
  const sdkLists = new SdkAllowLists()
  node.onGroupChange(({ group, isRunning }) => {
    const settings = settingsOf(group.id)
    if (!isRunning || settings === undefined) return
    sdkLists.set(group.id, settings.settingsFile, settings.config.sdkAllowList)
  })
  const { allowedOrigins } = config.rpc
  const answers = answerMemory({ clock: systemClock, logger })
  const management = openManagement(files, { random: systemRandom, logger })
  const local = localToken(files, logger)
  const http: HttpServer = new HttpServer(
    {
      ...config.rpc.http,
      ...ownPortAccess(files, encryption, logger),
      localToken: local.token,
      answers,
      management,
      ...observation(node, metrics, () => ({ ...files, ...used, rpc: http.certificates })),
      downloads: backupDownloads(node),
    },
    { rpc, logger, metrics },
  )
  const webSocket = new WebSocketListener({ http, allowedOrigins }, { logger })
  const channel = new ChannelServer(
    {
      listeners: [listener, webSocket],
      answers,
      ...(flow.requests !== undefined && { nodeLimit: flow.requests }),
      ...(flow.bandwidth !== undefined && { bandwidth: flow.bandwidth }),
      groupLimit: (groupId) => flow.requestsOf(groupId),
      eventLimitsOf: (groupId) => settingsOf(groupId)?.events,
      isSdkAllowed: (groupId, key) => sdkLists.isAllowed(groupId, key),
    },
    { ...SYSTEM, rpc, node, logger, metrics },
  )
  const signals = new FileSignals(
    config.file,
    {
      reset_certificate_whitelist: () => reloadNodeLists(config.file, network, logger),
      reload_network: async () => {
        const fresh = await reloadNetwork({ ...reload, configFile: config.file, network, logger })
        used.node = fresh.node
        setForwarding?.(fresh.config.forwarding)
      },
      reset_allowlist: () => sdkLists.reload(logger),
      append_group: () => groups.startNew(),
    },
    { timers: systemTimers, logger },
  )
  const certificates = certificateWatch(used, { ...SYSTEM, logger })
  const statistics = statisticsOf(files, { node, metrics })
  return { all: [channel, http, local, signals, certificates, ...statistics], http, listener }
}

function statisticsOf(
  { folder, config: { log, rules } }: NodeFiles,
  services: Pick<ServerServices, 'node' | 'metrics'>,
): Startable[] {
  if (!log.hasStatistics) return []
  const sink = new FileSink({
    path: join(folder, 'stat'),
    prefix: 'stat',
    level: 'info',
    fileBytesMax: log.fileBytesMax,
    isFlushed: log.isFlushed,
    kept: log.kept,
    clock: systemClock,
    report: tellOperator,
  })
  const statistics = new Statistics({
    ...services,
    timers: systemTimers,
    sink,
    intervalMs: log.statisticsIntervalMs,
    isGasSummed: rules.sumsReceiptGas,
  })
  return [{ start: () => {}, stop: () => sink.close() }, statistics]
}

interface OpenLog {
  readonly logger: Logger
  readonly setLevel?: FileSink['setLevel']
  close(): void
}

function openLog(folder: string, config: LogConfig): OpenLog {
  if (!config.isOn) return { logger: silentLogger, close: () => {} }
  const sink = new FileSink({
    path: resolve(folder, config.path),
    level: config.level,
    fileBytesMax: config.fileBytesMax,
    isFlushed: config.isFlushed,
    kept: config.kept,
    clock: systemClock,
    report: tellOperator,
  })
  return {
    logger: createLogger(sink),
    setLevel: (level) => sink.setLevel(level),
    close: () => sink.close(),
  }
}

function reloadLogLevel(configFile: string, { logger, setLevel }: OpenLog): void {
  try {
    const { level } = readNodeFiles(configFile).config.log
    setLevel?.(level)
    logger.info('Log level reloaded', { level })
  } catch (error) {
    logger.error('Log level is unchanged', { reason: String(error) })
  }
}

/** Reports to `nohup.out` when the log cannot be written. That file may be on a full disk too. */
function tellOperator(sentence: string): void {
  try {
    writeSync(2, `[${new Date(systemClock.nowMs()).toISOString()}] ${sentence}\n`)
  } catch {}
}
