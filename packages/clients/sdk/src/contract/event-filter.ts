/**
 * Selects events by name and by value. The client compares the values itself: a filter of topics would hide the logs of a
 * version of the contract that indexes other values.
 * @module
 */
import { concatBytes, fromHex, toHex } from '@bcos-ts/common'
import { type AbiItem, decodeAbi, signatureOf } from '@bcos-ts/protocol/abi'
import { type CryptoSuite, InvalidAbiError } from '@bcos-ts/protocol/internal'
import type { AbiArgument, LogReading } from '@bcos-ts/protocol/internal/abi'
import { UnknownFunctionError } from '../errors.ts'
import type { ReceiptLog } from '../receipt.ts'
import { checkedArguments } from './encode-input.ts'
import { hashesOf, topicsOf } from './event-decoder.ts'
import { isCalled, signaturesOf } from './find-item.ts'

const ALL = '*'

/** What one argument of one declaration may be. */
interface Condition {
  readonly name: string
  /** The allowed values, as the decoder gives them. */
  readonly values: ReadonlySet<unknown>
  /** The digits of the words of these values. A text and bytes have none, because their form depends on `indexed`. */
  readonly words: readonly string[] | undefined
}

export class EventSelection {
  /** The first topics of the chosen events. Empty for all logs. */
  readonly topics: readonly string[]
  /** Whether an event was chosen by name. A name also stands for the forms of its event that the ABI lacks. A signature stands for one form. */
  readonly hasName: boolean
  /** Words of which a wanted log contains one, whichever values its contract has indexed. */
  readonly words: readonly string[] | undefined
  readonly #conditions: ReadonlyMap<AbiItem, readonly Condition[]>

  /**
   * Selects the events of `choice` whose values match `args`. Throws `SDK_UNKNOWN_FUNCTION`, and `PROTOCOL_INVALID_ABI` for a choice that
   * would lose events or find none.
   */
  constructor(
    events: readonly AbiItem[],
    choice: string | readonly string[],
    args: object | undefined,
    suites: readonly CryptoSuite[],
  ) {
    const names = [choice].flat()
    if (names.length === 0) throw new InvalidAbiError('event', 'the list of events is empty')
    const isAll = names.includes(ALL)
    const named = names.flatMap((name) => (name === ALL ? [] : eventsNamed(events, name)))
    const forms = isAll ? events.filter(({ anonymous }) => anonymous !== true) : named
    this.topics = isAll ? [] : topicsOf(signaturesOf(forms), suites)
    this.hasName = !isAll && names.some((name) => !name.includes('('))
    const wanted = Object.entries<AbiArgument | null | undefined>({ ...args })
    const conditionsOf = (event: AbiItem): Condition[] =>
      wanted.flatMap(([name, value]) =>
        value === undefined || value === null ? [] : conditionOf(event, name, value, suites),
      )
    this.#conditions = new Map(forms.map((event) => [event, conditionsOf(event)]))
    const lists = [...this.#conditions.values()].map((all) => all.find((one) => one.words)?.words)
    const hasWords = lists.length > 0 && lists.every((list) => list !== undefined)
    this.words = hasWords ? [...new Set(lists.flat())] : undefined
  }

  accepts({ item, args }: LogReading): boolean {
    return this.#conditions.get(item)?.every(({ name, values }) => values.has(args[name])) ?? false
  }

  /** Whether a log could match, judged without decoding it: its topics or data must contain one of the wanted words, if there are any. */
  mayAccept({ topics, data }: ReceiptLog): boolean {
    if (this.words === undefined) return true
    const digits = toHex(concatBytes(...topics, data))
    return this.words.some((word) => digits.includes(word))
  }
}

function eventsNamed(events: readonly AbiItem[], name: string): readonly AbiItem[] {
  const found = events.filter((item) => isCalled(item, name))
  if (found.length === 0) throw new UnknownFunctionError(name, signaturesOf(events), 'event')
  if (found.some(({ anonymous }) => anonymous === true)) {
    const reason = `${name} is anonymous, so no topic identifies its logs; read them with client.watchEvents`
    throw new InvalidAbiError('event', reason)
  }
  return found
}

function conditionOf(
  event: AbiItem,
  name: string,
  wanted: AbiArgument,
  suites: readonly CryptoSuite[],
): Condition {
  const input = event.inputs?.find((one) => one.name === name)
  if (input === undefined) {
    const reason = `${signatureOf(event)} has no argument ${name}; choose only events that have it, or filter in the listener`
    throw new InvalidAbiError('event', reason)
  }
  const { type } = input
  if (type.endsWith(']') || type === 'tuple') {
    const reason = `${name} cannot be compared; filter in the listener, or pass the hash of an indexed value in topics`
    throw new InvalidAbiError(type, reason)
  }
  const given: readonly AbiArgument[] = Array.isArray(wanted) ? wanted : [wanted]
  if (given.length === 0) throw new InvalidAbiError('event', `the list for ${name} is empty`)
  const encoded = given.map((value) => checkedArguments({ ...event, inputs: [input] }, [value]))
  const isWord = type !== 'string' && type !== 'bytes'
  const values = encoded.flatMap((bytes) =>
    !isWord && input.indexed === true
      ? hashesOf(contentOf(bytes), suites)
      : decodeAbi([input], bytes),
  )
  return {
    name,
    // An event has only the hash of an indexed text, so the given values are also accepted as they are: a program may pass that hash.
    values: new Set<unknown>(!isWord && input.indexed === true ? [...values, ...given] : values),
    words: isWord ? encoded.map((one) => toHex(one)) : undefined,
  }
}

/** The bytes of an encoded text, of which a topic has the hash. */
const contentOf = (encoded: Uint8Array): Uint8Array =>
  fromHex(String(decodeAbi(['bytes'], encoded)[0]))
