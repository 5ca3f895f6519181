import type { Change, Stated } from './apply-members.ts'
import type { Revocation } from './content.ts'
import {
  type AllianceState,
  removalVotesNeeded,
  sealersOf,
  votersOf,
  withEntry,
  without,
} from './state.ts'

/**
 * Applies a vote to revoke a node's certificate. The node's member stays in the alliance, and its agent announces a new
 * node with a `move` statement.
 */
export function applyRevocation(
  state: AllianceState,
  { nodeId }: Revocation,
  { by, timeMs }: Stated,
): Change {
  if (state.revoked.has(nodeId)) return 'the certificate is revoked already'
  const owner = [...state.members.values()].find(({ place }) => place.nodeId === nodeId)
  if (owner === undefined) return 'no member has this node'
  const problem = problemWithout(state, owner.id)
  if (problem !== undefined) return problem
  const voters = votersOf(state).filter((id) => id !== owner.id)
  const earlier = [...(state.revocations.get(nodeId) ?? [])].filter((id) => voters.includes(id))
  const votes = new Set([...earlier, by])
  const needed = removalVotesNeeded(state, owner.id)
  if (by !== owner.id && voters.length < needed) {
    return 'of two members, each can revoke only its own certificate'
  }
  if (by !== owner.id && votes.size < needed) {
    return { ...state, revocations: withEntry(state.revocations, nodeId, votes) }
  }
  return {
    ...state,
    revoked: withEntry(state.revoked, nodeId, timeMs),
    revocations: without(state.revocations, nodeId),
  }
}

/**
 * Returns why a member's node cannot be revoked, if so. The old and the new node never run at the same time, so another
 * sealer must remain to add the new one.
 */
function problemWithout(state: AllianceState, owner: string): string | undefined {
  if (votersOf(state).join() === owner) return 'the last member cannot replace its node'
  const alone = [...state.groups.values()].find(
    (group) => group.status === 'running' && sealersOf(group).join() === owner,
  )
  return alone && `its node is the only sealer of ${alone.name}; promote another one before`
}
