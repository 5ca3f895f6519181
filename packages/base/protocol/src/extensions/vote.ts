/**
 * How a running group switches an extension on (protocol/extensions).
 * @module
 */
import { utf8 } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { extensionListsOf, extensionsOf } from './fields.ts'
import { decodePeriod, encodePeriod, type Period } from './period.ts'
import {
  type ExtensionName,
  extensionNames,
  EXTENSIONS,
  extensionsIncludedIn,
  type ExtensionTerms,
  isExtensionName,
} from './table.ts'

/** The key in `_sys_config_` that each extension has once it is switched on. */
export const EXTENSION_KEYS: Readonly<Record<ExtensionName, string>> = /* @__PURE__ */ keysOfTable()

function keysOfTable(): Record<ExtensionName, string> {
  const entries = extensionNames().map((name) => [name, EXTENSIONS[name].key])
  // There is an entry for every name.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return Object.fromEntries(entries) as Record<ExtensionName, string>
}

/** The function at `GROUP_MEMBERS_ADDRESS` that takes an encoded proposal and its signatures, in any order. */
export const ENABLE_EXTENSION = 'enable(string,bytes)'

/** What all nodes and the committee sign. The extension applies from the block after their transaction. */
export interface ExtensionProposal extends Period {
  readonly name: ExtensionName
  /** The value of its key: the chain id, the version 2 of hidden assets, the encoded members, or 1. */
  readonly value: string
  /** For `ethereum`: whether `direct_calls` starts with it. @default false */
  readonly hasDirectCalls?: boolean
  /** Further extensions that start with it. They must be among those that every new group with `name` has. */
  readonly extensions?: readonly ExtensionName[]
}

const WITH = ', with '
const PROPOSAL = /^(\w+)=(\S+) ([^,]+)(, with .+)?$/

/** The fields of a proposal for the extensions that start together with its own. */
export function proposalFieldsOf(
  included: readonly ExtensionName[],
): Pick<ExtensionProposal, 'hasDirectCalls' | 'extensions'> {
  const names = new Set(included)
  return { ...(names.has('direct_calls') && { hasDirectCalls: true }), ...extensionListsOf(names) }
}

/** The extensions that a release must know to read a proposal. Periods with a time came with `safe_rules_2`. */
export function extensionsToKnow(
  proposal: Pick<ExtensionProposal, 'name' | 'untilMs' | 'hasDirectCalls' | 'extensions'>,
): readonly ExtensionName[] {
  const ofPeriod = proposal.untilMs === undefined ? [] : (['safe_rules_2'] as const)
  return [proposal.name, ...extensionsOf(proposal), ...ofPeriod]
}

/** As one line that people can read, such as `ethereum=7001 in a block from 0 to 5000`. */
export function encodeExtensionProposal(proposal: ExtensionProposal): string {
  const { name, value } = proposal
  const included = Array.from(extensionsOf(proposal), (one) => WITH + one).join('')
  return `${name}=${value} ${encodePeriod(proposal)}${included}`
}

/** `undefined` for another text. */
export function decodeExtensionProposal(text: string): ExtensionProposal | undefined {
  const [, name = '', value = '', when = '', rest = ''] = PROPOSAL.exec(text) ?? []
  const period = decodePeriod(when)
  if (period === undefined || !isExtensionName(name) || !isValueOf(name, value)) return undefined
  const named = rest.split(WITH)
  const proposal = {
    name,
    value,
    ...period,
    ...proposalFieldsOf(extensionsIncludedIn(name).filter((one) => named.includes(one))),
  }
  // A proposal has one text. This refuses names that are unknown, repeated or in another order.
  return encodeExtensionProposal(proposal) === text ? proposal : undefined
}

function isValueOf(name: ExtensionName, text: string): boolean {
  const { value } = EXTENSIONS[name]
  return typeof value === 'string' ? text === value : value(text)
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
export function hasExtension(
  name: ExtensionName,
  { rules, config }: Pick<ExtensionTerms, 'rules' | 'config'> & Partial<ExtensionTerms>,
): boolean {
  // A genesis with hidden transfers changes the rules, and writes no key.
  if (name === 'hidden_transfers' && rules.hasHiddenTransfers === true) return true
  return config(EXTENSIONS[name].key) !== undefined
}

/** Why no vote can switch the extension on; `undefined` when one can. */
export function obstacleToExtension(
  name: ExtensionName,
  terms: ExtensionTerms,
): string | undefined {
  const { needs, includedIn, obstacle } = EXTENSIONS[name]
  if (hasExtension(name, terms)) return 'it is on already'
  if (!terms.rules.hasCommittee) return 'a vote needs supported_version 2.5.0 or later'
  if (needs !== undefined && !hasExtension(needs, terms)) {
    return `it needs the extension ${needs}${includedIn === undefined ? '' : ', whose vote includes it'}`
  }
  return obstacle?.(terms)
}
