/**
 * The running groups as the log describes them, the first one included.
 * @module
 */
import { type ClosedGroup, encodeClosedGroup, type GroupMember } from '@bcos-ts/protocol'
import type { Protection, Role } from './content.ts'
import { ALLIANCE_GROUP, type AllianceState, type ClosingVote } from './state.ts'

const NO_CONTRACT = '0'.repeat(40)

export interface AgreedGroup extends ClosedGroup {
  readonly number: number
  readonly name: string
  readonly protection: Protection
  /** Votes to close it with its present members, by member. */
  readonly closingVotes: ReadonlyMap<string, ClosingVote>
}

/** Every member takes part in the first group. Its observers reach only the log, to answer and to announce addresses. */
export function agreedGroups(state: AllianceState): readonly AgreedGroup[] {
  const roles = new Map<string, Role>()
  for (const { id, isObserver } of state.members.values()) {
    roles.set(id, isObserver === true ? 'observer' : 'sealer')
  }
  const ledger = { number: ALLIANCE_GROUP, name: 'group 1', roles, protection: state.protection }
  const running = [...state.groups.values()].filter(({ status }) => status === 'running')
  return [ledger, ...running].map((group) => {
    const { number = 0, name, protection = 'open' } = group
    const closed: ClosedGroup = {
      approvals: state.approvals,
      observerContract: number === ALLIANCE_GROUP ? state.log : NO_CONTRACT,
      members: membersOf(state, group.roles),
    }
    const text = encodeClosedGroup(closed)
    const votes = [...(state.closings?.get(number) ?? [])]
    const closingVotes = new Map(votes.filter(([, { members }]) => members === text))
    return Object.assign(closed, { number, name, protection, closingVotes })
  })
}

function membersOf(
  { members }: AllianceState,
  roles: ReadonlyMap<string, Role>,
): readonly GroupMember[] {
  return [...roles].flatMap(([member, role]) => {
    const nodeId = members.get(member)?.place.nodeId
    return nodeId === undefined || role === 'none' ? [] : [{ member, role, nodeId }]
  })
}
