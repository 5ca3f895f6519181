/**
 * The state that results from the alliance log: members, invitations, requests and groups. All members compute the same
 * state.
 * @module
 */
import type { ExtensionProposal } from '@bcos-ts/protocol/internal'
import type { GroupTerms, Mandate, Mandates, NodeList } from '@bcos-ts/protocol/internal/groups'
import type {
  Approvals,
  Expected,
  GroupAssigned,
  GuardsVersion,
  GroupExtensionFields,
  KeyCopied,
  Organisation,
  Place,
  Protection,
  Role,
  MemberStanding,
  SignedText,
} from './content.ts'

/** The number of the group that holds the alliance log. */
export const ALLIANCE_GROUP = 1

export interface Member extends Organisation, MemberStanding {
  /** The address of the member's root key, as 40 hexadecimal digits. */
  readonly id: string
  /** Whether the member is not a bank. Such a member never invites or votes, and seals only as a witness. */
  readonly isObserver?: boolean
  /** The revision of the log's rules that the member's agent understood when it asked to join. */
  readonly revision?: number
  /** The member's previous id, if it has replaced its root key. */
  readonly replaces?: string
  /** The public viewing key that the member gave in its request to join. */
  readonly viewingKey?: string
}

export interface OpenInvitation extends MemberStanding {
  readonly by: string
  readonly name: string
  readonly untilMs: number
  /** The node id of the candidate that used the invitation, or `undefined` while it is unused. */
  readonly usedBy: string | undefined
  readonly replaces?: string
  readonly isObserver?: boolean
}

export interface JoinRequest {
  readonly id: string
  readonly candidate: Member
  readonly invitedBy: string
  readonly votesFor: ReadonlySet<string>
  readonly votesAgainst: ReadonlySet<string>
  /** For a new root key that needs the consent of the replaced member's recovery key or trustee: its mandate. */
  readonly signed?: SignedMandate
}

/**
 * A mandate (a member's recovery key and trustee) with the member's signature, and with the consenting signature once
 * it has one.
 */
export interface SignedMandate extends SignedText {
  readonly mandate: Mandate
  readonly consent?: { readonly by: string; readonly signature: string }
}

/** A member's pending change of recovery key or trustee, with the ids of the banks that have approved it. */
export interface WaitingMandate extends SignedMandate {
  readonly votes: readonly string[]
  /**
   * Whether an earlier mandate with the same number got a consent. Chains accept that one until another mandate has
   * used the number, so this one cannot simply be withdrawn.
   */
  readonly followsConsent?: boolean
  /** The block time at which the consent entered the log. */
  readonly consentMs?: number
}

/** The members' mandates, which say who can consent to replacing each root key (protocol/consent). */
export interface ConsentState {
  readonly mandates: Mandates
  /** All mandates that have come into force, oldest first. */
  readonly accepted: readonly SignedMandate[]
  /** The pending mandates, by member id. */
  readonly waiting: ReadonlyMap<string, WaitingMandate>
  /** The root keys that have proposed a change of their mandate. Others hold an older or a withdrawn one of these keys. */
  readonly changed: ReadonlySet<string>
  /** The latest signed list of the nodes that may receive a member's documents, by member id. */
  readonly nodeLists: ReadonlyMap<string, NodeList & SignedText>
}

/** The content of a group's genesis, which is the same on all its nodes. */
export interface GroupGenesis extends GroupExtensionFields {
  readonly sealers: readonly string[]
  readonly timeMs: number
  /** For a closed group: how many approvals a decision needs, and the member id for each entry of `sealers`. */
  readonly closed?: { readonly approvals: Approvals; readonly members: readonly string[] }
  readonly terms?: GroupTerms
}

export interface ClosingVote {
  readonly protection: Protection
  /** The group's members at the time of the vote, encoded as the chain stores them. */
  readonly members: string
  readonly signature: string
}

export interface AllianceGroup extends GroupExtensionFields {
  readonly name: string
  /** The group's number, or `undefined` until it starts. */
  readonly number: number | undefined
  readonly genesis: GroupGenesis | undefined
  readonly status: 'proposed' | 'running' | 'ended'
  readonly proposedBy: string
  /** The roles of the members that take part, by member id. */
  readonly roles: ReadonlyMap<string, Role>
  /** Members that were asked to take part and have not answered. */
  readonly waiting: ReadonlyMap<string, Role>
  /** The observers whose accounts may write, including those in `waiting`. */
  readonly writers?: ReadonlySet<string>
  /** The observers whose nodes seal, including those in `waiting`. */
  readonly witnesses?: ReadonlySet<string>
  /** Only for a founder's first group: the organisations that will take part, but have not joined the alliance yet. */
  readonly expected?: readonly Expected[]
  /** The initial retention period of documents in days, if the proposal set one. */
  readonly documentDays?: number
  /** The members that have been writers in this group. They never become its regulators. */
  readonly formerWriters?: ReadonlySet<string>
  /** The ids of the voters for each pending role change, under the key `MEMBER ROLE`. */
  readonly votes: ReadonlyMap<string, ReadonlySet<string>>
  /**
   * The access rules that the members have agreed on for this group.
   * @default 'open'
   */
  readonly protection?: Protection
}

