import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import * as access from '../texts/access.ts'
import * as alliance from '../texts/alliance.ts'
import * as audit from '../texts/audit.ts'
import * as contracts from '../texts/contracts.ts'
import * as documents from '../texts/documents.ts'
import { en as sharedEn } from '../texts/en.ts'
import * as inbox from '../texts/inbox.ts'
import * as overview from '../texts/overview.ts'
import * as sentences from '../texts/sentences.ts'
import { zh as sharedZh } from '../texts/zh.ts'
import { isText, readStored } from './storage.ts'
import { type Language, type TextValues, translatorOf } from './translator.ts'

const en = {
  ...sharedEn,
  ...access.en,
  ...alliance.en,
  ...audit.en,
  ...contracts.en,
  ...documents.en,
  ...inbox.en,
  ...overview.en,
  ...sentences.en,
}
const zh = {
  ...sharedZh,
  ...access.zh,
  ...alliance.zh,
  ...audit.zh,
  ...contracts.zh,
  ...documents.zh,
  ...inbox.zh,
  ...overview.zh,
  ...sentences.zh,
}

export type { Language }
export type TextName = keyof typeof en

/** The text of a name. Words in braces are replaced by values. */
export type Translate = (name: TextName, values?: TextValues) => string

const TEXTS: Readonly<Record<Language, Readonly<Record<TextName, string>>>> = { en, zh }

export function translator(language: Language): Translate {
  return translatorOf(TEXTS[language], language)
}

/** The choice of the user, or the language of the browser. */
export function firstLanguage(): Language {
  const stored = readStored('language', isText)
  if (stored === 'en' || stored === 'zh') return stored
  return navigator.language.toLowerCase().startsWith('zh') ? 'zh' : 'en'
}

export interface Wording {
  readonly language: Language
  readonly t: Translate
}

export const WordingContext = createContext<Wording>({ language: 'en', t: translator('en') })

export function useText(): Translate {
  return useContext(WordingContext).t
}

export function useLanguage(): Language {
  return useContext(WordingContext).language
}

/** Formats numbers and times in the language of the user. */
export function useFormats() {
  const { language, t } = useContext(WordingContext)
  return {
    number: (value: number | bigint, digits = 0): string =>
      new Intl.NumberFormat(language, { maximumFractionDigits: digits }).format(value),
    time: (ms: number): string =>
      new Date(ms).toLocaleString(language, {
        dateStyle: 'medium',
        timeStyle: 'medium',
        hourCycle: 'h23',
      }),
    ago: (ms: number, nowMs: number): string => {
      const seconds = Math.max(0, Math.round((nowMs - ms) / 1000))
      if (seconds < 60) return t('secondsAgo', { n: seconds })
      if (seconds < 3600) return t('minutesAgo', { n: Math.floor(seconds / 60) })
      if (seconds < 86_400) return t('hoursAgo', { n: Math.floor(seconds / 3600) })
      return new Date(ms).toLocaleDateString(language, { dateStyle: 'medium' })
    },
  }
}
