import type { Clock, Timers } from '@bcos-ts/common'
import type { Transport } from '@bcos-ts/sdk'
import type { Organisation } from '@bcos-ts/sdk/audit'

/** A member of the alliance, with its accounts. */
export interface NamedMember extends Organisation {
  readonly isSelf: boolean
  /** Whether the member has left the alliance. */
  readonly isFormer: boolean
}

/** A group that the node of the member runs. */
export interface HostedGroup {
  readonly number: number
  readonly name: string
  readonly mayWrite: boolean
}

/**
 * A version of a member's access policy, which consists of its users, API tokens and approval rules. `tag` is a digest of the
 * policy, keyed with the member's secret.
 */
export interface GuardsVersion {
  readonly number: number
  readonly tag: string
}

/** The latest versions of this member's access policy that the alliance's log has recorded. */
export interface GuardsInLog {
  /** False while the node may have an old copy of the alliance's log. */
  readonly isCurrent: boolean
  readonly own?: GuardsVersion | undefined
  /** The latest policy versions that the member recorded under its earlier root keys, by the addresses of those keys. */
  readonly former: Readonly<Record<string, GuardsVersion>>
}

/** What the service needs from the agent and the backups of its member. */
export interface MemberHost {
  members(): Promise<readonly NamedMember[]>
  groups(): Promise<readonly HostedGroup[]>
  /**
   * Registers an account, so that it may write in a group. If the account must still accept this member as its owner,
   * which lets the member replace it later, `owner` in the result is the id to accept.
   */
  register(init: {
    readonly account: string
    readonly group: number
    readonly label: string | undefined
  }): Promise<{ readonly owner?: string }>
  /** Backs up a new key file. If that fails, it removes the file and throws. */
  keepKey(file: string): Promise<void>
  /**
   * Backs up the member's keys and settings, or throws. Resolves with the files that are in the backup but missing from
   * the member's folder.
   */
  backUp(): Promise<readonly string[]>
  /**
   * Reads from the alliance's log the latest recorded versions of this member's access policy (users, API tokens and
   * approval rules). Without this method, the service cannot tell an old copy of its policy from the newest.
   */
  guardsInLog?(): Promise<GuardsInLog | undefined>
  /** Records a version of the access policy in the alliance's log, and resolves when the log has it. */
  noteGuards?(version: GuardsVersion): Promise<void>
}

/** Where the files and the node of a member are. */
export interface MemberPlace {
  /** The folder of the organisation. */
  readonly folder: string
  /** The JSON-RPC address of the member's node. */
  readonly nodeUrl: string
  /** The folder of the member's node, which has the access token for local commands. */
  readonly nodeFolder: string
}

/** What the service needs to run for one member. */
export interface ServiceInit extends MemberPlace {
  readonly host: MemberHost
  /** Whether the agent of the member runs the service or is starting it. This program then only calls that service. */
  readonly isRunByAgent?: (() => boolean) | undefined
  /**
   * Substitutes for the connection to the node and for the clock, as in tests. They work only if the service runs on
   * its caller's thread.
   */
  readonly parts?: { readonly transport?: Transport; readonly time?: Clock & Timers }
}

/** The account that signs unless a request names another. */
export const MAIN = 'main'

/**
 * The name of the account with which an asset's issuer carries transfers between groups: it receives the payer's money
 * in one group, and pays the receiver in the other. It is separate from `main`, so that transfers can spend only what
 * the issuer has put there.
 */
export const LINK_ACCOUNT = 'transfers'

/** Who has sent a request. */
export interface Actor {
  readonly name: string
  /**
   * Identifies the user's login. It changes when the name gets a new API token, when somebody else sets its password,
   * or when the name is given to another person.
   */
  readonly credential: string
  /** False for an API token. Programs can request operations, but only people can approve them. */
  readonly isPerson: boolean
  /**
   * The rights that this user has now. Set only in a list of the current users (`knownActors`). If it is missing, the
   * user has all rights.
   */
  readonly rights?: readonly string[]
  /**
   * The path of the file or folder that defines this user. It distinguishes the user from one of the same name in an
   * old copy of that file.
   */
  readonly origin?: string | undefined
}

/** The actor of all local commands. Whoever can read the organisation's folder can act as this user. */
export const LOCAL_ACTOR: Actor = { name: '(commands)', credential: 'local', isPerson: true }

/** The actor of the operations that the service requests itself, to deliver or refund transfers between groups. */
export const SERVICE_ACTOR: Actor = { name: '(transfers)', credential: '', isPerson: false }
