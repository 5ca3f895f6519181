import type { CryptoSuite } from '@bcos-ts/protocol'
import type { Client, ClientVersion, NodeInfo } from '@bcos-ts/sdk'
import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import type { Names } from './names.ts'

/** The chain behind the console, and the selected group. */
export interface Chain {
  /** Of the selected group. */
  readonly client: Client
  readonly groupId: number
  readonly groups: readonly number[]
  readonly suite: CryptoSuite
  readonly version: ClientVersion
  /** The asked node, then the connected ones. */
  readonly nodes: readonly NodeInfo[]
  /** Newest block. Changes while the pages are live. */
  readonly height: number
  readonly canExamine: boolean
  /** Whether the node belongs to an organisation in an alliance. */
  readonly hasAlliance: boolean
  readonly names: Names
  readonly reloadNames: () => void
}

export const ChainContext = createContext<Chain | undefined>(undefined)

export function useChain(): Chain {
  const chain = useContext(ChainContext)
  if (chain === undefined) throw new Error('pages are shown only with a chain')
  return chain
}

export interface ChainFacts {
  readonly groups: readonly number[]
  readonly suite: CryptoSuite
  readonly version: ClientVersion
  readonly nodes: readonly NodeInfo[]
}

export async function loadFacts(client: Client): Promise<ChainFacts> {
  const { node } = client
  const [groups, suite, version, self, peers] = await Promise.all([
    node.getGroupList(),
    client.suite(),
    node.getClientVersion(),
    node.getNodeInfo(),
    node.getPeers(),
  ])
  return { groups, suite, version, nodes: [self, ...peers] }
}

const SHORT_ID = 8

/** The organisation of a node. Or else the name in its certificate if only it has this name, or the start of its id. */
export function nodeName({ nodes, names }: Pick<Chain, 'nodes' | 'names'>, nodeId: string): string {
  const owner = names.organisations.find(({ nodeIds }) => nodeIds.includes(nodeId))
  if (owner !== undefined) {
    const isOnly = nodes.every(
      (one) => one.nodeId === nodeId || !owner.nodeIds.includes(one.nodeId),
    )
    return isOnly ? owner.displayName : `${owner.displayName} (${nodeId.slice(0, SHORT_ID / 2)})`
  }
  const { name = '', agency = '' } = nodes.find((one) => one.nodeId === nodeId) ?? {}
  const same = nodes.filter((one) => one.name === name)
  const hasAgencies = nodes.some((one) => one.agency !== agency)
  const isUnique = same.filter((one) => one.agency === agency).length === 1
  if (name === '' || !isUnique) return nodeId.slice(0, SHORT_ID)
  return hasAgencies ? `${agency} · ${name}` : name
}
