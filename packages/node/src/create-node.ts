import {
  type Clock,
  type Logger,
  type Metrics,
  noMetrics,
  type RandomSource,
  type Startable,
  startAll,
  stopAll,
  systemClock,
  systemRandom,
  systemTimers,
  type Timers,
  toHex,
} from '@bcos-ts/common'
import type { CryptoSuite, KeyPair, SignatureBatches } from '@bcos-ts/crypto'
import {
  createFlowControl,
  type FlowControl,
  formatEndpoint,
  P2pHost,
  type Transport,
} from '@bcos-ts/network/internal'
import { BINARY_VERSION } from '@bcos-ts/protocol/internal'
import type { GroupEntrance, NodeService, NodeVersion } from '@bcos-ts/protocol/internal/ports'
import { JsonRpc } from '@bcos-ts/rpc'
import { Forwarder } from '@bcos-ts/rpc/internal'
import { retrySlowStart } from '@bcos-ts/storage-crud/internal/slow-start'
import { StallWatch } from '@bcos-ts/telemetry/internal'
import type { AboutNode } from '@bcos-ts/workers/internal'
import { buildInfo } from './build-info.ts'
import type { ChainContracts } from './chain-crypto.ts'
import type { GroupSettings } from './config/group-settings.ts'
import type { NodeConfig } from './config/node-config.ts'
import { withBlockingChains } from './groups/blocking-chain.ts'
import type { GroupComponents } from './groups/group-components.ts'
import { GroupManager } from './groups/group-manager.ts'
import type { GroupRegistry } from './groups/group-registry.ts'
import { openGroup } from './groups/open-group.ts'
import { getsThread, openWorkerGroup } from './groups/open-worker-group.ts'
import { withWayBack } from './groups/way-back.ts'
import { SIGNATURE_DEADLINE_MS } from './open-keys.ts'
import { guardedParts } from './parts/guarded-parts.ts'
import type { LoadedParts } from './parts/load-parts.ts'
import type { ReplaceableParts } from './parts/replaceable-parts.ts'

/** External parts of a node. */
export interface NodeInit extends ReplaceableParts {
  readonly config: NodeConfig
  /** Own parts, from `loadParts`. `contracts` must then be those of `contractsOfParts`. */
  readonly parts?: LoadedParts | undefined
  /** Storage of the group descriptions. */
  readonly registry: GroupRegistry
  readonly suite: CryptoSuite
  /** The engines in use, for operators. Default: those of the suite. */
  readonly engines?: Readonly<Record<string, string>>
  readonly keys: KeyPair
  /** Verifies signatures on other cores. Without it, this thread does. */
  readonly signatures?: SignatureBatches | undefined
  /** The cores for which the node plans its threads. @default `BCOS_TS_CORES`, or all */
  readonly cores?: number | undefined
  /**
   * How many groups get their own thread without `tx_execute.own_thread`. If this is set to any number, groups that wait for an HSM or a
   * database server get a thread too. @default none
   */
  readonly groupThreadsMax?: number | undefined
  readonly contracts: ChainContracts
  /** Identity and connections: TLS, or memory within one process. */
  readonly transport: Transport
  /** Creates the servers for clients, such as HTTP and Channel. They start last and stop first. */
  readonly servers: (services: ServerServices) => readonly Startable[]
  /** Saves a changed list of peers for the next start. Returns an error message after a failure. */
  readonly savePeers: (endpoints: readonly string[]) => Promise<string | undefined>
  readonly clock: Clock
  readonly timers: Timers
  readonly random: RandomSource
  readonly logger: Logger
  readonly metrics: Metrics
  /** Receives the times of all transactions, for example a `TraceExporter`. */
  readonly traces?: GroupComponents['traces']
  /** Called when the node cannot continue: its disk failed, or an invariant is broken. */
  readonly onFailure: (error: Error) => void
}

/** Services for the servers. */
export interface ServerServices {
  readonly node: NodeService
  readonly groups: GroupManager
  readonly network: P2pHost
  readonly rpc: JsonRpc
  /** Replaces the nodes to which requests are forwarded, after a reload of the configuration. */
  readonly setForwarding?: (routes: NodeConfig['forwarding']) => void
  readonly flow: FlowControl
  /** Settings of a running group. */
  readonly settingsOf: (groupId: number) => GroupSettings | undefined
  readonly logger: Logger
  readonly metrics: Metrics
}

/** A node that a program starts and stops. */
export interface BcosNode extends Startable {
  readonly service: NodeService
  readonly groups: GroupManager
  readonly network: P2pHost
  /** The entrance of a running group, on whichever thread it runs. Ask again after the group has restarted. */
  readonly entrance: (groupId: number) => GroupEntrance | undefined
}

type WithDefault = 'clock' | 'timers' | 'random' | 'metrics' | 'savePeers'

/**
 * The options of {@link createNode}. By default a node has the clock, timers and random numbers of the system, records no
 * metrics, and refuses to save a changed list of peers.
 */
export type NodeOptions = Omit<NodeInit, WithDefault> & Partial<Pick<NodeInit, WithDefault>>

const DEFAULTS: Pick<NodeInit, WithDefault> = {
  clock: systemClock,
  timers: systemTimers,
  random: systemRandom,
  metrics: noMetrics,
  savePeers: async () => 'the program of this node has given no savePeers to createNode',
}

