/**
 * Finds events, and decodes each with the ABI of the contract that emitted it.
 * @module
 */
import { fromHex, isBcosError, to0x, toHex } from '@bcos-ts/common'
import type { Address, CryptoSuite, LogEntry } from '@bcos-ts/protocol'
import type { AbiItem, DecodedAbiValue } from '@bcos-ts/protocol/abi'
import type { ArgumentValue, IndexedEvent } from '@bcos-ts/protocol/internal/ports'
import { InvalidFilterError } from '../errors.ts'
import { accepts, type Addresses, anyAddress, Filter, PERIOD } from '../filter.ts'
import type { RecordList } from '../store/record-list.ts'
import { exactly, type KeyCondition, keyOf, type Plan } from '../store/search-keys.ts'
import type { Search } from '../store/search.ts'
import { ArgumentCondition, type BoundCondition } from './argument-condition.ts'
import type { Contracts, KnownEvent } from './contracts.ts'
import {
  Flag,
  hasFlag,
  logIndexOf,
  logOf,
  LONG_DATA,
  topicField,
  VALUE_FIELDS,
} from './event-record.ts'
import { gapOver, type Gaps } from './gaps.ts'
import { CONTRACT, momentOf, positionOf, SENDER, senderOf, WORD_BYTES } from './position.ts'

const ARGUMENTS_MAX = 16
const CONDITIONS = ['contract', 'sender', 'party', 'word', 'event', 'arguments', ...PERIOD]

interface EventParts {
  readonly events: RecordList
  readonly contracts: Contracts
  readonly suite: CryptoSuite
  readonly gaps: Gaps
}

export function searchEvents(input: unknown, parts: EventParts): Search<IndexedEvent> {
  const { events: list, contracts, suite, gaps } = parts
  const filter = new Filter(input, CONDITIONS)
  const [emitters, senders, parties] = ['contract', 'sender', 'party'].map((name) =>
    filter.addresses(name),
  )
  const words = filter.hashes('word')
  const text = filter.text('event')
  const wanted = text === undefined ? undefined : contracts.wantedEvent(text, emitters)
  const conditions = (filter.list('arguments', ARGUMENTS_MAX) ?? []).map(
    (one) => new ArgumentCondition(one, suite),
  )
  if (conditions.length > 0 && wanted === undefined) {
    throw new InvalidFilterError('arguments', 'needs the condition "event"')
  }
  const shared = [
    ...anyAddress(emitters, CONTRACT),
    ...anyAddress(senders, SENDER),
    ...anyAddress(parties, SENDER, ...VALUE_FIELDS).map((ranges) => ranges.concat(LONG_DATA)),
    ...anyAddress(words, ...VALUE_FIELDS).map((ranges) => ranges.concat(LONG_DATA)),
    ...(wanted?.ids === undefined
      ? []
      : [wanted.ids.map((id) => exactly(topicField(0), keyOf(fromHex(id))))]),
  ]
  const hasWantedValues = (log: LogEntry, sender: Address): boolean =>
    accepts(emitters, log.address) &&
    accepts(senders, sender) &&
    (accepts(parties, sender) || mentions(log, parties)) &&
    hasWord(log, words)
  const binder = new Binder(conditions)
  const scope = filter.scope()
  const undecoded = new Set<number>()
  return {
    list,
    scope,
    gaps: () => [
      ...gaps.ranges(['undone'], scope),
      ...gaps.undone(scope),
      ...gapOver('undecoded', undecoded),
    ],
    plan:
      conditions.length > 0 && wanted?.items !== undefined
        ? binder.plan(wanted.items, shared)
        : [shared],
    pick: (body, record) => {
      if (hasFlag(body, Flag.paymentOnly)) return []
      const [log, sender] = [logOf(body), senderOf(body)]
      if (!hasWantedValues(log, sender)) return []
      const logIndex = logIndexOf(body)
      const event = contracts.decode(log, momentOf(body, record, logIndex))
      const id = log.topics[0] && toHex(log.topics[0])
      if (wanted?.accepts(id, event?.name) === false || !binder.holds(event)) {
        if (event === undefined && wanted?.mayBe(id) === true) undecoded.add(record.number)
        return []
      }
      const mark = hasFlag(body, Flag.undone) && { hasUndoneWrites: true }
      return [{ ...positionOf(body, record), logIndex, ...viewOf(log, event), ...mark }]
    },
  }
}

function viewOf({ address, topics, data }: LogEntry, event: KnownEvent | undefined) {
  const decoded = event?.values.map(({ name, value }, at) => {
    return { name, type: event.item.inputs?.[at]?.type ?? '', value: plain(value) }
  })
  return {
    contract: `0x${address}`,
    topics: topics.map((topic) => to0x(topic)),
    data: to0x(data),
    event: event?.name ?? null,
    arguments: decoded ?? null,
  }
}

/** Fits the conditions to each ABI that has the event. */
class Binder {
  readonly #conditions: readonly ArgumentCondition[]
  readonly #bound = new Map<AbiItem, readonly BoundCondition[] | Error>()

  constructor(conditions: readonly ArgumentCondition[]) {
    this.#conditions = conditions
  }

  /** Throws when the conditions fit no ABI, because an empty answer would hide the mistake. */
  plan(items: readonly AbiItem[], shared: readonly KeyCondition[]): Plan {
    const all = items.map((item) => this.#bind(item))
    const fitting = all.flatMap((bound) => (bound instanceof Error ? [] : [bound]))
    if (all.length === 0)
      throw new InvalidFilterError('arguments', 'needs an event with a known ABI')
    if (all[0] instanceof Error && fitting.length === 0) throw all[0]
    return fitting.map((bound) => shared.concat(bound.flatMap(({ keys }) => (keys ? [keys] : []))))
  }

  holds(event: KnownEvent | undefined): boolean {
    if (event === undefined || this.#conditions.length === 0) return this.#conditions.length === 0
    const bound = this.#bind(event.item)
    return !(bound instanceof Error) && bound.every((one) => one.holds(event.values))
  }

  #bind(item: AbiItem): readonly BoundCondition[] | Error {
    try {
      const bound = this.#bound.get(item) ?? this.#conditions.map((one) => one.bind(item))
      this.#bound.set(item, bound)
      return bound
    } catch (error) {
      if (!isBcosError(error)) throw error
      this.#bound.set(item, error)
      return error
    }
  }
}

/** Whether a topic or a word of the data is one of the addresses. A false ABI cannot hide that. */
function mentions({ topics, data }: LogEntry, parties: Addresses): boolean {
  if (topics.slice(1).some((topic) => accepts(parties, toHex(topic).slice(24)))) return true
  return wordsOf(data).some((word) => {
    const digits = toHex(word)
    return digits.startsWith('0'.repeat(24)) && accepts(parties, digits.slice(24))
  })
}

function hasWord({ topics, data }: LogEntry, words: ReadonlySet<string> | undefined): boolean {
  return (
    words === undefined ||
    [...topics.slice(1), ...wordsOf(data)].some((one) => words.has(toHex(one)))
  )
}

function wordsOf(data: Uint8Array): readonly Uint8Array[] {
  const words = []
  for (let at = 0; at + WORD_BYTES <= data.length;)
    words.push(data.subarray(at, (at += WORD_BYTES)))
  return words
}

function plain(value: DecodedAbiValue): ArgumentValue {
  if (typeof value === 'object') return value.map((one) => plain(one))
  return typeof value === 'bigint' ? String(value) : value
}
