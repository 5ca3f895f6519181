/**
 * The nodes of the bank test, in this process, and what their operators do with them.
 * @module
 */
import { createWriteStream, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import {
  backupFileName,
  backupsIn,
  checkBackup,
  createDataEncryption,
  restoreGroup,
  seriesOf,
  settleLaterBlocks,
} from '@bcos-ts/chain-data/internal'
import { noMetrics, silentLogger, type Startable, systemRandom, toHex, utf8 } from '@bcos-ts/common'
import { publishFile } from '@bcos-ts/common/internal/files'
import type { CryptoSuite, KeyPair } from '@bcos-ts/crypto'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { backUpDocuments, restoreDocuments } from '@bcos-ts/documents'
import { createMemoryHub, type MemoryHub, memoryTransport } from '@bcos-ts/network/memory'
import {
  type BcosNode,
  BUILT_IN_ENGINES,
  contractsOfParts,
  createNode,
  documentPlaceOf,
  FileGroupRegistry,
  parseNodeConfig,
  type ReplaceableParts,
  type ServerServices,
} from '@bcos-ts/node/internal'
import type { JsonRpc } from '@bcos-ts/rpc'
import { ChannelServer } from '@bcos-ts/rpc/channel'
import { HttpServer } from '@bcos-ts/rpc/http'
import { WebSocketListener } from '@bcos-ts/rpc/websocket'
import {
  type Account,
  accountOf,
  Client,
  NoConnectionError,
  readAnswer,
  requestText,
  type Transport,
} from '@bcos-ts/sdk/internal'
import type { Report } from './findings.ts'
import { CheatingLeader } from './leader.ts'
import {
  bearsFaults,
  configText,
  genesisOf,
  type NodePlace,
  nodesOf,
  settingsOf,
} from './node-files.ts'
import {
  type AccountName,
  type Features,
  GROUP_IDS,
  type GroupId,
  type NodeAction,
} from './plan.ts'
import { realTime, type Time, until } from './time.ts'

const suites = await createNodeSuites()
const contracts = contractsOfParts(suites, undefined)
/** A thread needs as long to start as a whole plan to run. */
const { laneEntry: _entry, ...withoutThreads } = contracts
/** The position of the sealer that can cheat. */
const CHEATER = 3
/** The position of the standby. It runs only the group in which it may seal. */
const STANDBY = 5

export interface NetworkInit extends NodePlace {
  readonly features: Features
  readonly folder: string
  /** Of the first node's HTTP server. */
  readonly port: number
  readonly time: Time
  readonly report: Report
}

export class Network {
  readonly suite: CryptoSuite
  readonly url: string
  readonly nodeKeys: readonly KeyPair[]
  readonly leaders: Readonly<Record<GroupId, CheatingLeader>>
  standby: { readonly group: GroupId; readonly keys: KeyPair } | undefined
  /** The present root keys of the members that have replaced theirs, and the group that knows them. */
  readonly newRoots: Map<string, { readonly group: GroupId; readonly key: string }> = new Map()
  readonly #init: NetworkInit
  readonly #hub: MemoryHub
  readonly #running = new Map<number, { readonly node: BcosNode; readonly rpc: JsonRpc }>()
  readonly #keys = new Map<string, KeyPair>()

  constructor(init: NetworkInit) {
    const { features, time } = init
    this.#init = init
    this.suite = suites[features.suite]
    this.url = `http://127.0.0.1:${init.port}`
    this.#hub = createMemoryHub({ timers: time })
    const size = Math.max(...GROUP_IDS.map((id) => nodesOf(features, id)))
    this.nodeKeys = Array.from({ length: size }, (_, position) => this.keysOf(`node${position}`))
    const accomplice = this.keysOf('bob')
    this.leaders = { 1: new CheatingLeader(accomplice), 2: new CheatingLeader(accomplice) }
  }

  keysOf(name: string): KeyPair {
    const keys = this.#keys.get(name) ?? this.suite.keyPair(this.suite.hash(utf8(name)))
    this.#keys.set(name, keys)
    return keys
  }

  /** The name of the present key of an account. */
  keyOf(name: string): string {
    return this.newRoots.get(name)?.key ?? name
  }

  account(name: AccountName): Account {
    return this.accountOfKey(this.keyOf(name))
  }

  accountOfKey(key: string): Account {
    return accountOf(this.keysOf(key).secretKey, this.suite)
  }

  nodeIds(group: GroupId): readonly string[] {
    const keys = this.nodeKeys.slice(0, nodesOf(this.#init.features, group))
    return keys.map(({ publicKey }) => toHex(publicKey))
  }

  async start(): Promise<void> {
    for (const position of this.nodeKeys.keys()) this.#writeFiles(position)
    await Promise.all(this.nodeKeys.map((_, position) => this.#start(position)))
  }

  /** A standby that runs already restarts with the new key, and keeps its data. Resolves with its client. */
  async startStandby(group: GroupId, keys: KeyPair): Promise<Client> {
    await this.#stop(STANDBY)
    this.standby = { group, keys }
    this.#writeFiles(STANDBY)
    await this.#start(STANDBY)
    return this.client(group, this.transport(STANDBY))
  }

  #writeFiles(position: number): void {
    const { features } = this.#init
    const addressOf = (name: AccountName): string => this.accountOfKey(name).address
    const folder = this.#folder(position, 'conf')
    mkdirSync(folder, { recursive: true })
    for (const id of this.#groupsOf(position)) {
      const genesis = genesisOf(features, id, { sealers: this.nodeIds(id), addressOf })
      writeFileSync(join(folder, `group.${id}.genesis`), genesis)
      writeFileSync(join(folder, `group.${id}.ini`), settingsOf(this.#init, id, position))
    }
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#running.keys()].map((position) => this.#stop(position)))
  }

  nodeAt(position: number): BcosNode {
    return this.#running.get(position)!.node
  }

  /** Stops a node for some work. */
  async without<T>(position: number, work: () => Promise<T>): Promise<T> {
    await this.#stop(position)
    const result = await work()
    await this.#start(position)
    return result
  }

  #documentsOf(position: number, id: GroupId) {
    const parts = { ...this.#partsOf(position), suite: this.suite }
    const place = documentPlaceOf(this.#registryOf(position).read(id), parts)
    return [place, join(this.#backupFolder(position), `documents${id}`)] as const
  }

  /** JSON-RPC without a socket. */
  transport(position = 0, path = '/'): Transport {
    return {
      request: async (method, params) => {
        const rpc = this.#running.get(position)?.rpc
        if (rpc === undefined)
          throw new NoConnectionError(`node${position}`, 'it is stopped', { wasSent: false })
        return readAnswer(
          method,
          await rpc.handle(requestText(method, params, 1), {
            refusals: 'now',
            path,
            mayUseDocuments: true,
          }),
        )
      },
      close: async () => {},
    }
  }

  client(groupId: GroupId, transport: Transport = this.transport()): Client {
    const { time } = this.#init
    return new Client({ transport, groupId, timers: time, clock: time })
  }

  /** Waits until all nodes of a group have the same blocks. Returns their number. */
  async agree(group: GroupId): Promise<number> {
    const { time, report } = this.#init
    const clients = this.nodeIds(group).map((_, position) =>
      this.client(group, this.transport(position)),
    )
    let height = 0
    await until(time, 'all nodes have the same height', async () => {
      const heights = await Promise.all(clients.map((one) => one.getBlockNumber().catch(() => -1)))
      height = Math.max(...heights)
      return heights.every((one) => one === height && one >= 0)
    })
    const hashes = await Promise.all(clients.map((one) => one.getBlockHashByNumber(height)))
    if (new Set(hashes).size > 1) report('progress', 'nodes have different blocks')
    return height
  }

  /** Returns false for an action that this node does not allow. */
  async operate(action: NodeAction, position: number): Promise<boolean> {
    const { features, database } = this.#init
    const isOnServer = position === 0 && database !== undefined
    const hasCopies = GROUP_IDS.every((id) => bearsFaults(features, id)) && !isOnServer
    const isAllowed = {
      restart: true,
      backup: hasCopies,
      restore: hasCopies,
      join: hasCopies,
      standby: isOnServer,
    }
    if (!isAllowed[action] || !this.#running.has(position)) return false
    const hasBackup = backupsIn(this.#backupFolder(position), 1).length > 0
    if (action === 'backup' || (action === 'restore' && !hasBackup)) await this.backUp(position)
    if (action === 'backup') return true
    await this.#stop(position)
    if (action === 'restore') await this.#restore(position)
    // A new machine, or a standby, has none of these files.
    else if (action !== 'restart') rmSync(this.#folder(position, 'data'), { recursive: true })
    await this.#start(position)
    return true
  }

  async backUp(position: number): Promise<void> {
    const folder = this.#backupFolder(position)
    const draft = join(folder, 'draft')
    for (const id of this.#groupsOf(position)) {
      const pieces = this.#running.get(position)!.node.service.group(id)!.backup!()!
      await pipeline(pieces, createWriteStream(draft))
      const header = await checkBackup(draft, this.#partsOf(position).encryption?.entries)
      publishFile(draft, join(folder, backupFileName(header)))
      await backUpDocuments(...this.#documentsOf(position, id))
    }
  }

  /** Restores the only node of its groups, which then go on without the blocks after the backup. */
  abandonLaterBlocks(position: number): Promise<void> {
    const self = toHex(this.nodeKeys[position]!.publicKey)
    return this.without(position, async () => {
      await this.#restore(position)
      for (const id of this.#groupsOf(position)) {
        const group = this.#registryOf(position).read(id)
        await settleLaterBlocks({ ...group, suite: this.suite, self, isAbandoning: true })
      }
    })
  }

  async #restore(position: number): Promise<void> {
    const { encryption } = this.#partsOf(position)
    for (const id of this.#groupsOf(position)) {
      const series = seriesOf(backupsIn(this.#backupFolder(position), id))
      await restoreDocuments(...this.#documentsOf(position, id))
      await restoreGroup({
        ...this.#registryOf(position).read(id),
        series,
        encryption,
        suite: this.suite,
      })
    }
  }

  async #start(position: number): Promise<void> {
    const { time, port, report } = this.#init
    const keys = this.nodeKeys[position] ?? this.standby!.keys
    const self = { nodeId: toHex(keys.publicKey), agency: 'agency', nodeName: `node${position}` }
    const hasThreads = position === 0 && ['lanes', 'own thread'].includes(this.#init.features.first)
    let served: JsonRpc | undefined
    const node = createNode({
      ...this.#partsOf(position),
      config: this.#config(),
      registry: this.#registryOf(position),
      suite: this.suite,
      keys,
      ...(position === 0 && this.#init.features.first === 'lanes' && { cores: 8 }),
      contracts: hasThreads ? contracts : withoutThreads,
      transport: memoryTransport({ hub: this.#hub, endpoint: `n${position}:30300`, self }),
      savePeers: async () => undefined,
      servers: (services) => {
        served = services.rpc
        return position === 0 ? serversOn(port, services) : []
      },
      clock: time,
      timers: time,
      random: systemRandom,
      logger: silentLogger,
      metrics: noMetrics,
      onFailure: (error) => report('error', 'a node has failed', error.stack),
    })
    await node.start()
    this.#running.set(position, { node, rpc: served! })
  }

  async #stop(position: number): Promise<void> {
    const running = this.#running.get(position)
    this.#running.delete(position)
    await running?.node.stop()
  }

  #partsOf(position: number): ReplaceableParts {
    if (position === 0 && this.#init.features.first === 'encrypted') {
      return { encryption: createDataEncryption(this.suite, this.keysOf('data').secretKey) }
    }
    if (position !== CHEATER) return {}
    return {
      engine: (host, settings) => {
        const type = settings.genesis.consensusType
        // Raft trusts every sealer.
        const id = host.groupId === 1 ? 1 : 2
        const isHonest = type === 'raft' || !bearsFaults(this.#init.features, id)
        const own = isHonest ? host : this.leaders[id].hostOf(host)
        return Object.assign(BUILT_IN_ENGINES[type].create(own, settings), { type })
      },
    }
  }

  #groupsOf(position: number): readonly GroupId[] {
    if (position === STANDBY) return [this.standby!.group]
    return GROUP_IDS.filter((id) => position < nodesOf(this.#init.features, id))
  }

  #config(): ReturnType<typeof parseNodeConfig> {
    return parseNodeConfig(configText(this.#init.features, this.nodeKeys.length), 'config.ini')
  }

  #registryOf(position: number): FileGroupRegistry {
    const folders = { config: this.#folder(position, 'conf'), data: this.#folder(position, 'data') }
    return new FileGroupRegistry(folders, this.#config().rules)
  }

  #backupFolder(position: number): string {
    const folder = this.#folder(position, 'backups')
    mkdirSync(folder, { recursive: true })
    return folder
  }

  #folder(position: number, name: string): string {
    return join(this.#init.folder, `node${position}`, name)
  }
}

/** JSON-RPC and WebSocket. Sockets live in real time. */
function serversOn(port: number, services: ServerServices): readonly Startable[] {
  const http = new HttpServer({ host: '127.0.0.1', port }, services)
  const listeners = [new WebSocketListener({ http }, services)]
  const system = { clock: realTime, timers: realTime, random: systemRandom }
  return [new ChannelServer({ listeners }, { ...services, ...system }), http]
}
