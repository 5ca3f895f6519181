/**
 * Checks for the arguments of public functions. Types do not stop a caller in JavaScript, so a library checks at its
 * public entry, and its inner code relies on that.
 * @module
 */
import { BcosError } from './errors.ts'

/** A function got an argument of a wrong type, size or range. */
export class InvalidArgumentError extends BcosError<
  'COMMON_INVALID_ARGUMENT',
  { readonly argument: string }
> {
  override readonly name = 'InvalidArgumentError'
  /** `problem` continues a sentence that begins with the argument. It never shows a value that may be a secret. */
  constructor(argument: string, problem: string) {
    super('COMMON_INVALID_ARGUMENT', `${argument} ${problem}`, { details: { argument } })
  }
}

/** The type of a value for a message, such as `string` or `Uint16Array`. */
export function typeNameOf(value: unknown): string {
  if (value === null) return 'null'
  if (typeof value !== 'object') return typeof value
  return Object.prototype.toString.call(value).slice('[object '.length, -1)
}

/**
 * Returns an argument as bytes, or throws `COMMON_INVALID_ARGUMENT`. It accepts a `Uint8Array`, a `Buffer` and an array
 * of integers from 0 to 255. The result may share the memory of the argument: use {@link copyOfArgument} to
 * change or keep it, because `slice()` of a `Buffer` does not copy.
 */
export function bytesArgument(value: unknown, argument: string, length?: number): Uint8Array {
  const bytes = value instanceof Uint8Array ? value : convertToBytes(value, argument)
  if (length !== undefined && bytes.length !== length)
    throw new InvalidArgumentError(argument, `must have ${length} bytes, but has ${bytes.length}`)
  return bytes
}

/** {@link bytesArgument} in memory of its own, for bytes that are kept, changed, or read after an `await`. */
export function copyOfArgument(value: unknown, argument: string, length?: number): Uint8Array {
  return new Uint8Array(bytesArgument(value, argument, length))
}

/** Returns an argument that is a string, or throws `COMMON_INVALID_ARGUMENT`. */
export function textArgument(value: unknown, argument: string): string {
  if (typeof value === 'string') return value
  throw new InvalidArgumentError(argument, `must be a string, but its type is ${typeNameOf(value)}`)
}

/** Returns an integer from `min` to `max`, or throws `COMMON_INVALID_ARGUMENT`. A bigint and digits become a number. */
export function integerArgument(
  value: unknown,
  argument: string,
  min = 0,
  max: number = Number.MAX_SAFE_INTEGER,
): number {
  const number = typeof value === 'number' ? value : Number(integerOf(value))
  if (Number.isInteger(number) && number >= min && number <= max) return number
  throw new InvalidArgumentError(argument, `must be an integer from ${min} to ${max}`)
}

/** The value of a bigint, a whole number, digits, or an object that prints as digits, such as one of bn.js. */
export function integerOf(value: unknown): bigint | undefined {
  if (typeof value === 'bigint') return value
  if (typeof value === 'number') return Number.isInteger(value) ? BigInt(value) : undefined
  if (Array.isArray(value) || ArrayBuffer.isView(value)) return undefined
  try {
    const text = String(value).trim()
    return text === '' ? undefined : BigInt(text)
  } catch {
    return undefined
  }
}

/** Returns {@link integerOf} an argument that is not negative, or throws `COMMON_INVALID_ARGUMENT`. */
export function unsignedArgument(value: unknown, argument: string): bigint {
  const integer = integerOf(value)
  if (integer !== undefined && integer >= 0n) return integer
  throw new InvalidArgumentError(argument, 'must be an integer that is not negative')
}

function convertToBytes(value: unknown, argument: string): Uint8Array {
  const type = typeNameOf(value)
  // Bytes of another realm, such as the Buffers that a test in Jest gets from Node.js, fail `instanceof`.
  if (ArrayBuffer.isView(value) && (type === 'Uint8Array' || type === 'Uint8ClampedArray'))
    return new Uint8Array(value.buffer, value.byteOffset, value.byteLength)
  if (Array.isArray(value)) {
    const index = value.findIndex((one) => !Number.isInteger(one) || one < 0 || one > 255)
    if (index === -1) return Uint8Array.from(value)
    throw new InvalidArgumentError(
      argument,
      `must be bytes, but its element ${index} is not an integer from 0 to 255`,
    )
  }
  const remedy =
    type === 'string'
      ? 'convert text with utf8(), and hexadecimal digits with fromHex()'
      : 'pass a Uint8Array or a Buffer'
  throw new InvalidArgumentError(argument, `must be bytes, but its type is ${type}: ${remedy}`)
}
