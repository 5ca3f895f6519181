/**
 * Turns decoded lists into plain objects, which programs can copy, compare and print.
 * @module
 */
import type { DecodedAbiValue } from './decode.ts'
import { type AbiParameter, itemOf } from './type.ts'
import type { NamedAbiValue } from './value-types.ts'

/** The arguments of an event, an error or a call, by name. A value without a name has its position. */
export function namedArguments(
  parameters: readonly AbiParameter[],
  values: readonly DecodedAbiValue[],
): Record<string, NamedAbiValue> {
  // Unlike an assignment, `fromEntries` gives a field called `__proto__` a property of its own.
  return Object.fromEntries(
    parameters.map((parameter, at) => [parameter.name || at, named(parameter, values[at]!)]),
  )
}

/** The result of a function: nothing, its only value, or its values in the form of a struct. */
export function namedResult(
  outputs: readonly AbiParameter[],
  values: readonly DecodedAbiValue[],
): NamedAbiValue | undefined {
  return outputs.length > 1 ? struct(outputs, values) : outputs[0] && named(outputs[0], values[0]!)
}

function named(parameter: AbiParameter, value: DecodedAbiValue): NamedAbiValue {
  const { type, components } = parameter
  if (components === undefined || typeof value !== 'object') return value
  if (type === 'tuple') return struct(components, value)
  const item = itemOf(parameter)
  return value.map((one) => named(item, one))
}

/** An object if each field has a name of its own, and otherwise a list. */
function struct(
  fields: readonly AbiParameter[],
  values: readonly DecodedAbiValue[],
): NamedAbiValue {
  const names = new Set(fields.map(({ name }) => name).filter(Boolean))
  return names.size > 0 && names.size === fields.length
    ? namedArguments(fields, values)
    : fields.map((field, at) => named(field, values[at]!))
}
