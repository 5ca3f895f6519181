/**
 * The section `[extensions]` of a new genesis file, for `build-chain` and for the groups of an alliance.
 * @module
 */
import { bareHex, isHex } from '@bcos-ts/common/internal'
import {
  type ConsensusType,
  type ExtensionName,
  type GenesisParameters,
  type OptionalExtension,
  versionRules,
} from '@bcos-ts/protocol/internal'
import type { EthereumGenesis } from '@bcos-ts/protocol/internal/ethereum'
import {
  EXTENSIONS,
  extensionsOf,
  extensionsOfNewGroup,
  flagOfExtension,
  genesisKeysOf,
  type GroupTerms,
  keysOfTerms,
} from '@bcos-ts/protocol/internal/groups'
import { UsageError } from '@bcos-ts/shell/internal'
import { ethereumKeys, ethereumOfGroup } from './ethereum.ts'

const ADDRESS_BYTES = 20

/** The parameters of those extensions that need more than an on/off switch. */
interface ExtensionSettings {
  readonly closed: GenesisParameters['closed']
  readonly ethereum: EthereumGenesis | undefined
  readonly terms?: GroupTerms | undefined
}

/** The settings of `build-chain` that concern extensions. */
interface ChainChoices {
  readonly extensions?: readonly OptionalExtension[]
  readonly closedGroupMembers?: readonly string[]
  readonly ethereum?: EthereumGenesis
  readonly hosts: readonly { readonly count: number }[]
  readonly consensus: ConsensusType
  readonly supportedVersion: string
  readonly hasCppMembers: boolean
}

/** Returns the section `[extensions]`, to be appended to a genesis file. Empty for a group without extensions. */
export function extensionsSection(
  extensions: ReadonlySet<ExtensionName>,
  { closed, ethereum, terms }: ExtensionSettings,
): string {
  const keys = { ...genesisKeysOf(extensions), ...keysOfTerms(terms) }
  const lines = [
    closed === undefined ? '' : closedKeys(closed),
    ethereum === undefined ? '' : ethereumKeys(ethereum),
    ...Object.entries(keys).map(([key, value]) => `    ${key}=${value}\n`),
  ].join('')
  return lines === '' ? '' : `\n[extensions]\n${lines}`
}

function closedKeys({ approvals, members }: NonNullable<GenesisParameters['closed']>): string {
  return `    ; only registered accounts write, and the sealers decide by vote; C++ nodes cannot run this group
    closed_group=true
    approvals=${approvals}
    ; the account of the organisation behind each node.N
${members.map((member, index) => `    member.${index}=${member}`).join('\n')}
`
}

/** Returns the extension parameters for a group of an alliance. Such a group starts without Ethereum balances. */
export function settingsOfAllianceGroup(group: {
  readonly closed?: GenesisParameters['closed']
  readonly ethereumChainId?: number | undefined
  readonly terms?: GroupTerms | undefined
}): ExtensionSettings {
  const { closed, ethereumChainId: chainId, terms } = group
  return { closed, terms, ethereum: chainId === undefined ? undefined : { chainId, balances: [] } }
}

/**
 * Returns the section `[extensions]` for one group of `build-chain`. For a closed group, `owners` lists the account of
 * each sealer's organisation.
 */
export function sectionOfChain(
  settings: ChainChoices,
  groupId: number,
  owners: readonly string[] | undefined,
): string {
  return extensionsSection(extensionsOfNewGroup(extensionsOf(settings)), {
    closed: owners && { approvals: 'majority', members: owners.map(accountOf) },
    ethereum: settings.ethereum && ethereumOfGroup(settings.ethereum, groupId),
  })
}

const accountOf = (text: string): string => bareHex(text.trim())

/** Leaves out `table_owners` where `safe_rules` gives the tables owners, because that extension would need a closed group. */
export function withoutImpliedOwners<T extends ChainChoices>(settings: T): T {
  const { extensions, closedGroupMembers, hasCppMembers, supportedVersion } = settings
  const isOpenAndSafe =
    closedGroupMembers === undefined &&
    !hasCppMembers &&
    versionRules(supportedVersion).statusHasTime
  if (extensions === undefined || !isOpenAndSafe) return settings
  return { ...settings, extensions: extensions.filter((name) => name !== 'table_owners') }
}

/** Throws `CLI_USAGE` when the nodes would refuse the extensions of this chain, or when a flag is missing. */
export function assertFitsExtensions(settings: ChainChoices): void {
  const { extensions = [], closedGroupMembers, ethereum } = settings
  const [first] = extensionsOf({ extensions, ethereum, closed: closedGroupMembers })
  if (first !== undefined && settings.hasCppMembers)
    throw new UsageError(flagOfExtension(first), 'C++ nodes cannot run it; leave out --cpp-members')
  for (const name of extensionsOfNewGroup(extensionsOf(settings))) {
    const { needs } = EXTENSIONS[name]
    if (needs === 'closed_group' && closedGroupMembers === undefined) {
      throw new UsageError(
        flagOfExtension(name),
        'it needs a closed group; add --closed-group with one account for each node, separated by commas',
      )
    }
    if (needs === 'ethereum' && ethereum === undefined)
      throw new UsageError(flagOfExtension(name), 'add --ethereum with a chain id')
  }
  const problem = closedGroupMembers && closingProblem(settings, closedGroupMembers)
  if (problem !== undefined) throw new UsageError('--closed-group', problem)
}

function closingProblem(settings: ChainChoices, members: readonly string[]): string | undefined {
  if (settings.consensus === 'rpbft') return 'it needs pbft or raft'
  if (!versionRules(settings.supportedVersion).hasCommittee) return 'it needs -v 2.5.0 or later'
  const invalid = members.find((text) => !isHex(accountOf(text), ADDRESS_BYTES))
  if (invalid !== undefined) return `"${invalid}" is not an account of 40 hexadecimal digits`
  const nodeCount = settings.hosts.reduce((sum, { count }) => sum + count, 0)
  if (members.length !== nodeCount)
    return `give one account for each node: ${nodeCount}, not ${members.length}`
  return new Set(members.map(accountOf)).size < nodeCount ? 'an account is named twice' : undefined
}
