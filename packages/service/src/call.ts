import type { ListPlace } from './api/list-types.ts'
import type { RouteName } from './api/types.ts'
import type { Actor } from './host.ts'
import type { FormerService, SettingsContent } from './store/settings.ts'

/** A request of a route. It is plain data, so it can pass to another thread or process. */
export interface ServiceCall {
  readonly name: RouteName
  readonly input: Readonly<Record<string, unknown>>
  readonly actor: Actor
  /** The idempotency key of a write. */
  readonly key?: string | undefined
  /** The content of a document, and its SHA-256. */
  readonly upload?: { readonly file: string; readonly digest: string } | undefined
  /** The present users and API tokens. An approval rule chooses from them, and only their requests and approvals count. */
  readonly knownActors?: readonly Actor[] | undefined
  /** Sets an approval rule without a second person. Only a command of the folder's owner has it. */
  readonly isReset?: true | undefined
  /** The auditor that the payer has accepted. A payment is refused if another one has a notice. */
  readonly auditor?: string | undefined
  /** Only the command `pay --list` of 0.3.0 has it. */
  readonly list?: ListPlace | undefined
  /** The run of that command that orders this row. The row is refused if that run is outdated. */
  readonly run?: string | undefined
  /** Set when the sender has left the check of `input` and `key` to the service. */
  readonly isUnchecked?: true | undefined
}

/** The command `pay --list` of 0.3.0 asks for payments of lists: by their keys, by hints, or a page of one list. */
export interface ListQuery {
  readonly keys?: readonly string[]
  readonly hints?: readonly string[]
  readonly list?: string
  readonly cursor?: string | undefined
  /** The run of `pay --list` that relies on the answer. */
  readonly run?: string
  /** Only starts or ends that run. */
  readonly event?: 'start' | 'end'
}

/** A vote that a user of the web console wants to cast for the member. */
export interface Vote {
  /** Of all that it agrees to. */
  readonly digest: string
  readonly text: string
  /** A vote that needs the words of a candidate can be typed again. Any other uses its approval up. */
  readonly isRepeatable: boolean
  readonly knownActors: readonly Actor[]
}

/** What a folder with a new root key gets from the former one. */
export interface FormerGuards {
  readonly rootKey: string
  /** The user distrusts the newest backup, so the rules and names of this one replace those that were taken over before. */
  readonly isEarlier: boolean
  /** Why the guards of that backup may not be the newest. */
  readonly doubts?: readonly string[]
  /** False if that folder has lacked the guards itself. */
  readonly isComplete: boolean
  /** The accounts that former root keys have labelled. */
  readonly labelled: readonly string[]
  readonly secret: string | undefined
  readonly settings: SettingsContent
  readonly heights: FormerService['heights']
}

/** What the owner of a folder checks before guards that may be old count as the newest. */
export interface GuardsReview {
  /** Empty if the service pays. */
  readonly doubts: readonly string[]
  readonly rules: readonly { readonly group: string; readonly text: string }[]
  readonly logins: readonly { readonly name: string; readonly role: string }[]
  /** It changes with all of these. */
  readonly code: string
}

export interface Greeting {
  /** False while the agent is about to close this service. */
  readonly isReady: boolean
}

/** A call of a route, or one that only the programs of the member can make. */
export type AnyCall =
  | ServiceCall
  /** Another process begins with it. The answer is a {@link Greeting}. Releases up to 0.3.0 answer with an error. */
  | { readonly name: 'greet' }
  | { readonly name: 'findListed'; readonly group: number; readonly query: ListQuery }
  | { readonly name: 'requestVote'; readonly vote: Vote; readonly actor: Actor }
  /** The answer is a {@link GuardsReview}. Its `code` confirms the guards. */
  | { readonly name: 'reviewGuards'; readonly code: string | undefined }
  /** Without `guards`, the service starts without earlier idempotency keys and rules. */
  | { readonly name: 'takeOverGuards'; readonly guards: FormerGuards | undefined }

/** The running service of a folder. */
export interface RunningService {
  answer(call: AnyCall): Promise<unknown>
  close(): Promise<void>
}
