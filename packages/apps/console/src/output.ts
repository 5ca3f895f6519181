/**
 * Results of commands, independent of their presentation.
 * @module
 */

/** Plain data for `--json`. */
export type Json = string | number | boolean | null | readonly Json[] | JsonObject

export interface JsonObject {
  readonly [name: string]: Json
}

export type Output =
  /** One value or sentence. */
  | { readonly kind: 'value'; readonly value: string | number }
  /** A sentence for users, with data for programs. */
  | { readonly kind: 'message'; readonly text: string; readonly data: Json }
  /** The unchanged answer of a node. */
  | { readonly kind: 'json'; readonly data: Json }
  /** Names and values, one per line. */
  | { readonly kind: 'fields'; readonly fields: readonly (readonly [name: string, value: Json])[] }
  | {
      readonly kind: 'table'
      readonly head: readonly string[]
      readonly rows: readonly (readonly Json[])[]
      /** Shown instead of an empty table. */
      readonly empty: string
      /** Shown below the table. */
      readonly footer?: string
    }
  | {
      readonly kind: 'sections'
      readonly sections: readonly (readonly [title: string, output: Output])[]
    }

export function value(of: string | number): Output {
  return { kind: 'value', value: of }
}

export function message(text: string, data: Json = null): Output {
  return { kind: 'message', text, data }
}

export function json(data: Json): Output {
  return { kind: 'json', data }
}

export function fields(of: readonly (readonly [name: string, value: Json])[]): Output {
  return { kind: 'fields', fields: of }
}

/** `empty` is shown instead of an empty table. */
export function table(
  head: readonly string[],
  rows: readonly (readonly Json[])[],
  empty: string,
): Output {
  return { kind: 'table', head, rows, empty }
}

/** Converts any value to JSON data. Big integers become decimal text; byte arrays do not occur. */
export function toJson(anything: unknown): Json {
  switch (typeof anything) {
    case 'string':
    case 'boolean':
    case 'number':
      return anything
    case 'bigint':
      return anything.toString()
    case 'object':
      if (anything === null) return null
      if (Array.isArray(anything)) return anything.map(toJson)
      return Object.fromEntries(
        Object.entries(anything).map(([name, inner]) => [name, toJson(inner)]),
      )
    default:
      return null
  }
}
