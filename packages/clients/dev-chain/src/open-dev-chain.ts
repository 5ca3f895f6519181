/**
 * Writes block 0 of a development chain, and opens its ledger as the only group of a node.
 * @module
 */
import {
  assert,
  integerArgument,
  InvalidArgumentError,
  systemClock,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import {
  buildInfo,
  contractsOfParts,
  type DevNodeInit,
  type LoadedParts,
  openChain,
  serviceOfGroups,
} from '@bcos-ts/node/internal/dev'
import {
  type Address,
  BINARY_VERSION,
  type CryptoSuite,
  DEFAULT_RULES,
  GENESIS_DEFAULTS,
  type GenesisParameters,
  InvalidGenesisError,
  type KeyPair,
  type VersionRules,
  withHiddenTransfers,
} from '@bcos-ts/protocol/internal'
import {
  extensionListsOf,
  extensionsOf,
  extensionsOfNewGroup,
} from '@bcos-ts/protocol/internal/groups'
import type { NodeService } from '@bcos-ts/protocol/ports'
import { devNodeKeys, wellKnownKeys, withImpersonation } from './accounts.ts'
import { groupOf } from './dev-group.ts'
import { Ledger } from './ledger.ts'
import { VersionedStorage } from './versioned-storage.ts'

/** The chain id for Ethereum's transactions, as with Hardhat and anvil. */
export const DEV_CHAIN_ID = 31_337

const ACCOUNTS = 10
const BALANCE = 10_000n * 10n ** 18n
const NO_CLOSED_GROUP =
  'a chain with snapshots lets every account write, so it has no closed group and no documents; leave out --ethereum and --snapshots, or use build-chain'

/** Options of a development chain. */
export interface DevChainInit extends Pick<
  DevNodeInit,
  | 'host'
  | 'port'
  | 'accountCount'
  | 'isGuomi'
  | 'hasCppMembers'
  | 'hasHiddenTransfers'
  | 'hasHiddenSettlement'
  | 'extensions'
  | 'contracts'
> {
  /**
   * Whether the group has the extension `ethereum`. Without it, this is a chain of 2.x with the accounts of `startDevNode`.
   * @default true, unless `isGuomi` or `hasCppMembers` is set
   */
  readonly hasEthereum?: boolean
  /** For Ethereum's transactions. @default 31337 */
  readonly chainId?: number
  /** Receives what contracts print with `console.log`, in transactions and calls. */
  readonly onLog?: (line: string) => void
  /** Path or URL of a module of parts. Its contracts, virtual machine and methods are used. */
  readonly parts?: string | URL | undefined
  /** Web pages of other hosts that may send requests, such as `https://remix.ethereum.org`. */
  readonly allowedOrigins?: readonly string[]
}

export interface OpenedChain {
  readonly ledger: Ledger
  readonly node: NodeService
  readonly suite: CryptoSuite
  readonly rules: VersionRules
  readonly keys: ReadonlyMap<Address, KeyPair>
  readonly sealer: KeyPair
}

export async function openDevChain(
  init: DevChainInit,
  parts: LoadedParts | undefined,
): Promise<OpenedChain> {
  const hasEthereum = wantsEthereum(init)
  const suites = await createNodeSuites()
  const plain = init.isGuomi === true ? suites.guomi : suites.standard
  const suite = hasEthereum ? withImpersonation(plain) : plain
  const keysOf = hasEthereum ? wellKnownKeys : devNodeKeys
  const keys = keysOf(suite, integerArgument(init.accountCount ?? ACCOUNTS, 'accountCount'))
  const sealer = suite.keyPair(suite.hash(utf8('bcos-ts dev sealer')))
  const nodeId = toHex(sealer.publicKey)
  const owner = [...keysOf(suite, 1).keys()].join()
  const genesis = genesisOf(init, { nodeId, owner, funded: hasEthereum ? keys : undefined })
  const { rules } = genesis
  const storage = new VersionedStorage()
  if (init.contracts !== undefined && typeof init.contracts !== 'function') {
    const problem = 'must be a function; a list of contracts belongs into a module of parts'
    throw new InvalidArgumentError('contracts', problem)
  }
  const contracts = init.contracts?.(suites) ?? contractsOfParts(suites, parts)
  const execution = { ...contracts, virtualMachine: parts?.virtualMachine }
  const { inspected } = await openChain({ ...execution, suite, storage, genesis })
  assert(inspected !== undefined, 'openChain returns the parts of its executor')
  const ledger = new Ledger({
    world: { ...inspected.world, ethereumParameters: { takesSendersWithCode: true } },
    stateHash: inspected.stateHash,
    storage,
    sealer,
    hasEthereum,
    hasCppMembers: init.hasCppMembers === true,
    onLog: init.onLog,
  })
  // SDKs choose their suite by this text.
  const binary = init.isGuomi === true ? `${BINARY_VERSION} gm` : BINARY_VERSION
  const version = { binary, supported: rules.supported, ...buildInfo() }
  const identity = { agency: '', nodeName: 'development chain', endpoint: '' }
  const about = { nodeId, version, identity, chainId: 1, engines: suite.engines }
  const node = serviceOfGroups(about, [groupOf(ledger, storage, nodeId)])
  return { ledger, node, suite, rules, keys, sealer }
}

function wantsEthereum(init: DevChainInit): boolean {
  const excluding = (['isGuomi', 'hasCppMembers'] as const).find((name) => init[name] === true)
  const { hasEthereum = excluding === undefined } = init
  if (hasEthereum && excluding !== undefined)
    throw new InvalidArgumentError('hasEthereum', `cannot go with ${excluding}`)
  if (!hasEthereum && init.chainId !== undefined)
    throw new InvalidArgumentError('chainId', 'needs hasEthereum; a chain of 2.x has the id 1')
  return hasEthereum
}

interface Founders {
  readonly nodeId: string
  readonly owner: Address
  /** The accounts that get ether. Only a group with the extension `ethereum` has them. */
  readonly funded: OpenedChain['keys'] | undefined
}

function genesisOf(
  init: DevChainInit,
  { nodeId, owner, funded }: Founders,
): GenesisParameters & Pick<OpenedChain, 'rules'> {
  const extensions = extensionsOfNewGroup([
    ...(funded === undefined ? [] : (['ethereum'] as const)),
    ...(init.hasCppMembers === true ? [] : (['safe_rules'] as const)),
    ...extensionsOf(init),
  ])
  if (extensions.has('closed_group')) throw new InvalidGenesisError('closed group', NO_CLOSED_GROUP)
  return {
    ...GENESIS_DEFAULTS,
    ...extensionListsOf(extensions),
    ...(extensions.has('safe_rules') && { owner }),
    groupId: 1,
    sealers: [nodeId],
    epochSealerCount: 1,
    timestamp: 1000n * BigInt(Math.floor(systemClock.nowMs() / 1000)),
    rules: extensions.has('hidden_transfers')
      ? { ...withHiddenTransfers(), hasHiddenAssetsV2: true }
      : DEFAULT_RULES,
    ...(funded && {
      ethereum: {
        chainId: init.chainId ?? DEV_CHAIN_ID,
        hasCreate2Deployer: true,
        balances: Array.from(funded.keys(), (one) => [one, BALANCE]),
        hasDirectCalls: extensions.has('direct_calls'),
      },
    }),
  }
}
