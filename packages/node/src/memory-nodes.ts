/**
 * Complete nodes in one process, with a network in memory and a folder for each. For tests and benchmarks.
 * @module
 */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  type Clock,
  Emitter,
  silentLogger,
  type Startable,
  startAll,
  stopAll,
  systemClock,
  systemRandom,
  systemTimers,
  type Timers,
  toHex,
} from '@bcos-ts/common/internal'
import type { CryptoSuite, KeyPair } from '@bcos-ts/crypto'
import { createNodeSuites, type NodeSuites } from '@bcos-ts/crypto/node'
import { createMemoryHub, memoryTransport } from '@bcos-ts/network/memory'
import { SUPPORTED_VERSION_DEFAULT } from '@bcos-ts/protocol/internal'
import { genesisText, settingsText } from '@bcos-ts/protocol/internal/templates'
import { HttpServer } from '@bcos-ts/rpc/http'
import { PrometheusMetrics } from '@bcos-ts/telemetry/prometheus'
import { type ChainContracts, contractsOfParts } from './chain-crypto.ts'
import { parseNodeConfig } from './config/node-config.ts'
import { type BcosNode, createNode, type ServerServices } from './create-node.ts'
import { FileGroupRegistry } from './groups/file-registry.ts'
import type { GroupRegistry } from './groups/group-registry.ts'
import type { LoadedParts } from './parts/load-parts.ts'
import type { ReplaceableParts } from './parts/replaceable-parts.ts'

/** The nodes of a chain in this process, and their groups. */
export interface MemoryNodesInit extends ReplaceableParts {
  /** Own parts, from `loadParts`. The genesis files name their engine. */
  readonly parts?: LoadedParts | undefined
  /** Parent of the nodes' folders. */
  readonly folder: string
  readonly size: number
  /** The secret keys by position, for nodes whose folders have data already. @default new keys */
  readonly secretKeys?: readonly Uint8Array[] | undefined
  readonly suites: NodeSuites
  readonly suite: CryptoSuite
  /** Initial sealers of each group, by position. */
  readonly groups: Readonly<Record<number, readonly number[]>>
  /** `compatibility.supported_version`. @default that of build-chain */
  readonly supportedVersion?: string
  /** Changes the shared settings of the groups. */
  readonly alterGenesis?: (text: string) => string
  /** Changes the settings of every node for its groups. */
  readonly alterSettings?: (text: string, position: number) => string
  /** Wraps the access of a node to its files. */
  readonly registry?: (files: GroupRegistry, position: number) => GroupRegistry
  /** Contracts of a node, requested for each start. Default: those of 2.9. */
  readonly contracts?: (position: number) => ChainContracts
  /** The clock of the nodes. A group on its own thread has the system's clock and timers. @default the system's */
  readonly clock?: Clock
  /** @default the system's */
  readonly timers?: Timers
  /** Creates the servers of a node. */
  readonly servers: (services: ServerServices, position: number) => readonly Startable[]
  readonly onFailure: (error: Error) => void
}

/** A node that can be created repeatedly on the same folder. */
export interface MemoryNode {
  readonly nodeId: string
  /** The key pair of the node. */
  readonly keys?: KeyPair
  readonly folder: string
  create(): BcosNode
}

const GENESIS_MS = 1_795_327_204_000n

/** Writes the files of nodes, which share a network in memory. */
export function memoryNodes(init: MemoryNodesInit): readonly MemoryNode[] {
  const hub = createMemoryHub()
  const keys = Array.from({ length: init.size }, (_, position) =>
    init.suite.keyPair(init.secretKeys?.[position] ?? systemRandom.bytes(32)),
  )
  const ids = keys.map(({ publicKey }) => toHex(publicKey))
  return keys.map((own, position) => {
    const nodeId = toHex(own.publicKey)
    const folder = join(init.folder, `node${position}`)
    writeGroups(init, { folder: join(folder, 'conf'), position, ids })
    return {
      nodeId,
      keys: own,
      folder,
      create: () => createOne(init, { hub, own, nodeId, folder, position }),
    }
  })
}

