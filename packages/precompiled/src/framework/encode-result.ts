import {
  allocBytes,
  bigIntToBytes,
  EMPTY_BYTES,
  textToBytes,
  writeHex,
} from '@bcos-ts/common/internal'
import { type AbiValue, encodeAbi } from '@bcos-ts/protocol/abi'
import { lastDigitsOf, nativeAddress } from './address.ts'
import { CodeWord, type NativeFunction, type NativeResult } from './declaration.ts'
import type { ResultValue } from './signature.ts'

const WORD = 32
const ADDRESS_BYTES = 20
/** The word 0: the code of success, which most receipts share. */
const ZERO_WORD = new Uint8Array(WORD)
/** The word 1: the number of rows that most writes change. */
const ONE_WORD = bigIntToBytes(1n, WORD)
const TRUE: ReadonlySet<NativeResult> = new Set([true, 'true', 1, 1n])

/** A number as an output word: two's complement, modulo 2^256. */
export function encodeWord(value: bigint | number): Uint8Array {
  if (value === 0) return ZERO_WORD
  if (value === 1) return ONE_WORD
  const small = Number(value)
  if (small !== small >>> 0) return bigIntToBytes(BigInt(value), WORD)
  const word = new Uint8Array(WORD)
  writeNumber(word, WORD, small)
  return word
}

/** Encodes the return value `result`. */
export function encodeResult(
  { outputs }: Pick<NativeFunction, 'outputs'>,
  result: NativeResult,
): Uint8Array {
  if (result instanceof CodeWord) return encodeWord(result.code)
  if (result === undefined || outputs.length === 0) return EMPTY_BYTES
  // A fast path for the most frequent case.
  if (typeof result === 'number' || typeof result === 'bigint') return encodeWord(result)
  const values = outputs.length === 1 ? [result] : asTuple(result)
  return plainWords(outputs, values) ?? abiWords(outputs, values)
}

function abiWords(outputs: NativeFunction['outputs'], values: readonly NativeResult[]): Uint8Array {
  return encodeAbi(
    outputs.map(({ type }) => type),
    outputs.map(({ type }, index) => toAbi(type, values[index])),
  )
}

/** Encodes addresses of 40 digits and booleans, with which tables answer most calls. Returns `undefined` for all other values. */
function plainWords(
  outputs: NativeFunction['outputs'],
  values: readonly NativeResult[],
): Uint8Array | undefined {
  const words = allocBytes(WORD * outputs.length)
  for (let index = 0; index < outputs.length; index++) {
    const { type } = outputs[index]!
    const value = values[index]
    const end = WORD * (index + 1)
    if (typeof value === 'boolean' && type === 'bool') words[end - 1] = Number(value)
    else if (type !== 'address' || !writeAddress(words, end - ADDRESS_BYTES, value))
      return undefined
  }
  return words
}

function writeAddress(words: Uint8Array, at: number, value: NativeResult): boolean {
  if (typeof value !== 'string' || value.length !== 2 * ADDRESS_BYTES) return false
  const number = lastDigitsOf(value)
  if (nativeAddress(number) !== value) return writeHex(words, at, value) === ADDRESS_BYTES
  writeNumber(words, at + ADDRESS_BYTES, number)
  return true
}

/** Writes a number below 2^32 into the zeros before `end`. */
function writeNumber(bytes: Uint8Array, end: number, number: number): void {
  for (let at = end - 1, rest = number; rest !== 0; at--, rest >>>= 8) bytes[at] = rest
}

function asTuple(result: NativeResult): readonly NativeResult[] {
  return Array.isArray(result) ? result : [result]
}

function toAbi(type: string, value: NativeResult): AbiValue {
  if (Array.isArray(value)) {
    const item = type.slice(0, -2)
    return value.map((one: ResultValue) => toAbi(item, one))
  }
  // Tolerates two mistakes of custom contracts: a `bool` of another type, and empty text for an integer. `encodeAbi` refuses them, but a
  // committed block may contain their results.
  if (type === 'bool') return TRUE.has(value)
  if (value === '' && type.includes('int')) return 0n
  if (value instanceof Uint8Array || typeof value === 'boolean') return value
  if (typeof value === 'string') return type === 'string' ? textToBytes(value) : value
  if (typeof value !== 'number' && typeof value !== 'bigint') return 0n
  const wide = BigInt(value)
  return type === 'int256' ? BigInt.asIntN(256, wide) : BigInt.asUintN(256, wide)
}
