/**
 * What people see of their alliance, for commands and the web console.
 * @module
 */
import type { ExtensionName, PrivateExtension } from '@bcos-ts/protocol'
import { type AgreedGroup, agreedGroups, sealingMembers } from '../log/agreed-group.ts'
import { assignmentOf } from '../log/assignments.ts'
import type { Expected, Protection, Role, MemberStanding } from '../log/content.ts'
import { fieldsOfRole, type FullRole, fullRoleOf, regulatorsOf } from '../log/group-roles.ts'
import {
  displayNameOf,
  furtherNodes,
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
  /** P2P address of its node, `host:port`. */
  readonly endpoint: string
  readonly isSelf: boolean
  /** Names of members that voted to remove it. */
  readonly removalVotes: readonly string[]
  readonly removalVotesNeeded: number
  /** Names of members that voted to revoke the certificate of its node. As many votes are needed as for a removal. */
  readonly revocationVotes: readonly string[]
  /** Whether the certificate of its node is revoked, and the next node is not announced yet. */
  readonly isRevoked: boolean
  /** Whether it is no bank, and so has no vote. */
  readonly isObserver?: boolean
  /** Names of the members that voted to change `isWitness`. As many votes are needed as for a removal. */
  readonly witnessVotes?: readonly string[]
  /** Whether its node is connected to that of this organisation; `undefined` while the own node does not answer. */
  readonly isOnline?: boolean | undefined
  /** Whether its node runs, but is heard only through other members. Usually both are behind NAT or a firewall. */
  readonly isIndirect?: boolean
  /** Such as "Bank of China"; its name if it has chosen none. */
  readonly displayName?: string
  /** They observe its groups. A standby seals in place of the first node when that fails. */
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
  /** @deprecated Always empty. Pass what the candidate reads out to `vote`, which compares it. */
  readonly phrase: string
  readonly votesFor: readonly string[]
  readonly votesAgainst: readonly string[]
  readonly votesNeeded: number
  /** Whether this organisation has voted for it. */
  readonly isApproved: boolean
  /** Whether it would only observe the alliance. */
  readonly isObserver?: boolean
  /** Whether its invitation had been withdrawn. It can only be declined. */
  readonly isWithdrawn?: boolean
  /** Whether it would take the place of the member of this name, with a new root key. */
  readonly isNewKey?: boolean
  /** Whether it still needs the consent of the recovery key or the trustee of that member. */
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
  /** An observer whose accounts write. */
  readonly isWriter?: boolean
  /** An observer whose node seals. */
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
  /** Number on the chain, once it has started. */
  readonly number: number | undefined
  readonly status: AllianceGroup['status']
  readonly proposedBy: string
  /** If it was proposed with the extension `ethereum`. */
  readonly ethereumChainId?: number | undefined
  readonly hasHiddenTransfers?: boolean | undefined
  readonly privateExtensions?: readonly PrivateExtension[] | undefined
  /** The extensions of its genesis that have no field of their own. */
  readonly extensions?: readonly ExtensionName[] | undefined
  /** Whether it stops while any one of its agreed sealers is down. */
  readonly needsAllSealers?: boolean
  /** The agreed roles. */
  readonly members: readonly ParticipantView[]
  /** Members that have not answered. */
  readonly waiting: readonly ParticipantView[]
  /** The organisations of the first group that are not members yet. */
  readonly expected?: readonly Expected[]
  /** Names of the members that receive every document. */
  readonly regulators?: readonly string[]
  /** The days for which it starts to keep documents, if it was proposed with such terms. */
  readonly documentDays?: number
  /** Whether its genesis requires the auditor's key of its regulator. */
  readonly isAudited?: boolean
  /** The id of the node to which this organisation has assigned it. */
  readonly assignedNode?: string | undefined
  /** Whether this organisation is asked to take part. */
  readonly isWaitingForSelf: boolean
  readonly changes: readonly GroupChangeView[]
  /** What its chain says; `undefined` when the node of this organisation does not run it. */
  readonly chain?: ChainView | undefined
  /** What the members have agreed on. */
  readonly protection?: Protection
  /** Names of the sealers that have voted to protect it. All of them must. */
  readonly closingVotes?: readonly string[]
}

/** The state of a running group. */
export type RunningView = Pick<
  GroupView,
  'chain' | 'protection' | 'closingVotes' | 'needsAllSealers'
>

/**
 * `founding`: the alliance is being created. `asking`: this organisation waits for approval. `joining`: approved, and its
 * node is fetching the ledger. `leaving`: no longer a member, but a group still counts on the vote of its node.
 */
export type Phase = 'founding' | 'asking' | 'declined' | 'joining' | 'member' | 'leaving' | 'former'

/** All that an agent shows of its alliance. */
export interface AllianceView {
  /** What the agent knows of the log. Agents before revision 4 do not say it. */
  readonly revision?: number
  readonly phase: Phase
  /** Why there is no progress at present. */
  readonly problem: string | undefined
  readonly title: string
  readonly id: string
  /** Version of the list of members. */
  readonly version: number
  /** Name of this organisation. */
  readonly self: string
  /** While this organisation asks: the phrase that members compare. */
  readonly phrase: string | undefined
  /** The same as digits. */
  readonly digits?: string | undefined
  readonly members: readonly MemberView[]
  readonly requests: readonly RequestView[]
  readonly invitations: readonly InvitationView[]
  readonly groups: readonly GroupView[]
  /** Group 1, which contains the log. */
  readonly ledger?: RunningView
  /** Agents before revision 8 do not say it. */
  readonly consent?: ConsentView
}

export type ListsView = Pick<
  AllianceView,
  'members' | 'requests' | 'invitations' | 'groups' | 'ledger'
>

/** The lists of a view for the organisation `self` (its id). */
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
    furtherNodes: furtherNodes(state)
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
    phrase: '',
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
 * The sealers of a group, also a proposed one, that run but cannot exchange votes with this organisation: it has no connection
 * to them, nor to another sealer that could forward.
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
