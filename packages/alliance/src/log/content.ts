/**
 * What organisations state in the log of their alliance.
 * @module
 */
import type { ExtensionName, PrivateExtension } from '@bcos-ts/protocol'

/** How many members must agree: more than half, all, or a number. */
export type Approvals = 'majority' | 'all' | number

/** Where the node and the agent of an organisation are. */
export interface Place {
  /** 128 lower-case hexadecimal digits. */
  readonly nodeId: string
  /** Address at which the other members reach both. */
  readonly host: string
  /** P2P port of the node. */
  readonly port: number
  /** Port at which the agent accepts candidates. */
  readonly reception: number
}

/** A member or candidate: its name, its authority and its node. */
export interface Organisation {
  readonly name: string
  /** Certificate of its authority, DER as hexadecimal digits. Its key signs the statements of the organisation. */
  readonly authority: string
  readonly place: Place
}

/** Role in a group. `none` ends it. */
export type Role = 'sealer' | 'observer' | 'none'

/**
 * What the chain of a group enforces. `closed`: only registered accounts write, and the sealers decide by vote. `committee`:
 * the permissions of 2.x, for groups with C++ nodes. `open`: nothing.
 */
export type Protection = 'closed' | 'committee' | 'open'

/**
 * What a member does that is no bank, and so has no vote. A `participant` writes. A `regulator` receives every document,
 * and audits hidden assets. A `witness` only seals.
 */
export type MemberKind = 'participant' | 'regulator' | 'witness'

/** What an organisation is in the alliance. A bank has neither field. */
export interface MemberStanding {
  readonly memberKind?: MemberKind
  /** Whether it seals group 1 without a vote. A member of any kind can. */
  readonly isWitness?: boolean
}

/** @deprecated Use {@link MemberStanding}. */
export type Standing = MemberStanding

/** An organisation that takes part in the first group once it is a member. */
export interface Expected extends MemberStanding {
  readonly name: string
}

/** The first statement. Its id is the id of the alliance. */
export interface Founded {
  readonly kind: 'found'
  readonly title: string
  readonly approvals: Approvals
  /** Hash of the genesis file of the ledger with this log. */
  readonly genesis: string
  /** Address of the contract with this log. */
  readonly log: string
  /** Of the first group and of new ones. @default 'open' */
  readonly protection?: Protection
  readonly organisation: Organisation
}

export interface Invited extends MemberStanding {
  readonly kind: 'invite'
  /** Address of the key that the secret of the invitation stands for. */
  readonly invitation: string
  /** The organisation for which it is. */
  readonly name: string
  readonly untilMs: number
  /** See `Member.isObserver`. */
  readonly isObserver?: boolean
  /** The id of the member of this name whose place the candidate takes, with a new root key. */
  readonly replaces?: string
}

/** A candidate asks to be admitted. */
export interface Asked {
  readonly kind: 'ask'
  readonly invitation: string
  /** Signature with the key of the invitation over {@link proofDigest}. */
  readonly proof: string
  readonly organisation: Organisation
  /** See {@link Upgraded}. */
  readonly revision?: number
  /** See {@link ViewingKeyNoted}. */
  readonly viewingKey?: string
  /** The mandate of a new root key that needs the consent of its member. */
  readonly mandate?: SignedText
}

/** A text that chains check too (protocol/consent), with a signature as hexadecimal digits. */
export interface SignedText {
  readonly text: string
  readonly signature: string
}

/**
 * `mandate`: a member names its recovery key and its trustee. `consent`: one of these has signed a mandate that waits.
 * `nodes`: a member lists the nodes that may receive its documents.
 */
export interface TextSigned<TKind extends 'mandate' | 'consent' | 'nodes'> extends SignedText {
  readonly kind: TKind
}

/** A bank approves the next mandate of another member. */
export interface MandateVoted {
  readonly kind: 'mandateVote'
  readonly text: string
}

/** A member puts its waiting mandate into force, which only takes its trustee away. */
export interface Dismissed {
  readonly kind: 'dismiss'
  readonly text: string
}

/** The statements about the consent of members. */
export type AboutConsent =
  | TextSigned<'mandate'>
  | TextSigned<'consent'>
  | TextSigned<'nodes'>
  | MandateVoted
  | Dismissed

/** A member approves or declines a request. */
export interface Voted {
  readonly kind: 'vote'
  /** Id of the request's statement. */
  readonly request: string
  readonly isFor: boolean
}

/** New address or new node of the organisation. */
export interface Moved {
  readonly kind: 'move'
  readonly place: Place
}

/** A vote to remove a member. */
export interface Removal {
  readonly kind: 'remove'
  readonly member: string
}

/** Revokes the certificate of a member's node. The member does it alone, others vote. */
export interface Revocation {
  readonly kind: 'revoke'
  /** The node. Its key and its certificate are never accepted again. */
  readonly nodeId: string
}

export interface Left {
  readonly kind: 'leave'
}

/** The extensions with which a group starts, as statements name them. `extensionsOf` turns them into one set. */
export interface GroupExtensionFields {
  /** Set when the group starts with the extension `ethereum`. Earlier releases ignore it. */
  readonly ethereumChainId?: number
  readonly hasHiddenTransfers?: boolean
  readonly privateExtensions?: readonly PrivateExtension[]
  /** The extensions that have no field of their own. Each counts only if all members of the group know it. */
  readonly extensions?: readonly ExtensionName[]
}

