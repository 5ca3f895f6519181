/**
 * Encodes the events of a defined contract as Solidity does, and decodes them for tests.
 * @module
 */
import { fromHex, to0x, toHex, utf8 } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import type { LogEntry } from '@bcos-ts/protocol'
import {
  type AbiItem,
  type AbiParameter,
  type AbiType,
  type AbiValue,
  encodeAbi,
  parseAbiType,
  signatureOf,
} from '@bcos-ts/protocol/internal/abi'
import { Codec, fieldsOf, toAbi } from './codec.ts'

const WORD = 32

type Log = Pick<LogEntry, 'topics' | 'data'>

const isHashed = ({ type }: AbiParameter): boolean => /^(?:string|bytes|tuple)$|\]$/.test(type)

export class EventCodec {
  readonly name: string
  readonly signature: string
  readonly #inputs: readonly AbiParameter[]
  readonly #data: Codec
  /** The codec for the topic of each field, or `undefined` for a field that is not indexed. */
  readonly #topics: readonly (Codec | undefined)[]
  #first: { readonly suite: CryptoSuite; readonly topic: Uint8Array } | undefined

  constructor(item: AbiItem) {
    this.name = item.name ?? ''
    this.signature = signatureOf(item)
    this.#inputs = item.inputs ?? []
    this.#data = new Codec(this.#inputs.filter(({ indexed }) => indexed !== true))
    this.#topics = this.#inputs.map((one) => (one.indexed === true ? new Codec([one]) : undefined))
  }

  firstTopic(suite: CryptoSuite): Uint8Array {
    if (this.#first?.suite !== suite)
      this.#first = { suite, topic: suite.hash(utf8(this.signature)) }
    return this.#first.topic
  }

  /** The log of an event, or `undefined` unless the values fit. `bytes` also counts the values of which a topic has only the hash. */
  encode(values: readonly unknown[], suite: CryptoSuite): (Log & { bytes: number }) | undefined {
    const data = this.#data.encode(values.filter((_, at) => this.#topics[at] === undefined))
    if (data === undefined || values.length !== this.#inputs.length) return undefined
    const topics = [this.firstTopic(suite)]
    let bytes = data.length
    for (const [at, input] of this.#inputs.entries()) {
      const codec = this.#topics[at]
      if (codec === undefined) continue
      const encoded = codec.encode([values[at]])
      if (encoded === undefined) return undefined
      if (isHashed(input)) bytes += encoded.length
      topics.push(isHashed(input) ? suite.hash(preimageOf(input, values[at])) : encoded)
    }
    return { topics, data, bytes }
  }

  decode({ topics, data }: Log): unknown {
    const plain = (this.#data.decode(data) ?? []).values()
    const indexed = topics.slice(1).values()
    const values = this.#inputs.map((input, at) => {
      const codec = this.#topics[at]
      if (codec === undefined) return plain.next().value
      const topic = indexed.next().value ?? new Uint8Array(WORD)
      return isHashed(input) ? to0x(topic) : codec.decode(topic)?.[0]
    })
    return fieldsOf(
      this.#inputs.map(({ name }) => name),
      values,
    )
  }
}

/** What Solidity hashes for an indexed field: the items without lengths and offsets. Only those within a list are padded. */
function preimageOf(input: AbiParameter, value: unknown): Uint8Array {
  const type = parseAbiType(input)
  const given = toAbi(type, value)
  if (given instanceof Uint8Array) return given
  return fromHex(typeof given === 'string' ? given : paddedHex(type, given))
}

function paddedHex(type: AbiType, value: AbiValue): string {
  const items: readonly AbiValue[] = Array.isArray(value) ? value : []
  switch (type.kind) {
    case 'array':
      return items.map((item) => paddedHex(type.item, item)).join('')
    case 'tuple':
      return items.map((item, at) => paddedHex(type.items[at]!, item)).join('')
    case 'string':
    case 'bytes':
      return toHex(encodeAbi(['bytes'], [value]).subarray(2 * WORD))
    case 'fixedBytes':
      return toHex(encodeAbi([`bytes${type.length}`], [value]))
    default:
      return toHex(encodeAbi([type.kind], [value]))
  }
}
