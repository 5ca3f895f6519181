/**
 * Delivers the events of a contract, from a subscription or from a search of existing blocks.
 * @module
 */
import { to0x } from '@bcos-ts/common'
import type { Address, CryptoSuite } from '@bcos-ts/protocol'
import type { Abi } from '@bcos-ts/protocol/internal/abi'
import { EventCode } from '@bcos-ts/protocol/internal/channel'
import type { Client } from '../client/client.ts'
import { EventRefusedError } from '../errors.ts'
import { EventWatch } from '../subscriptions/event-watch.ts'
import type { SearchedLogs } from '../subscriptions/index-search.ts'
import type { EventLog } from '../subscriptions/log-filter.ts'
import { positionOf } from '../subscriptions/position.ts'
import type { Subscription } from '../subscriptions/subscription.ts'
import { type EventDecoder, eventOf } from './event-decoder.ts'
import { EventSelection } from './event-filter.ts'
import type {
  ContractEventsOptions,
  EventArgumentsOption,
  PastEventsOptions,
  ResumableEvent,
} from './event-types.ts'
import { UndecodedLogError } from './undecoded-log.ts'
import { proxyTopicsOf } from './upgradeable.ts'

/** The contract whose events are read. */
export interface EventSource {
  readonly client: Client
  readonly address: Address
  readonly decoder: EventDecoder
  readonly suites: readonly CryptoSuite[]
  readonly isUpgradeable: () => Promise<boolean>
  /** The height that the node has just reported. */
  readonly height?: number
}

export function watchContract(
  { client, address, decoder, suites, isUpgradeable, height }: EventSource,
  choice: string | readonly string[],
  listener: (event: ResumableEvent) => void | Promise<void>,
  options: ContractEventsOptions & EventArgumentsOption<Abi, string>,
): Subscription {
  const { from, to, after, args, topics = [], onError, onUndecoded } = options
  const selection = new EventSelection(decoder.events, choice, args, suites)
  const rest = Array.from(topics, (one) => one ?? null)
  const logs: SearchedLogs = {
    addresses: [address],
    topics: selection.topics.length + rest.length === 0 ? [] : [firstTopic(selection), ...rest],
    words: selection.words,
    ...(selection.hasName && { needsAllEvents: isUpgradeable }),
    ...(from !== undefined && { from }),
    ...(to !== undefined && { to }),
    after,
    height,
  }
  const mayBeChosen = ({ log, details }: UndecodedLogError<EventLog>): boolean => {
    const topic = to0x(log.topics[0] ?? new Uint8Array())
    if (selection.topics.length === 0 || selection.topics.includes(topic)) return true
    if (details.reason !== 'unknown' || decoder.isAnonymous(log)) return false
    return !proxyTopicsOf(suites).includes(topic)
  }
  let lastError: Error | undefined
  const take = async (log: EventLog): Promise<void> => {
    const position = positionOf(log)
    const found = decoder.read(log, log.blockNumber, position)
    if (!(found instanceof UndecodedLogError)) {
      if (selection.accepts(found)) await listener({ ...eventOf(found), log, position })
    } else if (mayBeChosen(found) && selection.mayAccept(log)) {
      if (onUndecoded === undefined) throw (lastError = found)
      await onUndecoded(found)
    }
  }
  const report = (error: Error): void => {
    onError?.(error)
    // An undecodable log ends the subscription: unlike an error of the listener, its error would come again for ever.
    if (error === lastError) subscription.stop()
  }
  const subscription = client.watchEvents(logs, ([log]) => take(log!), {
    isOneByOne: true,
    ...(onError !== undefined && { onError: report }),
  })
  return subscription
}

const firstTopic = ({ topics }: EventSelection): string | readonly string[] | null =>
  topics.length > 1 ? topics : (topics[0] ?? null)

export async function searchContract(
  source: EventSource,
  choice: string | readonly string[],
  options: PastEventsOptions<Abi, string>,
): Promise<ResumableEvent[]> {
  const { client } = source
  const [height, suite] = await Promise.all([client.getBlockNumber(), client.suite()])
  const { from = 0, to = height } = options
  if (to > height) {
    const reason = `the node has the blocks up to ${height}, not ${to}; wait for it, or leave out "to"`
    throw new EventRefusedError(EventCode.invalidRange, reason)
  }
  const found: ResumableEvent[] = []
  if (from > to && options.after === undefined) return found
  let failure: Error | undefined
  const onError = (error: Error): void => {
    failure ??= error
    search.stop()
  }
  const search = watchContract(
    { ...source, suites: [suite], height },
    choice,
    (one) => void found.push(one),
    { ...options, from, to, onError },
  )
  await search.ended
  if (failure !== undefined) throw failure
  // A closed client ends the search early. It also refuses the following request, so the caller gets an error and no partial list.
  if (search instanceof EventWatch && search.wasStopped) await client.getBlockNumber()
  return found
}
