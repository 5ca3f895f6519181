import { assertNoFormerNode, hasDatabase, readData } from '@bcos-ts/chain-data/internal'
import { isBcosError } from '@bcos-ts/common/internal'
import type { StoredGroup } from '@bcos-ts/node/internal'
import { EXTENSION_KEYS, type ExtensionName, SystemTableName } from '@bcos-ts/protocol/internal'
import { extensionNames, extensionsOf } from '@bcos-ts/protocol/internal/groups'
import { type Client, generateAccount, Permission } from '@bcos-ts/sdk'

/** The extensions that a group has, from its genesis or by vote, with its height and number of sealers. */
export interface GroupExtensions {
  readonly names: ReadonlySet<ExtensionName>
  readonly chainId: number | undefined
  readonly height: number
  /** The time of the last block, if the group runs. */
  readonly timeMs?: number
  readonly sealerCount: number
  /** Whether some account is in the committee, or before 2.5 on the access list that guards permissions. */
  readonly hasCommittee: boolean
}

const NAMES = extensionNames()
const IN_TEMPLATE: readonly ExtensionName[] = [
  'direct_calls',
  'ownership',
  'consent',
  'asset_creators',
  'own_mandates',
  'safe_rules',
  'safe_rules_2',
]

/**
 * Reads a group's extensions from the running node, or else from its stored data. Pass `client` if the node is running.
 * Throws if the data cannot be read.
 */
export async function readExtensions(
  group: StoredGroup,
  client?: Client,
): Promise<GroupExtensions> {
  const { groupId, ethereum, sealers } = group.genesis
  const isRunning = (await client?.node.getGroupList())?.includes(groupId) === true
  const found = await (client && isRunning ? running(client.group(groupId)) : stored(group))
  const inFile = new Set(extensionsOf(group.genesis))
  const chainId = ethereum?.chainId
  if (found === undefined) {
    return { names: inFile, chainId, height: 0, sealerCount: sealers.length, hasCommittee: false }
  }
  // For these extensions, trust only the chain's state. An older group's genesis file may have been rewritten from
  // today's template, which names them.
  for (const name of IN_TEMPLATE) inFile.delete(name)
  return {
    ...found,
    names: new Set(NAMES.filter((name) => inFile.has(name) || found.names.has(name))),
    chainId: found.chainId ?? chainId,
  }
}

async function running(client: Client): Promise<GroupExtensions | undefined> {
  try {
    const [known, height] = [await client.getExtensions(), await client.getBlockNumber()]
    const permission = new Permission({ client, account: generateAccount(await client.suite()) })
    return {
      names: new Set(NAMES.filter((name) => known[name]?.isOn === true)),
      chainId: await client.getEthereumChainId(),
      height,
      timeMs: Number((await client.getBlockHeaderByNumber(height)).timestamp),
      sealerCount: (await client.getSealerList()).length,
      hasCommittee: (await permission.list('permission')).length > 0,
    }
  } catch (error) {
    // The node is not in the group, or is a C++ node, which lacks `getExtensions`.
    if (isBcosError(error, 'SDK_RPC_ERROR')) return undefined
    throw error
  }
}

/**
 * Whether the group's data are still those of a C++ node. Such data have no extensions, and must not be opened, because
 * that would write to their folder.
 */
function awaitsImport({ dataFolder, storage }: StoredGroup): boolean {
  try {
    if (storage?.remote === undefined) assertNoFormerNode(dataFolder)
    return false
  } catch (error) {
    if (isBcosError(error)) return true
    throw error
  }
}

async function stored(group: StoredGroup): Promise<GroupExtensions | undefined> {
  if (!hasDatabase(group) || awaitsImport(group)) return undefined
  const data = await readData(group)
  try {
    const height = data.storage.committedBlock()
    if (height === undefined) return undefined
    const valueOf = (name: ExtensionName): string | undefined =>
      data.storage.select(SystemTableName.config, EXTENSION_KEYS[name])[0]?.fields.get('value')
    const names = new Set(NAMES.filter((name) => valueOf(name) !== undefined))
    const sealerCount = data.storage
      .select(SystemTableName.consensus, 'node')
      .filter(({ isRemoved, fields }) => !isRemoved && fields.get('type') !== 'observer').length
    const { tableAccess } = SystemTableName
    const hasCommittee = data.storage.select(tableAccess, tableAccess).some((row) => !row.isRemoved)
    const chainId = Number(valueOf('ethereum')) || undefined
    return { names, chainId, height, sealerCount, hasCommittee }
  } finally {
    await data.stop()
  }
}
