import { bigIntToBytes, EMPTY_BYTES, textToBytes, writeHex } from '@bcos-ts/common'
import { type AbiValue, encodeAbi } from '@bcos-ts/protocol/abi'
import { CodeWord, type NativeFunction, type NativeResult } from './declaration.ts'
import type { ResultValue } from './signature.ts'

const WORD = 32
const ADDRESS_BYTES = 20
/** The code of success, which most receipts share. */
const ZERO_WORD = new Uint8Array(WORD)
const TRUE: ReadonlySet<NativeResult> = new Set([true, 'true', 1, 1n])

/** A number as an output word: two's complement, modulo 2^256. */
export function encodeWord(value: bigint | number): Uint8Array {
  return value === 0 ? ZERO_WORD : bigIntToBytes(BigInt(value), WORD)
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
  const address = outputs.length === 1 && outputs[0]!.type === 'address' && addressWord(result)
  if (address !== false) return address
  const values = outputs.length === 1 ? [result] : asTuple(result)
  return encodeAbi(
    outputs.map(({ type }) => type),
    outputs.map(({ type }, index) => toAbi(type, values[index])),
  )
}

/** Tables answer most calls with the address of an object. Returns `false` for anything but 40 hexadecimal digits. */
function addressWord(result: NativeResult): Uint8Array | false {
  if (typeof result !== 'string' || result.length !== 2 * ADDRESS_BYTES) return false
  const word = new Uint8Array(WORD)
  return writeHex(word, WORD - ADDRESS_BYTES, result) === ADDRESS_BYTES && word
}

function asTuple(result: NativeResult): readonly NativeResult[] {
  return Array.isArray(result) ? result : [result]
}

function toAbi(type: string, value: NativeResult): AbiValue {
  if (Array.isArray(value)) {
    const item = type.slice(0, -2)
    return value.map((one: ResultValue) => toAbi(item, one))
  }
  // `encodeAbi` refuses these slips of a custom contract, but a committed block may contain their results.
  if (type === 'bool') return TRUE.has(value)
  if (value === '' && type.includes('int')) return 0n
  if (value instanceof Uint8Array || typeof value === 'boolean') return value
  if (typeof value === 'string') return type === 'string' ? textToBytes(value) : value
  if (typeof value !== 'number' && typeof value !== 'bigint') return 0n
  const wide = BigInt(value)
  return type === 'int256' ? BigInt.asIntN(256, wide) : BigInt.asUintN(256, wide)
}
