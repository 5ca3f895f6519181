/**
 * Turns the alliance log into a readable history: who did what, and what was decided as a result.
 * @module
 */
import { decodeMandate, isPrepared } from '@bcos-ts/protocol/internal/groups'
import { endpointOf } from '../names.ts'
import { proposedExtensions } from './apply-extensions.ts'
import { consentOf } from './consent.ts'
import type { Content } from './content.ts'
import { fullRoleOf, roleOfVote } from './group-roles.ts'
import { nameOf, notesOf, standbyOf } from './notes.ts'
import type { AllianceState, ProposedExtensions } from './state.ts'
import type { Statement } from './statement.ts'

const TEXTS = {
  founded: '{by} created the alliance "{subject}"',
  invited: '{by} invited {subject}',
  invitedObserver: '{by} invited {subject} as an observer',
  withdrew: '{by} withdrew the invitation of {subject}',
  asked: '{by} asked to join',
  approved: '{by} approved {subject}',
  declined: '{by} declined {subject}',
  admitted: '{subject} became a member',
  rejected: '{subject} was not admitted',
  moved: '{by} moved to {subject}',
  replacedNode: '{by} replaced its node by {subject}',
  votedToRemove: '{by} voted to remove {subject}',
  removed: '{subject} was removed',
  votedToRevoke: '{by} voted to revoke the certificate of {subject}',
  revoked: 'the certificate of {subject} was revoked',
  left: '{by} left the alliance',
  proposedGroup: '{by} proposed the group {group} with {subject}',
  acceptedGroup: '{by} accepted to take part in {group}',
  declinedGroup: '{by} declined to take part in {group}',
  groupStarted: '{group} started as group {subject}',
  groupEnded: '{group} ended',
  votedForSealer: '{by} voted for {subject} as a sealer of {group}',
  votedForObserver: '{by} voted for {subject} as an observer of {group}',
  votedOut: '{by} voted to take {subject} out of {group}',
  becameSealer: '{subject} became a sealer of {group}',
  becameObserver: '{subject} became an observer of {group}',
  leftGroup: '{subject} no longer takes part in {group}',
  votedToClose: '{by} voted to close {group}',
  votedForCommittee: '{by} voted for a committee in {group}',
  groupProtected: 'all sealers agreed to protect {group}',
  renamed: '{by} chose the display name {subject}',
  claimedAccount: '{by} claimed the account {subject} in {group}',
  labelledAccount: '{by} labelled the account {subject}',
  addedNode: '{by} added the node {subject}',
  removedNode: '{by} removed its node {subject}',
}

/** More specific sentences, which replace that of the action for an event with a `detail`. */
const DETAILS = {
  invitedNewKey: '{by} invited {subject} to replace its root key',
  replacedRootKey: 'the root key of {subject} was replaced',
  proposedMandate: '{by} asked for another recovery key or trustee',
  approvedMandate: '{by} approved another recovery key or trustee of {subject}',
  consented: '{by} handed in the consent of the recovery key or trustee of {subject}',
  changedMandate: 'the recovery key or trustee of {subject} was set',
  votedForWriter: '{by} voted for {subject} as a writer of {group}',
  becameWriter: '{subject} became a writer of {group}',
  invitedParticipant: '{by} invited {subject} as a participant',
  invitedRegulator: '{by} invited {subject} as a regulator',
  invitedWitness: '{by} invited {subject} as a witness',
  votedForWitness: '{by} voted for {subject} as a witness of {group}',
  becameWitness: '{subject} became a witness of {group}',
  assignedGroup: '{by} assigned {group} to its node {subject}',
  assignedToAll: '{by} gave its role in {group} to its node {subject}',
  proposedExtensions: '{by} proposed to switch {subject} on in {group}',
  approvedExtensions: '{by} signed for {subject} in {group}',
  addedStandby: '{by} added the standby {subject}',
  handedOver: '{by} chose its node {subject} to seal',
}

