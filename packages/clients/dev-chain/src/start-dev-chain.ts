import {
  createMetrics,
  Emitter,
  silentLogger as logger,
  startAll,
  stopAll,
  systemClock,
  systemRandom,
  systemTimers,
} from '@bcos-ts/common/internal'
import { type DevNode, loadParts, observation } from '@bcos-ts/node/internal/dev'
import { ChannelServer } from '@bcos-ts/rpc/channel'
import { HttpServer } from '@bcos-ts/rpc/http'
import { JsonRpc, type OwnEthereumMethod } from '@bcos-ts/rpc/internal'
import { WebSocketListener } from '@bcos-ts/rpc/websocket'
import { type ChainControls, chainControls, methodsOfControls } from './chain-controls.ts'
import { controlMethods } from './control-methods.ts'
import { Miner } from './miner.ts'
import { DEV_CHAIN_ID, type DevChainInit, openDevChain } from './open-dev-chain.ts'
import { Snapshots } from './snapshots.ts'
import { walletMethods } from './wallet-methods.ts'

const HOST = '127.0.0.1'

/** A running development chain, whose blocks and time a test controls. */
export interface DevChain extends DevNode, ChainControls {}

/** Starts the chain. Throws `RPC_LISTEN_FAILED` when the port is in use, and `COMMON_INVALID_ARGUMENT`. */
export async function startDevChain(init: DevChainInit = {}): Promise<DevChain> {
  const { host = HOST, port = 0, chainId = DEV_CHAIN_ID, allowedOrigins = [] } = init
  const parts = init.parts === undefined ? undefined : await loadParts(init.parts)
  const { ledger, node, suite, rules, keys, sealer } = await openDevChain(init, parts)
  const failures = new Emitter<Error>()
  const failure = new Promise<Error>((resolve) => void failures.on(resolve))
  const miner = new Miner(ledger, (error) => failures.emit(error))
  const impersonated = new Set<string>()
  const snapshots = new Snapshots(ledger, () => {
    for (const server of [rpc, channel]) server.rewind(1, ledger.chain.height())
  })
  const controls = chainControls({ ledger, miner, snapshots })
  // Hardhat's helpers refuse a node unless this begins with "hardhat" or "anvil".
  const clientVersion = `anvil-compatible/${node.version.gitBranch.replace(' ', '/')}`
  const own = Object.entries<OwnEthereumMethod>({
    ...controlMethods({
      ledger,
      miner,
      impersonated,
      snapshots,
      clientVersion,
      chainId,
    }),
    ...(ledger.hasEthereum && walletMethods({ suite, keys, miner, impersonated })),
  }).map(([name, run]): [string, OwnEthereumMethod] => [
    name,
    (params, builtIn) => miner.exclusively(() => run(params, builtIn)),
  ])
  const metrics = createMetrics()
  const rpc: JsonRpc = new JsonRpc({ node, suite, rules, isManagementOff: true }, logger, {
    metrics,
    methods: { ...parts?.rpcMethods, ...methodsOfControls(controls) },
    ethereum: {
      hasDebug: true,
      hasTxpool: true,
      clientVersion,
      nextTimestamp: () => ledger.time.tickMs * ledger.time.next,
      methods: Object.fromEntries(own),
    },
  })
  const http = new HttpServer(
    { host, port, allowedOrigins, ...observation(node, metrics) },
    { rpc, logger },
  )
  const channel: ChannelServer = new ChannelServer(
    { listeners: [new WebSocketListener({ http, allowedOrigins }, { logger })] },
    { rpc, node, clock: systemClock, timers: systemTimers, random: systemRandom, logger },
  )
  const order = [{ start: () => {}, stop: () => miner.stop() }, channel, http]
  await startAll(order)
  return {
    ...controls,
    url: `http://${host.includes(':') ? `[${host}]` : host}:${http.port}`,
    accounts: Array.from(keys, ([address, { secretKey }]) => ({
      address,
      address0x: `0x${address}`,
      secretKey,
    })),
    nodeKey: sealer.secretKey,
    failure,
    stop: () => stopAll(order),
  }
}
