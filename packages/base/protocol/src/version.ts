import { NativeNumber } from './addresses.ts'
import { UnsupportedVersionError } from './errors.ts'
import { CODE_BYTES_MAX } from './limits.ts'

/** Version of the C++ node whose behaviour this implementation reproduces on chains up to 2.9. */
export const BINARY_VERSION = '2.9.1'

/** Default of `build-chain`. */
export const SUPPORTED_VERSION_DEFAULT = '2.9.0'

/** Supported format versions: every release from the first to the last. */
export const SUPPORTED_VERSIONS = { first: '2.0.0', last: '2.11.1' } as const

/** The last patch of the minor releases from 2.9 on. */
const LAST_PATCHES: Readonly<Record<number, number>> = { 9: 1, 10: 3, 11: 1 }

/** Native contracts by the minor release that introduced them. */
const CONTRACTS_SINCE: readonly (readonly [minor: number, ...addresses: readonly number[]])[] = [
  [3, NativeNumber.contractLifeCycle, NativeNumber.kvTableFactory],
  [5, NativeNumber.chainGovernance],
  [6, NativeNumber.workingSealerManager],
  [8, NativeNumber.crypto],
  [9, NativeNumber.gasChargeManage],
]

/**
 * Rules for one value of `compatibility.supported_version`. All differences between format versions are defined here.
 * Other code reads a property and never compares versions.
 */
export interface VersionRules {
  /** As configured, such as `2.9.0`. */
  readonly supported: string
  /** From 2.10 on, the C++ node of the chain's own version is the reference instead of `BINARY_VERSION`. */
  readonly binaryVersion?: string

  // Configuration (protocol/cryptography §1, protocol/p2p §1)

  /** From 2.5 on, `chain.sm_crypto` selects the guomi suite. Before, the file `conf/gmnode.key` does. */
  readonly namesSuite: boolean
  /** From 2.9 on, `chain.rsa_crypto_channel` selects separate RSA certificates for the channel. */
  readonly hasRsaChannel: boolean

  // Genesis (protocol/blocks)

  /** Whether the genesis mark contains the sealers in ascending order. Before 2.9 it has the order of the file. */
  readonly sortsGenesisSealers: boolean
  /** From 2.4 on, the genesis mark contains the EVM flags, which allow low storage prices. */
  readonly hasEvmFlags: boolean
  /** Whether the genesis of the group switches hidden transfers on, which no C++ node has. */
  readonly hasHiddenTransfers?: boolean
  /** Whether the genesis selects version 2 of the rules of hidden assets from the first block on. */
  readonly hasHiddenAssetsV2?: boolean
  /** From 2.6 on, the consensus timeout is part of the genesis and a changeable system configuration. */
  readonly hasConsensusTimeout: boolean

  // Blocks and receipts (protocol/receipts)

  /** From 2.2 on, roots are those of Merkle trees and allow proofs. Before, they are hashes of complete lists. */
  readonly hasHashTrees: boolean
  /** From 2.9 on, a receipt contains the remaining account gas of its sender. */
  readonly receiptHasRemainGas: boolean
  /** Before 2.9, a receipt contains the accumulated gas of its block. */
  readonly sumsReceiptGas: boolean

  // State (protocol/state, protocol/tables, protocol/storage-engines)

  /** Prefixes `c_` and `u_` for tables of contracts and applications. Before 2.2: `_contract_data_…_` and `_user_…`. */
  readonly hasShortTableNames: boolean
  /** Row ids start above this number. */
  readonly firstRowId: number
  /**
   * From 2.2 on, changed rows of a table are hashed before new ones. Before, all rows are hashed in the order of their
   * ids.
   */
  readonly hashesChangedRowsFirst: boolean
  /** Up to 2.4.0, a standard chain hashes the writes of a block with SHA-256. Later versions use the suite's hash. */
  readonly hashesStateWithSha256: boolean
  /** Before 2.5, tables that a block only reads add 32 zero bytes each to the state root. */
  readonly countsReadTables: boolean
  /**
   * From 2.5 on, a selection checks rows with the changes of the block. Before, it checks their committed values and
   * therefore also finds removed rows.
   */
  readonly findsChangedRows: boolean
  /** From 2.3 on, a condition for unequal values compares text. Before, it compares numbers and never matches. */
  readonly comparesUnequalTexts: boolean
  /** Before 2.1, the end of a limited selection is a 32-bit number that overflows, so that nothing is found. */
  readonly capsLimits: boolean
  /** Before 2.5 contract code and its hash are stored as hexadecimal text. */
  readonly storesCodeAsHex: boolean
  /** Before 2.2, C++ nodes store and log blocks and nonces as hexadecimal text with `0x`. */
  readonly storesBlocksAsHex?: boolean

  // Execution (protocol/contract-creation, protocol/execution)

