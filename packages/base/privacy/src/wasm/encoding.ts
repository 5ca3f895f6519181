/**
 * As much of the binary format of WebAssembly as modular arithmetic needs. Addresses have 32 bits. All other values have 64
 * bits, and 32 in memory.
 * @module
 */
import { utf8 } from '@bcos-ts/common'

/** Bytes of an expression or of statements. */
export type Code = readonly number[]

/** A function without a result. Its variables are numbered from 0: the parameters, and then the others. */
export interface Procedure {
  /** Number of parameters, which are addresses. */
  readonly parameters: number
  readonly variables: number
  readonly body: Code
}

/** Seven bits in a byte. For numbers from 0 to 2^31 - 1, it is valid as signed and as unsigned LEB128. */
function integer(value: number): Code {
  return value < 64 ? [value] : [(value & 127) | 128, ...integer(value >> 7)]
}

type Operator = (left: Code, right: Code) => Code

function operator(opcode: number): Operator {
  return (left, right) => [...left, ...right, opcode]
}

export const plus: Operator = operator(0x7c)
export const minus: Operator = operator(0x7d)
export const times: Operator = operator(0x7e)
export const and: Operator = operator(0x83)
export const shiftSigned: Operator = operator(0x87)
export const shiftUnsigned: Operator = operator(0x88)
/** Comparisons are signed. */
export const isBelow: Operator = operator(0x53)
export const isAtLeast: Operator = operator(0x59)

export const constant = (value: number): Code => [0x42, ...integer(value)]
export const get = (variable: number): Code => [0x20, ...integer(variable)]
export const set = (variable: number, value: Code): Code => [...value, 0x21, ...integer(variable)]

export const WORD_BYTES = 4

/** The word with this index, from the address in a parameter on. */
export function load(parameter: number, index: number): Code {
  return [...get(parameter), 0x35, 2, ...integer(WORD_BYTES * index)]
}

export function store(parameter: number, index: number, value: Code): Code {
  return [...get(parameter), ...value, 0x3e, 2, ...integer(WORD_BYTES * index)]
}

/** Moves the address in a parameter to the next word. */
export function advance(parameter: number): Code {
  return set(parameter, [...get(parameter), 0x41, WORD_BYTES, 0x6a])
}

const NO_RESULT = 0x40
const END = 0x0b

export function when(condition: Code, body: Code): Code {
  return [...condition, 0x04, NO_RESULT, ...body, END]
}

export function doWhile(body: Code, condition: Code): Code {
  return [0x03, NO_RESULT, ...body, ...condition, 0x0d, 0, END]
}

const HEADER = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0]
const SECTION = { types: 1, functions: 3, memories: 5, exports: 7, code: 10 }
const TYPE = { function: 0x60, i32: 0x7f, i64: 0x7e }
const EXPORT = { function: 0, memory: 2 }
const ONE_PAGE_OR_MORE = [0, 1]

const sized = (bytes: Code): Code => integer(bytes.length).concat(bytes)
const list = (items: readonly Code[]): Code => integer(items.length).concat(...items)
const section = (id: number, items: readonly Code[]): Code => [id, ...sized(list(items))]

function typeOf({ parameters }: Procedure): Code {
  return [TYPE.function, ...sized(Array.from({ length: parameters }, () => TYPE.i32)), ...list([])]
}

function codeOf({ variables, body }: Procedure): Code {
  return sized([...list([[...integer(variables), TYPE.i64]]), ...body, END])
}

function exportOf(name: string, kind: number, index: number): Code {
  return [...sized([...utf8(name)]), kind, index]
}

/** A module that exports these procedures and its `memory`. */
export function encodeModule(named: Readonly<Record<string, Procedure>>): Uint8Array {
  const procedures = Object.values(named)
  const typeIndexes = procedures.map((_, i) => integer(i))
  const exported = Object.keys(named).map((name, i) => exportOf(name, EXPORT.function, i))
  return Uint8Array.from([
    ...HEADER,
    ...section(SECTION.types, procedures.map(typeOf)),
    ...section(SECTION.functions, typeIndexes),
    ...section(SECTION.memories, [ONE_PAGE_OR_MORE]),
    ...section(SECTION.exports, [...exported, exportOf('memory', EXPORT.memory, 0)]),
    ...section(SECTION.code, procedures.map(codeOf)),
  ])
}
