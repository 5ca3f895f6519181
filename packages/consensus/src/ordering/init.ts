import type { Clock, Logger, RandomSource, Startable, Timers } from '@bcos-ts/common'

/** Durable bytes by key, for one member of one log. `openRecordStore` of `@bcos-ts/storage-crud/level` opens one. */
export interface OrdererStore {
  get(key: string): Uint8Array | undefined
  /** Resolves when the value is durable. After a crash the key has its old or its new value, never a part. */
  put(key: string, value: Uint8Array): Promise<void>
  /** Removes those of these keys that exist. An orderer with `snapshots` needs it. */
  remove?(keys: readonly string[]): Promise<void>
}

/** The state of the application as bytes. No value is delivered while one of the two functions runs. */
export interface OrdererSnapshots {
  /** The whole state. All members must return the same bytes after the same values, because a quorum signs them. */
  save(): Uint8Array | Promise<Uint8Array>
  /** Replaces the whole state by one that `save` has returned, at this member or another. */
  load(snapshot: Uint8Array): void | Promise<void>
  /**
   * The number of values between two snapshots. All members need the same number.
   * @default after about 25,000 short values, and less often for a state above 4 MiB
   */
  readonly every?: number
}

/** How a program names a member: by its position among the members, or by its public key. */
export type MemberName = number | Uint8Array

/** One member of a group that orders values. Five functions are required. */
export interface OrdererInit<TMember extends MemberName = number> {
  /** Public keys of the founding members, in the same order everywhere. The list stays the same when the members change. */
  readonly members: readonly Uint8Array[]
  /**
   * The public key of this member, which need not be a founder. A founder may give its position in {@link members}
   * instead. `send` and `receive` then use positions too, and an added member has the next unused position.
   */
  readonly self: TMember
  /**
   * With `pbft`, `f` of `3f + 1` members may fail or cheat. With `raft`, `f` of `2f + 1` may fail, and none may cheat.
   * @default 'pbft'
   */
  readonly protocol?: 'pbft' | 'raft'
  /** Logs with the same members need different names, or the votes of one are valid in the other. They can then share a transport. @default '' */
  readonly name?: string
  /** A cryptographic hash of 32 bytes. */
  hash(bytes: Uint8Array): Uint8Array
  /** Signs 32 bytes with the key of this member. The key must sign nothing that others can choose. */
  sign(digest: Uint8Array): Uint8Array
  /** An exception counts as `false`. */
  verify(signature: Uint8Array, digest: Uint8Array, publicKey: Uint8Array): boolean
  /**
   * Sends bytes for {@link Orderer.receive} of another member. They may be lost, repeated or late. An exception counts as a loss.
   * After the result `false`, this member holds back what the other one needs to catch up, until a message is taken again.
   */
  send(to: TMember, message: Uint8Array): void
  /**
   * Gets each value once, in the same order at all members, except the values that a loaded snapshot contains.
   * Positions start at 0. An exception stops this member. With `snapshots`, a promise of it is awaited.
   */
  deliver(value: Uint8Array, position: number): void
  /** Whether a value may be ordered. Must depend on the value alone. An exception counts as `false`. @default every value */
  isValid?(value: Uint8Array): boolean
  /** Lets this member drop the log before a snapshot, and start from that snapshot. @default the log is kept for ever */
  readonly snapshots?: OrdererSnapshots
  /**
   * Keeps the votes, the newest snapshot and the log after it. `start` loads that snapshot and delivers that log.
   * @default memory: a member that restarts has forgotten its votes, and counts as one of the `f` until it has caught up
   */
  readonly store?: OrdererStore
  /** How long a leader collects values after the last batch, below 1000. @default 50 */
  readonly batchMs?: number
  /** Only measures timeouts: the clocks of the members may differ. @default that of the platform */
  readonly clock?: Clock
  readonly timers?: Timers
  readonly random?: RandomSource
  readonly logger?: Logger
  /** The store or the application has failed, and this member has stopped permanently. @default an unhandled rejection */
  onFailure?(error: Error): void
}

/** A running member. `start` throws `CONSENSUS_INVALID_ORDERER` for the store of another log, and `CONSENSUS_STORE_DAMAGED`. */
export interface Orderer<TMember extends MemberName = number> extends Startable {
  start(): Promise<void>
  stop(): Promise<void>
  /**
   * Proposes a value. It is delivered if this member and a quorum keep running. Returns `false` for a value that is
   * invalid or longer than 1 MiB, while 32 MiB of this member's values are waiting, and after this member's removal.
   */
  submit(value: Uint8Array): boolean
  /** Pass every message of another member. Invalid messages and those of other logs are dropped. */
  receive(message: Uint8Array, from: TMember): void
}

/** When `order` stops waiting. */
export interface OrderOptions {
  /** `Infinity`: never. @default 30_000 */
  readonly timeoutMs?: number
  /** An `AbortSignal`. */
  readonly signal?: {
    readonly aborted: boolean
    readonly reason?: unknown
    addEventListener(type: 'abort', listener: () => void): void
    removeEventListener(type: 'abort', listener: () => void): void
  }
}

/** An orderer whose caller can wait for a value. */
export interface AwaitableOrderer<TMember extends MemberName = number> extends Orderer<TMember> {
  /**
   * Proposes a value, and resolves with its position when the state of this member contains it. Rejects with
   * `CONSENSUS_VALUE_REFUSED` if it was not proposed, and with `CONSENSUS_OUTCOME_UNKNOWN` after a timeout, an abort, a
   * stop or this member's removal, when the group may still deliver it.
   */
  order(value: Uint8Array, options?: OrderOptions): Promise<number>
}

/** The options of a vote on a member. */
export interface MemberChangeOptions extends OrderOptions {
  /** Votes even for a key of a new length, or if too few members run for a quorum after the change. @default false */
  readonly force?: boolean
}

/** How far a change of the members has come. */
export interface MemberChangeResult {
  /** Whether the key now is a member, or no member, as the vote has asked. */
  readonly isDone: boolean
  /** How many more members must vote for the change. */
  readonly missingVotes: number
}

/** What a member knows of its group. */
export interface ReplicaStatus {
  /** The number of values that the state of this member contains. */
  readonly position: number
  /** The number of values in the newest stored snapshot, or 0. */
  readonly snapshotPosition: number
  /** Set while this member fetches a snapshot. */
  readonly download: { readonly parts: number; readonly totalParts: number } | undefined
  /** Whether this key is among {@link members}. */
  readonly isMember: boolean
  /** The members after the values that this member has. */
  readonly members: readonly { readonly publicKey: Uint8Array; readonly isConnected: boolean }[]
}

/** The result of `createOrderer`. */
export interface Replica<TMember extends MemberName = number> extends AwaitableOrderer<TMember> {
  /**
   * Votes for this key to be a member, and resolves when the vote is in the log. PBFT needs the votes of a quorum, and
   * Raft one vote. For a key that is a member, it withdraws a vote for its removal. Rejects as `order` does, and with
   * `CONSENSUS_VALUE_REFUSED` if too few members run for a quorum after the change.
   */
  addMember(publicKey: Uint8Array, options?: MemberChangeOptions): Promise<MemberChangeResult>
  /** The opposite of {@link addMember}. The last member cannot be removed. */
  removeMember(publicKey: Uint8Array, options?: MemberChangeOptions): Promise<MemberChangeResult>
  status(): ReplicaStatus
}
