/**
 * A chain of one node in this process, for application developers and their tests: it makes a block as soon as there is a
 * transaction, and leaves nothing on disk.
 *
 * @example
 * ```ts
 * import { startDevNode } from '@bcos-ts/node'
 *
 * const chain = await startDevNode()
 * console.log(chain.url, chain.accounts[0]?.address)
 * await chain.stop()
 * ```
 * @module
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  Emitter,
  type Startable,
  systemClock,
  systemRandom,
  systemTimers,
} from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import type { ExtensionName, OptionalExtension } from '@bcos-ts/protocol/internal'
import {
  extensionsOf,
  extensionsOfNewGroup,
  genesisKeysOf,
} from '@bcos-ts/protocol/internal/groups'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { ChannelServer } from '@bcos-ts/rpc/channel'
import { HttpServer } from '@bcos-ts/rpc/http'
import { WebSocketListener } from '@bcos-ts/rpc/websocket'
import type { ServerServices } from './create-node.ts'
import { type DevAccount, devAccountOf } from './dev-account.ts'
import { type MemoryNode, memoryNodes } from './memory-nodes.ts'
import { observation } from './observation.ts'
import { checkAtStart, loadParts } from './parts/load-parts.ts'
import type { StartOptions } from './start-node.ts'

const HOST = '127.0.0.1'
const ACCOUNTS = 10

/** Options of a development chain. */
export interface DevNodeInit extends Omit<StartOptions, 'ports' | 'cores'> {
  /** IP address on which the node listens. Whoever reaches it controls the chain. @default '127.0.0.1' */
  readonly host?: string
  /**
   * Port of JSON-RPC and WebSocket. 0 selects a free one.
   * @default 0
   */
  readonly port?: number
  /** @default 10 */
  readonly accountCount?: number
  /** The number of groups. They have the ids from 1 on. @default 1 */
  readonly groupCount?: number
  /**
   * Whether the chain uses SM2 and SM3 instead of secp256k1 and Keccak.
   * @default false
   */
  readonly isGuomi?: boolean
  /**
   * Whether the group has the native contracts for hidden transfers, which C++ nodes do not have.
   * @default false
   */
  readonly hasHiddenTransfers?: boolean
  /** Whether the group has hidden transfers with deposits of tokens, offers and replaceable viewing keys. @default false */
  readonly hasHiddenSettlement?: boolean
  /**
   * Extensions of the group. Those that they need are added. In a closed group, the first account is the only member, and
   * registers the others that may write.
   */
  readonly extensions?: readonly (OptionalExtension | 'closed_group')[]
  /**
   * Whether the group has the rules of 2.x, as a chain with C++ members has them. Otherwise it has `safe_rules`, and the first account is
   * its owner.
   * @default false
   */
  readonly hasCppMembers?: boolean
  /** `false` commits what `tx_execute.refuse_undone_writes` refuses, as C++ sealers do. @default true */
  readonly refusesUndoneWrites?: boolean
}

/** A running development chain. */
export interface DevNode extends Pick<Startable, 'stop'> {
  /** Address of JSON-RPC, such as `http://127.0.0.1:8545`. */
  readonly url: string
  readonly accounts: readonly DevAccount[]
  /** The private key of the sealer. It founds the committee of a group that has none. */
  readonly nodeKey?: Uint8Array | undefined
  /** Resolves with the reason when the node cannot continue. */
  readonly failure: Promise<Error>
}

/** Starts the chain. Throws `RPC_LISTEN_FAILED` when the port is in use. */
export async function startDevNode(init: DevNodeInit = {}): Promise<DevNode> {
  const {
    host,
    port = 0,
    accountCount = ACCOUNTS,
    groupCount = 1,
    isGuomi = false,
    refusesUndoneWrites = true,
    hasCppMembers: _isRead,
    contracts,
    parts: module,
    ...functions
  } = init
  const extensions = extensionsOfGroup(init)
  const parts = module === undefined ? undefined : await loadParts(module)
  await checkAtStart(parts, init)
  const suites = await createNodeSuites()
  const suite = isGuomi ? suites.guomi : suites.standard
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-dev-'))
  const failures = new Emitter<Error>()
  const failure = new Promise<Error>((resolve) => void failures.on(resolve))
  let http: HttpServer | undefined
  const [member] = memoryNodes({
    ...functions,
    parts,
    ...(contracts !== undefined && { contracts: () => contracts(suites) }),
    folder,
    size: 1,
    suites,
    suite,
    groups: Object.fromEntries(Array.from({ length: groupCount }, (_, at) => [at + 1, [0]])),
    alterGenesis: (text) => withExtensions(text, extensions, suite),
    alterSettings: (text) =>
      withKeys(withKeys(text, 'consensus', { min_block_generation_time: '0' }), 'tx_execute', {
        refuse_undone_writes: String(refusesUndoneWrites),
      }),
    servers: (services) => {
      http = new HttpServer(
        { host: host ?? HOST, port, ...observation(services.node, services.metrics) },
        services,
      )
      return [channelOver(http, services), http]
    },
    onFailure: (error) => failures.emit(error),
  })
  const node = member?.create()
  const stop = async (): Promise<void> => {
    await node?.stop()
    rmSync(folder, { recursive: true, force: true })
  }
  try {
    await node?.start()
  } catch (error) {
    await stop()
    throw error
  }
  return {
    url: `http://${inUrl(host)}:${http?.port ?? port}`,
    accounts: Array.from({ length: accountCount }, (_, index) => devAccountOf(suite, index)),
    nodeKey: secretKeyOf(member),
    failure,
    stop,
  }
}

function extensionsOfGroup(init: DevNodeInit): ReadonlySet<ExtensionName> {
  const chosen = extensionsOf(init)
  return extensionsOfNewGroup(init.hasCppMembers === true ? chosen : [...chosen, 'safe_rules'])
}

function withExtensions(
  genesis: string,
  extensions: ReadonlySet<ExtensionName>,
  suite: CryptoSuite,
): string {
  if (extensions.size === 0) return genesis
  const first = devAccountOf(suite, 0).address
  const isClosed = extensions.has('closed_group')
  const hasOwner = extensions.has('safe_rules') && !isClosed
  return withKeys(hasOwner ? withKeys(genesis, 'group', { owner: first }) : genesis, 'extensions', {
    ...(isClosed && { closed_group: 'true', 'member.0': first }),
    ...genesisKeysOf(extensions),
  })
}

const secretKeyOf = (node: MemoryNode | undefined) => node?.keys?.secretKey

const inUrl = (host = HOST): string => (host.includes(':') ? `[${host}]` : host)

/** Push messages over WebSocket: receipts, events and AMOP. */
function channelOver(http: HttpServer, { rpc, node, logger }: ServerServices): ChannelServer {
  return new ChannelServer(
    { listeners: [new WebSocketListener({ http }, { logger })] },
    { rpc, node, clock: systemClock, timers: systemTimers, random: systemRandom, logger },
  )
}
