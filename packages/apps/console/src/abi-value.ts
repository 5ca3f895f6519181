/**
 * Parses and formats values of contract calls by their ABI types.
 * @module
 */
import {
  type AbiItem,
  type AbiParameter,
  type AbiType,
  type AbiValue,
  type DecodedAbiValue,
  parseAbiType,
} from '@bcos-ts/protocol/internal/abi'
import { bytesOfText } from './bytes-value.ts'
import { AbiArgumentError } from './errors.ts'
import { contractAddressOf } from './forms.ts'
import type { TypedValues, Word } from './line.ts'
import { parseLiteral, type Literal } from './literal.ts'
import { type Json, toJson } from './output.ts'

/** Values for the parameters of a function or constructor. Throws `CONSOLE_ABI_VALUE`. */
export function parseAbiValues(
  what: string,
  inputs: readonly AbiParameter[],
  values: TypedValues,
): readonly AbiValue[] {
  const words = values.fitting([inputs.length])
  if (words.length !== inputs.length) {
    const expected = inputs.map(({ name, type }) => `${type} ${name}`.trim()).join(', ')
    throw new AbiArgumentError(
      what,
      expected === '' ? 'no arguments' : expected,
      `takes ${inputs.length} arguments, ${words.length} were given; blanks or commas separate them, and text that has either stands in quotes`,
    )
  }
  return inputs.map((input, index) => {
    const word = words[index] ?? { text: '', isQuoted: false, start: 0 }
    const parameter: Parameter = { name: input.name || `argument ${index + 1}`, type: input.type }
    const type = parseAbiType(input)
    return valueOf(type, literalOf(type, word, parameter), parameter)
  })
}

interface Parameter {
  readonly name: string
  readonly type: string
}

function literalOf(type: AbiType, word: Word, parameter: Parameter): Literal {
  if (type.kind !== 'array' && type.kind !== 'tuple') return word
  return parseLiteral(word.text, parameter.name, parameter.type)
}

function valueOf(type: AbiType, literal: Literal, parameter: Parameter): AbiValue {
  if ('items' in literal) return listOf(type, literal.items, parameter)
  if ('fields' in literal) return structOf(type, literal.fields, parameter)
  const { text } = literal
  switch (type.kind) {
    case 'uint':
    case 'int':
      return integerOf(type, text, parameter)
    case 'bool':
      if (/^(?:true|false)$/i.test(text)) return text.toLowerCase() === 'true'
      throw wrong(parameter, text, 'true or false')
    case 'address':
      return addressOf(text, parameter)
    case 'string':
      return text
    case 'bytes':
      return bytesOf(literal, parameter)
    case 'fixedBytes':
      return fixedBytesOf(type.length, literal, parameter)
    case 'array':
    case 'tuple':
      throw wrong(parameter, text, `a list such as ${exampleOf(type)}`)
  }
}

function integerOf(
  { kind, bits }: AbiType & { kind: 'uint' | 'int' },
  text: string,
  parameter: Parameter,
): bigint {
  const isSigned = kind === 'int'
  const low = isSigned ? -(2n ** BigInt(bits - 1)) : 0n
  const high = 2n ** BigInt(isSigned ? bits - 1 : bits) - 1n
  const range =
    bits > 64 ? `a whole number of ${bits} bits` : `a whole number from ${low} to ${high}`
  if (!/^-?(?:\d{1,78}|0x[0-9a-f]{1,64})$/i.test(text)) throw wrong(parameter, text, range)
  const isNegative = text.startsWith('-')
  const size = BigInt(isNegative ? text.slice(1) : text)
  const value = isNegative ? -size : size
  if (value < low || value > high) throw wrong(parameter, text, range)
  return value
}

function addressOf(text: string, parameter: Parameter): string {
  const address = contractAddressOf(text)
  if (address !== undefined) return address
  throw wrong(
    parameter,
    text,
    'an address of 0x and 40 hexadecimal digits, or a short one such as 0x1001',
  )
}

function bytesOf(
  { text, isQuoted }: { text: string; isQuoted: boolean },
  parameter: Parameter,
): Uint8Array {
  const bytes = bytesOfText(text, isQuoted)
  if (bytes !== undefined) return bytes
  const expected = text.toLowerCase().startsWith('base64://')
    ? 'base64:// and base64 text'
    : '0x or hex:// and an even number of hexadecimal digits, or text'
  throw wrong(parameter, text, expected)
}

