import { silentLogger } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { chainContracts } from '../chain-crypto.ts'
import { readNodeFolder } from '../groups/node-folder.ts'
import { QueryGroup } from './query-group.ts'

/** Reads a group with the built-in parts, beside its node. `undefined` unless it is in a database server. */
export async function openQueryGroup(
  configFile: string,
  groupId: number,
): Promise<QueryGroup | undefined> {
  const { config, registry } = readNodeFolder(configFile)
  if (!registry.has(groupId).genesis) return undefined
  const settings = registry.read(groupId)
  const { database } = settings.config.storage
  if (database === undefined) return undefined
  const suites = await createNodeSuites()
  const group = new QueryGroup(settings, database, {
    suite: config.chain.isGuomi ? suites.guomi : suites.standard,
    contracts: chainContracts(suites),
    virtualMachine: undefined,
    logger: silentLogger,
  })
  await group.start()
  return group
}
