/**
 * Finds the functions, events and errors of ABIs without hashing a signature for each call.
 * @module
 */
import { isBcosError, toHex, utf8 } from '@bcos-ts/common'
import {
  type AbiItem,
  type DecodedAbiValue,
  decodeResult,
  selectorOf,
  signatureOf,
} from '@bcos-ts/protocol/abi'
import { type CryptoSuite, InvalidAbiError } from '@bcos-ts/protocol/internal'
import {
  type AbiErrorItem,
  type AnyAbi,
  type ContractError,
  decodeContractError,
  decodeEventAs,
  itemsOf,
  layoutOf,
  nameStructs,
  withNames,
} from '@bcos-ts/protocol/internal/abi'
import type { EvmEvent, EvmLog } from './calls.ts'

export interface KnownFunction {
  readonly item: AbiItem
  readonly signature: string
  readonly selector: Uint8Array
}

/** A log as one ABI declares it. */
export interface EventReading {
  readonly event: EvmEvent
  readonly abi: AbiIndex
  readonly item: AbiItem
  readonly layout: string
}

/** Nothing, the only return value, or the list of them. Throws `PROTOCOL_INVALID_ABI`. */
export function resultOf(item: AbiItem, output: Uint8Array): DecodedAbiValue | undefined {
  const values = withNames(item.outputs ?? [], decodeResult(item, output))
  return values.length > 1 ? values : values[0]
}

/** ERC-20 and ERC-721 have events with one signature, which differ in the number of topics. */
const eventKey = (topic: Uint8Array, topics: number): string => `${topics} ${toHex(topic)}`

export class AbiIndex {
  readonly constructorItem: AbiItem
  readonly #suite: CryptoSuite
  /** By name and by signature. */
  readonly #functions = new Map<string, KnownFunction[]>()
  readonly #bySelector = new Map<string, KnownFunction>()
  readonly #events = new Map<string, Pick<EventReading, 'item' | 'layout'>>()
  readonly #errors = new Map<string, AbiErrorItem>()

  constructor(abi: AnyAbi, suite: CryptoSuite) {
    this.#suite = suite
    this.constructorItem = itemsOf(abi).find(({ type }) => type === 'constructor') ?? {
      type: 'constructor',
    }
    for (const item of abi) {
      const signature = signatureOf({ ...item, type: 'function' })
      if (item.type === 'error') this.#errors.set(signature, item)
      else if (item.type === 'function') this.#addFunction(item, signature)
      else if (item.type === 'event' && item.anonymous !== true) {
        const indexed = item.inputs?.filter((input) => input.indexed === true) ?? []
        this.#events.set(eventKey(suite.hash(utf8(signature)), 1 + indexed.length), {
          item,
          layout: layoutOf(item),
        })
      }
    }
  }

  /** Among functions with one name, the number of arguments must be unique. Throws `PROTOCOL_INVALID_ABI`. */
  functionNamed(name: string, argumentCount: number): KnownFunction {
    const named = this.#functions.get(name) ?? []
    const fitting =
      named.length > 1
        ? named.filter(({ item }) => (item.inputs?.length ?? 0) === argumentCount)
        : named
    if (fitting.length === 1) return fitting[0]!
    const choices = new Set(named.length > 0 ? named : [...this.#functions.values()].flat())
    const list = Array.from(choices, ({ signature }) => signature).join(', ') || 'none'
    const fault = named.length > 0 ? 'is ambiguous; give one of' : 'is unknown; the ABI has'
    throw new InvalidAbiError('function', `${name} ${fault}: ${list}`)
  }

  functionOf(selector: Uint8Array): KnownFunction | undefined {
    return this.#bySelector.get(toHex(selector))
  }

  hasEvent(name: string): boolean {
    return [...this.#events.values()].some(({ item }) => item.name === name)
  }

  /** Any contract can emit a known topic with other data. Such a log is no event. */
  event(log: EvmLog): EventReading | undefined {
    const [topic] = log.topics
    const declared = topic && this.#events.get(eventKey(topic, log.topics.length))
    if (declared === undefined) return undefined
    const { item, layout } = declared
    try {
      const { name, values } = decodeEventAs(item, log)
      item.inputs?.forEach((input, at) => nameStructs(input, values[at]?.value))
      const args = Object.fromEntries(values.map((one, at) => [one.name || at, one.value]))
      return { event: { address: log.address, name, args }, abi: this, item, layout }
    } catch (error) {
      if (isBcosError(error, 'PROTOCOL_INVALID_ABI')) return undefined
      throw error
    }
  }

  /** The first of these ABIs that declares the error gives the names of its parameters. */
  static error(
    output: Uint8Array,
    abis: Iterable<AbiIndex>,
    suite: CryptoSuite,
  ): ContractError | undefined {
    const errors = new Map<string, AbiErrorItem>()
    for (const abi of abis)
      for (const [signature, item] of abi.#errors)
        if (!errors.has(signature)) errors.set(signature, item)
    return decodeContractError([...errors.values()], output, suite)
  }

  #addFunction(item: AbiItem, signature: string): void {
    if (this.#functions.has(signature)) return
    const known = { item, signature, selector: selectorOf(signature, this.#suite) }
    const { name = '' } = item
    this.#bySelector.set(toHex(known.selector), known)
    this.#functions.set(signature, [known])
    this.#functions.set(name, [...(this.#functions.get(name) ?? []), known])
  }
}
