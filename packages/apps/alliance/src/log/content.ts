/**
 * The types of the statements that organisations write to the alliance log. Their field names are part of the signed
 * format.
 * @module
 */
import type { ExtensionName, PrivateExtension } from '@bcos-ts/protocol/internal'

/** How many members must agree: more than half, all, or a number. */
export type Approvals = 'majority' | 'all' | number

/** The identity and network address of an organisation's node and agent. */
export interface Place {
  /** The node's public key, as 128 lower-case hexadecimal digits. */
  readonly nodeId: string
  /** The host name or IP address at which the other members reach the node and the agent. */
  readonly host: string
  /** P2P port of the node. */
  readonly port: number
  /** Port at which the agent accepts candidates. */
  readonly reception: number
}

/** A member or candidate: its name, its certificate authority and its node. */
export interface Organisation {
  readonly name: string
  /**
   * The organisation's CA certificate, as DER in hexadecimal digits. Its key is the root key, which also signs
   * statements.
   */
  readonly authority: string
  readonly place: Place
}

/** A member's role in a group. `none` means that it does not take part. */
export type Role = 'sealer' | 'observer' | 'none'

/**
 * The access rules that a group's chain enforces. `closed`: only registered accounts write, and the sealers decide by
 * vote. `committee`: the permissions of FISCO BCOS 2.x, for groups with C++ nodes. `open`: none.
 */
export type Protection = 'closed' | 'committee' | 'open'

/**
 * The kind of a member that is not a bank, and so has no vote. A `participant` writes. A `regulator` receives every
 * document, and audits hidden assets. A `witness` only seals.
 */
export type MemberKind = 'participant' | 'regulator' | 'witness'

/** An organisation's kind of membership. A bank has neither field. */
export interface MemberStanding {
  readonly memberKind?: MemberKind
  /** Whether the member seals group 1 without having a vote. A member of any kind can. */
  readonly isWitness?: boolean
}

/** An organisation that will take part in the founder's first business group once it has joined the alliance. */
export interface Expected extends MemberStanding {
  readonly name: string
}

/** The statement that founds an alliance. It is the first in the log, and its hash is the alliance's id. */
export interface Founded {
  readonly kind: 'found'
  readonly title: string
  readonly approvals: Approvals
  /** The hash of the genesis file of group 1, which holds this log. */
  readonly genesis: string
  /** The address of the contract that stores this log. */
  readonly log: string
  /**
   * The access rules of group 1, and of groups that are created later.
   * @default 'open'
   */
  readonly protection?: Protection
  readonly organisation: Organisation
}

export interface Invited extends MemberStanding {
  readonly kind: 'invite'
  /** The id of the invitation: the address of the key that is derived from its secret. */
  readonly invitation: string
  /** The name of the invited organisation. */
  readonly name: string
  readonly untilMs: number
  /** Whether the invited organisation will be a member without a vote. */
  readonly isObserver?: boolean
  /** For an invitation to replace a member's root key: the id of that member. */
  readonly replaces?: string
}

/** A candidate asks to be admitted. */
export interface Asked {
  readonly kind: 'ask'
  readonly invitation: string
  /** The signature of {@link proofDigest} by the invitation's key, which proves that the candidate knows the secret. */
  readonly proof: string
  readonly organisation: Organisation
  /** The revision of the log's rules that the candidate's agent understands. */
  readonly revision?: number
  /** For a regulator: its public viewing key, as 66 hexadecimal digits. */
  readonly viewingKey?: string
  /**
   * For a new root key that needs consent: its mandate, which the replaced member's recovery key or trustee must also
   * sign.
   */
  readonly mandate?: SignedText
}

/**
 * A mandate or node list in the text form that chains verify too (protocol/consent), with its signature as hexadecimal
 * digits.
 */
export interface SignedText {
  readonly text: string
  readonly signature: string
}

/**
 * A statement that carries a signed text. `mandate`: a member names its recovery key and its trustee. `consent`: one of
 * these two has signed a pending mandate. `nodes`: a member lists the nodes that may receive its documents.
 */
export interface TextSigned<TKind extends 'mandate' | 'consent' | 'nodes'> extends SignedText {
  readonly kind: TKind
}

/** A bank approves another member's pending change of recovery key or trustee. */
export interface MandateVoted {
  readonly kind: 'mandateVote'
  readonly text: string
}

/** A member puts into force its own pending mandate that only removes its trustee. */
export interface Dismissed {
  readonly kind: 'dismiss'
  readonly text: string
}

/** The statements about members' recovery keys, trustees and node lists. */
export type AboutConsent =
  | TextSigned<'mandate'>
  | TextSigned<'consent'>
  | TextSigned<'nodes'>
  | MandateVoted
  | Dismissed

/** A member approves or declines a request to join. */
export interface Voted {
  readonly kind: 'vote'
  /** Id of the request's statement. */
  readonly request: string
  readonly isFor: boolean
}

/** An organisation announces a new address or a replacement node. */
export interface Moved {
  readonly kind: 'move'
  readonly place: Place
}

/** A vote to remove a member. */
export interface Removal {
  readonly kind: 'remove'
  readonly member: string
}

/** Revokes the certificate of a member's node. The node's own member can do that alone. From any other, it is a vote. */
export interface Revocation {
  readonly kind: 'revoke'
  /** The id of the revoked node. Its key and certificate are never accepted again. */
  readonly nodeId: string
}

export interface Left {
  readonly kind: 'leave'
}

