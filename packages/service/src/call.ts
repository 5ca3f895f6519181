import type { ListPlace } from './api/list-types.ts'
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
  /** The present users and API tokens. An approval rule chooses from them, and only their requests and approvals count. */
  readonly knownActors?: readonly Actor[] | undefined
  /** Sets an approval rule without a second person. Only a command of the folder's owner has it. */
  readonly isReset?: true | undefined
  /**
   * The auditor that the payer has accepted. The payment is refused if the asset now has another auditor about whom the payer would
   * be warned.
   */
  readonly auditor?: string | undefined
  /** The list that a row belongs to. Only the command `pay --list` of release 0.3.0 sends it. */
  readonly list?: ListPlace | undefined
  /**
   * The id of the run of `pay --list` 0.3.0 that orders this row. The row is refused if somebody else has ordered a row since that
   * run began.
   */
  readonly run?: string | undefined
  /** Set when the sender has not validated `input` and `key`, so that the service must. */
  readonly isUnchecked?: true | undefined
}

/**
 * A query by which the command `pay --list` of release 0.3.0 finds earlier payments of lists: by their keys, by hints, or as a page
 * of one list.
 */
export interface ListQuery {
  readonly keys?: readonly string[]
  readonly hints?: readonly string[]
  readonly list?: string
  readonly cursor?: string | undefined
  /** The id of the run of `pay --list` that relies on the answer. */
  readonly run?: string
  /** If set, the query finds nothing, and only starts or ends that run. */
  readonly event?: 'start' | 'end'
}

/** A vote that a user of the web console wants to cast for the member. */
export interface Vote {
  /** A digest of everything that the vote agrees to. */
  readonly digest: string
  readonly text: string
  /**
   * Whether one approval allows several tries. That holds for a vote that needs the verification phrase of a candidate, which can
   * be mistyped.
   */
  readonly isRepeatable: boolean
  readonly knownActors: readonly Actor[]
}

/** What a folder with a new root key takes over from the backup of the previous folder: its secret, approval rules and pinned names. */
export interface PreviousFolderState {
  readonly rootKey: string
  /**
   * Whether the user distrusts the newest backup and has chosen this one. Its rules and names then replace those that were taken
   * over before.
   */
  readonly isEarlier: boolean
  /** The reasons why the access policy in that backup may not be the newest. */
  readonly doubts?: readonly string[]
  /** False if the previous folder had itself never taken over from its predecessor. */
  readonly isComplete: boolean
  /** The addresses of the accounts that earlier root keys have labelled. */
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
  /** The reasons why the service distrusts the policy. Empty if it trusts the policy and pays. */
  readonly doubts: readonly string[]
  readonly rules: readonly { readonly group: string; readonly text: string }[]
  readonly logins: readonly { readonly name: string; readonly role: string }[]
  /** A short digest of the reviewed policy. Sending it back confirms exactly this policy. */
  readonly code: string
}

export interface Greeting {
  /** False while the agent is about to close this service. */
  readonly isReady: boolean
}

/** A call of a route, or one that only the programs of the member can make. */
export type AnyCall =
  | ServiceCall
  /** The first call of another process. The answer is a {@link Greeting}. Releases up to 0.3.0 answer with an error. */
  | { readonly name: 'greet' }
  | { readonly name: 'findListed'; readonly group: number; readonly query: ListQuery }
  | { readonly name: 'requestVote'; readonly vote: Vote; readonly actor: Actor }
  /** Reviews the access policy. The answer is a {@link GuardsReview}, and a second call with its `code` confirms the policy. */
  | { readonly name: 'reviewGuards'; readonly code: string | undefined }
  /**
   * Takes over from the folder of an earlier root key. Without `guards`, the service starts without the earlier idempotency keys
   * and rules.
   */
  | { readonly name: 'takeOverGuards'; readonly guards: PreviousFolderState | undefined }

/** The running service of a folder. */
export interface RunningService {
  answer(call: AnyCall): Promise<unknown>
  close(): Promise<void>
}
