import { toHex, utf8 } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import type { BlockHeader } from './block.ts'
import { type ClosedGroup, decodeClosedGroup, encodeClosedGroup } from './closed-group.ts'
import { hashHeader } from './codec/block.ts'
import { InvalidGenesisError } from './errors.ts'
import { ETHEREUM_CHAIN_ID_MAX, type EthereumGenesis } from './ethereum/extension.ts'
import { accountsProblem, accountsText } from './ethereum/genesis-accounts.ts'
import { extensionsOf } from './extensions/fields.ts'
import { isPlainExtension, plainExtensionsOf } from './extensions/genesis.ts'
import {
  type ExtensionName,
  EXTENSIONS,
  isExtensionName,
  type PrivateExtension,
} from './extensions/table.ts'
import { DOCUMENT_DAYS_MAX, type GroupTerms, keysOfTerms, VIEWING_KEY } from './extensions/terms.ts'
import { GROUP_ID_MAX, TX_COUNT_LIMIT_DEFAULT, TX_GAS_LIMIT_DEFAULT } from './limits.ts'
import { type Address, type NodeId, sortNodeIds, ZERO_ADDRESS, ZERO_HASH } from './primitives.ts'
import { DEFAULT_RULES, type VersionRules } from './version.ts'

/** The engines that a genesis file can name. */
export type ConsensusType = 'pbft' | 'rpbft' | 'raft'

/** The form of the name of an own engine or storage. */
export const PART_NAME: RegExp = /^[a-z][a-z0-9-]{0,39}$/

/** Content of `group.N.genesis`: the immutable settings of a ledger (protocol/blocks). */
export interface GenesisParameters {
  readonly groupId: number
  /** In the order of the file, which matters for chains before 2.9. */
  readonly sealers: readonly NodeId[]
  readonly consensusType: ConsensusType
  /** Name of an own consensus engine, which no C++ node can run. `consensusType` still decides who the sealers are. */
  readonly engine?: string
  /** Milliseconds. */
  readonly timestamp: bigint
  readonly txCountLimit: number
  readonly txGasLimit: number
  /** Seconds. */
  readonly consensusTimeout: number
  /** rPBFT: number of working sealers, and number of blocks in an epoch. */
  readonly epochSealerCount: number
  readonly epochBlockCount: number
  readonly isFreeStorage: boolean
  /** Rules of the format version in `config.ini`. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
  /** Closes the group, which no C++ node can run then (protocol/closed-groups). */
  readonly closed?: {
    readonly approvals: ClosedGroup['approvals']
    /** The account of the owner of each sealer, in the order of `sealers`. */
    readonly members: readonly Address[]
  }
  /** Switches the extension `ethereum` on, which no C++ node can run (protocol/ethereum). */
  readonly ethereum?: EthereumGenesis
  /** Further extensions that are on from block 0 (protocol/extensions). */
  readonly privateExtensions?: readonly PrivateExtension[]
  /** The extensions from block 0 on that have no field of their own. */
  readonly extensions?: readonly ExtensionName[]
  /** Decisions of a closed group that hold from block 0 on. */
  readonly terms?: GroupTerms
  /** The account that administers the group while it has no committee. It needs `safe_rules`, and has no power in a closed group. */
  readonly owner?: Address
}

/** Defaults for optional values of a genesis file. */
export const GENESIS_DEFAULTS: Pick<
  GenesisParameters,
  | 'consensusType'
  | 'timestamp'
  | 'txCountLimit'
  | 'txGasLimit'
  | 'consensusTimeout'
  | 'epochBlockCount'
  | 'isFreeStorage'
> = {
  consensusType: 'pbft',
  timestamp: 2n ** 63n - 1n,
  txCountLimit: TX_COUNT_LIMIT_DEFAULT,
  txGasLimit: TX_GAS_LIMIT_DEFAULT,
  consensusTimeout: 3,
  epochBlockCount: 1000,
  isFreeStorage: false,
}

/** Bit 63 of the EVM flags: low storage prices (protocol/blocks §6). */
const FREE_STORAGE_FLAG = 2n ** 63n

/** The first members of a closed group, in their stored form. `undefined` for an open group. */
export function genesisMembers({ closed, sealers }: GenesisParameters): string | undefined {
  if (closed === undefined) return undefined
  const members = closed.members.map((member, index) => {
    return { member, role: 'sealer', nodeId: sealers[index] ?? '' } as const
  })
  return encodeClosedGroup({ approvals: closed.approvals, observerContract: ZERO_ADDRESS, members })
}

