import type { RouteName } from './api/types.ts'
import type { Actor } from './host.ts'
import type { FormerService, SettingsContent } from './store/settings.ts'

/** A request to one route of the service. It is plain data, so it can pass to another thread or process. */
export interface ServiceCall {
  readonly name: RouteName
  readonly input: Readonly<Record<string, unknown>>
  readonly actor: Actor
  /** The idempotency key of a write. */
  readonly key?: string | undefined
  /** The file with the uploaded content of a document, and its SHA-256. */
  readonly upload?: { readonly file: string; readonly digest: string } | undefined
  /**
   * The users and API tokens that exist now. An approval rule can name only these, and requests and approvals of others
   * no longer count.
   */
  readonly knownActors?: readonly Actor[] | undefined
  /**
   * Changes the approval rule without the approval of a second person. Only a local command, run by the owner of the
   * member's folder, can set this.
   */
  readonly isReset?: true | undefined
  /** Set when the sender has not validated `input` and `key`, so that the service must. */
  readonly isUnchecked?: true | undefined
}

/** A vote in the alliance that a user of the web console wants to cast for the member. */
export interface Vote {
  /** A digest of everything that the vote agrees to. */
  readonly digest: string
  readonly text: string
  /**
   * Whether the user may try to cast the vote several times after one approval by a second person. This is set for a
   * vote on a candidate member, where the user must type a verification phrase and can mistype it.
   */
  readonly isRepeatable: boolean
  readonly knownActors: readonly Actor[]
}

/**
 * What a member's new folder, created with a new root key, inherits from the backup of its previous folder: the
 * service's secret, the approval rules, and the pinned meanings of asset and contract names.
 */
export interface PreviousFolderState {
  readonly rootKey: string
  /**
   * Whether the user distrusts the newest backup and has chosen this earlier one. Its approval rules and pinned names
   * then replace those that were inherited from the newest backup.
   */
  readonly isEarlier: boolean
  /** The reasons why the access policy (users, API tokens and approval rules) in the backup may be out of date. */
  readonly doubts?: readonly string[]
  /**
   * False if the previous folder also had a predecessor, and never inherited that one's state. The backup then lacks
   * that state too.
   */
  readonly isComplete: boolean
  /** The addresses of the accounts to which this member gave a name (a label) under its earlier root keys. */
  readonly labelled: readonly string[]
  readonly secret: string | undefined
  readonly settings: SettingsContent
  readonly heights: FormerService['heights']
}

/**
 * What the owner of a folder reviews before confirming an access policy (users, API tokens and approval rules) that may be out of
 * date.
 */
export interface GuardsReview {
  /** The reasons why the service suspects that the access policy is an old copy. The service pays only while this is empty. */
  readonly doubts: readonly string[]
  readonly rules: readonly { readonly group: string; readonly text: string }[]
  readonly logins: readonly { readonly name: string; readonly role: string }[]
  /** A short digest of the access policy that is shown. Sending it back confirms exactly this policy. */
  readonly code: string
}

export interface Greeting {
  /** False while the agent is about to close this service. */
  readonly isReady: boolean
}

/** Any call to the service: a request to a route of the API, or an internal call that only the member's own programs can make. */
export type AnyCall =
  | ServiceCall
  /** The first call that another process makes after connecting. The answer is a {@link Greeting}. */
  | { readonly name: 'greet' }
  | { readonly name: 'requestVote'; readonly vote: Vote; readonly actor: Actor }
  /**
   * Shows an access policy (users, API tokens and approval rules) that may be an old copy. The answer is a {@link
   * GuardsReview}, and a second call with its `code` confirms the policy.
   */
  | { readonly name: 'reviewGuards'; readonly code: string | undefined }
  /**
   * Makes a folder with a new root key inherit the state of the member's previous folder, which is given in `guards`.
   * Without `guards`, the service starts without the earlier idempotency keys and approval rules.
   */
  | { readonly name: 'takeOverGuards'; readonly guards: PreviousFolderState | undefined }

/** A handle to the running service of a member's folder, in this process or another. */
export interface RunningService {
  answer(call: AnyCall): Promise<unknown>
  close(): Promise<void>
}
