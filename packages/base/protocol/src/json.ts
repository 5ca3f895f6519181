/**
 * Writes JSON with the same bytes as jsoncpp 1.7.7, which C++ nodes use for answers, pushed receipts and the output of
 * native contracts (protocol/json-rpc §2, protocol/pushes §1, protocol/system-contracts §3).
 * @module
 */

/** Anything that JSON text can hold. */
export type JsonValue = null | boolean | number | string | readonly JsonValue[] | JsonObject

/** Members may be `undefined`, so that a missing one must be handled. */
export interface JsonObject {
  readonly [key: string]: JsonValue | undefined
}

/** False for `null` and for arrays. */
export function isJsonObject(value: JsonValue | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Escapes of control characters without a short form. An escaped backslash is matched first, to skip it. */
const HEX_ESCAPE = /\\\\|\\u[0-9a-f]{4}/g
/** Names and hexadecimal text, which need no escapes. */
const PLAIN = /^[\w.]*$/

/** A string literal. Escapes of control characters have upper-case digits; other characters are not escaped. */
export function quoteJson(text: string): string {
  return PLAIN.test(text) ? `"${text}"` : stringify(text)
}

function stringify(value: JsonValue): string {
  const quoted = JSON.stringify(value)
  if (!quoted.includes('\\u')) return quoted
  return quoted.replace(HEX_ESCAPE, (escape) =>
    escape === '\\\\' ? escape : `\\u${escape.slice(2).toUpperCase()}`,
  )
}

/** Most answers have their keys in order already, and the check is cheaper than a sort. */
function sortedKeys(object: JsonObject): readonly string[] {
  const keys = Object.keys(object)
  return keys.every((key, i) => i === 0 || (keys[i - 1] ?? '') < key) ? keys : keys.toSorted()
}

function entriesOf(object: JsonObject): [string, JsonValue][] {
  const entries: [string, JsonValue][] = []
  for (const key of sortedKeys(object)) {
    const value = object[key]
    if (value !== undefined) entries.push([key, value])
  }
  return entries
}

/** One line with sorted keys and a line feed at the end. */
export function compactJson(value: JsonValue): string {
  return `${compact(value)}\n`
}

function compact(value: JsonValue): string {
  if (typeof value === 'string') return quoteJson(value)
  if (typeof value !== 'object' || value === null) return String(value)
  let text = ''
  if (isArray(value)) {
    // The engine writes the answers of a batch and the lists of a block several times faster.
    if (isSorted(value)) return stringify(value)
    for (const one of value) text += text === '' ? compact(one) : `,${compact(one)}`
    return `[${text}]`
  }
  for (const key of sortedKeys(value)) {
    const one = value[key]
    if (one === undefined) continue
    text += `${text === '' ? '' : ','}${quoteJson(key)}:${compact(one)}`
  }
  return `{${text}}`
}

function isSorted(value: JsonValue | undefined): boolean {
  if (typeof value !== 'object' || value === null) return true
  if (isArray(value)) return value.every(isSorted)
  let previous = ''
  for (const key in value) {
    if (key < previous || !isSorted(value[key])) return false
    previous = key
  }
  return true
}

function isArray(value: JsonValue): value is readonly JsonValue[] {
  return Array.isArray(value)
}

const INDENT = '   '
/** Arrays that would be at least this long on one line, and long ones, are split into lines. */
const LINE_MAX = 74

/** Several lines with three blanks per level, sorted keys, and a line feed at the end. */
export function styledJson(value: JsonValue): string {
  return `${styled(value, '')}\n`
}

function styled(value: JsonValue, indent: string): string {
  if (typeof value === 'string') return quoteJson(value)
  if (typeof value !== 'object' || value === null) return String(value)
  const inner = indent + INDENT
  if (isArray(value)) {
    if (value.length === 0) return '[]'
    const line = oneLine(value)
    if (line !== undefined) return line
    const items = value.map((one) => inner + styled(one, inner))
    return `[\n${items.join(',\n')}\n${indent}]`
  }
  const entries = entriesOf(value)
  if (entries.length === 0) return '{}'
  const members = entries.map(([key, one]) => `${inner}${quoteJson(key)} : ${styled(one, inner)}`)
  return `{\n${members.join(',\n')}\n${indent}}`
}

function oneLine(items: readonly JsonValue[]): string | undefined {
  if (items.length * 3 >= LINE_MAX) return undefined
  const texts: string[] = []
  for (const item of items) {
    const isNested = typeof item === 'object' && item !== null && Object.keys(item).length > 0
    if (isNested) return undefined
    texts.push(styled(item, ''))
  }
  const line = `[ ${texts.join(', ')} ]`
  return line.length < LINE_MAX ? line : undefined
}
