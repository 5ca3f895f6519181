/**
 * The one table of what a group can have beyond 2.x (protocol/extensions). Flags, genesis files, votes, the statements of
 * an alliance, forms and the doctor derive from it. A new extension adds its name to a type, and a row to the table.
 *
 * Invariants, which `table.test.ts` checks:
 * - A row stands after the row that it needs.
 * - Rows are only appended, because their order is part of block 0 and of signed proposals.
 * - A new row has a higher `allianceRevision` than every row that was released before it.
 * @module
 */
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { CLOSED_GROUP_KEY, decodeClosedGroup } from '../closed-group.ts'
import {
  DIRECT_CALLS_KEY,
  ETHEREUM_CHAIN_ID_KEY,
  ETHEREUM_CHAIN_ID_MAX,
} from '../ethereum/extension.ts'
import type { VersionRules } from '../version.ts'

/** The extensions for private business. Each is switched on by the value 1. */
export type PrivateExtension = 'hidden_settlement' | 'documents'

/** The extensions that a flag without a value, or a checkbox, adds to a new group. */
export type OptionalExtension = 'hidden_transfers' | 'table_owners' | PrivateExtension

/** What a group can have beyond 2.x. */
export type ExtensionName =
  | 'ethereum'
  | 'closed_group'
  | 'direct_calls'
  | 'work_receipts'
  | 'ownership'
  | 'consent'
  | 'asset_creators'
  | 'own_mandates'
  | 'safe_rules'
  | 'safe_rules_2'
  | OptionalExtension

/** The facts about a group that decide which extensions it can get. */
export interface ExtensionTerms {
  readonly suite: Pick<CryptoSuite, 'name'>
  readonly rules: VersionRules
  readonly isFreeStorage: boolean
  /** A value of the system configuration. */
  readonly config: (key: string) => string | undefined
}

/** A row of the table. */
export interface Extension {
  /** The key in `_sys_config_` that the group has once the extension is on. */
  readonly key: string
  /** The value of that key. An extension with settings has a check of the value instead. */
  readonly value: string | ((text: string) => boolean)
  /** The extension on which this one builds. */
  readonly needs?: ExtensionName
  /** Every new group with one of these extensions gets this one too. The doctor asks older groups to vote for it. */
  readonly includedIn?: readonly ExtensionName[]
  /** The help of its flag, which is the name with hyphens. Exactly the optional extensions have one. */
  readonly flagHelp?: string
  /** Further keys that a new genesis file has in `[extensions]`, beside `NAME=true`. */
  readonly genesisKeys?: Readonly<Record<string, string>>
  /** The revision from which the agents of an alliance can start a group with it. */
  readonly allianceRevision: number
  /** Why a running group cannot switch it on, apart from `needs`. */
  readonly obstacle?: (terms: ExtensionTerms) => string | undefined
}

type Table = Record<ExtensionName, Extension> & Record<OptionalExtension, { flagHelp: string }>

