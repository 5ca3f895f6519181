import type { RouteName } from './api/types.ts'
import type { Actor } from './host.ts'

/** A request whose input has been checked. It is plain data, so it can pass to another thread or process. */
export interface ServiceCall {
  readonly name: RouteName
  readonly input: Readonly<Record<string, unknown>>
  readonly actor: Actor
  /** The idempotency key of a write. */
  readonly key?: string | undefined
  /** The content of a document, and its SHA-256. */
  readonly upload?: { readonly file: string; readonly digest: string } | undefined
  /** The users and API tokens from which an approval rule chooses. */
  readonly knownActors?: readonly Actor[] | undefined
}

/** The running service of a folder. */
export interface RunningService {
  answer(call: ServiceCall): Promise<unknown>
  close(): Promise<void>
}
