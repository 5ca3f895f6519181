/**
 * Reads JSON of calls (protocol/system-contracts §3). Where jsoncpp throws an exception, the call fails.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { type ParsedJson, readJson as readTolerantly } from '@bcos-ts/protocol/internal/json-reader'
import { refuse } from '../framework/refusal.ts'

/** The first value of a text, or `undefined` for invalid text. Fails for more than 1000 levels. */
export function readJson(text: ByteText): ParsedJson | undefined {
  return readTolerantly(text, () => refuse())
}

/** Members in the order of their names; none for `null`. Fails for other values. */
export function membersOf(value: ParsedJson): (readonly [name: ByteText, value: ParsedJson])[] {
  if (value.type === 'null') return []
  if (value.type !== 'object') refuse()
  return [...value.members].toSorted(([a], [b]) => (a < b ? -1 : 1))
}

/** A value as text; `null` is empty. Fails for arrays and objects. */
export function textOf(value: ParsedJson): ByteText {
  if (value.type === 'null') return ''
  return value.type === 'scalar' ? value.text : refuse()
}
