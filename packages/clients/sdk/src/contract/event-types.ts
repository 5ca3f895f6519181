/**
 * The events of a contract as programs get them, and the options that select them.
 * @module
 */
import type { Abi, LooseAbi, EventFilter, EventName, EventOf } from '@bcos-ts/protocol/internal/abi'
import type { EventLog, WatchedLogs } from '../subscriptions/log-filter.ts'
import type { WatchOptions } from '../subscriptions/subscription.ts'
import type { UndecodedLogError } from './undecoded-log.ts'

/**
 * An event of a contract. A test of `name` narrows `args`, which has the values by name, and those without a name by
 * position. For an indexed text, array or struct only its hash is available, as `0x` text.
 */
export type ContractEvent<TAbi extends LooseAbi = Abi, TName extends string = string> = EventOf<
  TAbi,
  TName
> & {
  /** The address of the contract that has emitted the event. It is set only if that is another contract than this one. */
  readonly emitter?: string
}

/** An event with its position in the chain, from which a subscription can resume. */
export type ResumableEvent<
  TAbi extends LooseAbi = Abi,
  TName extends string = string,
> = ContractEvent<TAbi, TName> & {
  readonly log: EventLog
  /** The event's place in the chain. Store it with the event, and pass it as `after` to resume. Positions of a group sort as text. */
  readonly position: string
}

/** The name or the signature of an event, or `*` for all logs of a contract. A name stands for all its overloads. */
export type EventChoice<TAbi extends LooseAbi> = EventName<TAbi> | '*'

/** Narrows a subscription to a range of blocks and to topics. */
export interface ContractEventsOptions
  extends WatchOptions, Pick<WatchedLogs, 'from' | 'to' | 'after'> {
  /**
   * Filters for indexed values, in order: a topic of 32 bytes as `0x` text, several, or `null` for any. Unlike `args`, they
   * hide the logs of a version of the contract that indexes other values.
   */
  readonly topics?: readonly (string | readonly string[] | null)[]
  /**
   * Receives each log that the ABI cannot decode, in order with the events, and lets the subscription go past it. Without
   * this option, such a log ends the subscription with `SDK_UNDECODED_LOG`.
   */
  readonly onUndecoded?: (error: UndecodedLogError<EventLog>) => void | Promise<void>
}

/** Narrows events by their values, indexed or not: `{ args: { to: account.address0x } }`. */
export interface EventArgumentsOption<TAbi extends LooseAbi, TName extends string> {
  readonly args?: EventFilter<TAbi, TName>
}

/** Narrows a search for past events. */
export interface PastEventsOptions<TAbi extends LooseAbi, TName extends string>
  extends
    EventArgumentsOption<TAbi, TName>,
    Pick<ContractEventsOptions, 'topics' | 'after' | 'onUndecoded'> {
  /** First block. @default 0 */
  readonly from?: number
  /** Last block. The node must have it. @default the latest */
  readonly to?: number
}
