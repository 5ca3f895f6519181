/**
 * The view of an alliance that commands and the web console show.
 * @module
 */
import type { ExtensionName, PrivateExtension } from '@bcos-ts/protocol/internal'
import { type AgreedGroup, agreedGroups, sealingMembers } from '../log/agreed-group.ts'
import { assignmentOf } from '../log/assignments.ts'
import type { Expected, Protection, Role, MemberStanding } from '../log/content.ts'
import { fieldsOfRole, type FullRole, fullRoleOf, regulatorsOf } from '../log/group-roles.ts'
import {
  displayNameOf,
  additionalNodes,
  isUninvited,
  nameOf as nameIn,
  openInvitations,
} from '../log/notes.ts'
import { canLoseOne } from '../log/plan.ts'
import {
  ALLIANCE_GROUP,
  type AllianceGroup,
  type AllianceState,
  type JoinRequest,
  type Member,
  removalVotesNeeded,
  roleVotesNeeded,
  admissionRule,
  standingOf,
} from '../log/state.ts'
import { endpointOf } from '../names.ts'
import { publicIdOf } from '../phrase.ts'
import { type ChainView, chainView, type GroupStatus } from './chain-view.ts'
import type { ConsentView } from './consent-view.ts'

/** A member of the alliance. */
export interface MemberView extends MemberStanding {
  readonly id: string
  readonly name: string
  readonly nodeId: string
  /** The P2P address of the member's node, as `host:port`. */
  readonly endpoint: string
  readonly isSelf: boolean
  /** Names of members that voted to remove it. */
  readonly removalVotes: readonly string[]
  readonly removalVotesNeeded: number
  /**
   * The names of the members that voted to revoke this member's node certificate. `removalVotesNeeded` applies here
   * too.
   */
  readonly revocationVotes: readonly string[]
  /** Whether the member's node certificate is revoked, and no replacement node has been announced yet. */
  readonly isRevoked: boolean
  /** Whether the member is not a bank, and so has no vote. */
  readonly isObserver?: boolean
  /** The names of the members that voted to change `isWitness`. `removalVotesNeeded` applies here too. */
  readonly witnessVotes?: readonly string[]
  /** Whether the member's node is connected to this organisation's node. `undefined` while the latter does not answer. */
  readonly isOnline?: boolean | undefined
  /**
   * Whether the member's node runs, but its votes arrive only through other members. Usually both nodes are then behind
   * NAT or a firewall.
   */
  readonly isIndirect?: boolean
  /** The name to show to people, such as "Bank of China". Equals `name` if the member has chosen none. */
  readonly displayName?: string
  /** The member's additional nodes, which observe its groups. A standby takes over sealing when the first node fails. */
  readonly furtherNodes?: readonly (Pick<MemberView, 'nodeId' | 'endpoint' | 'isOnline'> & {
    readonly isStandby?: boolean | undefined
  })[]
}

/** The request of a candidate to join, with the votes on it. */
export interface RequestView extends MemberStanding {
  readonly id: string
  readonly name: string
  readonly endpoint: string
  readonly invitedBy: string
  readonly votesFor: readonly string[]
  readonly votesAgainst: readonly string[]
  readonly votesNeeded: number
  /** Whether this organisation has approved the request. */
  readonly isApproved: boolean
  /** Whether the candidate would be a member without a vote. */
  readonly isObserver?: boolean
  /** Whether the candidate's invitation was withdrawn. The request can then only be declined. */
  readonly isWithdrawn?: boolean
  /** Whether the request is for a new root key of the existing member with this name. */
  readonly isNewKey?: boolean
  /** Whether such a new root key still needs the consent of the member's recovery key or trustee. */
  readonly lacksConsent?: boolean
}

/** An open invitation: who is invited, by whom, and until when. */
export interface InvitationView {
  readonly name: string
  readonly by: string
  readonly untilMs: number
}

/** A member with its role in a group. */
export interface ParticipantView {
  readonly name: string
  readonly role: Role
  /** Whether the member is an observer whose accounts may write. */
  readonly isWriter?: boolean
  /** Whether the member is an observer whose node seals, without a vote. */
  readonly isWitness?: boolean
}

/** A proposed role of a member in a group, with the votes for it. */
export interface GroupChangeView extends ParticipantView {
  readonly votes: readonly string[]
  readonly votesNeeded: number
}

