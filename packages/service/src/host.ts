import type { Clock, Timers } from '@bcos-ts/common'
import type { Transport } from '@bcos-ts/sdk'
import type { Organisation } from '@bcos-ts/sdk/audit'

/** A member of the alliance, with its accounts. */
export interface NamedMember extends Organisation {
  readonly isSelf: boolean
  readonly isFormer: boolean
}

/** A group that the node of the member runs. */
export interface HostedGroup {
  readonly number: number
  readonly name: string
  readonly mayWrite: boolean
}

/** A version of the users, API tokens and approval rules of a member. Only its secret tells what the `tag` stands for. */
export interface GuardsVersion {
  readonly number: number
  readonly tag: string
}

/** The latest versions that the log of the alliance has of this member's guards. */
export interface GuardsInLog {
  /** False while the node may have an old copy of the log. */
  readonly isCurrent: boolean
  readonly own?: GuardsVersion | undefined
  /** By the addresses of its former root keys. */
  readonly former: Readonly<Record<string, GuardsVersion>>
}

/** What the service needs from the agent and the backups of its member. */
export interface MemberHost {
  members(): Promise<readonly NamedMember[]>
  groups(): Promise<readonly HostedGroup[]>
  /** Lets an account write. Resolves with the id of the member, if the account has yet to accept it as its owner. */
  register(init: {
    readonly account: string
    readonly group: number
    readonly label: string | undefined
  }): Promise<{ readonly owner?: string }>
  /** Backs up a new key file. If that fails, it removes the file and throws. */
  keepKey(file: string): Promise<void>
  /** Backs up keys and settings, or throws. Resolves with the files that the backup has and the folder has lost. */
  backUp(): Promise<readonly string[]>
  /** Without this answer, the service cannot tell an old copy of its guards from the newest. */
  guardsInLog?(): Promise<GuardsInLog | undefined>
  /** Resolves when the log has the version. */
  noteGuards?(version: GuardsVersion): Promise<void>
}

/** Where the files and the node of a member are. */
export interface MemberPlace {
  /** The folder of the organisation. */
  readonly folder: string
  /** The JSON-RPC address of its node. */
  readonly nodeUrl: string
  /** The folder of its node, which has the access token for local commands. */
  readonly nodeFolder: string
}

/** The member whose service runs. */
export interface ServiceInit extends MemberPlace {
  readonly host: MemberHost
  /** Whether the agent of the member runs the service or is starting it. This program then only calls that service. */
  readonly isRunByAgent?: (() => boolean) | undefined
  /** For a service on the thread of its caller: its link to the node, and its time. */
  readonly parts?: { readonly transport?: Transport; readonly time?: Clock & Timers }
}

/** The account that signs unless a request names another. */
export const MAIN = 'main'

/** The account of an issuer that takes orders and pays them out. So a link spends only what the issuer has put there. */
export const LINK_ACCOUNT = 'transfers'

/** Who has sent a request. */
export interface Actor {
  readonly name: string
  /** Changes when the name gets another token, a password that somebody else has set, or another person. */
  readonly credential: string
  /** Programs request operations, and only people approve them. */
  readonly isPerson: boolean
  /** In a list of the present users: what this one may do now. Without it, everything. */
  readonly rights?: readonly string[]
  /** The file or folder that has this user. An old copy of it must not keep a removed user in force. */
  readonly origin?: string | undefined
}

/** The user of the commands, who can read the folder of the organisation. */
export const LOCAL_ACTOR: Actor = { name: '(commands)', credential: 'local', isPerson: true }

/** The service itself, when it ends the transfers of its links. */
export const SERVICE_ACTOR: Actor = { name: '(transfers)', credential: '', isPerson: false }
