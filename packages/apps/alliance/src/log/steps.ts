/**
 * Plans the transactions that bring a group's chain in line with the alliance log, in an order that keeps the group
 * making blocks.
 * @module
 */
import type { ClosedGroup } from '@bcos-ts/protocol/internal'
import {
  consentedKeyOf,
  decodeMandates,
  hasVersion2,
  needsConsent,
} from '@bcos-ts/protocol/internal/groups'
import { type AgreedGroup, nodesOf } from './agreed-group.ts'
import { type ConsentStep, consentSteps } from './consent-steps.ts'
import type { Role } from './content.ts'
import { type MemberStep, memberSteps } from './member-steps.ts'
import { type ActualRoles, roleSteps } from './plan.ts'

/**
 * A transaction to a group's governance contracts. Role changes in a group that is not closed are a separate kind of
 * step.
 */
export type RuleStep =
  | MemberStep
  | ConsentStep
  | { readonly kind: 'regulators'; readonly members: string }
  /** Tells the chain that a member has a new root key. */
  | { readonly kind: 'newKey'; readonly former: string; readonly member: string }
  | { readonly kind: 'observerContract'; readonly address: string }
  | { readonly kind: 'close'; readonly group: ClosedGroup; readonly signatures: readonly string[] }
  /** Votes to add a member to the FISCO BCOS 2.x committee, or to remove it. */
  | { readonly kind: 'committee'; readonly member: string; readonly isGranted: boolean }
  /**
   * Appoints a placeholder operator that has no key, because anyone may deploy contracts while a group has no operator.
   */
  | { readonly kind: 'firstOperator' }

/** One transaction that brings the chain of a group nearer to the alliance log. */
export type Step =
  | RuleStep
  /** Agrees to version 2 of the rules of closed groups. */
  | { readonly kind: 'consent' }
  | { readonly kind: 'role'; readonly nodeId: string; readonly role: Role }

/** The transactions that the organisation `self` should send next in a group. */
export function stepsOf(agreed: AgreedGroup, actual: ActualRoles, self: string): readonly Step[] {
  if (agreed.abstaining?.includes(self) === true) return []
  return [...seatSteps(agreed, actual, self), ...consentSteps(agreed.consent, actual, self)]
}

function seatSteps(agreed: AgreedGroup, actual: ActualRoles, self: string): readonly Step[] {
  const { closed } = actual
  if (closed === undefined) {
    const wanted = new Map(
      nodesOf(agreed).map(
        ({ nodeId, role }) => [nodeId, role === 'observer' ? role : 'sealer'] as const,
      ),
    )
    const roles = roleSteps(wanted, actual).map(({ nodeId, role }): Step => {
      return { kind: 'role', nodeId, role }
    })
    const mayChange = agreed.protection !== 'committee' || actual.committee?.includes(self) === true
    return [
      ...closingSteps(agreed),
      ...committeeSteps(agreed, actual, self),
      ...(mayChange ? roles : []),
    ]
  }
  if (!closed.members.some(({ member, role }) => member === self && role === 'sealer')) return []
  const address = agreed.observerContract
  const { consents } = actual
  const isVersion2 = agreed.isVersion2 === true && consents !== undefined
  if (isVersion2 && !consents.includes(`${self}:write`)) return [{ kind: 'consent' }]
  if (isVersion2 && !hasVersion2(closed, consents)) return []
  return [
    ...(closed.observerContract === address
      ? []
      : [{ kind: 'observerContract', address } as const]),
    ...regulatorSteps(agreed, actual),
    ...newKeySteps(agreed, actual),
    ...memberSteps({ wanted: nodesOf(agreed), present: closed.members, actual, isVersion2 }),
  ]
}

function regulatorSteps({ regulators = [] }: AgreedGroup, actual: ActualRoles): readonly Step[] {
  const members = regulators.toSorted().join() || 'none'
  return (actual.regulators ?? members) === members ? [] : [{ kind: 'regulators', members }]
}

/**
 * The votes that tell a chain about replaced root keys. Each is due once the old key has left the group, the new one
 * has joined it, and the chain has any consent that is needed.
 */
function newKeySteps(
  { formerKeys = [], approvals }: AgreedGroup,
  { closed, replacedMembers, mandates }: ActualRoles,
): readonly Step[] {
  if (replacedMembers === undefined) return []
  const isIn = (id: string) => closed?.members.some(({ member }) => member === id) === true
  const isAllowed = (former: string, member: string): boolean => {
    if (mandates === undefined) return true
    const onChain = decodeMandates(mandates)
    return !needsConsent(onChain, former, approvals) || consentedKeyOf(onChain, former) === member
  }
  return formerKeys
    .filter(([former, member]) => isIn(member) && !isIn(former) && isAllowed(former, member))
    .filter(([former]) => !replacedMembers.includes(`${former}:`))
    .map(([former, member]) => ({ kind: 'newKey', former, member }))
}

function closingSteps(agreed: AgreedGroup): readonly Step[] {
  const { approvals, observerContract, members, closingVotes } = agreed
  const signatures = members
    .filter(({ role }) => role === 'sealer')
    .map(({ member }) => closingVotes.get(member)?.signature ?? '')
  if (agreed.protection !== 'closed' || signatures.includes('')) return []
  return [{ kind: 'close', group: { approvals, observerContract, members }, signatures }]
}

/**
 * The votes that make a group's FISCO BCOS 2.x committee match its sealers. A member is added only once its node seals,
 * because it could not vote before.
 */
function committeeSteps(agreed: AgreedGroup, actual: ActualRoles, self: string): readonly Step[] {
  const { committee, sealers, hasOperators } = actual
  if (agreed.protection !== 'committee' || committee === undefined) return []
  const wanted = agreed.members.filter(({ role }) => role === 'sealer')
  const missing = wanted
    .filter(({ member, nodeId }) => sealers.includes(nodeId) && !committee.includes(member))
    .map(({ member }): Step => ({ kind: 'committee', member, isGranted: true }))
  if (committee.length === 0) return missing.slice(0, 1)
  if (!committee.includes(self)) return []
  const surplus = committee
    .filter((account) => !wanted.some(({ member }) => member === account))
    .map((member): Step => ({ kind: 'committee', member, isGranted: false }))
  return [
    ...surplus,
    ...missing,
    ...(hasOperators === false ? [{ kind: 'firstOperator' } as const] : []),
  ]
}