/** A proposed or running group. */
export interface GroupView {
  readonly name: string
  /** The group's number, once it has started. */
  readonly number: number | undefined
  readonly status: AllianceGroup['status']
  readonly proposedBy: string
  /** The Ethereum chain id, if the group was proposed with the extension `ethereum`. */
  readonly ethereumChainId?: number | undefined
  readonly hasHiddenTransfers?: boolean | undefined
  readonly privateExtensions?: readonly PrivateExtension[] | undefined
  /** The other extensions in the group's genesis, which the fields above do not cover. */
  readonly extensions?: readonly ExtensionName[] | undefined
  /** Whether the group stops making blocks as soon as any one of its agreed sealers is down. */
  readonly needsAllSealers?: boolean
  /** The members that take part, with their agreed roles. */
  readonly members: readonly ParticipantView[]
  /** The members that were asked to take part and have not answered. */
  readonly waiting: readonly ParticipantView[]
  /** For a founder's first business group: the organisations that will take part, but have not joined the alliance yet. */
  readonly expected?: readonly Expected[]
  /** Names of the members that receive every document. */
  readonly regulators?: readonly string[]
  /** The initial retention period of documents in days, if the proposal set one. */
  readonly documentDays?: number
  /** Whether the group's genesis requires its regulator's key as the auditor of hidden assets. */
  readonly isAudited?: boolean
  /** The id of the node that this organisation has chosen to execute the group, if it has chosen one. */
  readonly assignedNode?: string | undefined
  /** Whether this organisation was asked to take part and has not answered. */
  readonly isWaitingForSelf: boolean
  readonly changes: readonly GroupChangeView[]
  /** The group's state on its chain. `undefined` if this organisation's node does not run the group. */
  readonly chain?: ChainView | undefined
  /** The access rules that the members have agreed on. `chain.protection` has those in force. */
  readonly protection?: Protection
  /** The names of the sealers that have voted to turn on access rules. All sealers must. */
  readonly closingVotes?: readonly string[]
}

/** The state of a running group. */
export type RunningView = Pick<
  GroupView,
  'chain' | 'protection' | 'closingVotes' | 'needsAllSealers'
>

/**
 * The organisation's stage of membership. `founding`: it is creating the alliance. `asking`: it waits for approval.
 * `declined`: its request has failed. `joining`: it is approved, and its node is syncing group 1. `leaving`: it is no
 * longer a member, but a group still needs its node's vote. `former`: it has left.
 */
export type Phase = 'founding' | 'asking' | 'declined' | 'joining' | 'member' | 'leaving' | 'former'

/** The alliance as one organisation's agent shows it. */
export interface AllianceView {
  /** The revision of the log's rules that this agent understands. Agents before revision 4 omit it. */
  readonly revision?: number
  readonly phase: Phase
  /** The error that currently keeps the agent from making progress, if any. */
  readonly problem: string | undefined
  readonly title: string
  readonly id: string
  /** The number of statements that have changed members, requests or groups. */
  readonly version: number
  /** Name of this organisation. */
  readonly self: string
  /** While this organisation waits for approval: the verification phrase that it reads out to the members. */
  readonly phrase: string | undefined
  /** The verification phrase in the form of digits. */
  readonly digits?: string | undefined
  readonly members: readonly MemberView[]
  readonly requests: readonly RequestView[]
  readonly invitations: readonly InvitationView[]
  readonly groups: readonly GroupView[]
  /** Group 1, which contains the log. */
  readonly ledger?: RunningView
  /** The organisation's recovery key and trustee. */
  readonly consent: ConsentView
}

export type ListsView = Pick<
  AllianceView,
  'members' | 'requests' | 'invitations' | 'groups' | 'ledger'
>

/** Builds the lists of members, requests, invitations and groups, as the organisation with the id `self` sees them. */
export function listsOf(
  state: AllianceState,
  self: string,
  nowMs: number,
  statuses: ReadonlyMap<number, GroupStatus> = new Map(),
): ListsView {
  const nameOf = (id: string): string => nameIn(state, id)
  const namesOf = (ids: Iterable<string>): readonly string[] => Array.from(ids, nameOf)
  const { connected, forwarded } = statuses.get(ALLIANCE_GROUP)?.actual ?? {}
  const runningView = (agreed: AgreedGroup): RunningView => {
    const status = statuses.get(agreed.number)
    const closingVotes = namesOf(agreed.closingVotes.keys())
    return {
      chain: status && chainView(state, agreed, status, forwarded),
      protection: agreed.protection,
      closingVotes,
      needsAllSealers: !canLoseOne(sealingMembers(agreed).length),
    }
  }
  const running = new Map(agreedGroups(state).map((one) => [one.number, runningView(one)]))
  return {
    members: Array.from(state.members.values(), (member) =>
      memberView(state, member, { self, namesOf, connected, forwarded }),
    ),
    requests: [...state.requests.values()].map((request) =>
      requestView(state, request, { self, namesOf }),
    ),
    invitations: openInvitations(state, nowMs).map(([, { name, by, untilMs }]) => ({
      name,
      by: nameOf(by),
      untilMs,
    })),
    groups: Array.from(state.groups.values(), (group) => ({
      ...groupView(state, group, { self, nameOf }),
      ...running.get(group.number ?? 0),
    })),
    ledger: { ...running.get(ALLIANCE_GROUP) },
  }
}

interface Names {
  readonly self: string
  readonly namesOf: (ids: Iterable<string>) => readonly string[]
}

