import type { AccountRight, OptionalExtension } from '@bcos-ts/protocol'
import type { ExtensionRequest } from '../inbox/extension-votes.ts'
import type { Inbox, InboxAnswer, InboxOutcome, VoteCount } from '../inbox/item.ts'
import type { VoteCall } from '../inbox/ports.ts'
import type { Expected, GuardsVersion, MemberKind, Protection, Role } from '../log/content.ts'
import type { HistoryEvent } from '../log/history.ts'
import type { AllianceView } from './view.ts'

/** An invitation that was just created. */
export interface NewInvitation {
  readonly name: string
  /** What the invited organisation passes to `bcos-ts alliance join`. Not kept anywhere. */
  readonly text: string
  readonly untilMs: number
}

/** The latest versions of the guards of an organisation. */
export interface GuardsInLog {
  /** False until the node has compared its log with that of another member, once after each start of the agent. */
  readonly isCurrent: boolean
  readonly own?: GuardsVersion | undefined
  /** By the addresses of its former root keys, with `0x`. */
  readonly former: Readonly<Record<string, GuardsVersion>>
}

/** Accounts, and the right that they get in groups. */
export interface Registration {
  /** 40 hexadecimal digits each, with or without `0x`. */
  readonly accounts: readonly string[]
  /** Numbers. Default: the groups that this organisation seals, without the first one. */
  readonly groups?: readonly number[]
  readonly right: AccountRight
  /** Skips the accounts of organisations, and those whose right any member has set before, also to `none`. */
  readonly isNewOnly?: boolean
  /** Shown beside the accounts, to all members. Empty: removes the label. */
  readonly label?: string
}

/** A further node of the organisation. */
export interface NewNode {
  readonly nodeId: string
  readonly host: string
  /** P2P port. */
  readonly port: number
  /** Its signature over `nodeDigest`, as hexadecimal digits. */
  readonly proof: string
  /** Whether it seals when the first node fails. */
  readonly isStandby?: boolean | undefined
}

/** An asset in an account of the organisation. */
export interface Holding {
  /** Name of the group. */
  readonly group: string
  readonly account: string
  /** Address of the token. */
  readonly token: string
  /** In its smallest unit. */
  readonly amount: string
}

/** What the indexes of its node know about the assets of the organisation. Up to 1000 for each account. */
export interface Holdings {
  readonly items: readonly Holding[]
  /** The accounts in hidden assets, which may be empty. `token` is the name of the asset. An agent of an earlier release lacks the list. */
  readonly hidden?: readonly Omit<Holding, 'amount'>[]
  /** Names of the groups whose index has not answered. */
  readonly unknown: readonly string[]
}

/** An account of the organisation, with its right in a group. */
export interface AccountView {
  /** Name of the group. */
  readonly group: string
  readonly account: string
  readonly right: AccountRight
  /** Who owns the account. Groups without the extension `ownership` do not say it. */
  readonly owner?: 'self' | 'other' | 'none'
}

/** A new account with its right in a group, and what has become of the old one there. */
export interface Replacement extends AccountView {
  /**
   * `succeeded`: it is retired, and the new account acts for it. `retired`: it has no successor, because it had no owner.
   * `needsVotes`: it had no owner, and is retired only when the sealers have voted. Without `ownership` it is only unregistered.
   */
  readonly old?: 'succeeded' | 'retired' | 'needsVotes'
}

/** An organisation that is or was a member, with all that belongs or belonged to it. */
export interface NamedOrganisation {
  readonly name: string
  /** Such as "Bank of China". */
  readonly displayName: string
  readonly isSelf: boolean
  readonly isFormer: boolean
  readonly nodeIds: readonly string[]
  /** `0x` text in lower case, also of accounts whose right has ended. Without `group`, it belongs to it in all groups. */
  readonly accounts: readonly {
    readonly address: string
    readonly group?: number
    readonly label?: string
    /** Only a former root key has set its label. It keeps that name for the past, and receives nothing by it. */
    readonly isFormer?: boolean
    /** The label that it has had until this time, in milliseconds since 1970. */
    readonly removedLabel?: { readonly label: string; readonly timeMs: number }
    /** Names of members that have registered it too: later, or in another group. */
    readonly sharedWith?: readonly string[]
  }[]
}