/** The row of each extension. */
export const EXTENSIONS: Readonly<Table> = {
  ethereum: {
    key: ETHEREUM_CHAIN_ID_KEY,
    value: (text) => /^[1-9]\d*$/.test(text) && Number(text) <= ETHEREUM_CHAIN_ID_MAX,
    allianceRevision: 2,
    obstacle: ({ suite, rules, isFreeStorage, config }) => {
      if (suite.name !== 'standard') return 'it needs the standard suite, not the national one'
      if (!rules.receiptHasRemainGas) return 'it needs supported_version 2.9.0 or later'
      if (isFreeStorage) return 'the genesis has evm.enable_free_storage'
      return config('enable_charge_mgr') === 'on' ? 'set enable_charge_mgr to off first' : undefined
    },
  },
  hidden_transfers: {
    key: 'hidden_transfers',
    value: '2',
    flagHelp: 'assets with hidden balances and payments',
    genesisKeys: { hidden_assets_version: '2' },
    allianceRevision: 3,
  },
  closed_group: {
    key: CLOSED_GROUP_KEY,
    value: (text) => decodeClosedGroup(text) !== undefined,
    allianceRevision: 0,
    // The leaders of rPBFT change the nodes by transactions of their own.
    obstacle: ({ config }) =>
      config('notify_rotate') === undefined ? undefined : 'it needs pbft or raft',
  },
  direct_calls: {
    key: DIRECT_CALLS_KEY,
    value: '1',
    needs: 'ethereum',
    includedIn: ['ethereum'],
    allianceRevision: 2,
  },
  hidden_settlement: {
    key: 'hidden_settlement',
    value: '1',
    needs: 'hidden_transfers',
    flagHelp: 'also hidden deposits of tokens, and delivery against payment',
    allianceRevision: 4,
  },
  documents: {
    key: 'documents',
    value: '1',
    needs: 'closed_group',
    flagHelp: 'files that only named members can read',
    allianceRevision: 4,
  },
  work_receipts: {
    key: 'work_receipts',
    value: '1',
    needs: 'ethereum',
    includedIn: ['ethereum'],
    allianceRevision: 5,
  },
  ownership: {
    key: 'ownership',
    value: '1',
    includedIn: ['closed_group', 'hidden_transfers'],
    allianceRevision: 6,
  },
  table_owners: {
    key: 'table_owners',
    value: '1',
    needs: 'closed_group',
    flagHelp: 'only the account or contract that has created a table writes it',
    allianceRevision: 7,
  },
  consent: {
    key: 'consent',
    value: '1',
    needs: 'closed_group',
    includedIn: ['closed_group'],
    allianceRevision: 8,
  },
  asset_creators: {
    key: 'asset_creators',
    value: '1',
    needs: 'hidden_settlement',
    includedIn: ['hidden_settlement'],
    allianceRevision: 9,
  },
  own_mandates: {
    key: 'own_mandates',
    value: '1',
    needs: 'consent',
    includedIn: ['consent'],
    allianceRevision: 10,
  },
  safe_rules: {
    key: 'safe_rules',
    value: '1',
    includedIn: ['closed_group'],
    allianceRevision: 11,
  },
  safe_rules_2: {
    key: 'safe_rules_2',
    value: '1',
    needs: 'safe_rules',
    includedIn: ['closed_group', 'safe_rules'],
    allianceRevision: 12,
  },
}

/** Whether a text names an extension. */
export function isExtensionName(name: string): name is ExtensionName {
  return Object.hasOwn(EXTENSIONS, name)
}

/** All extensions, in the order of the table. */
export function extensionNames(): readonly ExtensionName[] {
  return Object.keys(EXTENSIONS).filter(isExtensionName)
}

/** The extensions that have a flag and a checkbox, in the order of the table. */
export function optionalExtensions(): readonly OptionalExtension[] {
  return extensionNames().filter(
    (name): name is OptionalExtension => EXTENSIONS[name].flagHelp !== undefined,
  )
}

/** The extensions that every new group with `base` has too. */
export function extensionsIncludedIn(base: ExtensionName): readonly ExtensionName[] {
  return extensionNames().filter((name) => EXTENSIONS[name].includedIn?.includes(base) === true)
}

/** What a new group has when these extensions are chosen: also those that they need, and those that they include. */
export function extensionsOfNewGroup(chosen: Iterable<ExtensionName>): ReadonlySet<ExtensionName> {
  const names = new Set(chosen)
  // The loop also visits the names that it adds.
  for (const name of names) {
    const { needs } = EXTENSIONS[name]
    if (needs !== undefined) names.add(needs)
    for (const included of extensionsIncludedIn(name)) names.add(included)
  }
  return new Set(extensionNames().filter((name) => names.has(name)))
}

/** What a group with these extensions lacks, compared with a new group without C++ members. */
export function missingExtensions(names: ReadonlySet<ExtensionName>): readonly ExtensionName[] {
  return [...extensionsOfNewGroup([...names, 'safe_rules'])].filter((name) => !names.has(name))
}

/** The flag of an extension, such as `--hidden-transfers`. */
export function flagOfExtension(name: ExtensionName): string {
  return `--${name.replaceAll('_', '-')}`
}
