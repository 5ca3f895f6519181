import {
  bigIntToBytes,
  bytesArgument,
  concatBytes,
  fromHex,
  integerOf,
  isHex,
  typeNameOf,
  utf8,
} from '@bcos-ts/common/internal'
import { InvalidAbiError } from '../errors.ts'
import { type AbiParameter, type AbiType, headBytes, isDynamic, parseAbiType } from './type.ts'

/**
 * A value for ABI encoding: integers as bigint or number, addresses and byte strings as hex text or bytes, `string` as
 * text or bytes, arrays and tuples as arrays.
 */
export type AbiValue = bigint | number | boolean | string | Uint8Array | readonly AbiValue[]

const WORD = 32
/** A number keeps 15 digits, so one such as 1e18 is what its writer meant. */
const ROUND_NUMBER = /^-?\d{1,15}0*$/
const TRUE: ReadonlySet<AbiValue> = new Set([true, 'true', 1, 1n, '1'])
const FALSE: ReadonlySet<AbiValue> = new Set([false, 'false', 0, 0n, '0'])

/** Standard ABI encoding of arguments, without a selector. Throws `PROTOCOL_INVALID_ABI`. */
export function encodeAbi(
  types: readonly (string | AbiParameter)[],
  values: readonly AbiValue[],
): Uint8Array {
  return encodeTuple(types.map(parseAbiType), list('arguments', values))
}

function encodeTuple(types: readonly AbiType[], values: readonly AbiValue[]): Uint8Array {
  if (types.length !== values.length) {
    throw new InvalidAbiError('arguments', `${values.length} values for ${types.length} types`)
  }
  const heads: Uint8Array[] = []
  const tails: Uint8Array[] = []
  let offset = types.reduce((sum, type) => sum + headBytes(type), 0)
  for (const [index, type] of types.entries()) {
    const value = values[index]
    if (value === undefined) throw new InvalidAbiError(type.kind, `value ${index + 1} is missing`)
    const encoded = encodeValue(type, value)
    if (!isDynamic(type)) {
      heads.push(encoded)
      continue
    }
    heads.push(bigIntToBytes(BigInt(offset), WORD))
    tails.push(encoded)
    offset += encoded.length
  }
  // A long array has more parts than a call can have arguments.
  const bytes = new Uint8Array(offset)
  let at = 0
  for (const part of heads.concat(tails)) {
    bytes.set(part, at)
    at += part.length
  }
  return bytes
}

function encodeValue(type: AbiType, value: AbiValue): Uint8Array {
  switch (type.kind) {
    case 'uint':
    case 'int':
      return encodeIntegerWord(type, value)
    case 'bool':
      if (TRUE.has(value) || FALSE.has(value)) return bigIntToBytes(BigInt(TRUE.has(value)), WORD)
      throw new InvalidAbiError(type.kind, `expected true or false, not ${shown(value)}`)
    case 'address':
      return leftPadded(byteString(type.kind, value), 20)
    case 'fixedBytes':
      return rightPadded(exactly(byteString(`bytes${type.length}`, value), type.length))
    case 'bytes':
      return withLength(byteString(type.kind, value))
    case 'string':
      return withLength(typeof value === 'string' ? utf8(value) : byteString(type.kind, value))
    case 'array':
      return encodeArray(type, value)
    case 'tuple':
      return encodeTuple(type.items, list(type.kind, value))
  }
}

function encodeArray(type: AbiType & { kind: 'array' }, value: AbiValue): Uint8Array {
  const items = list('array', value)
  if (type.length !== undefined && items.length !== type.length) {
    throw new InvalidAbiError('array', `${items.length} items instead of ${type.length}`)
  }
  const body = encodeTuple(
    Array.from(items, () => type.item),
    items,
  )
  return type.length === undefined
    ? concatBytes(bigIntToBytes(BigInt(items.length), WORD), body)
    : body
}

function encodeIntegerWord(type: AbiType & { kind: 'uint' | 'int' }, value: AbiValue): Uint8Array {
  const integer = integerOf(value)
  if (integer === undefined)
    throw new InvalidAbiError(`${type.kind}${type.bits}`, `${shown(value)} is not an integer`)
  if (
    typeof value === 'number' &&
    !Number.isSafeInteger(value) &&
    !ROUND_NUMBER.test(String(integer))
  )
    throw new InvalidAbiError(
      `${type.kind}${type.bits}`,
      `the number ${value} may have lost digits: pass a bigint`,
    )
  const wrapped =
    type.kind === 'uint' ? BigInt.asUintN(type.bits, integer) : BigInt.asIntN(type.bits, integer)
  if (wrapped !== integer) {
    throw new InvalidAbiError(`${type.kind}${type.bits}`, `${integer} is out of range`)
  }
  return bigIntToBytes(integer, WORD)
}

function list(type: string, value: AbiValue): readonly AbiValue[] {
  if (!Array.isArray(value)) throw new InvalidAbiError(type, 'expected a list')
  return value
}

function byteString(type: string, value: AbiValue): Uint8Array {
  if (typeof value === 'string' && isHex(value.replace(/^0x/, ''))) return fromHex(value)
  try {
    return bytesArgument(value, type)
  } catch {
    const text = { string: 'text', address: '40 hex digits' }[type] ?? 'hex text'
    throw new InvalidAbiError(type, `expected ${text} or bytes, not ${shown(value)}`)
  }
}

function shown(value: AbiValue): string {
  return typeof value === 'object'
    ? `a value of type ${typeNameOf(value)}`
    : String(value) || 'an empty text'
}

function exactly(bytes: Uint8Array, length: number): Uint8Array {
  if (bytes.length === length) return bytes
  throw new InvalidAbiError(`bytes${length}`, `${bytes.length} bytes`)
}

function leftPadded(bytes: Uint8Array, length: number): Uint8Array {
  if (bytes.length !== length) throw new InvalidAbiError('address', `${bytes.length} bytes`)
  return concatBytes(new Uint8Array(WORD - length), bytes)
}

function rightPadded(bytes: Uint8Array): Uint8Array {
  const padded = new Uint8Array(Math.ceil(bytes.length / WORD) * WORD)
  padded.set(bytes)
  return padded
}

function withLength(bytes: Uint8Array): Uint8Array {
  return concatBytes(bigIntToBytes(BigInt(bytes.length), WORD), rightPadded(bytes))
}
