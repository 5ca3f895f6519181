import { bytesArgument, bytesToBigInt, fromUtf8, to0x } from '@bcos-ts/common/internal'
import { InvalidAbiError } from '../errors.ts'
import { type AbiParameter, type AbiType, headBytes, isDynamic, parseAbiType } from './type.ts'

/** Integers are bigint, addresses and byte strings are `0x` text, arrays and tuples are arrays. */
export type DecodedAbiValue = bigint | boolean | string | readonly DecodedAbiValue[]

const WORD = 32
/** No block can contain more items, so a larger length is invalid. */
const ITEMS_MAX = 1_000_000

/** Decodes ABI data strictly. Throws `PROTOCOL_INVALID_ABI` for data that no encoder produces. */
export function decodeAbi(
  types: readonly (string | AbiParameter)[],
  data: Uint8Array,
): DecodedAbiValue[] {
  data = bytesArgument(data, 'data')
  return decodeTuple(types.map(parseAbiType), { data: new AbiData(data), base: 0 })
}

/**
 * The same as {@link decodeAbi}, but also refuses data that was encoded for other types: a value beyond the range of its
 * type, a head of another size, and further words.
 */
export function decodeExactly(
  types: readonly (string | AbiParameter)[],
  bytes: Uint8Array,
): DecodedAbiValue[] {
  const data = new AbiData(bytesArgument(bytes, 'data'), 'layout')
  const values = decodeTuple(types.map(parseAbiType), { data, base: 0 })
  data.demandLayout(data.length <= data.end, 'further bytes follow the values')
  return values
}

/**
 * Decodes the results of a function. Further results leave the declared ones in their places, so they are ignored. A struct
 * that has grown moves values, so results with a struct must fit exactly.
 */
export function decodeOutputs(
  outputs: readonly AbiParameter[],
  bytes: Uint8Array,
): DecodedAbiValue[] {
  if (outputs.some(({ components }) => components)) return decodeExactly(outputs, bytes)
  const data = new AbiData(bytesArgument(bytes, 'data'), 'ranges')
  return decodeTuple(outputs.map(parseAbiType), { data, base: 0 })
}

const isZero = (bytes: Uint8Array): boolean => bytes.every((byte) => byte === 0)

/**
 * Encoders write each value once. If many offsets could refer to the same place, short data could expand without limit.
 */
const READS_OF_BYTE = 4

/** The data, and the number of bytes that may still be read. */
class AbiData {
  readonly bytes: Uint8Array
  readonly length: number
  /** The check of the layout includes that of the ranges. */
  readonly #checks: 'ranges' | 'layout' | undefined
  /** Behind the last value and its padding. */
  end = 0
  #left: number

  constructor(bytes: Uint8Array, checks?: 'ranges' | 'layout') {
    this.#checks = checks
    this.bytes = bytes
    this.length = bytes.length
    this.#left = READS_OF_BYTE * (bytes.length + WORD)
  }

  read(start: number, end: number): Uint8Array {
    this.spend(end - start)
    this.end = Math.max(this.end, end)
    return this.bytes.subarray(start, end)
  }

  demandRange(isMet: boolean): void {
    if (this.#checks !== undefined && !isMet)
      throw new InvalidAbiError('data', 'a value is beyond the range of its type')
  }

  demandLayout(isMet: boolean, fault: string): void {
    if (this.#checks === 'layout' && !isMet) throw new InvalidAbiError('data', fault)
  }

  spend(count: number): void {
    this.#left -= count
    if (this.#left < 0) throw new InvalidAbiError('data', 'too many values share the same data')
  }
}

/** A position in the data. Offsets are relative to `base`. */
interface Frame {
  readonly data: AbiData
  readonly base: number
}

function decodeTuple(types: readonly AbiType[], frame: Frame): DecodedAbiValue[] {
  const { data, base } = frame
  let at = base
  let tail: number | undefined
  const values = types.map((type) => {
    const offset = isDynamic(type) ? smallInteger(data, at, 'offset') : undefined
    const place = offset === undefined ? at : base + offset
    tail ??= offset
    at += headBytes(type)
    return decodeValue(type, data, place)
  })
  data.demandLayout(tail === undefined || base + tail === at, 'the head has another size')
  return values
}

function decodeValue(type: AbiType, data: AbiData, at: number): DecodedAbiValue {
  switch (type.kind) {
    case 'uint':
    case 'int': {
      const whole = bytesToBigInt(word(data, at))
      const value =
        type.kind === 'uint' ? BigInt.asUintN(type.bits, whole) : BigInt.asIntN(type.bits, whole)
      data.demandRange(value === whole || BigInt.asUintN(256, value) === whole)
      return value
    }
    case 'bool': {
      const whole = bytesToBigInt(word(data, at))
      data.demandRange(whole <= 1n)
      return whole !== 0n
    }
    case 'address': {
      const whole = word(data, at)
      data.demandRange(isZero(whole.subarray(0, 12)))
      return to0x(whole.subarray(12))
    }
    case 'fixedBytes': {
      const whole = word(data, at)
      data.demandRange(isZero(whole.subarray(type.length)))
      return to0x(whole.subarray(0, type.length))
    }
    case 'bytes':
      return to0x(byteString(data, at))
    case 'string':
      return fromUtf8(byteString(data, at))
    case 'array':
      return decodeArray(type, data, at)
    case 'tuple':
      return decodeTuple(type.items, { data, base: at })
  }
}

function decodeArray(
  type: AbiType & { kind: 'array' },
  data: AbiData,
  at: number,
): DecodedAbiValue[] {
  const isOpen = type.length === undefined
  const length = type.length ?? smallInteger(data, at, 'length')
  if (length > ITEMS_MAX || length * headBytes(type.item) > data.length) {
    throw new InvalidAbiError('array', `${length} items in ${data.length} bytes`)
  }
  // Items without a size cost the sender nothing.
  data.spend(length)
  const items = Array.from({ length }, () => type.item)
  return decodeTuple(items, { data, base: isOpen ? at + WORD : at })
}

function word(data: AbiData, at: number): Uint8Array {
  if (at + WORD > data.length) {
    throw new InvalidAbiError('data', `${data.length} bytes end before byte ${at + WORD}`)
  }
  return data.read(at, at + WORD)
}

function smallInteger(data: AbiData, at: number, what: string): number {
  const value = bytesToBigInt(word(data, at))
  if (value > BigInt(data.length))
    throw new InvalidAbiError('data', `${what} ${value} is out of range`)
  return Number(value)
}

function byteString(data: AbiData, at: number): Uint8Array {
  const length = smallInteger(data, at, 'length')
  const start = at + WORD
  if (start + length > data.length) {
    throw new InvalidAbiError('data', `${length} bytes from byte ${start} are cut off`)
  }
  // Old compilers put a word of any content behind an empty literal.
  data.end = Math.max(data.end, start + WORD * (Math.ceil(length / WORD) || 1))
  return data.read(start, start + length)
}
