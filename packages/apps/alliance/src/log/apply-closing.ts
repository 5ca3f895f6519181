import { encodeClosedGroup } from '@bcos-ts/protocol/internal'
import { agreedGroups } from './agreed-group.ts'
import type { Change, Stated } from './apply-members.ts'
import type { ClosingVoted } from './content.ts'
import { ALLIANCE_GROUP, type AllianceState, withEntry } from './state.ts'

/**
 * Applies a vote to turn on access rules in a running group. All sealers must vote, because each of their nodes must
 * support the new rules. A vote is valid only while the group's members stay the same.
 */
export function applyClosing(state: AllianceState, content: ClosingVoted, { by }: Stated): Change {
  const { group: number, protection, signature } = content
  const agreed = agreedGroups(state).find((one) => one.number === number)
  if (agreed === undefined) return `group ${number} does not run`
  const sealers = agreed.members.filter(({ role }) => role === 'sealer')
  if (!sealers.some(({ member }) => member === by)) {
    return `only sealers of ${agreed.name} decide this`
  }
  if (agreed.protection === 'closed' && protection !== 'closed') {
    return `${agreed.name} is closed, which is final`
  }
  const members = encodeClosedGroup(agreed)
  const votes = withEntry(agreed.closingVotes, by, { protection, members, signature })
  const next = { ...state, closings: withEntry(state.closings ?? new Map(), number, votes) }
  const isDecided = sealers.every(({ member }) => votes.get(member)?.protection === protection)
  if (!isDecided) return next
  if (number === ALLIANCE_GROUP) return { ...next, protection }
  const groups = Array.from(state.groups, ([name, group]) => {
    return [name, group.number === number ? { ...group, protection } : group] as const
  })
  return { ...next, groups: new Map(groups) }
}
