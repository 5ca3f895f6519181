/**
 * Describes JSON values as data, so that one description gives both their type and their check.
 * @module
 */
import { isJsonObject, type JsonObject, type JsonValue } from './json.ts'

/** The types of JSON-RPC parameters, by name. */
export interface JsonTypes {
  readonly integer: number
  readonly string: string
  readonly boolean: boolean
  readonly object: JsonObject
  readonly array: readonly JsonValue[]
}

/** The values of parameters with these types. */
export type ParamsOf<TNames extends readonly (keyof JsonTypes)[]> = {
  readonly [At in keyof TNames]: JsonTypes[TNames[At]]
}

/**
 * A type, a list of one shape, or an object. A member whose name ends with `?` can be null or absent, and `*` stands for
 * every name. An object may have further members, which later releases add.
 */
export type Shape =
  | keyof JsonTypes
  | 'number'
  | readonly [Shape]
  | { readonly [name: string]: Shape }

/** The values that have a shape. */
export type Shaped<TShape> = TShape extends keyof JsonTypes
  ? JsonTypes[TShape]
  : TShape extends 'number'
    ? number
    : TShape extends readonly [infer TItem]
      ? readonly Shaped<TItem>[]
      : TShape extends { readonly '*': infer TMember }
        ? { readonly [name: string]: Shaped<TMember> }
        : Members<TShape>

type Members<TShape> = {
  readonly [Name in keyof TShape as Exclude<Name, `${string}?`>]: Shaped<TShape[Name]>
} & {
  readonly [Name in keyof TShape as Name extends `${infer Bare}?` ? Bare : never]?:
    | Shaped<TShape[Name]>
    | null
    | undefined
}

/** Whether a value from JSON text has a shape. */
export function hasShape(value: JsonValue | undefined, shape: Shape): boolean {
  if (shape === 'integer') return Number.isSafeInteger(value)
  if (shape === 'array') return Array.isArray(value)
  if (shape === 'object') return isJsonObject(value)
  if (typeof shape === 'string') return typeof value === shape
  if (Array.isArray(shape))
    return Array.isArray(value) && value.every((one) => hasShape(one, shape[0]))
  if (!isJsonObject(value)) return false
  return Object.entries(shape).every(([name, member]) => {
    if (name === '*') return Object.values(value).every((one) => hasShape(one, member))
    const found = value[name.replace('?', '')] ?? undefined
    return found === undefined ? name.endsWith('?') : hasShape(found, member)
  })
}
