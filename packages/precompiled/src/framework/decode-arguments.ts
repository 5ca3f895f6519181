/**
 * Decodes call data as tolerantly as C++ nodes (protocol/native-contracts §3). The first invalid argument and all later ones get empty
 * values, and the call continues. Offsets and lengths are truncated to 64 bits, and their sums overflow.
 * @module
 */
import { bytesToBigInt, EMPTY_BYTES, rangeToHex } from '@bcos-ts/common/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { addressOfNumber } from '@bcos-ts/protocol/internal/contracts'
import { recentTextAt } from './recent-texts.ts'
import type { ArgumentValue, ElementaryType, InputParameter } from './signature.ts'

const WORD = 32
/** The largest word that is read as positive, although the standard limit is `0x7f…` (protocol/native-contracts §3). */
const POSITIVE_MAX = (0x90n << 248n) - 1n

/** Decodes the arguments that begin at `start`. Never fails. */
export function decodeArguments(
  parameters: readonly InputParameter[],
  data: Uint8Array,
  start = 0,
): ArgumentValue[] {
  // oxlint-disable-next-line unicorn/no-new-array -- `Array.from` and `push` cost more than the decoding
  const values = new Array<ArgumentValue>(parameters.length)
  let index = 0
  for (; index < values.length; index++) {
    const value = readArgument(parameters[index]!.type, data, start + WORD * index, start)
    if (value === undefined) break
    values[index] = value
  }
  for (; index < values.length; index++) values[index] = emptyValue(parameters[index]!)
  return values
}

/** One value with its head at `head`, or `undefined` when the data end before it. Offsets count from `start`. */
export function readArgument(
  type: ElementaryType,
  data: Uint8Array,
  head: number,
  start = 0,
): ArgumentValue | undefined {
  if (head + WORD > data.length) return undefined
  switch (type) {
    case 'int256': {
      const value = integerAt(data, head)
      return value > POSITIVE_MAX ? value - (1n << 256n) : value
    }
    case 'uint256':
      return integerAt(data, head)
    case 'bool':
      return wordAt(data, head).some((byte) => byte !== 0)
    case 'address':
      return isSmall(data, head)
        ? addressOfNumber(uint48At(data, head + WORD - 6))
        : rangeToHex(data, head + 12, head + WORD)
    case 'bytes32':
      return wordAt(data, head)
    case 'bytes':
      return readDynamic(data, head, start, bytesAt)
    case 'string':
      return readDynamic(data, head, start, recentTextAt)
  }
}

function emptyValue({ type }: InputParameter): ArgumentValue {
  switch (type) {
    case 'int256':
    case 'uint256':
      return 0n
    case 'bool':
      return false
    case 'address':
      return ZERO_ADDRESS
    case 'bytes32':
      return new Uint8Array(WORD)
    case 'bytes':
      return EMPTY_BYTES
    case 'string':
      return ''
  }
}

function wordAt(data: Uint8Array, at: number): Uint8Array {
  return data.subarray(at, at + WORD)
}

/** The integer in the word at `at`. Most integers are small and are read without a DataView. */
function integerAt(data: Uint8Array, at: number): bigint {
  if (!isSmall(data, at)) return bytesToBigInt(data, at, at + WORD)
  return BigInt(uint48At(data, at + WORD - 6))
}

/** Whether a word has at most 48 bits. */
function isSmall(data: Uint8Array, at: number): boolean {
  let high = data[at + 24]! | data[at + 25]!
  for (let i = at; i < at + 24; i += 4)
    high |= data[i]! | data[i + 1]! | data[i + 2]! | data[i + 3]!
  return high === 0
}

function uint48At(data: Uint8Array, at: number): number {
  const high = (data[at]! << 16) | (data[at + 1]! << 8) | data[at + 2]!
  const low = (data[at + 3]! << 16) | (data[at + 4]! << 8) | data[at + 5]!
  return high === 0 ? low : high * 0x100_0000 + low
}

const bytesAt = (data: Uint8Array, from: number, to: number): Uint8Array => data.subarray(from, to)

function readDynamic<T>(
  data: Uint8Array,
  head: number,
  start: number,
  read: (data: Uint8Array, from: number, to: number) => T,
): T | undefined {
  const offset = low64(data, head)
  const size = data.length - start
  if (add64(offset, 31) >= size) return undefined
  // The offset is accepted although it is outside of the data: the sum has overflowed, and there is nothing to read.
  if (add64(offset, 0) > size - WORD) return read(EMPTY_BYTES, 0, 0)
  const lengthAt = start + Number(offset)
  const length = low64(data, lengthAt)
  if (add64(offset, add64(length, 31)) >= size) return undefined
  if (length > size) return read(EMPTY_BYTES, 0, 0)
  return read(data, lengthAt + WORD, lengthAt + WORD + Number(length))
}

/** The last 64 bits of a word, as a number if it is exact, which it is for all meaningful call data. */
function low64(data: Uint8Array, word: number): number | bigint {
  const high = ((data[word + 24] ?? 0) << 8) | (data[word + 25] ?? 0)
  const low = uint48At(data, word + 26)
  return high === 0 ? low : BigInt(high) * 0x1_0000_0000_0000n + BigInt(low)
}

function add64(a: number | bigint, b: number | bigint): number | bigint {
  if (typeof a === 'number' && typeof b === 'number') return a + b
  return BigInt.asUintN(64, BigInt(a) + BigInt(b))
}