/** The kind of a history event: something that a member did, or a decision that resulted. */
export type HistoryAction = keyof typeof TEXTS

/** One line in the history of an alliance. A statement that completes a decision produces several events. */
export interface HistoryEvent {
  readonly action: HistoryAction
  /** A special case of the action, which has a text of its own. */
  readonly detail?: keyof typeof DETAILS | undefined
  /** Name of the organisation that signed the statement. */
  readonly by: string
  /** The organisation, node, account or name that the event is about. */
  readonly subject?: string
  readonly group?: string
  /** Position of the statement in the log, from 0. */
  readonly entry: number
  /** The time of the statement's block, in milliseconds since 1970. */
  readonly timeMs: number
  /** The number of the statement's block in group 1, if the node has that block. */
  readonly block?: number | undefined
}

/**
 * Formats an event as a sentence, in English unless `texts` gives other templates. Their placeholders are `{by}`,
 * `{subject}` and `{group}`.
 */
export function historyText(
  { action, detail, by, subject = '', group = '' }: HistoryEvent,
  texts: Readonly<Record<HistoryAction, string> & Partial<typeof DETAILS>> = TEXTS,
): string {
  const values: Readonly<Record<string, string>> = { by, subject, group }
  const text = detail === undefined ? texts[action] : (texts[detail] ?? DETAILS[detail])
  return text.replaceAll(/\{(\w+)\}/g, (_, key: string) => values[key] ?? '')
}

type Deed = Pick<HistoryEvent, 'action' | 'detail' | 'subject' | 'group'>

const KINDS = {
  participant: 'invitedParticipant',
  regulator: 'invitedRegulator',
  witness: 'invitedWitness',
} as const
const VOTES = {
  sealer: { action: 'votedForSealer' },
  writer: { action: 'votedForObserver', detail: 'votedForWriter' },
  witness: { action: 'votedForObserver', detail: 'votedForWitness' },
  observer: { action: 'votedForObserver' },
  none: { action: 'votedOut' },
} as const
const ROLES = {
  sealer: { action: 'becameSealer' },
  writer: { action: 'becameObserver', detail: 'becameWriter' },
  witness: { action: 'becameObserver', detail: 'becameWitness' },
  observer: { action: 'becameObserver' },
  none: { action: 'leftGroup' },
} as const

/** The events of an accepted statement, given the states before and after it. */
export function eventsOf(
  statement: Statement,
  [before, after]: readonly [AllianceState, AllianceState],
  place: Pick<HistoryEvent, 'entry' | 'timeMs'>,
): readonly HistoryEvent[] {
  const by = nameOf(after, statement.by)
  const { content } = statement
  const deeds = [
    ...deedsOf(content.kind, content, { by: statement.by, before, after }),
    ...changesOfMandates(before, after),
    ...changesOfGroups(before, after),
  ]
  return deeds.map((deed) => Object.assign({ by }, place, deed))
}

interface Step {
  readonly by: string
  readonly before: AllianceState
  readonly after: AllianceState
}

type Describe<K extends Content['kind']> = (
  content: Extract<Content, { kind: K }>,
  step: Step,
) => readonly Deed[]

