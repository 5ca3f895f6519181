/**
 * Ethereum's contract for modular powers, at address 5.
 * @module
 */
import { bigIntToBytes, bytesToBigInt, EMPTY_BYTES } from '@bcos-ts/common/internal'
import { slice, wordAt } from './ethereum-contract.ts'
import { longPower } from './interpreter/words.ts'

interface ModexpInput {
  readonly baseLength: bigint
  readonly exponentLength: bigint
  readonly modulusLength: bigint
}

const modexpLengths = (input: Uint8Array): ModexpInput => ({
  baseLength: wordAt(input, 0),
  exponentLength: wordAt(input, 1),
  modulusLength: wordAt(input, 2),
})

function multiplicationComplexity(x: bigint): bigint {
  if (x <= 64n) return x * x
  if (x <= 1024n) return (x * x) / 4n + 96n * x - 3072n
  return (x * x) / 16n + 480n * x - 199_680n
}

const bitLength = (value: bigint): bigint => (value === 0n ? 0n : BigInt(value.toString(2).length))

/** The number of iterations in the price of modexp: about the bits of the exponent. Each byte beyond the first 32 counts `perByte`. */
function iterations(input: Uint8Array, perByte: bigint): bigint {
  const { baseLength, exponentLength } = modexpLengths(input)
  const headLength = exponentLength < 32n ? exponentLength : 32n
  const isBeyond = baseLength > BigInt(input.length)
  const head = isBeyond
    ? 0n
    : bytesToBigInt(slice(input, 96 + Number(baseLength), Number(headLength)))
  const headBits = head === 0n ? 0n : bitLength(head) - 1n
  const adjusted = exponentLength <= 32n ? headBits : perByte * (exponentLength - 32n) + headBits
  return larger(adjusted, 1n)
}

const larger = (a: bigint, b: bigint): bigint => (a > b ? a : b)

/** The gas of modexp by EIP-198. */
export function modexpGas(input: Uint8Array): bigint {
  const { baseLength, modulusLength } = modexpLengths(input)
  const complexity = multiplicationComplexity(larger(baseLength, modulusLength))
  return (complexity * iterations(input, 8n)) / 20n
}

/** The longest base, exponent or modulus under the rules of Osaka (EIP-7823). */
const OSAKA_BYTES_MAX = 1024n
/** More gas than any frame has. */
const ALL_GAS = 2n ** 64n

/** The gas of modexp under the rules of Osaka (EIP-7883). */
export function osakaModexpGas(input: Uint8Array): bigint {
  const { baseLength, exponentLength, modulusLength } = modexpLengths(input)
  const length = larger(baseLength, modulusLength)
  if (larger(length, exponentLength) > OSAKA_BYTES_MAX) return ALL_GAS
  const complexity = length <= 32n ? 16n : 2n * ((length + 7n) / 8n) ** 2n
  return larger(500n, complexity * iterations(input, 16n))
}

const LONG_EXPONENT = 2n ** 64n

function power(base: bigint, exponent: bigint, modulus: bigint): bigint {
  if (exponent >= LONG_EXPONENT) return longPower(base, exponent, (value) => value % modulus)
  let result = 1n % modulus
  let square = base % modulus
  for (let rest = exponent; rest > 0n; rest >>= 1n) {
    if ((rest & 1n) === 1n) result = (result * square) % modulus
    square = (square * square) % modulus
  }
  return result
}

/** Computes a modular power. The gas, which is charged before, has limited the lengths. */
export function modexp(input: Uint8Array): Uint8Array {
  const lengths = modexpLengths(input)
  const modulusLength = Number(lengths.modulusLength)
  if (modulusLength === 0 && lengths.baseLength === 0n) return EMPTY_BYTES
  const baseLength = Number(lengths.baseLength)
  const exponentLength = Number(lengths.exponentLength)
  const base = bytesToBigInt(slice(input, 96, baseLength))
  const exponent = bytesToBigInt(slice(input, 96 + baseLength, exponentLength))
  const modulus = bytesToBigInt(slice(input, 96 + baseLength + exponentLength, modulusLength))
  return bigIntToBytes(modulus === 0n ? 0n : power(base, exponent, modulus), modulusLength)
}

/** The work of modexp. The gas of small numbers covers neither the steps of a long exponent nor reading it. */
export function modexpWork(input: Uint8Array): number {
  const { baseLength, exponentLength, modulusLength } = modexpLengths(input)
  if (baseLength === 0n && modulusLength === 0n) return 0
  const exponent = Number(exponentLength)
  return (
    Number(modexpGas(input)) + exponent * (200 + exponent) + 20 * Number(baseLength + modulusLength)
  )
}
