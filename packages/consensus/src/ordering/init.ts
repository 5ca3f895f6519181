import type { Clock, Logger, RandomSource, Startable, Timers } from '@bcos-ts/common'

/** Durable bytes by key, for one member of one log. `openRecordStore` of `@bcos-ts/storage-crud/level` opens one. */
export interface OrdererStore {
  get(key: string): Uint8Array | undefined
  /** Resolves when the value is durable. After a crash the key has its old or its new value, never a part. */
  put(key: string, value: Uint8Array): Promise<void>
}

/** One member of a group that orders values. Five functions are required. */
export interface OrdererInit {
  /** Public keys of all members, in the same order everywhere. Of `3f + 1` members, `f` may fail or be malicious. */
  readonly members: readonly Uint8Array[]
  /** Position of this member in {@link members}. */
  readonly self: number
  /** Logs with the same members need different names, or the votes of one are valid in the other. @default '' */
  readonly name?: string
  /** A cryptographic hash of 32 bytes. */
  hash(bytes: Uint8Array): Uint8Array
  /** Signs 32 bytes with the key of this member. Use the key for nothing else. */
  sign(digest: Uint8Array): Uint8Array
  /** An exception counts as `false`. */
  verify(signature: Uint8Array, digest: Uint8Array, publicKey: Uint8Array): boolean
  /** Sends bytes for {@link Orderer.receive} of another member. They may be lost, repeated or late. Must not throw. */
  send(to: number, message: Uint8Array): void
  /** Gets each value once, in the same order at all members. Positions start at 0. An exception stops this member. */
  deliver(value: Uint8Array, position: number): void
  /** Whether a value may be ordered. Must depend on the value alone and must not throw. @default every value */
  isValid?(value: Uint8Array): boolean
  /**
   * Keeps the votes and the log, which `start` delivers again from position 0.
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
  /** The store or `deliver` has failed, and this member has stopped permanently. @default an unhandled rejection */
  onFailure?(error: Error): void
}

/** A running member. `start` throws `CONSENSUS_INVALID_ORDERER` for the store of another log. */
export interface Orderer extends Startable {
  start(): Promise<void>
  stop(): Promise<void>
  /**
   * Proposes a value. It is delivered if this member and a quorum keep running. Returns `false` for a value that is
   * invalid or longer than 1 MiB, and while 32 MiB of this member's values are waiting.
   */
  submit(value: Uint8Array): boolean
  /** Pass every message of another member. Invalid messages are dropped. */
  receive(message: Uint8Array, from: number): void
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

/** The result of `createOrderer`. */
export interface AwaitableOrderer extends Orderer {
  /**
   * Proposes a value, and resolves with its position when this member has stored and delivered it. Rejects with
   * `CONSENSUS_VALUE_REFUSED` if it was not proposed, and with `CONSENSUS_OUTCOME_UNKNOWN` after a timeout, an abort or
   * a stop, when the group may still deliver it.
   */
  order(value: Uint8Array, options?: OrderOptions): Promise<number>
}
