/**
 * The running groups as the log describes them, the first one included.
 * @module
 */
import { toHex, utf8 } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import { type ClosedGroup, encodeClosedGroup, type GroupMember } from '@bcos-ts/protocol'
import type { Protection, Role } from './content.ts'
import { furtherNodes } from './notes.ts'
import { ALLIANCE_GROUP, type AllianceState, type ClosingVote } from './state.ts'

const NO_CONTRACT = '0'.repeat(40)

export interface AgreedGroup extends ClosedGroup {
  readonly number: number
  readonly name: string
  readonly protection: Protection
  /** Votes to close it with its present members, by member. */
  readonly closingVotes: ReadonlyMap<string, ClosingVote>
  /** The further nodes of its members. A closed group has one node for each account, so each has an account without a key. */
  readonly further?: readonly GroupMember[]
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
    const further = furtherNodes(state)
      .filter(({ member }) => group.roles.has(member))
      .map(({ nodeId }) => ({ member: accountOfNode(nodeId), role: 'observer', nodeId }) as const)
    return Object.assign(closed, { number, name, protection, closingVotes, further })
  })
}

function accountOfNode(nodeId: string): string {
  return toHex(sha256(utf8(`further node ${nodeId}`))).slice(0, NO_CONTRACT.length)
}

/** All nodes that a group should have. */
export function nodesOf({ members, further = [] }: AgreedGroup): readonly GroupMember[] {
  return [...members, ...further]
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
