import type { Clock, Logger, Metrics, RandomSource, Startable, Timers } from '@bcos-ts/common'
import type { ListedMember, MemberStatus, ReplicaStatus } from './status.ts'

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
  /** Returns the whole state of the application. All members must return the same bytes after the same values, because a quorum signs them. */
  save(): Uint8Array | Promise<Uint8Array>
  /** Replaces the whole state by one that `save` has returned, at this member or another. */
  load(snapshot: Uint8Array): void | Promise<void>
  /**
   * The number of values between two snapshots. All members need the same number.
   * @default after about 25,000 short values, and less often for a state above 4 MiB
   */
  readonly every?: number
}

/** Snapshots whose format can change. */
export interface FormattedSnapshots extends Pick<OrdererSnapshots, 'every'> {
  /** Returns the whole state of the application. All members must return the same bytes after the same values, because a quorum signs them. */
  save(format: number): Uint8Array | Promise<Uint8Array>
  /** Replaces the whole state by one that `save` has returned, at this member or another. */
  load(
    snapshot: Uint8Array,
    about: { readonly position: number; readonly format: number },
  ): void | Promise<void>
  /**
   * The formats that `save` can write and `load` can read, as consecutive numbers. Every log begins with format 1, and goes
   * on to the newest one that all voters have. `save` gets the format that it must write.
   * @default [1], and `save` gets no argument
   */
  readonly formats?: readonly number[]
}

/** The times of an orderer, in milliseconds. */
export interface OrdererTimeouts {
  /** How long `order`, `call`, `read` and a vote wait, unless they name a `timeoutMs`. @default 30_000 */
  readonly callMs?: number
  /**
   * The silence after which a member counts as failed, from 200. Heartbeats, elections and view changes stretch with it.
   * The members may differ by a factor of two.
   * @default 2000
   */
  readonly silenceMs?: number
  /** How long a retry gets the result of a call of this member, at least. A later retry is refused. The most is 31 days. @default 3_600_000 */
  readonly keyMs?: number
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
  /**
   * The name of the log. Logs with the same members need different names, or the votes of one are valid in the other. They can then share a
   * transport. @default ''
   */
  readonly name?: string
  /** A cryptographic hash of 32 bytes. */
  hash(bytes: Uint8Array): Uint8Array
  /** Signs 32 bytes with the key of this member. The key must sign nothing that others can choose. */
  sign(digest: Uint8Array): Uint8Array
  /** Whether the signature of the digest is valid for this public key. An exception counts as `false`. */
  verify(signature: Uint8Array, digest: Uint8Array, publicKey: Uint8Array): boolean
  /**
   * Sends bytes for {@link Orderer.receive} of another member. They may be lost, repeated or late. An exception counts as a loss. Returning
   * `false` signals congestion: this member then sends the other one no data for catching up, until `send` accepts a message again.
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
   * With `'memory'`, a group that restarts has lost its values, and a member that restarts counts as one of the `f` until it has caught up.
   */
  readonly store: OrdererStore | 'memory'
  /** How long a leader collects values after the last batch, below 1000. @default 50 */
  readonly batchMs?: number
  readonly timeouts?: OrdererTimeouts
  /** Begins this log with the state in a result of `backup`. All founders need the same one, and a new `name`. */
  readonly backup?: Uint8Array | undefined
  /** Gets the members during `start`, and after each change. This member must be able to reach all of them. */
  onMembers?(members: readonly ListedMember[]): void
  /** Gets the gauges `bcos_orderer_…` at each heartbeat. */
  readonly metrics?: Metrics
  /** The time of day, for timeouts and the deadlines of keys. The clocks of the members may differ. @default that of the platform */
  readonly clock?: Clock
  readonly timers?: Timers
  readonly random?: RandomSource
  readonly logger?: Logger
  /** Called when the store or the application has failed, and this member has stopped permanently. @default an unhandled rejection */
  onFailure?(error: Error): void
}

