/**
 * The sentence of an item of the inbox, with words instead of the names and numbers of the protocol.
 * @module
 */
import type { InboxItem } from '@bcos-ts/alliance'
import { sentenceOf } from '@bcos-ts/alliance/internal'
import type { Language } from '../state/language.ts'
import { EXTENSION_WORDS, PHRASES_ZH, SETTING_WORDS, YEAR_PHRASES } from '../texts/inbox.ts'

type Phrase = InboxItem['phrases'][number]
type Pair = readonly [en: string, zh: string]

const YEAR_DAYS = 365.25

/**
 * The sentence of an inbox item in the user's language. If a newer agent uses a phrase that this page does not know, the agent's English
 * sentence is shown, which has everything.
 */
export function inboxSentence(
  { text, phrases }: Pick<InboxItem, 'text' | 'phrases'>,
  language: Language,
): string {
  if (!phrases.every(({ name }) => Object.hasOwn(PHRASES_ZH, name))) return text
  return phrases.map((one) => phraseText(one, language === 'zh')).join('')
}

function phraseText({ name, values }: Phrase, isChinese: boolean): string {
  const wordOf = (words: Readonly<Record<string, Pair>>, key: string) =>
    Object.hasOwn(words, key) ? words[key]?.[isChinese ? 1 : 0] : undefined
  const { names = '', key = '', days, seconds = '' } = values
  const years = Math.round(Number(days) / YEAR_DAYS)
  const inYears = wordOf(YEAR_PHRASES, name)
  if (inYears !== undefined && years > 1 && Math.abs(Number(days) - years * YEAR_DAYS) < 1)
    return inYears.replace('{years}', String(years)).replace('{seconds}', () => seconds)
  const shown = { ...values }
  if (['extensions', 'switchOn', 'switchOnUntil'].includes(name))
    shown['names'] = names
      .split(', ')
      .map((one) => wordOf(EXTENSION_WORDS, one) ?? one)
      .join(isChinese ? '、' : ', ')
  // The key of a setting stays beside its description, because the commands and the other members name it.
  const setting = name === 'SystemConfig.setValueByKey' && wordOf(SETTING_WORDS, key.slice(1, -1))
  if (setting) shown['key'] = isChinese ? `${setting}（${key}）` : `${setting} (${key})`
  return sentenceOf([{ name, values: shown }], isChinese ? PHRASES_ZH : undefined)
}