const DEEDS: { readonly [K in Content['kind']]: Describe<K> } = {
  found: ({ title }) => about(title, 'founded'),
  invite: ({ name: subject, invitation, replaces }, { after }) => {
    if (replaces) return [{ action: 'invited', detail: 'invitedNewKey', subject }]
    const { isObserver, memberKind } = after.invitations.get(invitation) ?? {}
    const action = isObserver ? 'invitedObserver' : 'invited'
    return [{ action, ...(memberKind && { detail: KINDS[memberKind] }), subject }]
  },
  withdraw: ({ invitation }, { before }) =>
    about(before.invitations.get(invitation)?.name ?? '', 'withdrew'),
  ask: () => [{ action: 'asked' }],
  vote: ({ request, isFor }, { before, after }) => {
    const decision = after.decided.get(request)
    const { name = '', replaces } = before.requests.get(request)?.candidate ?? {}
    if (decision === true && replaces !== undefined)
      return [
        ...about(name, 'approved'),
        { action: 'admitted', detail: 'replacedRootKey', subject: name },
      ]
    return about(
      name,
      isFor ? 'approved' : 'declined',
      decision !== undefined && (decision ? 'admitted' : 'rejected'),
    )
  },
  move: ({ place }, { by, before }) => {
    const old = before.members.get(by)?.place
    if (old?.nodeId !== place.nodeId) return about(shortId(place.nodeId), 'replacedNode')
    // An agent repeats its address to cancel a statement that the log has refused.
    const isSame = endpointOf(old) === endpointOf(place) && old.reception === place.reception
    return isSame ? [] : about(endpointOf(place), 'moved')
  },
  remove: ({ member }, { after }) =>
    about(nameOf(after, member), 'votedToRemove', !after.members.has(member) && 'removed'),
  revoke: ({ nodeId }, { after }) => {
    const owner = [...after.members.values()].find(({ place }) => place.nodeId === nodeId)
    return about(owner?.name ?? '', 'votedToRevoke', after.revoked.has(nodeId) && 'revoked')
  },
  leave: () => [{ action: 'left' }],
  group: ({ name, sealers, observers, expected = [] }, { after }) => {
    const members = [...sealers, ...observers].map((id) => nameOf(after, id))
    const subject = [...members, ...expected.map((one) => one.name)].join(', ')
    return [{ action: 'proposedGroup', group: name, subject }]
  },
  answer: ({ groups, isYes }) =>
    groups.map((group) => ({ action: isYes ? 'acceptedGroup' : 'declinedGroup', group })),
  role: (vote, { after }) =>
    vote.groups.map((group) =>
      Object.assign({ group, subject: nameOf(after, vote.member) }, VOTES[roleOfVote(vote)]),
    ),
  witness: ({ member, isWitness }, { after }) => {
    const role = isWitness ? 'witness' : 'observer'
    const isDecided = after.members.get(member)?.isWitness === isWitness
    return [VOTES[role], ...(isDecided ? [ROLES[role]] : [])].map((deed) =>
      Object.assign({ group: 'group 1', subject: nameOf(after, member) }, deed),
    )
  },
  close: (content, { before, after }) => {
    const { name: group, protection } = groupOf(after, content.group)
    const vote: Deed = {
      action: content.protection === 'closed' ? 'votedToClose' : 'votedForCommittee',
      group,
    }
    return protection === groupOf(before, content.group).protection
      ? [vote]
      : [vote, { action: 'groupProtected', group }]
  },
  revision: () => [],
  name: ({ displayName }, { by, before }) =>
    notesOf(before).displayNames.get(by) === displayName
      ? []
      : about(displayName || nameOf(before, by), 'renamed'),
  accounts: ({ accounts, groups, label }, { after }) => {
    const group = groups.map((number) => groupOf(after, number).name).join(', ')
    return accounts.map((account) => {
      const subject = label ? `0x${account} (${label})` : `0x${account}`
      return group === ''
        ? { action: 'labelledAccount', subject }
        : { action: 'claimedAccount', subject, group }
    })
  },
  addNode: (node) => [
    {
      action: 'addedNode',
      ...(node.isStandby && { detail: 'addedStandby' }),
      subject: `${shortId(node.nodeId)} (${endpointOf(node)})`,
    },
  ],
  handOver: ({ isToStandby }, { by, after }) => {
    const { nodeId = '' } =
      (isToStandby ? standbyOf(after, by) : after.members.get(by)?.place) ?? {}
    return [{ action: 'replacedNode', detail: 'handedOver', subject: shortId(nodeId) }]
  },
  extensions: ({ group }, { by, after }) =>
    aboutExtensions(after, notesOf(after).extensions?.get(`${by} ${group}`), 'proposedExtensions'),
  extensionsSigned: ({ proposal }, { by, after }) => {
    const proposed = proposedExtensions(after).find(({ id }) => id === proposal)
    return after.members.has(by) ? aboutExtensions(after, proposed, 'approvedExtensions') : []
  },
  mandate: (_, { by, after }) =>
    consentOf(after).waiting.has(by) ? [{ action: 'asked', detail: 'proposedMandate' }] : [],
  mandateVote: ({ text }, { after }) => {
    const subject = nameOf(after, decodeMandate(text)?.member ?? '')
    return [{ action: 'approved', detail: 'approvedMandate', subject }]
  },
  consent: ({ text }, { before, after }) => {
    const { member = '', former } = decodeMandate(text) ?? {}
    const subject = nameOf(before, member)
    const deed = { action: 'approved', detail: 'consented', subject } as const
    const isAdmitted = former !== undefined && after.members.has(member)
    return isAdmitted ? [deed, { action: 'admitted', detail: 'replacedRootKey', subject }] : [deed]
  },
  nodes: () => [],
  dismiss: () => [],
  keyCopy: () => [],
  viewingKey: () => [],
  assign: ({ group, node, isOnly }, { by, after }) => [
    {
      action: 'replacedNode',
      detail: isOnly ? 'assignedGroup' : 'assignedToAll',
      group: groupOf(after, group).name,
      subject: shortId(node === 'first' ? (after.members.get(by)?.place.nodeId ?? '') : node),
    },
  ],
  removeNode: ({ nodeId }) => about(shortId(nodeId), 'removedNode'),
}

