/**
 * A condition on an argument of an event. What it means depends on the type, which can differ between contracts.
 * @module
 */
import { bareHex, bigIntToBytes, fromHex, isHex, to0x, utf8 } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/protocol'
import {
  type AbiItem,
  type AbiParameter,
  type DecodedAbiValue,
  parseAbiType,
} from '@bcos-ts/protocol/internal/abi'
import { InvalidFilterError } from '../errors.ts'
import { addressOf, Filter, integerOf, UINT_MAX } from '../filter.ts'
import { between, exactly, type KeyCondition, keyOf, type KeyRange } from '../store/search-keys.ts'
import { CONTENT, LONG_DATA, topicField, wordField } from './event-record.ts'
import { WORD_BYTES } from './position.ts'

/** A condition for one event of one ABI. */
export interface BoundCondition {
  /** `undefined` when search keys cannot narrow it down. */
  readonly keys: KeyCondition | undefined
  holds(values: readonly { readonly value: DecodedAbiValue }[]): boolean
}

/** A value as the decoder returns it, and the bytes that have its search key. */
type Wanted = readonly [value: DecodedAbiValue, bytes: Uint8Array]

export class ArgumentCondition {
  readonly #name: string
  readonly #equals: readonly string[] | undefined
  readonly #min: bigint | undefined
  readonly #max: bigint | undefined
  readonly #suite: CryptoSuite

  constructor(input: unknown, suite: CryptoSuite) {
    const filter = new Filter(input, ['name', 'equals', 'min', 'max'])
    this.#name = filter.text('name') ?? ''
    this.#equals = filter.texts('equals')
    this.#min = filter.integer('min')
    this.#max = filter.integer('max')
    this.#suite = suite
    if (this.#name === '' || (this.#equals === undefined) !== this.#hasLimit) {
      throw new InvalidFilterError(
        'arguments',
        'takes "name" with "equals", or with "min" and "max"',
      )
    }
  }

  get #hasLimit(): boolean {
    return this.#min !== undefined || this.#max !== undefined
  }

  /** Throws `INDEX_INVALID_FILTER` when the event lacks the argument, or has it with a type that does not fit. */
  bind({ name: event, inputs = [] }: AbiItem): BoundCondition {
    const position = /^\d+$/.test(this.#name)
      ? Number(this.#name)
      : inputs.findIndex(({ name }) => name === this.#name)
    const input = inputs[position]
    if (input === undefined) {
      const names = inputs.map(({ name }, at) => name || at).join(', ')
      throw new InvalidFilterError(this.#name, `is no argument of ${event}(${names})`)
    }
    const field = fieldOf(input, inputs.slice(0, position))
    const { ranges, holds } = this.#hasLimit
      ? this.#limits(input, field ?? 0)
      : this.#values(input, field ?? 0)
    return {
      keys: field === undefined ? undefined : [...ranges, LONG_DATA],
      holds: (values) => holds(values[position]!.value),
    }
  }

  #limits(input: AbiParameter, field: number): Test {
    if (!/^u?int\d*$/.test(input.type)) {
      throw new InvalidFilterError(
        this.#name,
        `has the type ${input.type}; only integers have limits`,
      )
    }
    const [min, max] = [this.#min ?? -UINT_MAX, this.#max ?? UINT_MAX]
    const ranges = []
    if (max >= 0n && min <= UINT_MAX) {
      ranges.push(between(field, min < 0n ? 0n : min, max > UINT_MAX ? UINT_MAX : max))
    }
    if (min < 0n) ranges.push(between(field, UINT_MAX, UINT_MAX))
    return { ranges, holds: (value) => typeof value === 'bigint' && value >= min && value <= max }
  }

  #values(input: AbiParameter, field: number): Test {
    const wanted = (this.#equals ?? []).map((text) => this.#wanted(input, text))
    const values = new Set(wanted.map(([value]) => value))
    return {
      ranges: wanted.map(([, bytes]) => exactly(field, keyOf(bytes))),
      holds: (value) => values.has(value),
    }
  }

  #wanted(input: AbiParameter, text: string): Wanted {
    const type = parseAbiType(input)
    const refused = (takes: string): Error => new InvalidFilterError(this.#name, `takes ${takes}`)
    switch (type.kind) {
      case 'uint':
      case 'int': {
        const value = integerOf(this.#name, text)
        return [value, bigIntToBytes(BigInt.asUintN(256, value), WORD_BYTES)]
      }
      case 'address':
        return [`0x${addressOf(this.#name, text)}`, fromHex(bareHex(text))]
      case 'bool':
        if (!/^(?:true|false)$/i.test(text)) throw refused('true or false')
        return /^t/i.test(text) ? [true, Uint8Array.of(1)] : [false, Uint8Array.of(0)]
      case 'fixedBytes': {
        const bytes = bytesOf(text)
        if (bytes.length > type.length) throw refused(`at most ${type.length} bytes`)
        const word = new Uint8Array(WORD_BYTES)
        word.set(bytes)
        return [to0x(word.subarray(0, type.length)), word]
      }
      case 'string':
      case 'bytes': {
        const bytes = type.kind === 'string' ? utf8(text) : bytesOf(text)
        const hash = this.#suite.hash(bytes)
        if (input.indexed === true) return [to0x(hash), hash]
        return [type.kind === 'string' ? text : to0x(bytes), bytes]
      }
      default:
        throw refused(`no value, because it has the type ${input.type}`)
    }
  }
}

interface Test {
  readonly ranges: readonly KeyRange[]
  readonly holds: (value: DecodedAbiValue) => boolean
}

/** Applications often keep short texts in bytes. */
const bytesOf = (text: string): Uint8Array =>
  /^0x/i.test(text) && isHex(bareHex(text)) ? fromHex(bareHex(text)) : utf8(text)

/** The field with the keys of an argument; `undefined` behind one that can take several words. */
function fieldOf(input: AbiParameter, before: readonly AbiParameter[]): number | undefined {
  const plain = before.filter(({ indexed }) => indexed !== true)
  if (input.indexed === true) return topicField(1 + before.length - plain.length)
  if (input.type === 'string' || input.type === 'bytes') return CONTENT
  return plain.some(({ type }) => /^tuple$|\d\]$/.test(type)) ? undefined : wordField(plain.length)
}