/** The state that results from applying the alliance log: members, invitations, requests and groups. */
export interface AllianceState {
  /** Id of the alliance, 64 digits; empty before its first statement. */
  readonly id: string
  readonly title: string
  readonly approvals: Approvals
  readonly genesis: string
  readonly log: string
  /** The number of accepted statements, not counting notes. */
  readonly version: number
  /** The current members by id, in the order in which they joined. */
  readonly members: ReadonlyMap<string, Member>
  /** Members that left or were removed. */
  readonly former: ReadonlyMap<string, Member>
  readonly invitations: ReadonlyMap<string, OpenInvitation>
  readonly requests: ReadonlyMap<string, JoinRequest>
  /** For each decided request to join, by its id: whether the candidate was admitted. */
  readonly decided: ReadonlyMap<string, boolean>
  /** The ids of the voters for each pending removal, by the id of the member to remove. */
  readonly removals: ReadonlyMap<string, ReadonlySet<string>>
  /** Nodes whose certificates are revoked, with the time in milliseconds since 1970. */
  readonly revoked: ReadonlyMap<string, number>
  /** The ids of the voters for each pending revocation, by node id. */
  readonly revocations: ReadonlyMap<string, ReadonlySet<string>>
  readonly groups: ReadonlyMap<string, AllianceGroup>
  /** The `at` of each organisation's latest statement, to reject replays. */
  readonly lastAt: ReadonlyMap<string, number>
  /**
   * The access rules of group 1, and of groups that are created later.
   * @default 'open'
   */
  readonly protection?: Protection
  /** The votes to turn on access rules in a running group, by group number and member id. */
  readonly closings?: ReadonlyMap<number, ReadonlyMap<string, ClosingVote>>
  /** Votes to make a member a witness of group 1, or to end that, by member. */
  readonly witnessVotes?: ReadonlyMap<string, ReadonlySet<string>>
  readonly notes?: Notes
  /**
   * The members' recovery keys and trustees. Absent until the first mandate, and the rules of consent apply only from
   * then on.
   */
  readonly consent?: ConsentState
  /** The revision that a release must know to follow this log and its groups. */
  readonly revisionMin?: number
}

/** An additional node of a member, beside its first one. It observes that member's groups. */
export interface AdditionalNode extends Omit<Place, 'reception'> {
  readonly member: string
  readonly isRemoved: boolean
  /** Whether the node takes over sealing when the first node fails. */
  readonly isStandby?: boolean
  /** Whether the member wants this standby to seal even while the first node is healthy. */
  readonly isPreferred?: boolean
}

/** Extensions that a sealer has proposed for a group, with the signatures so far. */
export interface ProposedExtensions {
  /** The id of the proposing statement, which also supplies `by` and `at`. */
  readonly id: string
  readonly by: string
  readonly at: number
  readonly group: number
  readonly genesis: string
  readonly proposals: readonly ExtensionProposal[]
  /** The ids of the members that have approved, by submitting their first node's signatures. */
  readonly approvals: readonly string[]
  /** Each node's signatures, one for each proposal, by node id. */
  readonly signatures: ReadonlyMap<string, readonly string[]>
}

/**
 * The state built from notes, the statements that lower revisions ignore. Other rules may depend on it only once all
 * members understand those notes.
 */
export interface Notes {
  /** The `at` of each member's latest note, to reject replays. */
  readonly lastAt: ReadonlyMap<string, number>
  readonly revisions: ReadonlyMap<string, number>
  readonly displayNames: ReadonlyMap<string, string>
  /** The ids of the withdrawn invitations. */
  readonly withdrawn: ReadonlySet<string>
  /** By account: the member that claimed it first, and in which groups. */
  readonly claims: ReadonlyMap<
    string,
    { readonly member: string; readonly groups: readonly number[] }
  >
  /** The labels of accounts, under the key `MEMBER ACCOUNT`. */
  readonly labels: ReadonlyMap<string, string>
  /** The last removed label of each account and its time of removal, under the key `MEMBER ACCOUNT`. */
  readonly removedLabels?: ReadonlyMap<string, { readonly label: string; readonly timeMs: number }>
  /** All additional nodes that were ever added, by node id. */
  readonly nodes: ReadonlyMap<string, AdditionalNode>
  /** The latest encrypted copy of each member's node key, by member id. */
  readonly keyCopies?: ReadonlyMap<string, Omit<KeyCopied, 'kind'>>
  /** The latest public viewing key of each member, by member id. */
  readonly viewingKeys?: ReadonlyMap<string, string>
  /** The highest recorded version of each member's access policy (users, API tokens and approval rules), by root key. */
  readonly guards?: ReadonlyMap<string, GuardsVersion>
  /** By member: the root keys that it has ever chosen as its trustee. */
  readonly trustees?: ReadonlyMap<string, ReadonlySet<string>>
  /** The node that a member has chosen to execute a group, under the key `MEMBER GROUP`. */
  readonly assignments?: ReadonlyMap<string, Pick<GroupAssigned, 'node' | 'isOnly'>>
  /** Each member's latest proposal of extensions for a group, under the key `MEMBER GROUP`. */
  readonly extensions?: ReadonlyMap<string, ProposedExtensions>
}

