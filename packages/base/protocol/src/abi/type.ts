import { LruMap } from '@bcos-ts/common/internal'
import { InvalidAbiError } from '../errors.ts'

/** A parsed ABI type. */
export type AbiType =
  | { readonly kind: 'uint' | 'int'; readonly bits: number }
  | { readonly kind: 'address' | 'bool' | 'bytes' | 'string' }
  | { readonly kind: 'fixedBytes'; readonly length: number }
  | { readonly kind: 'array'; readonly item: AbiType; readonly length: number | undefined }
  | {
      readonly kind: 'tuple'
      readonly items: readonly AbiType[]
      readonly names: readonly string[]
    }

/** A parameter in an ABI file. */
export interface AbiParameter {
  readonly name: string
  readonly type: string
  readonly indexed?: boolean
  readonly components?: readonly AbiParameter[]
}

const INTEGER = /^(u?int)(\d*)$/
const FIXED_BYTES = /^bytes(\d+)$/
const ARRAY = /^(.*)\[(\d*)\]$/
/** Maximum nesting of arrays. Each level needs a recursive call. */
const DIMENSIONS_MAX = 32
const KEPT_LENGTH_MAX = 64

/** Parses `uint256[]`, `bytes32`, `tuple` with components. Throws `PROTOCOL_INVALID_ABI`. */
export function parseAbiType(parameter: string | AbiParameter): AbiType {
  const { type, components } =
    typeof parameter === 'string' ? { type: parameter, components: undefined } : parameter
  if (components !== undefined || type.length > KEPT_LENGTH_MAX) return parse(type, components)
  let known = parsed.get(type)
  if (known === undefined) parsed.set(type, (known = parse(type)))
  return known
}

/** The types without a struct, of which programs use the same few again and again. */
const parsed = /* @__PURE__ */ new LruMap<string, AbiType>(512)

function parse(type: string, components?: readonly AbiParameter[]): AbiType {
  if (type.split('[').length > DIMENSIONS_MAX + 1) {
    const shown = `${type.slice(0, 40)}…`
    throw new InvalidAbiError(shown, `an array has at most ${DIMENSIONS_MAX} dimensions`)
  }
  const array = ARRAY.exec(type)
  if (array !== null) {
    const [, item = '', length = ''] = array
    return {
      kind: 'array',
      item: parseAbiType({ name: '', type: item, ...(components && { components }) }),
      length: length === '' ? undefined : Number(length),
    }
  }
  if (type === 'tuple') {
    if (components === undefined) throw new InvalidAbiError(type, 'its components are missing')
    return {
      kind: 'tuple',
      items: components.map(parseAbiType),
      names: components.map(({ name }) => name),
    }
  }
  return parseElementary(type)
}

const PLAIN: ReadonlyMap<string, AbiType> = new Map(
  (['address', 'bool', 'bytes', 'string'] as const).map((kind) => [kind, { kind }]),
)

function parseElementary(type: string): AbiType {
  const plain = PLAIN.get(type)
  if (plain !== undefined) return plain
  const [, sign, digits] = INTEGER.exec(type) ?? []
  if (sign !== undefined) {
    const bits = digits === '' ? 256 : Number(digits)
    if (bits < 8 || bits > 256 || bits % 8 !== 0) throw new InvalidAbiError(type, 'no such width')
    return { kind: sign === 'uint' ? 'uint' : 'int', bits }
  }
  const length = Number(FIXED_BYTES.exec(type)?.[1] ?? 0)
  if (length >= 1 && length <= 32) return { kind: 'fixedBytes', length }
  throw new InvalidAbiError(type, 'no such type')
}

/** Whether values are stored in the tail, with an offset in the head. */
export function isDynamic(type: AbiType): boolean {
  switch (type.kind) {
    case 'bytes':
    case 'string':
      return true
    case 'array':
      return type.length === undefined || isDynamic(type.item)
    case 'tuple':
      return type.items.some(isDynamic)
    default:
      return false
  }
}

/** Size of a value in the head. */
export function headBytes(type: AbiType): number {
  if (isDynamic(type)) return 32
  if (type.kind === 'array') return (type.length ?? 0) * headBytes(type.item)
  if (type.kind === 'tuple') return type.items.reduce((sum, item) => sum + headBytes(item), 0)
  return 32
}

/** The type in a signature: `(uint256,string)[]` for tuples. */
export function canonicalType(parameter: AbiParameter): string {
  if (!parameter.type.startsWith('tuple')) {
    return parameter.type.replace(/^(u?int)(?=\[|$)/, '$1256')
  }
  const inner = (parameter.components ?? []).map(canonicalType).join(',')
  return `(${inner})${parameter.type.slice('tuple'.length)}`
}

/** The parameter of one item of an array. */
export function itemOf(array: AbiParameter): AbiParameter {
  return { ...array, type: array.type.slice(0, array.type.lastIndexOf('[')) }
}
