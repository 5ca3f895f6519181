import { isIP } from 'node:net'
import { bareHex, isHex, type RandomSource, systemRandom } from '@bcos-ts/common/internal'
import type { Authority, Certificate } from '@bcos-ts/crypto/certificate'
import { generateRsaKey, type RsaKey } from '@bcos-ts/crypto/internal/node'
import type { StorageType } from '@bcos-ts/node/internal'
import {
  type Address,
  type ConsensusType,
  type OptionalExtension,
  SUPPORTED_VERSION_DEFAULT,
  versionRules,
} from '@bcos-ts/protocol/internal'
import type { EthereumGenesis } from '@bcos-ts/protocol/internal/ethereum'
import { UsageError } from '@bcos-ts/shell/internal'
import { assertFitsEthereum } from './ethereum.ts'
import { assertFitsExtensions, withoutImpliedOwners } from './extensions.ts'
import type { HostShare, Ports } from './host-list.ts'

/** An existing chain CA. `root` is its issuer when it is an intermediate CA. */
export interface GivenAuthority {
  readonly authority: Authority
  readonly root?: Certificate
}

/** Properties of a new chain. Everything except hosts, command and time has the default of `build_chain.sh`. */
export interface ChainOptions {
  readonly hosts: readonly HostShare[]
  /** Program and first arguments with which generated scripts call bcos-ts, such as Node and its main file. */
  readonly command: readonly string[]
  /** Milliseconds since 1970: start of the certificates' validity and time of the genesis block. */
  readonly nowMs: number
  /** The ports of the first node on each host. @default { p2p: 30300, channel: 20200, rpc: 8545 } */
  readonly ports?: Ports
  /** The chain's format version, which cannot be changed later. @default '2.9.0' */
  readonly supportedVersion?: string
  /** The value of `chain.id` in `config.ini`. @default 1 */
  readonly chainId?: number
  /** The consensus algorithm of all groups. @default 'pbft' */
  readonly consensus?: ConsensusType
  /** Uses national cryptography (SM2, SM3 and SM4) instead of secp256k1, keccak256 and AES. */
  readonly isGuomi?: boolean
  /** SDKs connect with national TLS. Requires `isGuomi`. */
  readonly isGuomiChannel?: boolean
  /**
   * SDKs connect with RSA certificates instead of those on secp256k1.
   * @default true
   */
  readonly isRsaChannel?: boolean
  /** JSON-RPC listens on all addresses instead of the loopback address. */
  readonly isRpcOpen?: boolean
  readonly isIpv6?: boolean
  /**
   * Listen address for nodes and SDKs, and for JSON-RPC with `isRpcOpen`.
   * @default all addresses
   */
  readonly listenAddress?: string
  /**
   * Agencies sign node certificates instead of the chain CA.
   * @default true
   */
  readonly hasAgencies?: boolean
  /** Makes each node's folder self-contained, so that it can be moved on its own. */
  readonly isDeployment?: boolean
  /** The nodes run in containers: creates a Compose file for each host, and scripts that use it. */
  readonly hasContainers?: boolean
  /** Creates an archive for each host. */
  readonly hasArchives?: boolean
  /**
   * Validity of certificates in days.
   * @default 36_500
   */
  readonly days?: number
  readonly isDebugLog?: boolean
  readonly hasStatistics?: boolean
  /** Whether nodes flush their log after each line. @default true */
  readonly isLogFlushed?: boolean
  readonly isFreeStorage?: boolean
  /**
   * Whether some members will be C++ nodes. The chain then has the rules of 2.x, and no owner. Chains with a format before
   * 2.6 are always set up for that.
   */
  readonly hasCppMembers?: boolean
  /** The account that administers the open groups. @default a new one, whose key is `owner.pem` */
  readonly owner?: Address
  /** Switches the extension `ethereum` on. The chain id is that of group 1, and counts up with the group id. */
  readonly ethereum?: EthereumGenesis
  /** Additional extensions for every group. Their prerequisites are added automatically, except for `closed_group`. */
  readonly extensions?: readonly OptionalExtension[]
  /** Makes every group a closed group. Lists the account of each node's owner, in the order of `hosts`. */
  readonly closedGroupMembers?: readonly Address[]
  /** The storage engine of all groups. @default 'rocksdb' */
  readonly storage?: StorageType
  /** Copies the SDK's files into each node folder. */
  readonly copiesSdk?: boolean
  readonly chainCa?: GivenAuthority
  readonly guomiChainCa?: GivenAuthority
  /** The source of randomness for keys and serial numbers. @default systemRandom */
  readonly random?: RandomSource
  /** Generates the RSA keys for connections of SDKs. @default generateRsaKey */
  readonly newRsaKey?: () => Promise<RsaKey>
}

