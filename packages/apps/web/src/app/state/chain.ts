import type { AllianceView, Inbox, NamedOrganisation } from '@bcos-ts/alliance/internal'
import { fromHex, to0x } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/protocol'
import { HEARTBEAT_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import type { Client, ClientVersion, NodeInfo } from '@bcos-ts/sdk/internal'
import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import type { Names } from '../../server/names.ts'
import type { Answer } from './use-answer.ts'

/** The chain behind the console, and the selected group. */
export interface Chain extends ChainFacts {
  /** The client of the selected group. */
  readonly client: Client
  readonly groupId: number
  /** Newest block. Changes while the pages are live. A page that works without the node can get -1, and no `nodes`. */
  readonly height: number
  /** Whether `nodes` may no longer be those that are connected. */
  readonly areNodesOld: boolean
  /** Whether the node belongs to an organisation in an alliance. */
  readonly hasAlliance: boolean
  /** What the organisation's agent says about the alliance. */
  readonly allianceView: Answer<AllianceView | undefined>
  readonly inbox: Answer<Inbox | undefined>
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
  readonly version: Pick<ClientVersion, 'chainId'>
  /** The asked node, then the connected ones. */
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
  const owner = ownerOfNode({ names }, nodeId)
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

export function ownerOfNode(
  { names }: Pick<Chain, 'names'>,
  nodeId: string,
): NamedOrganisation | undefined {
  return names.organisations.find(({ nodeIds }) => nodeIds.includes(nodeId))
}

const nodeAccounts = new Map<string, string>()

/** The node whose key has this address. */
export function nodeOfAccount({ nodes, names, suite }: Chain, address: string): string | undefined {
  const ids = [
    ...nodes.map(({ nodeId }) => nodeId),
    ...names.organisations.flatMap(({ nodeIds }) => nodeIds),
  ]
  return ids.find((id) => {
    if (!/^[0-9a-f]{128}$/.test(id)) return false
    const key = `${suite.name} ${id}`
    if (!nodeAccounts.has(key)) nodeAccounts.set(key, to0x(suite.address(fromHex(id))))
    return nodeAccounts.get(key) === address.toLowerCase()
  })
}

/** Whether a transaction is the heartbeat of a node. What another account sends to the address of heartbeats is shown as it is. */
export function isHeartbeat(chain: Chain, from: string, to: string): boolean {
  return to === `0x${HEARTBEAT_ADDRESS}` && nodeOfAccount(chain, from) !== undefined
}
