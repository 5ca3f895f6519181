/** What the test and the processes of the key-value service send each other. */
import type { ListedMember } from '@bcos-ts/consensus/orderer'
import type { Identity } from '@bcos-ts/network/peer'

export type Protocol = 'pbft' | 'raft'
export type Change = 'addMember' | 'addLearner' | 'removeMember'

/** A process logs this line when it loads a snapshot of another member. */
export const FETCHED_SNAPSHOT = 'fetched a snapshot'

export interface Settings {
  readonly protocol: Protocol
  /** A member is named by its index in this list. */
  readonly identities: readonly Identity[]
  readonly founders: number
  readonly self: number
  readonly listen: string
  readonly peers: readonly string[]
}

export interface Input {
  /** `cas` is compare-and-set: it writes only if the key has the `expected` text. */
  readonly kind: 'get' | 'put' | 'cas' | 'append'
  readonly key: string
  readonly text?: string
  readonly expected?: string
}

/** The state of a key, and the result of each operation. `version` counts the writes that took effect. */
export interface Entry {
  readonly version: number
  readonly text: string
}

export interface View {
  readonly leader: number | undefined
  readonly roles: Readonly<Record<number, ListedMember['role']>>
}

/** The methods of a process. */
export interface Service {
  get(key: string): Promise<Entry>
  /** Reads without `read`, and so may be stale. */
  peek(key: string): Entry
  write(
    input: Input,
    options: { readonly key?: string; readonly timeoutMs?: number; readonly bytes?: number },
  ): Promise<Entry>
  vote(change: Change, member: number): Promise<{ readonly isDone: boolean }>
  view(): View
  stop(): Promise<void>
}

export interface Request {
  readonly id: number
  readonly method: keyof Service
  readonly args: unknown[]
}

export interface Answer {
  readonly id: number
  readonly result?: unknown
  readonly error?: { readonly code: string | undefined; readonly message: string }
}