/** {@link ChainOptions} with the defaults filled in. */
export type ChainSettings = Required<Omit<ChainOptions, Optional>> & Pick<ChainOptions, Optional>

type Optional =
  | 'chainCa'
  | 'guomiChainCa'
  | 'listenAddress'
  | 'ethereum'
  | 'extensions'
  | 'closedGroupMembers'
  | 'owner'

const DEFAULTS = {
  ports: { p2p: 30_300, channel: 20_200, rpc: 8545 },
  supportedVersion: SUPPORTED_VERSION_DEFAULT,
  chainId: 1,
  consensus: 'pbft',
  isGuomi: false,
  isGuomiChannel: false,
  isRsaChannel: true,
  isRpcOpen: false,
  isIpv6: false,
  hasCppMembers: false,
  hasAgencies: true,
  isDeployment: false,
  hasContainers: false,
  hasArchives: false,
  days: 36_500,
  isDebugLog: false,
  hasStatistics: false,
  isLogFlushed: true,
  isFreeStorage: false,
  storage: 'rocksdb',
  copiesSdk: false,
  random: systemRandom,
  newRsaKey: generateRsaKey,
} as const satisfies Partial<ChainOptions>

/** Adds defaults and validates combinations. Throws `CLI_USAGE` or `PROTOCOL_UNSUPPORTED_VERSION`. */
export function chainSettings(options: ChainOptions): ChainSettings {
  const version = (options.supportedVersion ?? DEFAULTS.supportedVersion).replace(/^v/i, '')
  const given = { ...DEFAULTS, ...options, supportedVersion: version }
  const { hasRsaChannel, statusHasTime } = versionRules(given.supportedVersion)
  // Create no RSA certificates for older format versions, whose nodes do not use them.
  const settings = { ...given, isRsaChannel: given.isRsaChannel && hasRsaChannel }
  if (!settings.isGuomi && settings.isGuomiChannel) {
    throw new UsageError('-G', 'an SM channel needs an SM chain: give -g too')
  }
  if (!settings.isGuomi && settings.guomiChainCa !== undefined) {
    throw new UsageError('-K', 'an SM authority needs an SM chain: give -g too')
  }
  if (settings.ethereum !== undefined) assertFitsEthereum(settings)
  const chosen = withoutImpliedOwners(settings)
  assertFitsExtensions(chosen)
  // Before 2.6, an observer cannot tell which peers have proofs.
  const hasCppMembers = settings.hasCppMembers || !statusHasTime
  if (settings.owner !== undefined) assertFitsOwner(settings.owner, { ...settings, hasCppMembers })
  const v6 = settings.hosts.find(({ host }) => host.includes(':'))
  if (v6 !== undefined && !settings.isIpv6) {
    throw new UsageError(v6.host, 'nodes listen on IPv6 addresses only with -6')
  }
  if (settings.listenAddress !== undefined && isIP(settings.listenAddress) === 0) {
    throw new UsageError(
      '--listen-ip',
      `"${settings.listenAddress}" is not an IP address, such as 127.0.0.1`,
    )
  }
  return { ...chosen, hasCppMembers }
}

function assertFitsOwner(
  owner: string,
  { hasCppMembers, closedGroupMembers }: ChainSettings,
): void {
  if (!isHex(bareHex(owner), 20))
    throw new UsageError('--owner', `"${owner}" is not an account of 40 hexadecimal digits`)
  if (closedGroupMembers !== undefined)
    throw new UsageError('--owner', 'a closed group has none, because its sealers vote')
  if (hasCppMembers)
    throw new UsageError('--owner', 'a chain for C++ nodes, as each before 2.6, cannot name one')
}
