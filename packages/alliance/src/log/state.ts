/**
 * What the log of an alliance means: members, invitations, requests and groups. All members compute the same state.
 * @module
 */
import type { ExtensionProposal } from '@bcos-ts/protocol'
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

/** The ledger with the log of the alliance. */
export const ALLIANCE_GROUP = 1

export interface Member extends Organisation, MemberStanding {
  /** Address of its key, 40 digits. */
  readonly id: string
  /** A member that is no bank. It never invites or votes, and seals only as a witness. */
  readonly isObserver?: boolean
  /** The revision that it knew when it asked to join. */
  readonly revision?: number
  /** The id that it had with its previous root key. */
  readonly replaces?: string
  /** The public viewing key that it named when it asked to join. */
  readonly viewingKey?: string
}

export interface OpenInvitation extends MemberStanding {
  readonly by: string
  readonly name: string
  readonly untilMs: number
  /** The node of the candidate that used it. */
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
  /** Of a new root key that needs the consent of its member. */
  readonly signed?: SignedMandate
}

/** A mandate with the signature of its member, and that of a recovery key or trustee once it is there. */
export interface SignedMandate extends SignedText {
  readonly mandate: Mandate
  readonly consent?: { readonly by: string; readonly signature: string }
}

/** The next mandate of a member, with the banks that have approved it. */
export interface WaitingMandate extends SignedMandate {
  readonly votes: readonly string[]
  /** An earlier text with this number has a consent, which every chain accepts until another mandate has used the number. */
  readonly followsConsent?: boolean
  /** When the log has got its consent. */
  readonly consentMs?: number
}

/** Who can consent for each member (protocol/consent). */
export interface ConsentState {
  readonly mandates: Mandates
  /** All that have come into force, in that order. */
  readonly accepted: readonly SignedMandate[]
  /** By member. */
  readonly waiting: ReadonlyMap<string, WaitingMandate>
  /** By member. */
  readonly nodeLists: ReadonlyMap<string, NodeList & SignedText>
}

/** The first block of a group, equal on all of its nodes. */
export interface GroupGenesis extends GroupExtensionFields {
  readonly sealers: readonly string[]
  readonly timeMs: number
  /** For a closed group: its rule, and the member of each sealer. */
  readonly closed?: { readonly approvals: Approvals; readonly members: readonly string[] }
  readonly terms?: GroupTerms
}

export interface ClosingVote {
  readonly protection: Protection
  /** The members of the group at the time of the vote, in the form of the chain. */
  readonly members: string
  readonly signature: string
}

export interface AllianceGroup extends GroupExtensionFields {
  readonly name: string
  /** Number on the chain; `undefined` until it starts. */
  readonly number: number | undefined
  readonly genesis: GroupGenesis | undefined
  readonly status: 'proposed' | 'running' | 'ended'
  readonly proposedBy: string
  /** Members that take part. */
  readonly roles: ReadonlyMap<string, Role>
  /** Members that were asked to take part and have not answered. */
  readonly waiting: ReadonlyMap<string, Role>
  /** The observers whose accounts write, also those that have not answered. */
  readonly writers?: ReadonlySet<string>
  /** The observers whose nodes seal, also those that have not answered. */
  readonly witnesses?: ReadonlySet<string>
  /** The organisations of the first group that are not members yet. Other groups lack this list. */
  readonly expected?: readonly Expected[]
  /** See `GroupProposed.documentDays`. */
  readonly documentDays?: number
  /** Members that were writers once. They never become regulators. */
  readonly formerWriters?: ReadonlySet<string>
  /** Votes for changes that are not decided, by member and role. */
  readonly votes: ReadonlyMap<string, ReadonlySet<string>>
  /** @default 'open' */
  readonly protection?: Protection
}