  /** Up to 2.5, contracts use the Constantinople revision of the EVM with its gas prices. */
  readonly evm: 'constantinople' | 'istanbul'
  /** Maximum length of contract code, bytes. */
  readonly codeBytesMax: number
  /** Before 2.5, a call with a value costs more when the account does not exist. */
  readonly chargesNewAccounts: boolean
  /** From 2.5 to 2.7, EXTCODEHASH finds no account. */
  readonly hidesCodeHashes: boolean
  /** From 2.3 on, the output of a refused call contains the reason. */
  readonly explainsRefusals: boolean
  /** Before 2.6, a storage write without permission reverts and uses all gas of its frame. */
  readonly burnsForbiddenWrites: boolean
  /** From 2.3 on, a contract has managers: its origin, and the managers of the contract that created it. */
  readonly hasManagers: boolean
  /** From 2.5 on, a committee governs the chain and may freeze accounts. */
  readonly hasCommittee: boolean
  /** Before 2.3 and from 2.10 on, `tx_execute.enable_parallel=false` can change results, because planning opens tables. */
  readonly mayExecuteWithoutPlan: boolean
  /** From 2.2 on, receipts of blocks without parallel planning contain the state root too. */
  readonly rootsReceiptsWithoutPlan: boolean

  // Contracts of Ethereum at 1 to 9 (protocol/execution §8, protocol/native-contracts §12)

  /** From 2.5 on, the contracts of Byzantium and Istanbul (5 to 9) exist, and all contracts cost gas. */
  readonly hasAllEthereumContracts: boolean
  /** A failed call uses all its gas from 2.6 on. In 2.5 it succeeds with an empty result. */
  readonly revertsFailedEthereumContracts: boolean
  /**
   * Cryptography of `ecrecover` and `sha256` on a guomi chain: Ethereum's from 2.5 on, in 2.4 with addresses of the
   * chain, before with the chain's own algorithms.
   */
  readonly ethereumCrypto: 'ethereum' | 'address of the chain' | 'of the chain'

  // Native contracts (protocol/native-contracts §1, §11)

  /** Addresses of native contracts that this version does not have yet. */
  readonly laterContracts: readonly number[]
  /** From 2.4 on, native contracts cost gas in addition to the call. */
  readonly chargesNativeContracts: boolean
  /** From 2.7 on, receipts contain the error messages of the storage. */
  readonly explainsStorageRefusals: boolean
  /** From 2.2 on, names of tables and fields have a restricted character set, and field names must be unique. */
  readonly checksTableNames: boolean
  /** Maximum length of a table name with its prefix, bytes, and the number in the error message. */
  readonly tableNameBytesMax: number
  readonly tableNameBytesTold: number
  /** From 2.2 on, CNS accepts only hexadecimal addresses. */
  readonly checksCnsAddresses: boolean
  /** From 2.7 on, a condition can contain an address. */
  readonly comparesAddresses: boolean
  /** From 2.3 on, tables check whether the origin may write the calling contract. */
  readonly asksCallingContract: boolean
  /** From 2.7 on, names and ABIs in CNS have limits, an update cannot change a key, and weights must be positive. */
  readonly checksArguments: boolean
  /** From 2.7 on, the last manager of a contract cannot be removed. The others can. */
  readonly revokesManagers: boolean
  /** From 2.7 on, votes for a threshold are removed when it is accepted. */
  readonly usesUpThresholdVotes: boolean
  /**
   * From 2.6 on, permissions of committee members cannot be changed separately, and only managers grant writes to their
   * contracts.
   */
  readonly protectsCommittee: boolean
  /** From 2.9 on, accounts can be charged for gas. */
  readonly hasAccountGas: boolean
  /** From 2.10 on, Consensus accepts only hexadecimal node ids. */
  readonly checksNodeIds?: boolean
  /** From 2.10 on, everybody may change permissions while the committee has fewer than two members. */
  readonly needsTwoMembers?: boolean
  /** From 2.11 on, most error codes of GasChargeManage have only 64 bits (protocol/system-contracts §10). */
  readonly truncatesGasCodes?: boolean

  // Consensus (protocol/rpbft)

  /**
   * Selection of the working sealers in rPBFT: from 2.6 on by random rotation transactions, before in turn by block
   * height.
   */
  readonly rotation: 'lottery' | 'turns'

  // Tables in MySQL (protocol/storage-engines §5)

  /** Up to 2.1, tables have a column `_hash_`. */
  readonly hasSqlHashColumn?: boolean
  /** From 2.5 on, values of accounts are bytes, before text. */
  readonly storesSqlAccountBytes?: boolean
  /** From 2.6 on, all values and blocks are bytes, before text. */
  readonly storesSqlBytes?: boolean

  // Network (protocol/synchronisation §2, protocol/pbft §2, protocol/versions §2)

  /** From 2.6 on, status messages of nodes contain their time. */
  readonly statusHasTime: boolean
  /** From 2.2 on, proposals contain transaction hashes and are distributed in trees by default. */
  readonly savesTraffic: boolean
}

