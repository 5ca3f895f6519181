/**
 * Finds the functions, events and errors of ABIs without hashing a signature for each call.
 * @module
 */
import { toHex, utf8 } from '@bcos-ts/common'
import { type AbiItem, selectorOf, signatureOf } from '@bcos-ts/protocol/abi'
import { type CryptoSuite, InvalidAbiError } from '@bcos-ts/protocol/internal'
import {
  type AbiArgument,
  type AbiErrorItem,
  type ContractError,
  decodeContractError,
  itemsOf,
  layoutOf,
  type NamedAbiValue,
  namedResult,
  readLog,
  readOutput,
  takes,
} from '@bcos-ts/protocol/internal/abi'
import type { EvmEvent, EvmLog } from './calls.ts'

export interface KnownFunction {
  readonly item: AbiItem
  /** Every declaration with this signature. The versions of a contract can differ in its results. */
  readonly forms: AbiItem[]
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

/** Decodes what a function has returned: nothing, the only return value, or the values in the form of a struct. Throws `PROTOCOL_INVALID_ABI`. */
export function resultOf({ forms }: KnownFunction, output: Uint8Array): NamedAbiValue | undefined {
  const { item, values } = readOutput(forms, output)
  return namedResult(item.outputs ?? [], values)
}

export class AbiIndex {
  readonly constructorItem: AbiItem
  readonly #suite: CryptoSuite
  /** The functions, by name and by signature. */
  readonly #functions = new Map<string, KnownFunction[]>()
  readonly #bySelector = new Map<string, KnownFunction>()
  /** The events, by first topic. ERC-20 and ERC-721 have events with one signature, and so have the versions of a contract. */
  readonly #events = new Map<string, AbiItem[]>()
  readonly #errors = new Map<string, AbiErrorItem>()

  constructor(abi: readonly (AbiItem | AbiErrorItem)[], suite: CryptoSuite) {
    this.#suite = suite
    this.constructorItem = itemsOf(abi).find(({ type }) => type === 'constructor') ?? {
      type: 'constructor',
    }
    for (const item of abi) {
      const signature = signatureOf({ ...item, type: 'function' })
      if (item.type === 'error') this.#errors.set(signature, item)
      else if (item.type === 'function') this.#addFunction(item, signature)
      else if (item.type === 'event' && item.anonymous !== true) {
        const topic = toHex(suite.hash(utf8(signature)))
        this.#events.set(topic, [...(this.#events.get(topic) ?? []), item])
      }
    }
  }

  /**
   * The function with this name or signature. Among functions with one name, the number or the types of the arguments must decide. Throws
   * `PROTOCOL_INVALID_ABI`.
   */
  functionNamed(name: string, args: readonly AbiArgument[]): KnownFunction {
    const named = this.#functions.get(name) ?? []
    let fitting = named
    if (fitting.length > 1)
      fitting = fitting.filter(({ item }) => (item.inputs?.length ?? 0) === args.length)
    if (fitting.length > 1) fitting = fitting.filter(({ item }) => takes(item, args))
    if (fitting.length === 1) return fitting[0]!
    const choices = new Set(named.length > 0 ? named : [...this.#functions.values()].flat())
    const list = Array.from(choices, ({ signature }) => signature).join(', ') || 'none'
    const fault = named.length > 0 ? 'is ambiguous; give one of' : 'is unknown; the ABI has'
    throw new InvalidAbiError('function', `${name} ${fault}: ${list}`)
  }

  functionOf(selector: Uint8Array): KnownFunction | undefined {
    return this.#bySelector.get(toHex(selector))
  }

  /** The first topics of the events with a name or a signature. Anonymous events have none. */
  topicsOf(name: string): string[] {
    return [...this.#events]
      .filter(([, [item]]) => item!.name === name || signatureOf(item!) === name)
      .map(([topic]) => topic)
  }

  /**
   * Decodes a log once for each declaration of its event that fits. The result can be empty, because any contract can emit a known topic
   * with other data.
   */
  readings(log: EvmLog): EventReading[] {
    const [topic] = log.topics
    return readLog((topic && this.#events.get(toHex(topic))) ?? [], log).map(({ item, args }) => {
      const event = { address: log.address, name: item.name ?? '', args }
      return { event, abi: this, item, layout: layoutOf(item) }
    })
  }

  /** The decoded log, if exactly one declaration of its event fits. If several fit, any of them could assign values to the wrong parameters. */
  event(log: EvmLog): EventReading | undefined {
    const [only, other] = this.readings(log)
    return other === undefined ? only : undefined
  }

  /** Decodes revert data. The first of these ABIs that declares the error gives the names of its parameters. */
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
    const [earlier] = this.#functions.get(signature) ?? []
    if (earlier !== undefined) return void earlier.forms.push(item)
    const known = { item, forms: [item], signature, selector: selectorOf(signature, this.#suite) }
    const { name = '' } = item
    this.#bySelector.set(toHex(known.selector), known)
    this.#functions.set(signature, [known])
    this.#functions.set(name, [...(this.#functions.get(name) ?? []), known])
  }
}
