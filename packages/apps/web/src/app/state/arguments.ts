/**
 * The arguments of a function, from the fields of a form. Each single value has a field, a struct has those of its members,
 * and a list has a hidden field with its length before those of its items.
 * @module
 */
import { halfWidth } from '@bcos-ts/common/internal'
import { standardSuite } from '@bcos-ts/crypto'
import type { AbiParameter, AbiValue } from '@bcos-ts/protocol/abi'
import { encodeInput } from '@bcos-ts/sdk'

/** The item of a list, and its length if that is fixed; `undefined` for another type. */
export function listOf(
  parameter: AbiParameter,
): { readonly item: AbiParameter; readonly length: number | undefined } | undefined {
  const [, type, length] = /^(.*)\[(\d*)\]$/.exec(parameter.type) ?? []
  if (type === undefined) return undefined
  return { item: { ...parameter, name: '', type }, length: length ? Number(length) : undefined }
}

/** Whether a type is a number, an address or bytes. A list of those has one field for all items, because no separator can be part of an item. */
export const isWord = ({ type }: AbiParameter): boolean => !/^(?:string|tuple)|\]$/.test(type)

const isBracketed = (text: string): boolean => /^\[[^]*\]$/.test(text)
const normalised = (text: string): string => halfWidth(text).trim()

/** Splits a typed list into its items, which are separated by blanks, commas or semicolons. A JSON array fits too. */
function wordsOf(typed: string): readonly string[] {
  const text = normalised(typed)
  const words = (isBracketed(text) ? text.slice(1, -1) : text).match(/[^\s,;、]+/g) ?? []
  return words.map((word) => word.replace(/^"(.*)"$/, '$1'))
}

/** The arguments of a function, from the `texts` of all fields in their order. No number passes through a floating-point value. */
export function argumentsOf(
  inputs: readonly AbiParameter[],
  texts: readonly string[],
): readonly AbiValue[] {
  const fields = texts.values()
  const next = (): string => fields.next().value ?? ''
  const valueOf = (parameter: AbiParameter): AbiValue => {
    const item = listOf(parameter)?.item
    if (item !== undefined)
      return isWord(item)
        ? wordsOf(next())
        : Array.from({ length: Number(next()) }, () => valueOf(item))
    if (parameter.type === 'tuple') return (parameter.components ?? []).map(valueOf)
    return parameter.type === 'string' ? next() : normalised(next())
  }
  return inputs.map(valueOf)
}

/** Why the text of a field is no value of its type. */
export type ArgumentProblem =
  | { readonly kind: 'thousands' }
  | { readonly kind: 'length'; readonly length: number }
  | { readonly kind: 'value'; readonly type: string; readonly position?: number }

export function problemOf(parameter: AbiParameter, typed: string): ArgumentProblem | undefined {
  const text = normalised(typed)
  const { item, length } = listOf(parameter) ?? {}
  if (item === undefined)
    return fits(parameter, text) ? undefined : { kind: 'value', type: parameter.type }
  if (mayHaveThousands(text)) return { kind: 'thousands' }
  const empty = text
    .split(/[,;、]/)
    .slice(0, -1)
    .findIndex((one) => /^\[?\s*$/.test(one))
  if (empty >= 0) return { kind: 'value', type: item.type, position: empty + 1 }
  const words = wordsOf(text)
  const wrong = words.findIndex((word) => !fits(item, word))
  if (wrong >= 0) return { kind: 'value', type: item.type, position: wrong + 1 }
  return length === undefined || length === words.length ? undefined : { kind: 'length', length }
}

/**
 * Whether a typed list may contain separators of thousands. `[1,250]` and `1 250` are two items, but `[1,000]` and `1 000` are not: no item
 * is written as `000`.
 */
function mayHaveThousands(text: string): boolean {
  if (/(?<![\da-fx])\d{1,3}[,\s]0\d\d(?![\da-fx])/i.test(text)) return true
  return !isBracketed(text) && /(?<![\da-fx])\d{1,3},\d{3}(?![\da-fx])/i.test(text)
}

/**
 * Whether a text is a value of the parameter's type. The SDK decides, so the form refuses what the SDK would, also an address with a wrong
 * checksum.
 */
function fits(input: AbiParameter, text: string): boolean {
  try {
    encodeInput([{ type: 'function', name: 'f', inputs: [input] }], 'f', [text], standardSuite)
    return true
  } catch {
    return false
  }
}
