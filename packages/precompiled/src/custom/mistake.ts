/**
 * The receipt texts of custom contracts. They are part of the chain: never change a released one.
 * @module
 */
import { type ByteText, isBcosError, utf8ToText } from '@bcos-ts/common'
import { isFatal, Refusal } from '../framework/refusal.ts'

/** A custom contract has broken a rule. The message continues a sentence that begins with its function. */
export class Mistake extends Error {
  override readonly name = 'Mistake'
}

const ERRORS_OF_THE_LANGUAGE = /^(?:Type|Range|Reference|Syntax|URI)Error$/

/** What a call throws instead of the error of its contract. `place` names the contract and the function. */
export function failureOf(error: unknown, place: string): unknown {
  if (error instanceof Refusal && typeof error.text === 'string') {
    return withCause(new Refusal(readable(error.text), error.isOfStorage), error)
  }
  const mistake = describeMistake(error)
  return mistake === undefined
    ? error
    : withCause(new Refusal(readable(`native contract ${place} ${mistake}`)), error)
}

const withCause = (refusal: Refusal, cause: unknown): Refusal => Object.assign(refusal, { cause })

/** What the author of a contract needs to know of its exception; `undefined` if the receipt says all. It is no part of the chain. */
export function exceptionText(cause: unknown): string | undefined {
  if (cause instanceof Refusal || Object(cause).name === 'Mistake') return undefined
  const isPlainObject = Object(cause) === cause && !(cause instanceof Error)
  return `the contract threw ${isPlainObject ? 'an object' : String(cause)}`
}

/**
 * The text of a receipt for an error of a contract. The messages of errors differ between releases of Node.js and of this program, so no
 * receipt has one.
 */
function describeMistake(error: unknown): string | undefined {
  if (error instanceof Refusal) return 'refused with a reason that is not a string'
  if (error instanceof Mistake) return error.message
  if (isFatal(error) && !isBcosError(error, 'PRECOMPILED_INVALID_DECLARATION')) return undefined
  if (isBcosError(error)) return `failed with ${error.code}`
  const name: unknown = Object(error).name
  return typeof name === 'string' && ERRORS_OF_THE_LANGUAGE.test(name)
    ? `threw a ${name}`
    : undefined
}

/** Matches a sequence of UTF-8 in byte text, or else captures a character outside of ASCII. */
const UTF8_OR_CHARACTER =
  /[\u00C2-\u00DF][\u0080-\u00BF]|[\u00E0-\u00EF][\u0080-\u00BF]{2}|[\u00F0-\u00F4][\u0080-\u00BF]{3}|(\P{ASCII})/gu

/** A message as byte text. It may mix the author's own words with arguments, which are byte text already. */
function readable(text: string): ByteText {
  return text.replaceAll(UTF8_OR_CHARACTER, (all, character?: string) =>
    character === undefined ? all : utf8ToText(character),
  )
}
