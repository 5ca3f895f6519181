import type { AccountRight, OptionalExtension } from '@bcos-ts/protocol/internal'
import type { ExtensionRequest } from '../inbox/extension-votes.ts'
import type { Inbox, InboxAnswer, InboxOutcome, VoteCount } from '../inbox/item.ts'
import type { VoteCall } from '../inbox/ports.ts'
import type { Expected, GuardsVersion, MemberKind, Protection, Role } from '../log/content.ts'
import type { HistoryEvent } from '../log/history.ts'
import type { AllianceView } from './view.ts'

/** An invitation that was just created. */
export interface NewInvitation {
  readonly name: string
  /** The text that the invited organisation passes to `bcos-ts alliance join`. It is stored nowhere. */
  readonly text: string
  readonly untilMs: number
}

/**
 * The latest versions of an organisation's access policy (users, API tokens and approval rules) that the alliance log
 * records.
 */
export interface GuardsInLog {
  /**
   * Whether the node has caught up with another member's log since the agent started. Until then, the versions may be
   * outdated.
   */
  readonly isCurrent: boolean
  readonly own?: GuardsVersion | undefined
  /** The versions recorded by the organisation's previous root keys, by their addresses with `0x`. */
  readonly former: Readonly<Record<string, GuardsVersion>>
}

/** A request to give accounts a right in some groups. */
export interface Registration {
  /** The account addresses, as 40 hexadecimal digits with or without `0x`. */
  readonly accounts: readonly string[]
  /** The group numbers. By default, all groups in which this organisation may write, except group 1. */
  readonly groups?: readonly number[]
  readonly right: AccountRight
  /** Whether to skip root keys, and accounts whose right any member has set before, even to `none`. */
  readonly isNewOnly?: boolean
  /** A label that all members see next to the accounts. An empty string removes the label. */
  readonly label?: string
}

/** An additional node that the organisation wants to add to the alliance. */
export interface NewNode {
  readonly nodeId: string
  readonly host: string
  /** The node's P2P port. */
  readonly port: number
  /**
   * The node's signature of `nodeDigest`, as hexadecimal digits. It proves that the node agrees to belong to the
   * organisation.
   */
  readonly proof: string
  /** Whether the node takes over sealing when the first node fails. */
  readonly isStandby?: boolean | undefined
}

/** The balance of one token in one of the organisation's accounts. */
export interface Holding {
  /** Name of the group. */
  readonly group: string
  readonly account: string
  /** Address of the token. */
  readonly token: string
  /** The balance in the token's smallest unit. */
  readonly amount: string
}

/** The organisation's balances according to its node's indexes, with at most 1000 tokens for each account. */
export interface Holdings {
  readonly items: readonly Holding[]
  /**
   * The accounts opened in hidden assets. Their balances are encrypted, and may be zero. `token` is the asset's name.
   */
  readonly hidden: readonly Omit<Holding, 'amount'>[]
  /** Names of the groups whose index has not answered. */
  readonly unknown: readonly string[]
}

/** An account of the organisation, with its right in a group. */
export interface AccountView {
  /** Name of the group. */
  readonly group: string
  readonly account: string
  readonly right: AccountRight
  /** Who owns the account. Absent in groups without the extension `ownership`. */
  readonly owner?: 'self' | 'other' | 'none'
}

/** The result of replacing an account in one group: the new account with its right, and what became of the old one. */
export interface Replacement extends AccountView {
  /**
   * What became of the old account. `succeeded`: it is retired, and the new account acts for it. `retired`: it had no
   * owner, so it is retired without a successor. `needsVotes`: it had no owner, and is retired only when enough sealers
   * have voted. Absent in a group without `ownership`, where it is only unregistered.
   */
  readonly old?: 'succeeded' | 'retired' | 'needsVotes'
}

/** A current or past member, with all nodes and accounts that it has ever had. */
export interface NamedOrganisation {
  readonly name: string
  /** The name to show to people, such as "Bank of China". */
  readonly displayName: string
  readonly isSelf: boolean
  readonly isFormer: boolean
  readonly nodeIds: readonly string[]
  /**
   * The organisation's accounts, including those whose right has ended. Addresses are in lower case with `0x`. An
   * account without `group` belongs to it in all groups.
   */
  readonly accounts: readonly {
    readonly address: string
    readonly group?: number
    readonly label?: string
    /**
     * True if the label was set only by a previous root key. The label still describes past activity, but payments
     * cannot be addressed to it.
     */
    readonly isFormer?: boolean
    /** A label that the account no longer has, and when it ended, in milliseconds since 1970. */
    readonly removedLabel?: { readonly label: string; readonly timeMs: number }
    /** The names of other members that have registered the same account, later or in another group. */
    readonly sharedWith?: readonly string[]
  }[]
}