/** Throws `PROTOCOL_UNSUPPORTED_VERSION` for an unsupported format version. */
export function versionRules(supported: string): VersionRules {
  const release = releaseOf(supported)
  if (release === undefined) throw new UnsupportedVersionError(supported, reasonAgainst(supported))
  const isFrom = (minor: number, patch = 0): boolean =>
    release.minor > minor || (release.minor === minor && release.patch >= patch)
  return {
    supported,
    ...(isFrom(10) && { binaryVersion: supported, checksNodeIds: true, needsTwoMembers: true }),
    ...(isFrom(11) && { truncatesGasCodes: true }),
    namesSuite: isFrom(5),
    hasRsaChannel: isFrom(9),
    sortsGenesisSealers: isFrom(9),
    hasEvmFlags: isFrom(4),
    hasConsensusTimeout: isFrom(6),
    hasHashTrees: isFrom(2),
    receiptHasRemainGas: isFrom(9),
    sumsReceiptGas: !isFrom(9),
    hasShortTableNames: isFrom(2),
    firstRowId: isFrom(2) ? 100_000 : 0,
    hashesChangedRowsFirst: isFrom(2),
    hashesStateWithSha256: !isFrom(4, 1),
    countsReadTables: !isFrom(5),
    findsChangedRows: isFrom(5),
    comparesUnequalTexts: isFrom(3),
    capsLimits: isFrom(1),
    storesCodeAsHex: !isFrom(5),
    storesBlocksAsHex: !isFrom(2),
    evm: isFrom(6) ? 'istanbul' : 'constantinople',
    codeBytesMax: isFrom(0, 1) ? CODE_BYTES_MAX : 0x6000,
    chargesNewAccounts: !isFrom(5),
    hidesCodeHashes: isFrom(5) && !isFrom(8),
    explainsRefusals: isFrom(3),
    burnsForbiddenWrites: !isFrom(6),
    hasManagers: isFrom(3),
    hasCommittee: isFrom(5),
    mayExecuteWithoutPlan: !isFrom(3) || isFrom(10),
    rootsReceiptsWithoutPlan: isFrom(2),
    hasAllEthereumContracts: isFrom(5),
    revertsFailedEthereumContracts: isFrom(6),
    ethereumCrypto: isFrom(5) ? 'ethereum' : isFrom(4) ? 'address of the chain' : 'of the chain',
    laterContracts: CONTRACTS_SINCE.flatMap(([minor, ...added]) => (isFrom(minor) ? [] : added)),
    chargesNativeContracts: isFrom(4),
    explainsStorageRefusals: isFrom(7),
    checksTableNames: isFrom(2),
    tableNameBytesMax: isFrom(2) ? 50 : 64,
    tableNameBytesTold: isFrom(9) ? 50 : 64,
    checksCnsAddresses: isFrom(2),
    comparesAddresses: isFrom(7),
    asksCallingContract: isFrom(3),
    checksArguments: isFrom(7),
    revokesManagers: isFrom(7),
    usesUpThresholdVotes: isFrom(7),
    protectsCommittee: isFrom(6),
    hasAccountGas: isFrom(9),
    rotation: isFrom(6) ? 'lottery' : 'turns',
    hasSqlHashColumn: !isFrom(2),
    storesSqlAccountBytes: isFrom(5),
    storesSqlBytes: isFrom(6),
    statusHasTime: isFrom(6),
    savesTraffic: isFrom(2),
  }
}

/** The rules of a group whose genesis switches hidden transfers on. */
export function withHiddenTransfers(rules: VersionRules = DEFAULT_RULES): VersionRules {
  return { ...rules, hasHiddenTransfers: true }
}

/** The rules of a new chain from `build-chain`. */
export const DEFAULT_RULES: VersionRules = versionRules(SUPPORTED_VERSION_DEFAULT)

interface Release {
  readonly minor: number
  readonly patch: number
}

/** `undefined` outside {@link SUPPORTED_VERSIONS}. */
function releaseOf(text: string): Release | undefined {
  const [, minor, patch] = /^2\.(\d|1[01])\.(\d{1,2})$/.exec(text) ?? []
  if (minor === undefined || patch === undefined) return undefined
  const release = { minor: Number(minor), patch: Number(patch) }
  return release.patch > (LAST_PATCHES[release.minor] ?? Infinity) ? undefined : release
}

function reasonAgainst(text: string): string {
  const { first, last } = SUPPORTED_VERSIONS
  const accepted = `chains of ${first} to ${last} are spoken here`
  if (text.startsWith('3.')) return `this is a chain of FISCO BCOS 3, another system; ${accepted}`
  if (/^2\.0\.0-rc[123]$/i.test(text))
    return `chains from before the first release are not; ${accepted}`
  if (/^2\.\d+\.\d+$/.test(text)) return `this release is newer; ${accepted}`
  return `this is no release of FISCO BCOS 2, such as ${SUPPORTED_VERSION_DEFAULT}; ${accepted}`
}