/** What the log says: members, invitations, requests and groups. */
export interface AllianceState {
  /** Id of the alliance, 64 digits; empty before its first statement. */
  readonly id: string
  readonly title: string
  readonly approvals: Approvals
  readonly genesis: string
  readonly log: string
  /** Number of accepted statements: the version of the list of members. */
  readonly version: number
  /** In the order in which they joined. */
  readonly members: ReadonlyMap<string, Member>
  /** Members that left or were removed. */
  readonly former: ReadonlyMap<string, Member>
  readonly invitations: ReadonlyMap<string, OpenInvitation>
  readonly requests: ReadonlyMap<string, JoinRequest>
  /** Requests that were decided: whether the candidate was admitted. */
  readonly decided: ReadonlyMap<string, boolean>
  /** Votes to remove a member, by member. */
  readonly removals: ReadonlyMap<string, ReadonlySet<string>>
  /** Nodes whose certificates are revoked, with the time in milliseconds since 1970. */
  readonly revoked: ReadonlyMap<string, number>
  /** Votes to revoke a certificate, by node. */
  readonly revocations: ReadonlyMap<string, ReadonlySet<string>>
  readonly groups: ReadonlyMap<string, AllianceGroup>
  /** The last `at` of each organisation. */
  readonly lastAt: ReadonlyMap<string, number>
  /** Of the first group and of new ones. @default 'open' */
  readonly protection?: Protection
  /** Votes to protect a running group, by its number and the member. */
  readonly closings?: ReadonlyMap<number, ReadonlyMap<string, ClosingVote>>
  /** Votes to make a member a witness of group 1, or to end that, by member. */
  readonly witnessVotes?: ReadonlyMap<string, ReadonlySet<string>>
  readonly notes?: Notes
  /** The log has the rules of consent from its first mandate on. */
  readonly consent?: ConsentState
  /** The revision that a release must know to follow this log and its groups. */
  readonly revisionMin?: number
}

/** A node beside the first one of a member. It observes the groups of that member. */
export interface FurtherNode extends Omit<Place, 'reception'> {
  readonly member: string
  readonly isRemoved: boolean
  /** Whether it seals when the first node fails. */
  readonly isStandby?: boolean
  /** Whether the standby holds the seat even when the first node is healthy. */
  readonly isPreferred?: boolean
}

/** Extensions that a sealer has proposed for a group, with the signatures so far. */
export interface ProposedExtensions {
  /** Those of its statement. */
  readonly id: string
  readonly by: string
  readonly at: number
  readonly group: number
  readonly genesis: string
  readonly proposals: readonly ExtensionProposal[]
  /** The members that have stated a signature. */
  readonly approvals: readonly string[]
  /** One for each proposal, by node id. */
  readonly signatures: ReadonlyMap<string, readonly string[]>
}

/** What the notes in the log say. Other rules read them only when all members know them. */
export interface Notes {
  /** The last `at` of a note, by member. */
  readonly lastAt: ReadonlyMap<string, number>
  readonly revisions: ReadonlyMap<string, number>
  readonly displayNames: ReadonlyMap<string, string>
  /** Invitations. */
  readonly withdrawn: ReadonlySet<string>
  /** By account: the member that claimed it first, and in which groups. */
  readonly claims: ReadonlyMap<
    string,
    { readonly member: string; readonly groups: readonly number[] }
  >
  /** By `member account`. */
  readonly labels: ReadonlyMap<string, string>
  /** With the same keys: the label that was removed last, and when. */
  readonly removedLabels?: ReadonlyMap<string, { readonly label: string; readonly timeMs: number }>
  /** By node id. */
  readonly nodes: ReadonlyMap<string, FurtherNode>
  /** The latest one of each member. */
  readonly keyCopies?: ReadonlyMap<string, Omit<KeyCopied, 'kind'>>
  /** The latest one of each member. */
  readonly viewingKeys?: ReadonlyMap<string, string>
  /** The version with the highest number, for each root key. */
  readonly guards?: ReadonlyMap<string, GuardsVersion>
  /** By member: the root keys that it has ever chosen as its trustee. */
  readonly trustees?: ReadonlyMap<string, ReadonlySet<string>>
  /** The node that executes a group for a member, by `member group`. */
  readonly assignments?: ReadonlyMap<string, Pick<GroupAssigned, 'node' | 'isOnly'>>
  /** By `member group`. */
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

/** The members that vote in the alliance. */
export function votersOf({ members }: AllianceState): readonly string[] {
  return [...members.values()].flatMap(({ id, isObserver }) => (isObserver === true ? [] : [id]))
}

/** Alliances and groups that are not protected keep the rules with which their logs were written. */
export function isProtected({ protection = 'open' }: Pick<AllianceGroup, 'protection'>): boolean {
  return protection !== 'open'
}

/** Votes to remove a member or to revoke its certificate: always more than half of the others. */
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

/** Votes of the other sealers that a change of the role of a member needs. */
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

/** Of two members, neither can exclude the other. */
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

/** Copies the fields that say what a member is. */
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
