/**
 * Converts between ABI data and the values of a defined contract. The codec of `protocol` does the encoding.
 * @module
 */
import { equalBytes, fromHex, isBcosError, utf8 } from '@bcos-ts/common'
import {
  type AbiParameter,
  type AbiType,
  type AbiValue,
  decodeAbi,
  type DecodedAbiValue,
  encodeAbi,
  parseAbiType,
} from '@bcos-ts/protocol/internal/abi'

/** A value or some data do not have the declared type. */
class Mismatch extends Error {}

function mismatch(): never {
  throw new Mismatch()
}

/**
 * Runs a conversion, and returns `undefined` if a value does not have its type. Receipts must not have the messages of the codec, which may
 * change.
 */
function ifValid<T>(convert: () => T): T | undefined {
  try {
    return convert()
  } catch (error) {
    if (error instanceof Mismatch || isBcosError(error, 'PROTOCOL_INVALID_ABI')) return undefined
    throw error
  }
}

/** The codec of one list of parameters. */
export class Codec {
  /** The types for messages, such as `(string, uint256)`. */
  readonly text: string
  readonly #types: readonly AbiType[]
  readonly #parameters: readonly AbiParameter[]

  constructor(parameters: readonly AbiParameter[]) {
    this.text = listText(parameters)
    this.#types = parameters.map(parseAbiType)
    this.#parameters = parameters.map(withTextAsBytes)
  }

  /** Returns `undefined` unless the values have the declared count, types and ranges. */
  encode(values: unknown): Uint8Array | undefined {
    return ifValid(() => encodeAbi(this.#parameters, listToAbi(this.#types, values)))
  }

  /**
   * Returns `undefined` unless the data begin with exactly what an encoder writes. That excludes integers out of range,
   * offsets that overlap, and padding that is not zero. Texts must be UTF-8.
   */
  decode(data: Uint8Array): unknown[] | undefined {
    return ifValid(() => {
      const values = decodeAbi(this.#parameters, data)
      const again = encodeAbi(this.#parameters, values)
      if (!equalBytes(again, data.subarray(0, again.length))) mismatch()
      return this.#types.map((type, at) => fromAbi(type, values[at]!))
    })
  }

  /** The values of variables that were never set. */
  zeros(): unknown[] {
    return this.#types.map(zeroOf)
  }
}

function listText(parameters: readonly AbiParameter[]): string {
  const types = parameters.map(({ type, components }) =>
    components === undefined ? type : listText(components) + type.slice('tuple'.length),
  )
  return `(${types.join(', ')})`
}

/** The parameter with `bytes` in place of `string`. `decodeAbi` would replace invalid UTF-8, so that different texts would become equal. */
function withTextAsBytes({ name, type, components }: AbiParameter): AbiParameter {
  return {
    name,
    type: type.replace(/^string/, 'bytes'),
    ...(components && { components: components.map(withTextAsBytes) }),
  }
}

/** The values as an object if they all have names, and otherwise as a list. */
export function fieldsOf(names: readonly string[], values: readonly unknown[]): unknown {
  return names.includes('')
    ? values
    : Object.fromEntries(names.map((name, at) => [name, values[at]]))
}

let decoder: InstanceType<typeof TextDecoder> | undefined

function textOf(bytes: Uint8Array): string {
  try {
    return (decoder ??= new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })).decode(bytes)
  } catch {
    return mismatch()
  }
}

function fromAbi(type: AbiType, value: DecodedAbiValue): unknown {
  if (typeof value !== 'object')
    return type.kind === 'string' ? textOf(fromHex(String(value))) : value
  if (type.kind === 'array') return value.map((item) => fromAbi(type.item, item))
  if (type.kind !== 'tuple') return mismatch()
  return fieldsOf(
    type.names,
    type.items.map((item, at) => fromAbi(item, value[at]!)),
  )
}

function listToAbi(types: readonly AbiType[], values: unknown): AbiValue[] {
  if (!Array.isArray(values) || values.length !== types.length) mismatch()
  return types.map((type, at) => toAbi(type, values[at]))
}

const isInteger = (value: unknown): boolean =>
  typeof value === 'bigint' || Number.isSafeInteger(value)
const isBytes = (value: unknown): boolean =>
  value instanceof Uint8Array || (typeof value === 'string' && value.startsWith('0x'))

/** The kinds of values for each type. `encodeAbi` checks their ranges and lengths. */
const FITS: Readonly<Record<AbiType['kind'], (value: unknown) => boolean>> = {
  uint: isInteger,
  int: isInteger,
  bool: (value) => typeof value === 'boolean',
  address: (value) => typeof value === 'string',
  bytes: isBytes,
  fixedBytes: isBytes,
  // UTF-8 has no form for half of a surrogate pair.
  string: (value) => typeof value === 'string' && !/\p{Cs}/u.test(value),
  array: Array.isArray,
  tuple: (value) => typeof value === 'object' && value !== null,
}

const fits = (type: AbiType, value: unknown): value is AbiValue => FITS[type.kind](value)

export function toAbi(type: AbiType, value: unknown): AbiValue {
  if (!fits(type, value)) mismatch()
  if (type.kind === 'string' && typeof value === 'string') return utf8(value)
  if (type.kind === 'array') return Array.from(Object(value), (item) => toAbi(type.item, item))
  if (type.kind !== 'tuple') return value
  if (type.names.includes('')) return listToAbi(type.items, value)
  return type.items.map((item, at) => toAbi(item, Object(value)[type.names[at]!]))
}

function zeroOf(type: AbiType): unknown {
  switch (type.kind) {
    case 'uint':
    case 'int':
      return 0n
    case 'bool':
      return false
    case 'address':
      return `0x${'00'.repeat(20)}`
    case 'fixedBytes':
      return `0x${'00'.repeat(type.length)}`
    case 'bytes':
      return '0x'
    case 'string':
      return ''
    case 'array':
      return Array.from({ length: type.length ?? 0 }, () => zeroOf(type.item))
    case 'tuple':
      return fieldsOf(type.names, type.items.map(zeroOf))
  }
}
