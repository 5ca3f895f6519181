import {
  assert,
  createMetrics,
  Emitter,
  integerArgument,
  silentLogger as logger,
  startAll,
  stopAll,
  systemClock,
  systemRandom,
  systemTimers,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { createNodeSuites, type NodeSuites } from '@bcos-ts/crypto/node'
import {
  buildInfo,
  contractsOfParts,
  type DevNode,
  type DevNodeInit,
  type LoadedParts,
  loadParts,
  observation,
  openChain,
  serviceOfGroups,
} from '@bcos-ts/node/internal'
import {
  BINARY_VERSION,
  DEFAULT_RULES,
  GENESIS_DEFAULTS,
  type GenesisParameters,
  InvalidGenesisError,
  withHiddenTransfers,
} from '@bcos-ts/protocol/internal'
import {
  extensionListsOf,
  extensionsOf,
  extensionsOfNewGroup,
} from '@bcos-ts/protocol/internal/groups'
import { ChannelServer } from '@bcos-ts/rpc/channel'
import { HttpServer } from '@bcos-ts/rpc/http'
import { JsonRpc, type OwnEthereumMethod } from '@bcos-ts/rpc/internal'
import { WebSocketListener } from '@bcos-ts/rpc/websocket'
import { wellKnownKeys, withImpersonation } from './accounts.ts'
import { controlMethods } from './control-methods.ts'
import { groupOf } from './dev-group.ts'
import { Ledger } from './ledger.ts'
import { Miner } from './miner.ts'
import { VersionedStorage } from './versioned-storage.ts'
import { walletMethods } from './wallet-methods.ts'

/** The chain id for Ethereum's transactions, as with Hardhat and anvil. */
export const DEV_CHAIN_ID = 31_337

const HOST = '127.0.0.1'
const ACCOUNTS = 10
const BALANCE = 10_000n * 10n ** 18n
const NO_CLOSED_GROUP =
  "the chain for Ethereum's tools lets every account write, so it has no closed group and no documents; leave out --ethereum, or use build-chain"

/** Options of a development chain for Ethereum's tools. */
export interface DevChainInit extends Pick<
  DevNodeInit,
  'host' | 'port' | 'accountCount' | 'hasHiddenTransfers' | 'hasHiddenSettlement' | 'extensions'
> {
  /** @default 31337 */
  readonly chainId?: number
  /** Receives what contracts print with `console.log`, in transactions and calls. */
  readonly onLog?: (line: string) => void
  /** Path or URL of a module of parts. Its contracts, virtual machine and methods are used. */
  readonly parts?: string | URL | undefined
  /** Web pages of other hosts that may send requests, such as `https://remix.ethereum.org`. */
  readonly allowedOrigins?: readonly string[]
}

/** Starts the chain. Throws `RPC_LISTEN_FAILED` when the port is in use. */
export async function startDevChain(init: DevChainInit = {}): Promise<DevNode> {
  const { host = HOST, port = 0, chainId = DEV_CHAIN_ID, allowedOrigins = [] } = init
  const parts = init.parts === undefined ? undefined : await loadParts(init.parts)
  const { ledger, node, suite, rules, keys, sealer } = await open(
    init,
    await createNodeSuites(),
    parts,
  )
  const failures = new Emitter<Error>()
  const failure = new Promise<Error>((resolve) => void failures.on(resolve))
  const miner = new Miner(ledger, (error) => failures.emit(error))
  const impersonated = new Set<string>()
  const onReturn = (): void => rpc.rewind(1, ledger.chain.height())
  // Hardhat's helpers refuse a node unless this begins with "hardhat" or "anvil".
  const clientVersion = `anvil-compatible/${node.version.gitBranch.replace(' ', '/')}`
  const own = Object.entries<OwnEthereumMethod>({
    ...controlMethods({
      ledger,
      miner,
      impersonated,
      onReturn,
      clientVersion,
      chainId,
    }),
    ...walletMethods({ suite, keys, miner, impersonated }),
  }).map(([name, run]): [string, OwnEthereumMethod] => [
    name,
    (params, builtIn) => miner.exclusively(() => run(params, builtIn)),
  ])
  const metrics = createMetrics()
  const rpc: JsonRpc = new JsonRpc({ node, suite, rules, isManagementOff: true }, logger, {
    metrics,
    methods: parts?.rpcMethods,
    ethereum: {
      hasDebug: true,
      hasTxpool: true,
      clientVersion,
      nextTimestamp: () => 1000n * ledger.time.next,
      methods: Object.fromEntries(own),
    },
  })
  const http = new HttpServer(
    { host, port, allowedOrigins, ...observation(node, metrics) },
    { rpc, logger },
  )
  const channel = new ChannelServer(
    { listeners: [new WebSocketListener({ http, allowedOrigins }, { logger })] },
    { rpc, node, clock: systemClock, timers: systemTimers, random: systemRandom, logger },
  )
  const order = [{ start: () => {}, stop: () => miner.stop() }, channel, http]
  await startAll(order)
  return {
    url: `http://${host.includes(':') ? `[${host}]` : host}:${http.port}`,
    accounts: Array.from(keys, ([address, { secretKey }]) => ({ address, secretKey })),
    nodeKey: sealer.secretKey,
    failure,
    stop: () => stopAll(order),
  }
}

/** Writes block 0, and opens the ledger as the only group of a node. */
async function open(init: DevChainInit, suites: NodeSuites, parts: LoadedParts | undefined) {
  const suite = withImpersonation(suites.standard)
  const keys = wellKnownKeys(suite, integerArgument(init.accountCount ?? ACCOUNTS, 'accountCount'))
  const sealer = suite.keyPair(suite.hash(utf8('bcos-ts dev sealer')))
  const nodeId = toHex(sealer.publicKey)
  const extensions = extensionsOfNewGroup(['ethereum', 'safe_rules', ...extensionsOf(init)])
  if (extensions.has('closed_group')) throw new InvalidGenesisError('closed group', NO_CLOSED_GROUP)
  const rules = extensions.has('hidden_transfers')
    ? { ...withHiddenTransfers(), hasHiddenAssetsV2: true }
    : DEFAULT_RULES
  const genesis: GenesisParameters = {
    ...GENESIS_DEFAULTS,
    ...extensionListsOf(extensions),
    owner: [...wellKnownKeys(suite, 1).keys()].join(),
    groupId: 1,
    sealers: [nodeId],
    epochSealerCount: 1,
    timestamp: 1000n * BigInt(Math.floor(systemClock.nowMs() / 1000)),
    rules,
    ethereum: {
      chainId: init.chainId ?? DEV_CHAIN_ID,
      hasCreate2Deployer: true,
      balances: Array.from(keys.keys(), (one) => [one, BALANCE]),
      hasDirectCalls: extensions.has('direct_calls'),
    },
  }
  const storage = new VersionedStorage()
  const execution = { ...contractsOfParts(suites, parts), virtualMachine: parts?.virtualMachine }
  const { inspected } = await openChain({ ...execution, suite, storage, genesis })
  assert(inspected !== undefined, 'openChain returns the parts of its executor')
  const world = { ...inspected.world, ethereumParameters: { takesSendersWithCode: true } }
  const ledger = new Ledger({
    world,
    stateHash: inspected.stateHash,
    storage,
    sealer,
    onLog: init.onLog,
  })
  const version = { binary: BINARY_VERSION, supported: rules.supported, ...buildInfo() }
  const identity = { agency: '', nodeName: 'development chain', endpoint: '' }
  const about = { nodeId, version, identity, chainId: 1, engines: suite.engines }
  const node = serviceOfGroups(about, [groupOf(ledger, storage, nodeId)])
  return { ledger, node, suite, rules, keys, sealer }
}