/** Creates a node. The order of the statements shows the dependencies and the order of starting. */
export function createNode(given: NodeOptions): BcosNode {
  const init: NodeInit = guardedParts({ ...DEFAULTS, ...given })
  const { config, clock, timers, logger } = init
  const flow = createFlowControl(config.flow, clock)
  const network = networkOf(init, flow)
  const groups: GroupManager = new GroupManager({
    registry: init.registry,
    self: network.self,
    isConnected: (nodeId) => network.isConnected(nodeId),
    timers,
    onFailure: init.onFailure,
    open: (stored) => {
      const settings = init.encryption === undefined ? withWayBack(stored, logger) : stored
      const { groupId } = settings.genesis
      flow.configure(groupId, settings.config.flow)
      const components: GroupComponents = {
        ...init,
        network,
        self: network.self,
        chainId: config.chain.id,
        mayServe: (bytes) => flow.mayServe(groupId, bytes),
        onFailure: (error) => groups.fail(settings, error),
        reopen: (replace) => groups.replaceData(groupId, replace),
      }
      const used = groups.groups().filter((group) => group.entrance !== undefined).length
      const open = getsThread(settings, components, { max: init.groupThreadsMax, used })
        ? () =>
            openWorkerGroup(settings, components, {
              config,
              node: aboutNode(service),
              cores: init.cores,
            })
        : () => openGroup(settings, components)
      return retrySlowStart(open, components)
    },
    logger,
  })
  const stallOf = (groupId: number) => stalls.stallOf(groupId)
  const service: NodeService = { ...serviceOf(init, network, groups), stallOf }
  const pendingBytes = (nodeId: string): number => network.pendingBytes(nodeId)
  const stalls: StallWatch = new StallWatch({ node: service, timers, pendingBytes })
  const { rpc, forwarder } = rpcOf(init, service, groups)
  const setForwarding = (routes: NodeConfig['forwarding']): void => forwarder.setRoutes(routes)
  const settingsOf = (groupId: number) => groups.settingsOf(groupId)
  const services = { node: service, groups, network, rpc, flow, settingsOf, logger }
  // Servers read the metrics, so they get the program's original object, and not the guarded one.
  const servers = init.servers({ ...services, setForwarding, metrics: given.metrics ?? noMetrics })
  const order: readonly Startable[] = [network, groups, stalls, forwarder, ...servers]
  const shown = withBlockingChains(groups)
  return {
    service: { ...serviceOf(init, network, shown), stallOf },
    groups: shown,
    network,
    entrance: (groupId) => rpc.entrance(groupId),
    start: () => {
      init.keys.token?.setDeadline?.(SIGNATURE_DEADLINE_MS)
      if (network.self !== toHex(init.keys.publicKey))
        logger.error(
          'The others refuse the votes of this node: transport.self.nodeId is not the public key of keys',
        )
      return startAll(order)
    },
    stop: () => stopAll(order),
  }
}

function rpcOf(init: NodeInit, service: NodeService, groups: GroupManager) {
  const { config, suite, timers, logger, metrics } = init
  const forwarder = new Forwarder(service.network, timers, (one) => rpc.answerForwarded(one))
  forwarder.setRoutes(config.forwarding)
  const rpc: JsonRpc = new JsonRpc(
    {
      node: service,
      suite,
      rules: config.rules,
      signatures: init.signatures,
      management: { groups, savePeers: init.savePeers },
      isManagementOff: config.rpc.disableDynamicGroup,
      peerLimits: { perCall: config.p2p.peersParamLimit, inAll: config.p2p.maxNodesLimit },
    },
    logger,
    { metrics, methods: init.parts?.rpcMethods, ethereum: config.rpc.ethereum, forwarder },
  )
  return { rpc, forwarder }
}

function networkOf(init: NodeInit, flow: FlowControl): P2pHost {
  const { config, transport, clock, timers, random, logger, metrics, onFailure } = init
  return new P2pHost(
    {
      transport,
      peers: config.p2p.peers.map(({ host, port }) => formatEndpoint(host, port)),
      allowed: config.allowed,
      denied: config.denied,
      isCompressing: config.p2p.enableCompress,
      hasTunnels: config.p2p.enableTunnels,
      outgoing: (groupId) => flow.outgoingOf(groupId),
    },
    { clock, timers, random, logger, metrics, onFailure },
  )
}

function serviceOf(init: NodeInit, network: P2pHost, groups: GroupManager) {
  const { config, suite, transport } = init
  const service: NodeService = {
    nodeId: network.self,
    network,
    amop: network.amop,
    version: versionOf(config),
    identity: {
      agency: transport.self.agency,
      nodeName: transport.self.nodeName,
      get endpoint() {
        const { host, port } = config.p2p.listen
        return port === 0 ? network.endpoint : formatEndpoint(host, port)
      },
    },
    chainId: config.chain.id,
    engines: init.engines ?? suite.engines,
    groups: () => groups.groups(),
    group: (id) => groups.group(id),
    waitingGroups: () => groups.waiting(),
    onGroupChange: (listener) => groups.onChange(listener),
  }
  return service
}

function aboutNode({ nodeId, version, identity, chainId, engines }: NodeService): AboutNode {
  return { nodeId, version, identity, chainId, ...(engines !== undefined && { engines }) }
}

/** The versions that a node reports. SDKs parse both numbers strictly, and detect the suite from the first (protocol/json-rpc §8). */
export function versionOf(config: NodeConfig): NodeVersion {
  return {
    binary: `${config.rules.binaryVersion ?? BINARY_VERSION}${config.chain.isGuomi ? ' gm' : ''}`,
    supported: config.rules.supported,
    ...buildInfo(),
  }
}