/** Proposes a group. */
export interface GroupProposed extends GroupExtensionFields {
  readonly kind: 'group'
  readonly name: string
  readonly sealers: readonly string[]
  readonly observers: readonly string[]
  /** The observers whose accounts write. */
  readonly writers?: readonly string[]
  /** The observers whose nodes seal. */
  readonly witnesses?: readonly string[]
  /** Only the first group can name organisations that are not members yet. */
  readonly expected?: readonly Expected[]
  /** The days for which the group keeps documents. If they are set, its first regulator audits every hidden asset. */
  readonly documentDays?: number
}

/** Accepts or declines to take part in groups. */
export interface GroupsAnswered {
  readonly kind: 'answer'
  readonly groups: readonly string[]
  readonly isYes: boolean
  /** How many groups have had these names. With it, the answer does not count for a group that takes the name later. */
  readonly proposalCount?: number
}

/** A vote for the role of a member in groups. */
export interface RoleVoted {
  readonly kind: 'role'
  readonly groups: readonly string[]
  readonly member: string
  readonly role: Role
  /** With the role `observer`: its accounts write. */
  readonly isWriter?: boolean
  /** With the role `observer`: its node seals. */
  readonly isWitness?: boolean
}

/** A vote on whether a member without a vote seals group 1. */
export interface WitnessVoted {
  readonly kind: 'witness'
  readonly member: string
  readonly isWitness: boolean
}

/** A vote to protect a running group. */
export interface ClosingVoted {
  readonly kind: 'close'
  /** Its number. */
  readonly group: number
  readonly protection: Exclude<Protection, 'open'>
  /** For `closed`: the signature of the member's node that the chain asks for, as hexadecimal digits. Otherwise empty. */
  readonly signature: string
}

/** Says which users, API tokens and approval rules a member has now. Only that member can tell what the `tag` stands for. */
export interface GuardsVersion {
  readonly number: number
  /** 32 digits. */
  readonly tag: string
}

/**
 * The organisation knows the notes up to this revision. Its agent says so once, and again with each of the optional members.
 * Those are no notes of their own, because an unknown statement would stop the organisation's agents of earlier releases.
 */
export interface Upgraded {
  readonly kind: 'revision'
  readonly revision: number
  readonly guards?: GuardsVersion
  /** A root key that the organisation has chosen as its trustee. */
  readonly trustee?: string
}

/** The display name of the organisation. Empty: it has none. */
export interface Renamed {
  readonly kind: 'name'
  readonly displayName: string
}

/** Takes back an own invitation. */
export interface Withdrawn {
  readonly kind: 'withdraw'
  readonly invitation: string
}

/** Claims accounts in groups that are not closed, or gives them a label. */
export interface AccountsNoted {
  readonly kind: 'accounts'
  readonly accounts: readonly string[]
  /** Numbers. */
  readonly groups: readonly number[]
  /** Empty: removes the label. */
  readonly label?: string
}

/** A further node of the organisation. */
export interface NodeAdded extends Omit<Place, 'reception'> {
  readonly kind: 'addNode'
  /** Signature of the node over `nodeDigest`. */
  readonly proof: string
  /** Whether it seals when the first node fails. */
  readonly isStandby?: boolean
}

export interface NodeRemoved {
  readonly kind: 'removeNode'
  readonly nodeId: string
}

/** Chooses which node of the organisation seals while both run. */
export interface HandedOver {
  readonly kind: 'handOver'
  readonly isToStandby: boolean
}

/** The key of the organisation's node, encrypted for its root key. */
export interface KeyCopied {
  readonly kind: 'keyCopy'
  readonly nodeId: string
  /** Hexadecimal digits. */
  readonly copy: string
}

/** The public viewing key of a regulator, which new groups require as the auditor of their assets. */
export interface ViewingKeyNoted {
  readonly kind: 'viewingKey'
  /** 66 hexadecimal digits. */
  readonly viewingKey: string
}

/** Chooses which node of the organisation executes a group. */
export interface GroupAssigned {
  readonly kind: 'assign'
  /** Its number. */
  readonly group: number
  /** The id of a further node, or `first`. It gets the role of the organisation. */
  readonly node: string
  /** Whether the other nodes stop executing the group, except a standby. */
  readonly isOnly: boolean
}

/** A sealer proposes to switch extensions of its group on, in this order, and approves that. */
export interface ExtensionsProposed {
  readonly kind: 'extensions'
  /** Its number. */
  readonly group: number
  /** Hash of its block 0, 64 digits. */
  readonly genesis: string
  /** As `encodeExtensionProposal` writes them. */
  readonly proposals: readonly string[]
  /** One of the member's node for each proposal, as hexadecimal digits. */
  readonly signatures: readonly string[]
}

/** The signatures of one more node. A further node signs this statement with its own key. */
export interface ExtensionsSigned extends Pick<ExtensionsProposed, 'signatures'> {
  readonly kind: 'extensionsSigned'
  /** Id of the statement that has proposed them. */
  readonly proposal: string
}

/** Statements that earlier releases ignore. They never change members, requests, votes or groups. */
export type Note =
  | Upgraded
  | Renamed
  | Withdrawn
  | AccountsNoted
  | NodeAdded
  | NodeRemoved
  | HandedOver
  | KeyCopied
  | ViewingKeyNoted
  | GroupAssigned
  | ExtensionsProposed
  | ExtensionsSigned

/** What a statement says. */
export type Content =
  | Note
  | Founded
  | Invited
  | Asked
  | Voted
  | Moved
  | Removal
  | Revocation
  | Left
  | GroupProposed
  | GroupsAnswered
  | RoleVoted
  | WitnessVoted
  | ClosingVoted
  | AboutConsent
