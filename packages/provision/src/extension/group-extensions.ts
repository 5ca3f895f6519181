import { assertNoFormerNode, hasDatabase, readData } from '@bcos-ts/chain-data'
import { isBcosError, recordOf } from '@bcos-ts/common'
import type { StoredGroup } from '@bcos-ts/node'
import { EXTENSION_KEYS, type ExtensionName, SystemTableName } from '@bcos-ts/protocol'
import { extensionNames, extensionsOf } from '@bcos-ts/protocol/internal/groups'
import type { Client } from '@bcos-ts/sdk'

/** What the genesis and the votes of a group have switched on, and its size. */
export interface GroupExtensions {
  readonly names: ReadonlySet<ExtensionName>
  readonly chainId: number | undefined
  readonly height: number
  readonly sealerCount: number
}

const NAMES = extensionNames()
const IN_TEMPLATE: readonly ExtensionName[] = [
  'direct_calls',
  'ownership',
  'consent',
  'asset_creators',
]

/**
 * Asks the node if the group runs there, and otherwise reads its data. `client` is one of the node, if that runs. Throws
 * the errors of data that cannot be read.
 */
export async function readExtensions(
  group: StoredGroup,
  client?: Client,
): Promise<GroupExtensions> {
  const { groupId, ethereum, sealers } = group.genesis
  const isRunning = (await client?.node.getGroupList())?.includes(groupId) === true
  const found = await (client && isRunning ? running(client.group(groupId)) : stored(group))
  const inFile = new Set(extensionsOf(group.genesis))
  // The file of an older group may have been written again from today's template, so only the state can tell.
  if (found !== undefined) for (const name of IN_TEMPLATE) inFile.delete(name)
  return {
    names: new Set(NAMES.filter((name) => inFile.has(name) || found?.names.has(name) === true)),
    chainId: found?.chainId ?? ethereum?.chainId,
    height: found?.height ?? 0,
    sealerCount: found?.sealerCount ?? sealers.length,
  }
}

async function running(client: Client): Promise<GroupExtensions | undefined> {
  try {
    const known = recordOf(await client.request('getExtensions'))
    return {
      names: new Set(NAMES.filter((name) => recordOf(known[name])['isOn'] === true)),
      chainId: await client.getEthereumChainId(),
      height: await client.getBlockNumber(),
      sealerCount: (await client.getSealerList()).length,
    }
  } catch (error) {
    // The node is no member of the group, or a C++ node.
    if (isBcosError(error, 'SDK_RPC_ERROR')) return undefined
    throw error
  }
}

/** The data of a C++ node have no extension, and opening their folder would write into it. */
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
    return { names, chainId: Number(valueOf('ethereum')) || undefined, height, sealerCount }
  } finally {
    await data.stop()
  }
}
