/**
 * Tracks which hash each peer claims for the block after this node's latest block.
 * @module
 */
import type { HashText, NodeId } from '@bcos-ts/protocol'
import type { BlockSyncState, ChainPoint } from './state.ts'

/**
 * The hash that each peer says the block after `head` has, taken from the peers' latest status
 * messages.
 */
export function claimsOfStatuses(
  { peers }: BlockSyncState,
  head: ChainPoint,
): ReadonlyMap<NodeId, HashText> {
  const claims = new Map<NodeId, HashText>()
  for (const [peer, { latest }] of peers) {
    if (latest.number === head.number + 1) claims.set(peer, latest.hash)
  }
  return claims
}

/**
 * Records the hash that a peer says a block has, if that block is the one after `head`. Returns the
 * same map when nothing has changed.
 */
export function withClaim(
  head: ChainPoint,
  claims: ReadonlyMap<NodeId, HashText>,
  { number, hash, from }: ChainPoint & { readonly from: NodeId },
): ReadonlyMap<NodeId, HashText> {
  if (number !== head.number + 1 || claims.get(from) === hash) return claims
  return new Map(claims).set(from, hash)
}

export function noteClaim(state: BlockSyncState, from: NodeId, point: ChainPoint): BlockSyncState {
  return { ...state, claims: withClaim(state.head, state.claims, { ...point, from }) }
}
