import { isBcosError } from '@bcos-ts/common'
import { InvalidAbiError } from '../errors.ts'
import type { AbiItem } from './contract.ts'
import { type AbiValue, encodeAbi } from './encode.ts'
import { type AbiParameter, itemOf } from './type.ts'
import type { AbiArgument } from './value-types.ts'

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

/** Whether the arguments have the TypeScript types of the entry's parameters. That tells overloads apart. */
export const takes = ({ inputs = [] }: AbiItem, args: readonly AbiArgument[]): boolean =>
  haveTypes(inputs, args)

const haveTypes = (parameters: readonly AbiParameter[], args: readonly AbiArgument[]): boolean =>
  parameters.length === args.length && parameters.every((one, at) => hasType(one, args[at]!))

function hasType(parameter: AbiParameter, argument: AbiArgument): boolean {
  const { type, components = [] } = parameter
  if (type.endsWith(']')) {
    const length = /(\d+)\]$/.exec(type)?.[1]
    if (!isList(argument) || Number(length ?? argument.length) !== argument.length) return false
    return argument.every((one) => hasType(itemOf(parameter), one))
  }
  if (isList(argument)) return type === 'tuple' && haveTypes(components, argument)
  if (isNamed(argument)) {
    const fields = components.map(({ name }) => argument[name]!)
    return Object.keys(argument).length === fields.length && haveTypes(components, fields)
  }
  return hasElementaryType(type, argument)
}

function hasElementaryType(type: string, argument: AbiValue): boolean {
  if (type.includes('int')) return typeof argument === 'bigint' || typeof argument === 'number'
  if (type === 'bool') return typeof argument === 'boolean'
  return type !== 'tuple' && (typeof argument === 'string' || ArrayBuffer.isView(argument))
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
    const item = itemOf(parameter)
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