/** The options of `createOrderer`: those of {@link OrdererInit}, with all that the functions of the program get and return. */
export interface OrdererOptions<TMember extends MemberName = number, TResult = void> extends Omit<
  OrdererInit<TMember>,
  'deliver' | 'snapshots'
> {
  /**
   * As {@link OrdererInit.deliver}, and `call` resolves with its result. `author` has submitted the value. With PBFT and
   * without `snapshots`, the values of `order` and `submit` have no author until a member has used `call` or voted.
   */
  deliver(value: Uint8Array, position: number, author: TMember | undefined): TResult
  /** Lets this member drop the log before a snapshot, and start from that snapshot. @default the log is kept for ever */
  readonly snapshots?: FormattedSnapshots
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
  /** How long the call waits. `Infinity` means no limit. @default 30_000 */
  readonly timeoutMs?: number
  /** An `AbortSignal` that ends the wait. */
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

/** The options of `call`. */
export interface CallOptions extends OrderOptions {
  /**
   * An idempotency key of at most 256 bytes. Of all calls with this key, at any member and at any time, only the first takes
   * effect. A key that begins with `valid-until:MILLISECONDS:` has that deadline, and needs no memory after it.
   */
  readonly key?: string | Uint8Array | undefined
}

/** The options of a vote on a member. */
export interface MemberChangeOptions extends OrderOptions {
  /** Votes even for a key of a new length, or if too few members run for a quorum after the change. @default false */
  readonly force?: boolean
}

/** How far a change of the members has come. */
export interface MemberChangeResult {
  /** Whether the key now is a member, or no member, as the vote has asked. A removed member can then be stopped. */
  readonly isDone: boolean
  /** How many more members must vote for the change. */
  readonly missingVotes: number
}

/** An orderer whose members can change. */
export interface Replica<TMember extends MemberName = number> extends AwaitableOrderer<TMember> {
  /**
   * Votes for this key to be a member, and resolves when the vote is in the log. PBFT needs the votes of a quorum, and
   * Raft one vote. For a key that is a member, it withdraws a vote for its removal. Rejects as `order` does. The
   * newcomer is a learner until it has caught up. If it runs, the deciding call waits for that until its timeout.
   */
  addMember(publicKey: Uint8Array, options?: MemberChangeOptions): Promise<MemberChangeResult>
  /**
   * The opposite of {@link addMember}. The deciding call waits until a quorum of the others knows of the removal. Rejects with
   * `CONSENSUS_VALUE_REFUSED` if too few members run for a quorum after the change. The last member cannot be removed.
   */
  removeMember(publicKey: Uint8Array, options?: MemberChangeOptions): Promise<MemberChangeResult>
  status(): ReplicaStatus
}

/** The result of `createOrderer`. */
export interface OrdererMember<
  TMember extends MemberName = number,
  TResult = void,
> extends Replica<TMember> {
  /**
   * Orders a value, and resolves with what `deliver` has returned for it. With a `key`, the call can be repeated safely.
   * Rejects as `order` does, and with `CONSENSUS_KEY_REUSED`, `CONSENSUS_RESULT_LOST`, `CONSENSUS_RETRY_TOO_LATE` and
   * `CONSENSUS_KEY_EXPIRED`.
   */
  call(value: Uint8Array, options?: CallOptions): Promise<Awaited<TResult>>
  /**
   * Runs `query` between two values, when the state of this member has every value that any member had confirmed before.
   * It writes nothing. Rejects with `CONSENSUS_READ_FAILED`, and with the exception of `query`.
   */
  read<T>(query: () => T, options?: OrderOptions): Promise<Awaited<T>>
  /** Votes for this key to follow the log without a vote, as {@link addMember} does for a voter. A learner can only read. */
  addLearner(publicKey: Uint8Array, options?: MemberChangeOptions): Promise<MemberChangeResult>
  /** The state of this member with its idempotency keys, for the option `backup`. It needs `snapshots`, but no quorum. */
  backup(options?: OrderOptions): Promise<Uint8Array>
  status(): MemberStatus
}