/** The text in `extraData` of block 0, which contains all settings that the members of a group must share. */
export function genesisMark(genesis: GenesisParameters, suite?: CryptoSuite): string {
  const { sealers, consensusType, isFreeStorage, rules = DEFAULT_RULES } = genesis
  const ids = rules.sortsGenesisSealers ? sortNodeIds(sealers) : sealers
  const flags = isFreeStorage ? FREE_STORAGE_FLAG : 0n
  const isRotating = consensusType === 'rpbft'
  return [
    genesis.groupId,
    ids.map((id) => `${id},`).join(''),
    consensusType,
    'storage',
    ...(rules.hasEvmFlags ? [flags] : []),
    genesis.txCountLimit,
    genesis.txGasLimit,
    ...(isRotating ? [genesis.epochSealerCount, genesis.epochBlockCount] : []),
    ...(rules.hasConsensusTimeout ? [genesis.consensusTimeout] : []),
    ...(rules.hasHiddenTransfers === true ? ['hidden_transfers'] : []),
    ...(rules.hasHiddenAssetsV2 === true ? ['hidden_assets_v2'] : []),
    ...(genesis.closed === undefined ? [] : ['closed_group', genesisMembers(genesis)]),
    ...plainExtensionsOf(genesis),
    ...Object.entries(keysOfTerms(genesis.terms)).flat(),
    ...(genesis.owner === undefined ? [] : ['owner', genesis.owner]),
    ...(genesis.engine === undefined ? [] : ['engine', genesis.engine]),
    ...(genesis.ethereum === undefined
      ? []
      : ['ethereum', ...ethereumMark(genesis.ethereum, suite)]),
  ].join('-')
}

/** Two settings of the genesis that no row has, from the text of {@link genesisMark}. */
export function settingsInMark(mark: string): {
  isFreeStorage: boolean
  hasHiddenTransfers: boolean
} {
  return {
    isFreeStorage: mark.includes(`-storage-${FREE_STORAGE_FLAG}-`),
    hasHiddenTransfers: mark.includes('-hidden_transfers'),
  }
}

function ethereumMark(
  ethereum: EthereumGenesis,
  suite: CryptoSuite | undefined,
): readonly (number | string)[] {
  const balances = ethereum.balances.map(([account, balance]) => `${account}:${balance},`).join('')
  const mark = [
    ethereum.chainId,
    balances,
    ...(ethereum.hasDirectCalls === true ? ['direct_calls'] : []),
    ...(ethereum.hasCreate2Deployer === true ? ['create2_deployer'] : []),
  ]
  const { accounts = [] } = ethereum
  if (accounts.length === 0) return mark
  if (suite === undefined)
    throw new InvalidGenesisError('ethereum', 'pass the suite, which hashes its accounts')
  return [...mark, 'accounts', toHex(suite.hash(utf8(accountsText(accounts))))]
}

/** Header of block 0 (protocol/blocks §5). A genesis with `ethereum.accounts` needs the suite. Throws {@link InvalidGenesisError}. */
export function genesisHeader(genesis: GenesisParameters, suite?: CryptoSuite): BlockHeader {
  checkGenesis(genesis)
  return {
    parentHash: ZERO_HASH,
    stateRoot: ZERO_HASH,
    transactionsRoot: ZERO_HASH,
    receiptsRoot: ZERO_HASH,
    dbHash: ZERO_HASH,
    logBloom: new Uint8Array(256),
    number: 0,
    gasLimit: 0n,
    gasUsed: 0n,
    timestamp: genesis.timestamp,
    extraData: [utf8(genesisMark(genesis, suite))],
    sealer: 0n,
    sealerList: [],
  }
}

/** The hash of block 0. Nodes with different ones are not in the same group. */
export function genesisHash(genesis: GenesisParameters, suite: CryptoSuite): Uint8Array {
  if (genesis.ethereum !== undefined && suite.name !== 'standard') {
    throw new InvalidGenesisError('ethereum', 'it needs the standard suite, not the national one')
  }
  return hashHeader(genesisHeader(genesis, suite), suite)
}

