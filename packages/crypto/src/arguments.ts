/**
 * Checks for the arguments of public functions, in addition to `bytesArgument`. All throw `COMMON_INVALID_ARGUMENT`.
 * @module
 */
import { bytesArgument, InvalidArgumentError, typeNameOf } from '@bcos-ts/common/internal'

/** Checks and returns an argument that a function writes its result to. An array is refused, because only its copy would get the result. */
export function outputArgument(value: unknown, argument: string, least: number): Uint8Array {
  if (Array.isArray(value))
    throw new InvalidArgumentError(argument, 'must be a Uint8Array or a Buffer')
  const bytes = bytesArgument(value, argument)
  if (bytes.length >= least) return bytes
  throw sizeError(argument, `needs room for ${least} bytes, but has ${bytes.length}`)
}

export function assertChoice<T>(value: T, argument: string, choices: readonly T[]): void {
  if (!choices.includes(value))
    throw new InvalidArgumentError(argument, `must be one of ${choices.join(', ')}`)
}

export function assertCount(value: number, argument: string): void {
  if (!Number.isInteger(value) || value < 0 || value > 0xffff_ffff)
    throw sizeError(argument, 'must be an integer from 0 to 2^32 - 1')
}

/** Throws when another value stands in the place of the options, where it would otherwise be ignored. */
export function assertOptions(options: unknown): void {
  const type = typeNameOf(options)
  if (type !== 'Object')
    throw new InvalidArgumentError('options', `must be an object, but its type is ${type}`)
}

export function objectArgument<T>(value: T, argument: string): T {
  const type = typeNameOf(value)
  if (type === 'Object') return value
  throw new InvalidArgumentError(argument, `must be an object, but its type is ${type}`)
}

/** Throws for an unknown option, so that a misspelt one is not ignored. */
export function assertKnownOptions(options: object, names: readonly string[]): void {
  assertOptions(options)
  for (const name of Object.keys(options)) assertChoice(name, `the option ${name}`, names)
}

/** The error for sizes that do not fit together. It has a code, and programs can also catch it as a `RangeError`. */
export function sizeError(argument: string, problem: string): RangeError {
  return Object.setPrototypeOf(new InvalidArgumentError(argument, problem), RangeError.prototype)
}
