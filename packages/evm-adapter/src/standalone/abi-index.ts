/**
 * Finds the functions, events and errors of ABIs without hashing a signature for each call.
 * @module
 */
import { isBcosError, toHex, utf8 } from '@bcos-ts/common'
import { type CryptoSuite, InvalidAbiError } from '@bcos-ts/protocol'
import { type AbiItem, selectorOf, signatureOf } from '@bcos-ts/protocol/abi'
import {
  type AbiErrorItem,
  type AnyAbi,
  type ContractError,
  decodeContractError,
  decodeEventAs,
  nameStructs,
} from '@bcos-ts/protocol/internal/abi'
import type { EvmEvent, EvmLog } from './calls.ts'

export interface KnownFunction {
  readonly item: AbiItem
  readonly signature: string
  readonly selector: Uint8Array
}

/** ERC-20 and ERC-721 have events with one signature, which differ in the number of topics. */
const eventKey = (topic: Uint8Array, topics: number): string => `${topics} ${toHex(topic)}`

export class AbiIndex {
  readonly #suite: CryptoSuite
  /** By name and by signature. */
  readonly #functions = new Map<string, KnownFunction[]>()
  readonly #events = new Map<string, AbiItem>()
  readonly #errors = new Map<string, AbiErrorItem>()

  constructor(abi: AnyAbi, suite: CryptoSuite) {
    this.#suite = suite
    for (const item of abi) {
      const signature = signatureOf({ ...item, type: 'function' })
      if (item.type === 'error') this.#errors.set(signature, item)
      else if (item.type === 'function') this.#addFunction(item, signature)
      else if (item.type === 'event' && item.anonymous !== true) {
        const indexed = item.inputs?.filter((input) => input.indexed === true) ?? []
        this.#events.set(eventKey(suite.hash(utf8(signature)), 1 + indexed.length), item)
      }
    }
  }

  /** Takes the events and errors of another ABI. */
  learn(other: AbiIndex): void {
    for (const [key, item] of other.#events) this.#events.set(key, item)
    for (const [key, item] of other.#errors) this.#errors.set(key, item)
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

  hasEvent(name: string): boolean {
    return [...this.#events.values()].some((item) => item.name === name)
  }

  /** Any contract can emit a known topic with other data. Such a log is no event. */
  event(log: EvmLog): EvmEvent | undefined {
    const [topic] = log.topics
    const item = topic && this.#events.get(eventKey(topic, log.topics.length))
    if (item === undefined) return undefined
    try {
      const { name, values } = decodeEventAs(item, log)
      item.inputs?.forEach((input, at) => nameStructs(input, values[at]?.value))
      const args = Object.fromEntries(values.map((one, at) => [one.name || at, one.value]))
      return { address: log.address, name, args }
    } catch (error) {
      if (isBcosError(error, 'PROTOCOL_INVALID_ABI')) return undefined
      throw error
    }
  }

  /** The errors of `preferred` come first, because their parameters may have other names. */
  error(output: Uint8Array, preferred: AbiIndex = this): ContractError | undefined {
    const errors = new Set([...preferred.#errors.values(), ...this.#errors.values()])
    return decodeContractError([...errors], output, this.#suite)
  }

  #addFunction(item: AbiItem, signature: string): void {
    if (this.#functions.has(signature)) return
    const known = { item, signature, selector: selectorOf(signature, this.#suite) }
    const { name = '' } = item
    this.#functions.set(signature, [known])
    this.#functions.set(name, [...(this.#functions.get(name) ?? []), known])
  }
}
