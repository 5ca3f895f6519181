import type { JsonObject } from '@bcos-ts/protocol/internal/json'
/**
 * Methods about the node and its network (protocol/json-rpc §7, §8).
 * @module
 */
import type { PeerInfo } from '@bcos-ts/protocol/ports'
import { freeMethod, isReadable, method, type Method, type RpcCaller } from '../method.ts'

/** A peer in the JSON of 2.x. Topics name groups, so a caller with limited groups sees no topics. */
function peerView(
  { agency, endpoint, nodeId, nodeName, topics }: PeerInfo,
  { groups }: RpcCaller,
): JsonObject {
  return {
    Agency: agency,
    IPAndPort: endpoint,
    Node: nodeName,
    NodeID: nodeId,
    Topic: groups === undefined ? topics.toSorted() : [],
  }
}

export const getClientVersion: Method = freeMethod(({ node }) => ({
  'Build Time': node.version.buildTime,
  'Build Type': node.version.buildType,
  'Chain Id': String(node.chainId),
  'FISCO-BCOS Version': node.version.binary,
  'Git Branch': node.version.gitBranch,
  'Git Commit Hash': node.version.gitCommit,
  'Supported Version': node.version.supported,
}))

/** The same fields as for peers, and the cryptographic engines in use. SDKs of 2.x ignore unknown fields. */
export const getNodeInfo: Method = freeMethod(({ node, caller }) => ({
  ...peerView({ nodeId: node.nodeId, ...node.identity, topics: node.amop.topics() }, caller),
  CryptoEngines: node.engines,
}))

export const getPeers: Method = method(['i'], ({ node, caller }) =>
  node.network.peers().map((peer) => peerView(peer, caller)),
)

export const getNodeIDList: Method = method(['i'], ({ node }) => [
  node.nodeId,
  ...node.network.peers().map((peer) => peer.nodeId),
])

export const getGroupList: Method = freeMethod(({ node, caller, forwardedFor }) => {
  const own = node.groups().flatMap((group) => (isReadable(group) ? group.id : []))
  return [...new Set([...own, ...(forwardedFor(caller)?.keys() ?? [])])]
    .filter((id) => caller.groups?.has(id) !== false)
    .toSorted((a, b) => a - b)
})

export const queryPeers: Method = freeMethod(({ node }) =>
  node.network.configuredPeers().toSorted(),
)

export const rpcModules: Method = freeMethod(() => ({ 'FISCO BCOS': '2.0' }))