/** The names of an alliance's groups and organisations, with the nodes and accounts of each organisation. */
export interface AllianceDirectory {
  /** All groups that have started. `isInternal` marks group 1, which holds the alliance log. */
  readonly groups: readonly {
    readonly number: number
    readonly name: string
    readonly isInternal: boolean
  }[]
  readonly organisations: readonly NamedOrganisation[]
}

/**
 * The actions that an organisation can take in its alliance. Members and groups are identified by name. Methods resolve
 * once the action is committed to the log, and throw `ALLIANCE_REFUSED` with a one-sentence reason.
 */
export interface AllianceControl {
  view(): Promise<AllianceView>
  /** Lists everything that waits for this organisation's decision, in the log and on the chains of its closed groups. */
  inbox(): Promise<Inbox>
  /** Approves or declines an inbox item. If an item changes, so does its id, so a stale approval is rejected. */
  decide(init: InboxAnswer): Promise<InboxOutcome>
  /**
   * Signs a contract call with the organisation's own account, if the call is a vote in a group that the organisation
   * seals and `account` may not vote there. `raw` is the transaction as hexadecimal digits, which the caller must send.
   */
  signVote(init: VoteCall & { readonly account: string }): Promise<{ readonly raw?: string }>
  /** Counts the votes cast so far for a contract call. The result is empty if the call is not a vote in a closed group. */
  countVotes(init: VoteCall): Promise<Partial<VoteCount>>
  /**
   * Proposes extensions to the other sealers of a group, through their inboxes. Proposing counts as this organisation's
   * approval.
   */
  proposeExtensions(init: ExtensionRequest): Promise<InboxOutcome>
  invite(init: { readonly name: string; readonly hours: number }): Promise<NewInvitation>
  /**
   * Approves or declines a request to join, given by its id. An approval needs in `words` the verification phrase
   * (words or digits) that the candidate has read out.
   */
  vote(init: {
    readonly request: string
    readonly isFor: boolean
    readonly words?: string
  }): Promise<void>
  /** Votes to remove a member. */
  remove(init: { readonly member: string }): Promise<void>
  /**
   * Revokes the certificate of a node, given by its id or its organisation's name. An organisation revokes its own node
   * at once. Another member's node needs the votes of more than half of the others. The affected organisation then gets
   * a new node key and certificate.
   */
  revoke(init: { readonly node: string }): Promise<void>
  /** Ends this organisation's membership. */
  leave(): Promise<void>
  /** Announces a new address of this organisation. */
  move(init: {
    readonly host: string
    readonly port?: number
    readonly reception?: number
  }): Promise<void>
  proposeGroup(init: {
    readonly name: string
    readonly sealers: readonly string[]
    readonly observers: readonly string[]
    /** The Ethereum chain id. Setting it starts the group with the extension `ethereum`. */
    readonly ethereumChainId?: number | undefined
    readonly hasHiddenTransfers?: boolean | undefined
    /** Additional extensions for the group. The extensions that they depend on are added automatically. */
    readonly privateExtensions?: readonly OptionalExtension[] | undefined
    /** Members that write without sealing. */
    readonly writers?: readonly string[] | undefined
    /** Members that seal without writing or voting. */
    readonly witnesses?: readonly string[] | undefined
    /** Only for a founder's first group: organisations that will take part once they have joined the alliance. */
    readonly expected?: readonly Expected[] | undefined
    /**
     * Whether to create a business group, which has documents, hidden settlement and table owners. It keeps documents
     * for ten years, and its regulator audits every hidden asset.
     */
    readonly isBusiness?: boolean | undefined
  }): Promise<void>
  /** Accepts or declines to take part in groups. */
  answer(init: { readonly groups: readonly string[]; readonly isYes: boolean }): Promise<void>
  /** Votes to give a member a role in some groups. A member needs no other votes to lower its own role. */
  changeRole(init: {
    readonly groups: readonly string[]
    readonly member: string
    readonly role: Role
    /** With the role `observer`: whether the member's accounts may write. */
    readonly isWriter?: boolean | undefined
    /**
     * With the role `observer`: whether the member's node seals, without a vote. In group 1, which is named `1` here,
     * this is the only possible change.
     */
    readonly isWitness?: boolean | undefined
  }): Promise<void>
  /** Invites a participant, a regulator or a witness: a member without a vote. With `isWitness`, it also seals group 1. */
  inviteAs(init: {
    readonly name: string
    readonly hours: number
    readonly memberKind: MemberKind
    readonly isWitness?: boolean | undefined
  }): Promise<NewInvitation>
  /**
   * Chooses which of this organisation's nodes executes a group. `node` is `first`, `standby`, or an additional node's
   * id prefix or `host:port`. That node takes over the organisation's role as soon as it has the blocks. With `isOnly`,
   * the other nodes then stop executing the group, except a standby.
   */
  assignGroup(init: {
    readonly group: number
    readonly node: string
    readonly isOnly: boolean
  }): Promise<void>
  /** Invites an organisation that will only observe, such as a regulator. */
  inviteObserver(init: { readonly name: string; readonly hours: number }): Promise<NewInvitation>
  /** Votes to turn on access rules in a running group, given by its number. All of its sealers must vote the same way. */
  closeGroup(init: {
    readonly group: number
    readonly protection: Exclude<Protection, 'open'>
  }): Promise<void>
  /**
   * Gives accounts a right on behalf of this organisation, and resolves with the rights that it has set. Open groups
   * have no rights, so there the accounts are only claimed as this organisation's.
   */
  register(init: Registration): Promise<readonly AccountView[]>
  /** The accounts of this organisation in closed groups. */
  accounts(): Promise<readonly AccountView[]>
  /** The names of groups, and the owners of nodes and accounts. */
  directory(): Promise<AllianceDirectory>
  /** Lists who proposed, invited, approved, declined and left, oldest first. */
  history(): Promise<readonly HistoryEvent[]>
  /** Sets this organisation's display name. An empty string removes it. */
  rename(init: { readonly displayName: string }): Promise<void>
  /** Withdraws the open invitations that this organisation has sent to the organisation `name`. */
  withdraw(init: { readonly name: string }): Promise<void>
  /** Announces an additional node, which observes all groups of this organisation. */
  addNode(init: NewNode): Promise<void>
  /** Invites an existing member to rejoin with a new root key and a new node. The other members must approve that. */
  inviteNewKey(init: { readonly name: string; readonly hours: number }): Promise<NewInvitation>
  /**
   * Proposes this organisation's mandate: the key of its current recovery file, and a trustee. Either can consent to a
   * new root key. An empty `trustee` means none, and omitting it keeps the current one. Once the organisation has a
   * recovery key or a trustee, a change waits for their consent.
   *
   * With `keepsRecoveryKey`, the removal of a trustee that the organisation never chose keeps the recovery key in
   * force, even if a new one is pending.
   */
  proposeMandate(init: {
    readonly trustee?: string | undefined
    readonly keepsRecoveryKey?: boolean
  }): Promise<void>
  /** Submits the signature with which a recovery key or a trustee consents to a pending mandate, as hexadecimal digits. */
  consent(init: { readonly text: string; readonly signature: string }): Promise<void>
  /**
   * Chooses whether the standby or the first node seals while both are running. The groups switch over once that node
   * has followed the chain long enough.
   */
  handOver(init: { readonly isToStandby: boolean }): Promise<void>
  /** Passes the rights and the label of an account to another one. Its assets do not move. */
  replaceAccount(init: {
    readonly account: string
    readonly by: string
  }): Promise<readonly Replacement[]>
  /**
   * Resolves with this organisation's id as `owner` if the account should now accept it as its owner: the organisation
   * was the first to register the account, still gives it a right, and the account has no owner yet.
   */
  ownerToAccept(init: {
    readonly account: string
    readonly group: number
  }): Promise<{ readonly owner?: string }>
  /**
   * Retires an account in closed groups or, with `isRetired: false`, ends its retirement and its ownership. An owner
   * retires its account at once. Every other case is a vote.
   */
  setRetired(init: {
    readonly account: string
    readonly isRetired: boolean
    readonly groups?: readonly number[]
  }): Promise<readonly { readonly group: string; readonly isDone: boolean }[]>
  holdings(): Promise<Holdings>
  /** Reads which versions of this organisation's access policy (users, API tokens and approval rules) the log records. */
  guardsInLog(): Promise<GuardsInLog>
  /**
   * Records a new version of this organisation's access policy in the log. It counts only if its number is higher than
   * the previous one.
   */
  noteGuards(version: GuardsVersion): Promise<void>
  /** Removes an additional node of this organisation, given by a prefix of its id or by `host:port`. */
  removeNode(init: { readonly node: string }): Promise<void>
}
