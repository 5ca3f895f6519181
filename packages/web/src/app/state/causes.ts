/**
 * The service words its causes in English, for the users of its commands. The pages recognise them by their words.
 * @module
 */
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import type { InvoiceStop } from '@bcos-ts/service/internal'
import { type Language, translatorOf } from './translator.ts'

/** Why something was not done. Only an answer of the service has a code. */
export interface Refusal {
  readonly message: string
  readonly code?: string | undefined
  readonly invoice?: InvoiceStop | undefined
}

/** Each pattern has its text in both languages. The named groups of the pattern fill that text. */
export type Causes = readonly (readonly [pattern: RegExp, en: string, zh: string])[]

type Values = Readonly<Record<string, string>>

export const refusalOf = (error: unknown): Refusal => ({
  message: messageOf(error),
  code: isBcosError(error) ? error.code : undefined,
})

/** `undefined` if no pattern fits. */
export function translatedCause(
  text: string,
  causes: Causes,
  language: Language,
  reword = (values: Values): Values => values,
): string | undefined {
  const found = causes.find(([pattern]) => pattern.test(text))
  if (found === undefined) return undefined
  const [pattern, en, zh] = found
  return translatorOf({ en, zh }, language)(language, reword(pattern.exec(text)?.groups ?? {}))
}
