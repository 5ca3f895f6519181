/**
 * How a running group switches an extension on (protocol/extensions).
 * @module
 */
import { utf8 } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { CLOSED_GROUP_KEY, decodeClosedGroup } from './closed-group.ts'
import {
  DIRECT_CALLS_KEY,
  ETHEREUM_CHAIN_ID_KEY,
  ETHEREUM_CHAIN_ID_MAX,
} from './ethereum/extension.ts'
import type { VersionRules } from './version.ts'

/** The extensions for private business. Each is switched on by the value 1. */
export type PrivateExtension = 'hidden_settlement' | 'documents'

/** In the order in which block 0 names them. */
export const PRIVATE_EXTENSIONS: readonly PrivateExtension[] = ['hidden_settlement', 'documents']

/** The extension on which each of them builds. */
export const BASE_EXTENSION = {
  hidden_settlement: 'hidden_transfers',
  documents: 'closed_group',
} as const

/** Those among the names, in the order of block 0. */
export function privateExtensionsIn(names: readonly unknown[] = []): readonly PrivateExtension[] {
  return PRIVATE_EXTENSIONS.filter((name) => names.includes(name))
}

/** What a group can have beyond 2.x. */
export type ExtensionName =
  | 'ethereum'
  | 'hidden_transfers'
  | 'closed_group'
  | 'direct_calls'
  | PrivateExtension

/** The key in `_sys_config_` that each extension has once it is switched on. */
export const EXTENSION_KEYS: Readonly<Record<ExtensionName, string>> = {
  ethereum: ETHEREUM_CHAIN_ID_KEY,
  hidden_transfers: 'hidden_transfers',
  closed_group: CLOSED_GROUP_KEY,
  direct_calls: DIRECT_CALLS_KEY,
  hidden_settlement: 'hidden_settlement',
  documents: 'documents',
}

/** The function at `GROUP_MEMBERS_ADDRESS` that takes an encoded proposal and its signatures, in any order. */
export const ENABLE_EXTENSION = 'enable(string,bytes)'

/** What all nodes and the committee sign. */
export interface ExtensionProposal {
  readonly name: ExtensionName
  /** The value of its key: the chain id, the version 2 of hidden assets, the encoded members, or 1. */
  readonly value: string
  /** The transaction must be in a block of this range. The extension applies from the following block on. */
  readonly firstBlock: number
  readonly lastBlock: number
  /** For `ethereum`: whether `direct_calls` starts with it. @default false */
  readonly hasDirectCalls?: boolean
}

/** The facts about a group that decide which extensions it can get. */
export interface ExtensionTerms {
  readonly suite: Pick<CryptoSuite, 'name'>
  readonly rules: VersionRules
  readonly isFreeStorage: boolean
  /** A value of the system configuration. */
  readonly config: (key: string) => string | undefined
}

const WITH_DIRECT_CALLS = ', with direct_calls'
const PROPOSAL =
  /^(\w+)=(\S+) in a block from (0|[1-9]\d{0,14}) to ([1-9]\d{0,14})(, with direct_calls)?$/

const IS_VALUE: Readonly<Record<ExtensionName, (value: string) => boolean>> = {
  ethereum: (value) => /^[1-9]\d*$/.test(value) && Number(value) <= ETHEREUM_CHAIN_ID_MAX,
  hidden_transfers: (value) => value === '2',
  closed_group: (value) => decodeClosedGroup(value) !== undefined,
  direct_calls: (value) => value === '1',
  hidden_settlement: (value) => value === '1',
  documents: (value) => value === '1',
}

/** Whether a text names an extension. */
export function isExtensionName(name: string): name is ExtensionName {
  return Object.hasOwn(EXTENSION_KEYS, name)
}

/** As one line that people can read, such as `ethereum=7001 in a block from 0 to 5000`. */
export function encodeExtensionProposal(proposal: ExtensionProposal): string {
  const { name, value, firstBlock, lastBlock } = proposal
  const more = proposal.hasDirectCalls === true ? WITH_DIRECT_CALLS : ''
  return `${name}=${value} in a block from ${firstBlock} to ${lastBlock}${more}`
}

/** `undefined` for another text. */
export function decodeExtensionProposal(text: string): ExtensionProposal | undefined {
  const [, name = '', value = '', first, last, more] = PROPOSAL.exec(text) ?? []
  if (!isExtensionName(name) || !IS_VALUE[name](value)) return undefined
  const proposal = { name, value, firstBlock: Number(first), lastBlock: Number(last) }
  if (more === undefined) return proposal
  return name === 'ethereum' ? { ...proposal, hasDirectCalls: true } : undefined
}

/** The signed hash. `genesis` is the hash of the group's block 0, 64 digits. */
export function extensionDigest(
  genesis: string,
  proposal: ExtensionProposal,
  suite: CryptoSuite,
): Uint8Array {
  return suite.hash(utf8(`switch the group ${genesis} to ${encodeExtensionProposal(proposal)}`))
}

/** Whether the genesis or a vote has switched the extension on. */
export function hasExtension(name: ExtensionName, { rules, config }: ExtensionTerms): boolean {
  if (name === 'hidden_transfers' && rules.hasHiddenTransfers === true) return true
  return config(EXTENSION_KEYS[name]) !== undefined
}

/** Why no vote can switch the extension on; `undefined` when one can. */
export function obstacleToExtension(
  name: ExtensionName,
  terms: ExtensionTerms,
): string | undefined {
  const { suite, rules, isFreeStorage, config } = terms
  if (hasExtension(name, terms)) return 'it is on already'
  if (!rules.hasCommittee) return 'a vote needs supported_version 2.5.0 or later'
  // The leaders of rPBFT change the nodes by transactions of their own.
  if (name === 'closed_group' && config('notify_rotate') !== undefined) {
    return 'it needs pbft or raft'
  }
  if (name === 'direct_calls' && !hasExtension('ethereum', terms)) {
    return 'it needs the extension ethereum, whose vote includes it'
  }
  const [base] = privateExtensionsIn([name]).map((one) => BASE_EXTENSION[one])
  if (base !== undefined && !hasExtension(base, terms)) return `it needs the extension ${base}`
  if (name !== 'ethereum') return undefined
  if (suite.name !== 'standard') return 'it needs the standard suite, not the national one'
  if (!rules.receiptHasRemainGas) return 'it needs supported_version 2.9.0 or later'
  if (isFreeStorage) return 'the genesis has evm.enable_free_storage'
  return config('enable_charge_mgr') === 'on' ? 'set enable_charge_mgr to off first' : undefined
}
