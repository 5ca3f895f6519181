import { isBcosError } from '@bcos-ts/common'
import { InvalidAbiError } from '../errors.ts'
import type { AbiArgument } from './abi-types.ts'
import type { AbiItem } from './contract.ts'
import type { DecodedAbiValue } from './decode.ts'
import { type AbiValue, encodeAbi } from './encode.ts'
import type { AbiParameter } from './type.ts'

/** Encodes the arguments of an entry. Throws `PROTOCOL_INVALID_ABI`, whose message names the entry and the argument. */
export function encodeArguments(item: AbiItem, args: readonly AbiArgument[]): Uint8Array {
  const { inputs = [], name = item.type } = item
  try {
    return encode(inputs, args)
  } catch (error) {
    if (!isBcosError(error, 'PROTOCOL_INVALID_ABI')) throw error
    const wrong = inputs.findIndex((input, at) => !fits(input, args.slice(at, at + 1)))
    const parameters = inputs.map((input) => `${input.type} ${input.name ?? ''}`.trim()).join(', ')
    const argument =
      args.length === inputs.length ? `, argument ${inputs[wrong]?.name || wrong + 1}` : ''
    error.message = `${name}(${parameters})${argument}: ${error.message}`
    throw error
  }
}

const encode = (inputs: readonly AbiParameter[], args: readonly AbiArgument[]): Uint8Array =>
  encodeAbi(inputs, toAbiValues(inputs, args))

function fits(input: AbiParameter, args: readonly AbiArgument[]): boolean {
  try {
    encode([input], args)
    return true
  } catch {
    return false
  }
}

/**
 * Gives a list of values, and the structs in it, properties with the names of their parameters. These are not enumerable,
 * so a list is compared and printed as before. Names of arrays' own members, such as `length`, are left out.
 */
export function withNames<TList extends readonly DecodedAbiValue[]>(
  parameters: readonly AbiParameter[],
  values: TList,
): TList {
  for (const [index, parameter] of parameters.entries()) {
    const value = values[index]
    nameStructs(parameter, value)
    const { name } = parameter
    if (name && !(name in values)) Object.defineProperty(values, name, { value })
  }
  return values
}

/** The same for the structs in one value. */
export function nameStructs(parameter: AbiParameter, value: DecodedAbiValue | undefined): void {
  const { type, components } = parameter
  if (components === undefined || typeof value !== 'object') return
  if (type === 'tuple') return void withNames(components, value)
  const item = { ...parameter, type: type.slice(0, type.lastIndexOf('[')) }
  for (const one of value) nameStructs(item, one)
}

/** Converts arguments for the codec: tuples with names become lists. */
export function toAbiValues(
  parameters: readonly AbiParameter[],
  args: readonly AbiArgument[],
): AbiValue[] {
  return args.map((argument, index) => {
    const parameter = parameters[index]
    return parameter === undefined ? plain(argument) : toAbiValue(parameter, argument)
  })
}

function toAbiValue(parameter: AbiParameter, argument: AbiArgument): AbiValue {
  const { type, components } = parameter
  if (components === undefined) return plain(argument)
  if (type.endsWith(']')) {
    const item = { ...parameter, type: type.slice(0, type.lastIndexOf('[')) }
    return isList(argument) ? argument.map((one) => toAbiValue(item, one)) : plain(argument)
  }
  if (isList(argument)) return toAbiValues(components, argument)
  if (!isNamed(argument)) return plain(argument)
  return components.map((part) => {
    const value = argument[part.name]
    if (value === undefined) throw new InvalidAbiError(type, `${part.name} is missing`)
    return toAbiValue(part, value)
  })
}

function plain(argument: AbiArgument): AbiValue {
  if (isNamed(argument)) throw new InvalidAbiError('argument', 'an object is no value of this type')
  return isList(argument) ? argument.map(plain) : argument
}

function isList(argument: AbiArgument): argument is readonly AbiArgument[] {
  return Array.isArray(argument)
}

function isNamed(argument: AbiArgument): argument is { readonly [name: string]: AbiArgument } {
  return (
    typeof argument === 'object' &&
    !Array.isArray(argument) &&
    argument !== null &&
    !ArrayBuffer.isView(argument)
  )
}
