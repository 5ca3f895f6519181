/**
 * Finds the groups of the nodes in the folder of a chain.
 * @module
 */
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { isBcosError } from '@bcos-ts/common/internal'
import { type NodeFolder, openNodeFolder } from '@bcos-ts/node/internal'
import type { Client } from '@bcos-ts/sdk'
import { localTokenOf, type Terminal, UsageError } from '@bcos-ts/shell/internal'
import { urlOfNode } from '../url-of-node.ts'
import { withClient } from './propose.ts'

/** A running group of the chain in a folder. */
export interface LocalGroup {
  readonly chain: string
  /** Its nodes in that folder. The first one answers the client. */
  readonly nodes: readonly NodeFolder[]
  readonly client: Client
}

export function addressOfNode({ files }: NodeFolder): {
  readonly url: string
  readonly getToken: () => string | undefined
} {
  return { url: urlOfNode(files), getToken: localTokenOf(files.folder) }
}

/**
 * Runs `use` for each group, in ascending order, and resolves with whether it has succeeded for all. The first group must run, because the
 * others follow it. Throws `CLI_USAGE`, and the errors of the SDK.
 */
export async function forEachGroup(
  chain: string,
  terminal: Terminal,
  use: (group: LocalGroup) => Promise<boolean>,
): Promise<boolean> {
  const patterns = ['config.ini', '*/config.ini', '*/*/config.ini']
  const files = globSync(patterns, { cwd: chain }).toSorted()
  if (files.length === 0) throw new UsageError(chain, 'this folder contains no node')
  const all = await Promise.all(files.map((file) => openNodeFolder(join(chain, file))))
  const nodesOf = (groupId: number) =>
    all.filter(
      ({ registry }) => registry.ids().includes(groupId) && registry.status(groupId) !== 'DELETED',
    )
  const ids = [...new Set(all.flatMap(({ registry }) => registry.ids()))]
    .filter((groupId) => nodesOf(groupId).length > 0)
    .toSorted((a, b) => a - b)
  let isDone = true
  for (const groupId of ids) {
    const nodes = await answeringFirst(nodesOf(groupId), groupId)
    if (nodes === undefined && groupId !== ids[0]) {
      terminal.print(`Group ${groupId} does not run here. Start it, and repeat this command.`)
      isDone = false
      continue
    }
    const [first, ...others] = nodes ?? nodesOf(groupId)
    const isUsed = await withClient(addressOfNode(first!), groupId, (client) =>
      use({ chain, nodes: [first!, ...others], client }),
    ).catch((error: unknown) => {
      if (!isBcosError(error, 'SDK_RECEIPT_TIMEOUT')) throw error
      terminal.print(
        `Group ${groupId} makes no blocks. Start its sealers, and repeat this command.`,
      )
      return false
    })
    isDone &&= isUsed
  }
  return isDone
}

/** The nodes, beginning with one that runs the group; `undefined` if none does. */
export async function answeringFirst(
  nodes: readonly NodeFolder[],
  groupId: number,
): Promise<readonly NodeFolder[] | undefined> {
  for (const node of nodes) {
    try {
      await withClient(addressOfNode(node), groupId, (client) => client.getBlockHashByNumber(0))
      return [node, ...nodes.filter((other) => other !== node)]
    } catch (error) {
      if (!isBcosError(error)) throw error
    }
  }
  return undefined
}