function memberView(
  state: AllianceState,
  member: Member,
  {
    self,
    namesOf,
    connected,
    forwarded,
  }: Names & Record<'connected' | 'forwarded', ReadonlySet<string> | undefined>,
): MemberView {
  const { id, name, place, isObserver = false } = member
  return {
    ...standingOf(member),
    witnessVotes: namesOf(state.witnessVotes?.get(id) ?? []),
    id,
    name,
    nodeId: place.nodeId,
    endpoint: endpointOf(place),
    isSelf: id === self,
    removalVotes: namesOf(state.removals.get(id) ?? []),
    removalVotesNeeded: removalVotesNeeded(state, id),
    revocationVotes: namesOf(state.revocations.get(place.nodeId) ?? []),
    isRevoked: state.revoked.has(place.nodeId),
    isObserver,
    isOnline: connected?.has(place.nodeId),
    isIndirect: forwarded?.has(place.nodeId) ?? false,
    displayName: displayNameOf(state, id),
    furtherNodes: additionalNodes(state)
      .filter((node) => node.member === id)
      .map((node) => ({
        nodeId: node.nodeId,
        endpoint: endpointOf(node),
        isOnline: connected?.has(node.nodeId),
        isStandby: node.isStandby,
      })),
  }
}

function requestView(state: AllianceState, request: JoinRequest, names: Names): RequestView {
  const { id, candidate, invitedBy, votesFor, votesAgainst } = request
  const { self, namesOf } = names
  return {
    id: publicIdOf(id),
    name: candidate.name,
    endpoint: endpointOf(candidate.place),
    invitedBy: namesOf([invitedBy]).join(),
    votesFor: namesOf(votesFor),
    votesAgainst: namesOf(votesAgainst),
    votesNeeded: admissionRule(state, candidate).needed,
    ...(candidate.replaces !== undefined && { isNewKey: true }),
    ...(request.signed && { lacksConsent: request.signed.consent === undefined }),
    isApproved: votesFor.has(self),
    isObserver: candidate.isObserver ?? false,
    ...standingOf(candidate),
    isWithdrawn: isUninvited(state, candidate),
  }
}

const FULL_ROLES: readonly FullRole[] = ['sealer', 'writer', 'witness', 'none']

function groupView(
  state: AllianceState,
  group: AllianceGroup,
  { self, nameOf }: { readonly self: string; readonly nameOf: (id: string) => string },
): GroupView {
  const { name, number, status, proposedBy, roles, waiting, votes } = group
  const participants = (map: ReadonlyMap<string, Role>): readonly ParticipantView[] =>
    Array.from(map, ([id, role]) => ({
      name: nameOf(id),
      ...fieldsOfRole(fullRoleOf(group, id, role)),
    }))
  const { expected = [], documentDays } = group
  const sealers = [
    ...participants(new Map([...roles, ...waiting])).filter(seals),
    ...expected.filter(({ memberKind, isWitness }) => memberKind === undefined || isWitness),
  ]
  return {
    name,
    number,
    status,
    proposedBy: nameOf(proposedBy),
    ethereumChainId: group.ethereumChainId,
    hasHiddenTransfers: group.hasHiddenTransfers,
    privateExtensions: group.privateExtensions,
    extensions: group.extensions,
    needsAllSealers: status !== 'ended' && !canLoseOne(sealers.length),
    members: participants(roles),
    waiting: participants(waiting),
    ...(expected.length > 0 && { expected }),
    regulators: regulatorsOf(state, { ...group, roles: new Map([...roles, ...waiting]) }).map(
      nameOf,
    ),
    ...(documentDays && { documentDays }),
    ...(group.genesis?.terms?.auditor && { isAudited: true }),
    assignedNode: assignmentOf(state, self, number ?? 0)?.node,
    isWaitingForSelf: waiting.has(self),
    changes: Array.from(votes, ([key, voters]) => {
      const [member = '', role] = key.split(' ')
      return {
        name: nameOf(member),
        ...fieldsOfRole(FULL_ROLES.find((one) => one === role) ?? 'observer'),
        votes: Array.from(voters, nameOf),
        votesNeeded: roleVotesNeeded(state.approvals, group, member),
      }
    }),
  }
}

function seals({ role, isWitness }: ParticipantView): boolean {
  return role === 'sealer' || isWitness === true
}

/**
 * The names of a running or proposed group's sealers that are up, but cannot exchange votes with this organisation.
 * That is the case if it is connected neither to them nor to another sealer that could forward the votes.
 */
export function unreachableIn(
  view: AllianceView,
  { members, waiting, status }: GroupView,
): readonly string[] {
  const asked = [...members, ...(status === 'proposed' ? waiting : [])]
  if (![...members, ...waiting].some(({ name }) => name === view.self)) return []
  const sealers = view.members.filter(
    ({ name, isSelf }) => !isSelf && asked.some((one) => one.name === name && seals(one)),
  )
  if (sealers.some(({ isOnline }) => isOnline)) return []
  return sealers.flatMap(({ name, isIndirect }) => (isIndirect === true ? [name] : []))
}