function fixedBytesOf(
  length: number,
  literal: { text: string; isQuoted: boolean },
  parameter: Parameter,
): Uint8Array {
  const bytes = bytesOf(literal, parameter)
  if (bytes.length > length) {
    throw wrong(parameter, literal.text, `at most ${length} bytes, as 0x or as text`)
  }
  const padded = new Uint8Array(length)
  padded.set(bytes)
  return padded
}

function listOf(
  type: AbiType,
  items: readonly Literal[],
  parameter: Parameter,
): readonly AbiValue[] {
  if (type.kind !== 'array' && type.kind !== 'tuple') {
    throw new AbiArgumentError(parameter.name, parameter.type, 'one value is expected, not a list')
  }
  const length = type.kind === 'array' ? type.length : type.items.length
  if (length !== undefined && items.length !== length) {
    const reason = `${length} values are expected, ${items.length} were given: it looks like ${exampleOf(type)}`
    throw new AbiArgumentError(parameter.name, parameter.type, reason)
  }
  return items.map((item, index) => {
    const inner = type.kind === 'array' ? type.item : type.items[index]
    if (inner === undefined) throw wrong(parameter, String(index), exampleOf(type))
    return valueOf(inner, item, { name: `${parameter.name}[${index}]`, type: parameter.type })
  })
}

/** A struct by field names, in any order. */
function structOf(
  type: AbiType,
  fields: ReadonlyMap<string, Literal>,
  parameter: Parameter,
): readonly AbiValue[] {
  if (type.kind !== 'tuple') {
    const reason = 'one value is expected, not an object; text that looks like one stands in quotes'
    throw new AbiArgumentError(parameter.name, parameter.type, reason)
  }
  const { names, items } = type
  const unknown = [...fields.keys()].find((name) => !names.includes(name))
  const missing = names.find((name) => !fields.has(name))
  if (unknown !== undefined || missing !== undefined) {
    const reason = unknown === undefined ? `${missing} is missing` : `there is no field ${unknown}`
    throw new AbiArgumentError(
      parameter.name,
      parameter.type,
      `${reason}; the struct has ${names.join(', ')}`,
    )
  }
  return names.map((name, index) => {
    const [item, field] = [items[index], fields.get(name)]
    if (item === undefined || field === undefined) throw wrong(parameter, name, exampleOf(type))
    return valueOf(item, field, { name: `${parameter.name}.${name}`, type: parameter.type })
  })
}

function exampleOf(type: AbiType): string {
  switch (type.kind) {
    case 'array':
      return `[${exampleOf(type.item)},${exampleOf(type.item)}]`
    case 'tuple':
      return `[${type.items.map(exampleOf).join(',')}]`
    case 'string':
      return '"text"'
    case 'bool':
      return 'true'
    case 'address':
    case 'bytes':
    case 'fixedBytes':
      return '0x…'
    default:
      return '1'
  }
}

function wrong({ name, type }: Parameter, text: string, expected: string): AbiArgumentError {
  const shown = text.length > 60 ? `${text.slice(0, 60)}…` : text
  return new AbiArgumentError(name, type, `${JSON.stringify(shown)} is not ${expected}`)
}

/** Decoded values as JSON data: integers as decimal text, tuples by name. */
export function decodedToJson(
  parameters: readonly AbiParameter[],
  values: readonly DecodedAbiValue[],
): readonly Json[] {
  return values.map((value, index) => namedJson(parameters[index], value))
}

/** One decoded value. A struct with names becomes an object. */
export function namedJson(parameter: AbiParameter | undefined, value: DecodedAbiValue): Json {
  if (!Array.isArray(value)) return toJson(value)
  const isTuple = parameter?.type === 'tuple'
  const { components } = parameter ?? {}
  if (!isTuple || components?.every(({ name }) => name !== '') !== true) {
    const item = parameter && { ...parameter, type: parameter.type.replace(/\[\d*\]$/, '') }
    return value.map((one: DecodedAbiValue) => namedJson(item, one))
  }
  return Object.fromEntries(
    components.map((component, index) => [
      component.name,
      namedJson(component, value[index] ?? ''),
    ]),
  )
}

/** Whether a function is declared as read-only. */
export function isReadOnly(item: AbiItem): boolean {
  return (
    item.constant === true || item.stateMutability === 'view' || item.stateMutability === 'pure'
  )
}