/** The state before the first statement. */
export const NO_ALLIANCE: AllianceState = {
  id: '',
  title: '',
  approvals: 'majority',
  genesis: '',
  log: '',
  version: 0,
  members: new Map(),
  former: new Map(),
  invitations: new Map(),
  requests: new Map(),
  decided: new Map(),
  removals: new Map(),
  revoked: new Map(),
  revocations: new Map(),
  groups: new Map(),
  lastAt: new Map(),
}

function votesNeeded(approvals: Approvals, voters: number): number {
  if (approvals === 'all') return voters
  const majority = Math.floor(voters / 2) + 1
  return Math.min(approvals === 'majority' ? majority : approvals, voters)
}

/** The ids of the members that have a vote in the alliance, which are the banks. */
export function votersOf({ members }: AllianceState): readonly string[] {
  return [...members.values()].flatMap(({ id, isObserver }) => (isObserver === true ? [] : [id]))
}

/**
 * Whether an alliance or group has access rules. Open ones keep the original, weaker voting rules, so that their
 * existing logs still replay the same way.
 */
export function isProtected({ protection = 'open' }: Pick<AllianceGroup, 'protection'>): boolean {
  return protection !== 'open'
}

/**
 * The number of votes needed to remove a member or to revoke its certificate: always more than half of the other
 * voters.
 */
export function removalVotesNeeded(state: AllianceState, member: string): number {
  const voters = votersOf(state)
  const isVoter = voters.includes(member)
  const needed = atLeastMajority(state.approvals, voters.length - (isVoter ? 1 : 0))
  return isVoter && isProtected(state) ? Math.max(AGAINST_VOTER_MIN, needed) : needed
}

/** Who decides about a candidate, and the votes that it needs. Replacing a member is as hard as removing it. */
export function admissionRule(
  state: AllianceState,
  { replaces }: Member,
): { readonly voters: readonly string[]; readonly needed: number } {
  const voters = votersOf(state).filter((id) => id !== replaces)
  const needed =
    replaces === undefined
      ? votesNeeded(state.approvals, voters.length)
      : removalVotesNeeded(state, replaces)
  return { voters, needed }
}

/** The number of other sealers that must vote for a change of a member's role in a group. */
export function roleVotesNeeded(
  approvals: Approvals,
  group: AllianceGroup,
  member: string,
): number {
  const others = votersAbout(group, member).length
  if (!isProtected(group)) return votesNeeded(approvals, others)
  const least = group.roles.get(member) === 'sealer' ? AGAINST_VOTER_MIN : 1
  return Math.max(least, atLeastMajority(approvals, others))
}

/** The fewest votes that can remove a voter, so that in an alliance or group of two, neither can exclude the other. */
const AGAINST_VOTER_MIN = 2

function atLeastMajority(approvals: Approvals, voters: number): number {
  return Math.max(votesNeeded('majority', voters), votesNeeded(approvals, voters))
}

export function sealersOf({ roles }: Pick<AllianceGroup, 'roles'>): readonly string[] {
  return [...roles].flatMap(([id, role]) => (role === 'sealer' ? [id] : []))
}

/** Who decides about the role of a member: the other sealers. */
export function votersAbout(group: AllianceGroup, member: string): readonly string[] {
  return sealersOf(group).filter((id) => id !== member)
}

/** Copies only the fields that give a member's kind and whether it is a witness. */
export function standingOf({ memberKind, isWitness }: MemberStanding): MemberStanding {
  return { ...(memberKind && { memberKind }), ...(isWitness === true && { isWitness }) }
}

export function withEntry<K, V>(map: ReadonlyMap<K, V>, key: K, value: V): ReadonlyMap<K, V> {
  return new Map(map).set(key, value)
}

export function without<K, V>(map: ReadonlyMap<K, V>, key: K): ReadonlyMap<K, V> {
  const next = new Map(map)
  next.delete(key)
  return next
}
