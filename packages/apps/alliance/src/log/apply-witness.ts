import type { Change, Stated } from './apply-members.ts'
import type { WitnessVoted } from './content.ts'
import { type AllianceState, removalVotesNeeded, votersOf, withEntry, without } from './state.ts'

/**
 * Applies a vote on whether a member without a vote seals group 1 as a witness. More than half of the banks must agree,
 * but a witness can step down alone.
 */
export function applyWitnessVoted(
  state: AllianceState,
  { member: id, isWitness }: WitnessVoted,
  { by }: Stated,
): Change {
  const member = state.members.get(id)
  if (member === undefined) return 'there is no such member'
  if (member.isObserver !== true) return `${member.name} is a bank, and seals group 1 with a vote`
  if ((member.isWitness ?? false) === isWitness)
    return `it is ${isWitness ? 'witness' : 'observer'} of group 1 already`
  if (by === id && isWitness) return 'the banks decide this'
  const { witnessVotes = new Map<string, ReadonlySet<string>>() } = state
  const voters = votersOf(state)
  const votes = new Set([...(witnessVotes.get(id) ?? []), by].filter((one) => voters.includes(one)))
  if (by !== id && votes.size < removalVotesNeeded(state, id))
    return { ...state, witnessVotes: withEntry(witnessVotes, id, votes) }
  return {
    ...state,
    members: withEntry(state.members, id, { ...member, isWitness }),
    witnessVotes: without(witnessVotes, id),
  }
}
