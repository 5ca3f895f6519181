/**
 * Texts of the native contracts for privacy: Base64, and JSON whose members are texts (protocol/privacy §1).
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { type ParsedJson, readJson } from '@bcos-ts/protocol/internal/json-reader'
import { styledJson } from '@bcos-ts/protocol/json'

declare function atob(text: string): ByteText
declare function btoa(text: ByteText): string

/** Reading stops at the first `=`. Padding can be missing, and a single last character is ignored. */
export function readBase64(text: ByteText): ByteText | undefined {
  const [digits = ''] = text.split('=', 1)
  if (!/^[A-Za-z0-9+/]*$/.test(digits)) return undefined
  return atob(digits.length % 4 === 1 ? digits.slice(0, -1) : digits)
}

export const writeBase64 = (text: ByteText): string => btoa(text)

/** The texts of an object by name. */
export type Texts = ReadonlyMap<string, ByteText>

/** Members of a JSON object that are texts or can be read as such; `undefined` for other JSON. */
export function readTexts(json: ByteText): Texts | undefined {
  const value = readJson(json)
  return value?.type === 'object' ? textsOf(value.members) : undefined
}

/** Leaves out arrays and objects. `null` is an empty text. */
export function textsOf(members: ReadonlyMap<ByteText, ParsedJson>): Texts {
  const texts = new Map<string, ByteText>()
  for (const [name, value] of members) {
    if (value.type === 'scalar') texts.set(name, value.text)
    if (value.type === 'null') texts.set(name, '')
  }
  return texts
}

/** Base64 of a JSON object, with the same bytes as the libraries of 2.x. */
export function writeTexts(texts: Readonly<Record<string, string>>): string {
  return writeBase64(styledJson(texts))
}