function writeGroups(
  { groups, parts, alterGenesis = (text) => text, alterSettings = (text) => text }: MemoryNodesInit,
  node: { readonly folder: string; readonly position: number; readonly ids: readonly string[] },
): void {
  mkdirSync(node.folder, { recursive: true })
  for (const [groupId, members] of Object.entries(groups)) {
    if (!members.includes(node.position)) continue
    const genesis = genesisText({
      groupId: Number(groupId),
      sealers: members.map((member) => node.ids[member] ?? ''),
      consensus: 'pbft',
      engine: parts?.engine?.name,
      timestamp: GENESIS_MS,
      isFreeStorage: false,
    })
    writeFileSync(join(node.folder, `group.${groupId}.genesis`), alterGenesis(genesis))
    writeFileSync(
      join(node.folder, `group.${groupId}.ini`),
      alterSettings(settingsText(), node.position),
    )
  }
}

function createOne(
  init: MemoryNodesInit,
  node: {
    readonly hub: ReturnType<typeof createMemoryHub>
    readonly own: KeyPair
    readonly nodeId: string
    readonly folder: string
    readonly position: number
  },
): BcosNode {
  const { hub, own, nodeId, folder, position } = node
  const config = parseNodeConfig(configText(init), 'config.ini')
  const folders = { config: join(folder, 'conf'), data: join(folder, 'data') }
  const files = new FileGroupRegistry(folders, config.rules)
  const { storage, engine, virtualMachine, voteStore, parts, encryption } = init
  return createNode({
    parts,
    encryption,
    storage,
    engine,
    virtualMachine,
    voteStore,
    config,
    registry: init.registry?.(files, position) ?? files,
    suite: init.suite,
    keys: own,
    contracts: init.contracts?.(position) ?? contractsOfParts(init.suites, parts),
    transport: memoryTransport({
      hub,
      endpoint: `n${position}:30300`,
      self: { nodeId, agency: 'agency', nodeName: `node${position}` },
    }),
    savePeers: async () => undefined,
    servers: (services) => init.servers(services, position),
    clock: init.clock ?? systemClock,
    timers: init.timers ?? systemTimers,
    logger: silentLogger,
    metrics: new PrometheusMetrics(),
    onFailure: init.onFailure,
  })
}

function configText({
  size,
  suite,
  supportedVersion = SUPPORTED_VERSION_DEFAULT,
}: MemoryNodesInit): string {
  const peers = Array.from({ length: size }, (_, index) => `node.${index}=n${index}:30300`)
  const chain = ['[chain]', `sm_crypto=${suite.name === 'guomi'}`]
  const version = ['[compatibility]', `supported_version=${supportedVersion}`]
  return ['[p2p]', ...peers, ...chain, ...version, ''].join('\n')
}

/** A chain in this process with JSON-RPC. */
export interface MemoryChain extends Pick<Startable, 'stop'> {
  /** JSON-RPC addresses, one per node. */
  readonly urls: readonly string[]
  /** Resolves with the reason when a node cannot continue. */
  readonly failure: Promise<Error>
}

/** Starts nodes that all seal group 1, with JSON-RPC on free ports of the loopback address. */
export async function startMemoryChain(init: {
  readonly folder: string
  readonly size: number
  readonly isGuomi: boolean
}): Promise<MemoryChain> {
  const suites = await createNodeSuites()
  const https: HttpServer[] = []
  const failures = new Emitter<Error>()
  const failure = new Promise<Error>((resolve) => void failures.on(resolve))
  const nodes = memoryNodes({
    folder: init.folder,
    size: init.size,
    suites,
    suite: init.isGuomi ? suites.guomi : suites.standard,
    groups: { 1: Array.from({ length: init.size }, (_, position) => position) },
    servers: ({ rpc, logger }) => {
      const http = new HttpServer({ host: '127.0.0.1', port: 0 }, { rpc, logger })
      https.push(http)
      return [http]
    },
    onFailure: (error) => failures.emit(error),
  }).map((node) => node.create())
  await startAll(nodes)
  return {
    urls: https.map(({ port }) => `http://127.0.0.1:${port}`),
    failure,
    stop: () => stopAll(nodes),
  }
}