/** The names that the members have agreed on. */
export interface AllianceDirectory {
  /** `isInternal`: the group that contains the log of the alliance. */
  readonly groups: readonly {
    readonly number: number
    readonly name: string
    readonly isInternal: boolean
  }[]
  readonly organisations: readonly NamedOrganisation[]
}

/**
 * What the people of an organisation can do in their alliance. Members and groups are given by name. Methods resolve when
 * all members see the effect, and throw `ALLIANCE_REFUSED` with one sentence.
 */
export interface AllianceControl {
  view(): Promise<AllianceView>
  /** Everything that waits for a decision of this organisation, in the log and on the chains of its closed groups. */
  inbox?(): Promise<Inbox>
  /** Approves or declines an item of the inbox. An item that has changed has another id. */
  decide?(init: InboxAnswer): Promise<InboxOutcome>
  /**
   * If the call is a vote in a group that this organisation seals, and `account` has no vote there: the same call as a
   * transaction of the organisation's own account, in hexadecimal digits. The caller sends it.
   */
  signVote?(init: VoteCall & { readonly account: string }): Promise<{ readonly raw?: string }>
  /** The open votes for a call. Empty if it is no vote in a closed group. */
  countVotes?(init: VoteCall): Promise<Partial<VoteCount>>
  /** Puts proposals of extensions into the inboxes of the other sealers, with the approval of this organisation. */
  proposeExtensions?(init: ExtensionRequest): Promise<InboxOutcome>
  invite(init: { readonly name: string; readonly hours: number }): Promise<NewInvitation>
  /** Approves or declines a request, by its id. An approval needs the words or digits that the candidate has read out. */
  vote(init: {
    readonly request: string
    readonly isFor: boolean
    readonly words?: string
  }): Promise<void>
  /** Votes to remove a member. */
  remove(init: { readonly member: string }): Promise<void>
  /**
   * Revokes the certificate of a node, given by its id or the name of its organisation. The own one at once, another one
   * with the votes of more than half of the others. The organisation gets a new node key and certificate.
   */
  revoke(init: { readonly node: string }): Promise<void>
  /** Ends the own membership. */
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
    /** Set when the group starts with the extension `ethereum`. */
    readonly ethereumChainId?: number | undefined
    readonly hasHiddenTransfers?: boolean | undefined
    /** Further extensions. Those that they need are added. */
    readonly privateExtensions?: readonly OptionalExtension[] | undefined
    /** Members that write without sealing. */
    readonly writers?: readonly string[] | undefined
    /** Members that seal without writing or voting. */
    readonly witnesses?: readonly string[] | undefined
    /** For the first group of a founder: organisations that take part once they are members. */
    readonly expected?: readonly Expected[] | undefined
    /**
     * With it, the group has documents, hidden settlement and table owners. It keeps documents for ten years, and its
     * regulator audits every hidden asset.
     */
    readonly isBusiness?: boolean | undefined
  }): Promise<void>
  /** Accepts or declines to take part in groups. */
  answer(init: { readonly groups: readonly string[]; readonly isYes: boolean }): Promise<void>
  /** Votes for a role of a member in groups. A member steps down alone. */
  changeRole(init: {
    readonly groups: readonly string[]
    readonly member: string
    readonly role: Role
    /** With the role `observer`: its accounts write. */
    readonly isWriter?: boolean | undefined
    /** With the role `observer`: its node seals. Only this can change in group 1, which has the name `1`. */
    readonly isWitness?: boolean | undefined
  }): Promise<void>
  /** Invites an organisation that is no bank. With `isWitness`, it also seals group 1. */
  inviteAs?(init: {
    readonly name: string
    readonly hours: number
    readonly memberKind: MemberKind
    readonly isWitness?: boolean | undefined
  }): Promise<NewInvitation>
  /**
   * Chooses the node of this organisation that executes a group: `first`, `standby`, a further node by the start of its id
   * or by `host:port`. It gets the role of the organisation as soon as it has the blocks. With `isOnly`, the other nodes
   * then stop executing the group, except a standby.
   */
  assignGroup?(init: {
    readonly group: number
    readonly node: string
    readonly isOnly: boolean
  }): Promise<void>
  /** Invites an organisation that will only observe, such as a regulator. */
  inviteObserver?(init: { readonly name: string; readonly hours: number }): Promise<NewInvitation>
  /** Votes to protect a running group, given by its number. All its sealers must do the same. */
  closeGroup?(init: {
    readonly group: number
    readonly protection: Exclude<Protection, 'open'>
  }): Promise<void>
  /** Sets what accounts may do for this organisation. Resolves with the rights that it has set. Open groups need none; there it claims the accounts. */
  register?(init: Registration): Promise<readonly AccountView[]>
  /** The accounts of this organisation in closed groups. */
  accounts?(): Promise<readonly AccountView[]>
  /** The names of groups, and the owners of nodes and accounts. */
  directory?(): Promise<AllianceDirectory>
  /** Who proposed, invited, approved, declined and left, the oldest first. */
  history?(): Promise<readonly HistoryEvent[]>
  /** Sets the display name of this organisation. Empty: removes it. */
  rename?(init: { readonly displayName: string }): Promise<void>
  /** Takes back the open invitations that this organisation has sent to another one. */
  withdraw?(init: { readonly name: string }): Promise<void>
  /** Announces a further node, which observes all groups of this organisation. */
  addNode?(init: NewNode): Promise<void>
  /** Invites a member to take its own place with a new root key and a new node. The other members approve that. */
  inviteNewKey?(init: { readonly name: string; readonly hours: number }): Promise<NewInvitation>
  /**
   * Names the key of the present recovery file and a trustee, which can consent to a new root key. An empty name stands for
   * no trustee, and without one the trustee stays. Once the organisation has either, a change waits for their consent.
   * `keepsRecoveryKey`: the removal of a trustee that it has not chosen goes before a new recovery key that waits.
   */
  proposeMandate?(init: {
    readonly trustee?: string | undefined
    readonly keepsRecoveryKey?: boolean
  }): Promise<void>
  /** Hands in the signature of a recovery key or a trustee, as hexadecimal digits, for a mandate that waits. */
  consent?(init: { readonly text: string; readonly signature: string }): Promise<void>
  /** Chooses which node of this organisation seals while both run. The groups follow within seconds. */
  handOver?(init: { readonly isToStandby: boolean }): Promise<void>
  /** Passes the rights and the label of an account to another one. Its assets do not move. */
  replaceAccount?(init: {
    readonly account: string
    readonly by: string
  }): Promise<readonly Replacement[]>
  /** The id of this organisation, if the account is attributed to it and may write, but has not accepted it as its owner yet. */
  ownerToAccept?(init: {
    readonly account: string
    readonly group: number
  }): Promise<{ readonly owner?: string }>
  /** Retires an account in closed groups, or ends its retirement and its ownership. All but the owner's retirement are votes. */
  setRetired?(init: {
    readonly account: string
    readonly isRetired: boolean
    readonly groups?: readonly number[]
  }): Promise<readonly { readonly group: string; readonly isDone: boolean }[]>
  holdings?(): Promise<Holdings>
  /** What the log says about the users, API tokens and approval rules of this organisation. */
  guardsInLog?(): Promise<GuardsInLog>
  /** Puts a version of them into the log. It counts only with a higher number than the one before. */
  noteGuards?(version: GuardsVersion): Promise<void>
  /** Removes a further node of this organisation, given by the start of its id or by `host:port`. */
  removeNode?(init: { readonly node: string }): Promise<void>
}