/** The fields in which statements name a group's initial extensions. `extensionsOf` merges them into one set. */
export interface GroupExtensionFields {
  /** The Ethereum chain id, if the group starts with the extension `ethereum`. Lower revisions ignore it. */
  readonly ethereumChainId?: number
  readonly hasHiddenTransfers?: boolean
  readonly privateExtensions?: readonly PrivateExtension[]
  /**
   * The extensions that the fields above do not cover. Each takes effect only if the agents of all the group's members
   * know it.
   */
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
  /** Organisations that will take part once they have joined the alliance. Only a founder's first group may have them. */
  readonly expected?: readonly Expected[]
  /**
   * The retention period of documents in days. If it is set, the group's first regulator also audits every hidden
   * asset.
   */
  readonly documentDays?: number
}

/** Accepts or declines to take part in groups. */
export interface GroupsAnswered {
  readonly kind: 'answer'
  readonly groups: readonly string[]
  readonly isYes: boolean
  /**
   * How many groups had ever had these names when the member answered. It keeps the answer from applying to a later
   * group of the same name.
   */
  readonly proposalCount?: number
}

/** A vote for the role of a member in groups. */
export interface RoleVoted {
  readonly kind: 'role'
  readonly groups: readonly string[]
  readonly member: string
  readonly role: Role
  /** With the role `observer`: whether the member's accounts may write. */
  readonly isWriter?: boolean
  /** With the role `observer`: whether the member's node seals, without a vote. */
  readonly isWitness?: boolean
}

/** A vote on whether a non-voting member seals group 1 as a witness. */
export interface WitnessVoted {
  readonly kind: 'witness'
  readonly member: string
  readonly isWitness: boolean
}

/** A vote to turn on access rules in a running group. */
export interface ClosingVoted {
  readonly kind: 'close'
  /** The number of the group. */
  readonly group: number
  readonly protection: Exclude<Protection, 'open'>
  /**
   * For `closed`: the signature of the member's node, as hexadecimal digits, which the chain needs to close the group.
   * Otherwise empty.
   */
  readonly signature: string
}

/**
 * A version of a member's access policy: its users, API tokens and approval rules. The `tag` identifies the content,
 * but reveals nothing to other members.
 */
export interface GuardsVersion {
  readonly number: number
  /** An opaque digest of the policy, as 32 hexadecimal digits. */
  readonly tag: string
}

/**
 * Reports the revision of the log's rules that the organisation's agent understands. The agent sends it once, and again
 * whenever it has a new value for an optional field. Those fields are not separate kinds of statement, because an
 * unknown kind would stop the organisation's agents that have a lower revision.
 */
export interface Upgraded {
  readonly kind: 'revision'
  readonly revision: number
  readonly guards?: GuardsVersion
  /** A root key that the organisation has chosen as its trustee. */
  readonly trustee?: string
}

/** Sets the organisation's display name. An empty string removes it. */
export interface Renamed {
  readonly kind: 'name'
  readonly displayName: string
}

/** Withdraws an invitation that the same member has sent. */
export interface Withdrawn {
  readonly kind: 'withdraw'
  readonly invitation: string
}

/** Claims accounts in groups that are not closed, or gives them a label. */
export interface AccountsNoted {
  readonly kind: 'accounts'
  readonly accounts: readonly string[]
  /** The numbers of the groups in which the accounts are claimed. */
  readonly groups: readonly number[]
  /** The accounts' new label. An empty string removes the label. */
  readonly label?: string
}

/** Adds an additional node of the organisation. */
export interface NodeAdded extends Omit<Place, 'reception'> {
  readonly kind: 'addNode'
  /** The node's signature of `nodeDigest`, which proves that it agrees to belong to the organisation. */
  readonly proof: string
  /** Whether the node takes over sealing when the first node fails. */
  readonly isStandby?: boolean
}

export interface NodeRemoved {
  readonly kind: 'removeNode'
  readonly nodeId: string
}

/** Chooses whether the organisation's standby or its first node seals while both are running. */
export interface HandedOver {
  readonly kind: 'handOver'
  readonly isToStandby: boolean
}

/** Stores the private key of the organisation's node, encrypted to its root key, for a later recovery. */
export interface KeyCopied {
  readonly kind: 'keyCopy'
  readonly nodeId: string
  /** The encrypted key, as hexadecimal digits. */
  readonly copy: string
}

/** The public viewing key of a regulator, which new groups require as the auditor of their assets. */
export interface ViewingKeyNoted {
  readonly kind: 'viewingKey'
  /** The public key, as 66 hexadecimal digits. */
  readonly viewingKey: string
}

/** Chooses which node of the organisation executes a group. */
export interface GroupAssigned {
  readonly kind: 'assign'
  /** The number of the group. */
  readonly group: number
  /** The node that gets the organisation's role in the group: the id of an additional node, or `first`. */
  readonly node: string
  /** Whether the other nodes stop executing the group, except a standby. */
  readonly isOnly: boolean
}

/** A sealer proposes to switch on extensions in its group, in the given order. Proposing counts as its approval. */
export interface ExtensionsProposed {
  readonly kind: 'extensions'
  /** The number of the group. */
  readonly group: number
  /** The hash of the group's block 0, as 64 hexadecimal digits. */
  readonly genesis: string
  /** The proposals, each encoded with `encodeExtensionProposal`. */
  readonly proposals: readonly string[]
  /** The signatures of the member's node, one for each proposal, as hexadecimal digits. */
  readonly signatures: readonly string[]
}

/** Adds one node's signatures to a proposal of extensions. An additional node signs this statement with its own key. */
export interface ExtensionsSigned extends Pick<ExtensionsProposed, 'signatures'> {
  readonly kind: 'extensionsSigned'
  /** The id of the statement that proposed the extensions. */
  readonly proposal: string
}

/**
 * The statements that lower revisions can safely ignore, because they never change members, requests, votes or groups.
 */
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

/** The content of any statement, distinguished by `kind`. */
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