function checkGenesis(genesis: GenesisParameters): void {
  const { groupId, sealers, timestamp } = genesis
  if (!Number.isInteger(groupId) || groupId < 1 || groupId > GROUP_ID_MAX) {
    throw new InvalidGenesisError('group id', `${groupId} is not from 1 to ${GROUP_ID_MAX}`)
  }
  if (timestamp < 0n) throw new InvalidGenesisError('timestamp', `${timestamp} is negative`)
  if (sealers.length === 0) throw new InvalidGenesisError('sealers', 'there is no node.0')
  for (const id of sealers) {
    if (!/^[0-9a-f]{128}$/.test(id)) {
      throw new InvalidGenesisError(
        'sealers',
        `"${id}" is not a node id of 128 lower-case hex digits`,
      )
    }
  }
  if (new Set(sealers).size !== sealers.length) {
    throw new InvalidGenesisError('sealers', 'a node is named twice')
  }
  const problem = closingProblem(genesis)
  if (problem !== undefined) throw new InvalidGenesisError('closed group', problem)
  checkExtensions(genesis)
  checkTerms(genesis)
  checkOwner(genesis)
  const flaw = genesis.ethereum && ethereumProblem(genesis, genesis.ethereum)
  if (flaw !== undefined) throw new InvalidGenesisError('ethereum', flaw)
}

function checkExtensions(genesis: GenesisParameters): void {
  const { extensions: listed = [], ...ownFields } = genesis
  const hasOwnField = extensionsOf(ownFields)
  const extensions = extensionsOf(genesis)
  for (const name of listed) {
    if (hasOwnField.has(name) || (isExtensionName(name) && isPlainExtension(name))) continue
    throw new InvalidGenesisError('extensions', `"${name}" is unknown, or needs a field of its own`)
  }
  for (const name of extensions) {
    const { needs } = EXTENSIONS[name]
    if (needs !== undefined && !extensions.has(needs))
      throw new InvalidGenesisError(name, `it needs ${needs}=true`)
  }
}

function checkTerms(genesis: GenesisParameters): void {
  const { documentDays: days, auditor } = genesis.terms ?? {}
  const extensions = extensionsOf(genesis)
  const check = (key: string, isValid: boolean, needs: readonly ExtensionName[]): void => {
    if (!isValid) throw new InvalidGenesisError(key, 'its value is invalid')
    const missing = needs.find((name) => !extensions.has(name))
    if (missing !== undefined) throw new InvalidGenesisError(key, `it needs ${missing}=true`)
  }
  if (days !== undefined) {
    const isValid = Number.isInteger(days) && days >= 1 && days <= DOCUMENT_DAYS_MAX
    check('document_days', isValid, ['documents'])
  }
  if (auditor === undefined) return
  const needs = ['closed_group', 'hidden_transfers', 'ownership'] as const
  check('required_auditor', VIEWING_KEY.test(auditor), needs)
}

function checkOwner(genesis: GenesisParameters): void {
  const { owner, rules = DEFAULT_RULES } = genesis
  const hasSafeRules = extensionsOf(genesis).has('safe_rules')
  if (hasSafeRules && !rules.hasCommittee)
    throw new InvalidGenesisError('safe_rules', 'it needs supported_version 2.5.0 or later')
  if (owner === undefined) return
  if (!/^[0-9a-f]{40}$/.test(owner))
    throw new InvalidGenesisError('owner', `"${owner}" is not 40 lower-case hex digits`)
  if (!hasSafeRules) throw new InvalidGenesisError('owner', 'it needs safe_rules=true')
}

function ethereumProblem(
  { isFreeStorage, rules = DEFAULT_RULES }: GenesisParameters,
  { chainId, balances, accounts = [] }: EthereumGenesis,
): string | undefined {
  if (!rules.receiptHasRemainGas) return 'it needs supported_version 2.9.0 or later'
  if (isFreeStorage) return "it has Ethereum's prices: remove evm.enable_free_storage"
  if (!Number.isInteger(chainId) || chainId < 1 || chainId > ETHEREUM_CHAIN_ID_MAX) {
    return `the chain id ${chainId} is not from 1 to ${ETHEREUM_CHAIN_ID_MAX}`
  }
  if (new Map(balances).size !== balances.length) return 'an account has two balances'
  const supply = balances.reduce((sum, [, balance]) => sum + balance, 0n)
  return supply < 2n ** 256n
    ? accountsProblem(accounts, rules.codeBytesMax)
    : 'the sum of the balances has more than 256 bits'
}

function closingProblem(genesis: GenesisParameters): string | undefined {
  const { sealers, consensusType, rules = DEFAULT_RULES } = genesis
  const text = genesisMembers(genesis)
  if (text === undefined) return undefined
  if (consensusType === 'rpbft') return 'it needs pbft or raft'
  if (!rules.hasCommittee) return 'it needs supported_version 2.5.0 or later'
  const isComplete = decodeClosedGroup(text)?.members.length === sealers.length
  return isComplete ? undefined : 'every node.N needs a member.N with another account'
}