function deedsOf<K extends Content['kind']>(
  kind: K,
  content: Extract<Content, { kind: K }>,
  step: Step,
): readonly Deed[] {
  return DEEDS[kind](content, step)
}

function about(subject: string, ...actions: readonly (HistoryAction | false)[]): readonly Deed[] {
  return actions.flatMap((action) => (action === false ? [] : [{ action, subject }]))
}

function aboutExtensions(
  state: AllianceState,
  proposed: ProposedExtensions | undefined,
  detail: Deed['detail'],
): readonly Deed[] {
  if (proposed === undefined) return []
  const subject = proposed.proposals.map(({ name }) => name).join(', ')
  return [{ action: 'approved', detail, subject, group: groupOf(state, proposed.group).name }]
}

function groupOf(state: AllianceState, number: number) {
  const group = [...state.groups.values()].find((one) => one.number === number)
  return group ?? { name: 'group 1', protection: state.protection }
}

/**
 * The event for a changed recovery key or trustee. A root key's first mandate gets none, because it is part of joining.
 */
function changesOfMandates(before: AllianceState, after: AllianceState): readonly Deed[] {
  const { accepted, mandates } = consentOf(before)
  const { mandate } = consentOf(after).accepted[accepted.length] ?? {}
  if (mandate === undefined || !mandates.has(mandate.member) || !isPrepared(mandate)) return []
  return [{ action: 'approved', detail: 'changedMandate', subject: nameOf(after, mandate.member) }]
}

function changesOfGroups(before: AllianceState, after: AllianceState): readonly Deed[] {
  return [...after.groups].flatMap(([key, now]): Deed[] => {
    const { name: group, status, number, roles } = now
    const old = before.groups.get(key)
    if (status === 'ended')
      return old === undefined || old.status === status ? [] : [{ action: 'groupEnded', group }]
    if (status === 'proposed') return []
    if (old?.status !== status) return [{ action: 'groupStarted', group, subject: String(number) }]
    return [...new Set([...old.roles.keys(), ...roles.keys()])].flatMap((id) => {
      const role = fullRoleOf(now, id)
      return role === fullRoleOf(old, id)
        ? []
        : [{ ...ROLES[role], group, subject: nameOf(after, id) }]
    })
  })
}

function shortId(nodeId: string): string {
  return `${nodeId.slice(0, 8)}…`
}
